package cassandra_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"dragg/adapter"
	"dragg/adapter/adaptertest"
	"dragg/adapter/cassandra"
	"dragg/systest/embedded"
)

// interrupted is a database that stops in Apply after it has written rows, as if the process has ended there.
type interrupted struct {
	only
	stopped chan struct{}
}

func (d interrupted) Apply(ctx context.Context, t *adapter.Transaction) (string, error) {
	position, err := d.only.Apply(ctx, t)
	if err != nil || t == nil || len(t.Rows) == 0 {
		return position, err
	}
	close(d.stopped)
	<-ctx.Done()
	return "", ctx.Err()
}

// testInterrupted stops the adapter after a write that has had no effect. Neither the connector nor the memory of the next process has it.
func (c *cluster) testInterrupted(t *testing.T) {
	c.Exec(t, "INSERT INTO interrupted (p, c, v) VALUES (1, 1, 'a')")
	var stopped chan struct{}
	p := adaptertest.NewPair(t, embedded.ForTest(t).Connect(t), "interrupted", func(name string, _ []adapter.Table) (adapter.Database, error) {
		db, err := c.opener("interrupted")(name, nil)
		if err != nil || stopped == nil {
			return db, err
		}
		return interrupted{db.(only), stopped}, nil
	})
	p.Start()
	p.Stop()
	c.Exec(t, "DELETE FROM interrupted WHERE p = 1 AND c = 1")
	p.Mutate("n as var(func: has(interrupted.key))", "uid(n) <interrupted.key> \"2,1\" .\nuid(n) <interrupted.p> \"2\" .", "")
	stopped = make(chan struct{})
	p.Start()
	<-stopped
	p.Stop()
	stopped = nil
	p.Start()
	awaitRows(p, "interrupted")
}

// testNeighbors tests that the adapter harms neither an adapter of another cluster, nor a table with the name of its own. It notices an
// earlier position, as after a snapshot was restored.
func (c *cluster) testNeighbors(t *testing.T) {
	p := c.pair(t, "neighbors")
	p.Start()
	p.Stop()
	var mark string
	if err := c.Session.Query("SELECT position FROM dragg_adapter WHERE name = 'neighbors'").ScanContext(t.Context(), &mark); err != nil {
		t.Fatal(err)
	}
	p.CheckNamesake(embedded.ForTest(t).Connect(t))
	p.Start()
	c.Exec(t, "INSERT INTO neighbors (p, c, v) VALUES (1, 1, 'a')")
	awaitRows(p, "neighbors", "a")
	p.Stop()
	c.Exec(t, "UPDATE dragg_adapter SET position = '"+mark+"' WHERE name = 'neighbors'")
	p.Start()
	p.AwaitError("gone back in time")

	c.Exec(t, "CREATE KEYSPACE other WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
		"CREATE TABLE other.dragg_adapter (name text PRIMARY KEY, note text)", "INSERT INTO other.dragg_adapter (name, note) VALUES ('a', 'mine')")
	db, err := cassandra.New("cassandra://"+c.Address+"/other?kafka="+c.kafka.Address+"/cdc", "a")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	if _, err := db.Remove(t.Context()); !strings.Contains(fmt.Sprint(err), "not that of an adapter") {
		t.Error(err)
	}
	c.awaitValue(t, "SELECT note FROM other.dragg_adapter", "mine")
}
