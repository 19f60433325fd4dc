package mongodb_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"go.mongodb.org/mongo-driver/v2/bson"

	"dragg/adapter"
	"dragg/systest/embedded"
)

// The adapter notices a restored server whose log has grown again: by the event of its position, and by its own mark.
func TestRestored(t *testing.T) {
	server := start(t)
	s := newShop(t, server, `{"_id":1,"v":"a"}`)
	s.Start()
	s.Stop()
	restore := server.Backup()
	s.Start()
	s.set("1", `{"v":"lost"}`)
	s.awaitValues(`{"v":"lost"}`)
	s.Stop()
	restore()
	s.insert("c", `{"_id":2,"v":"b"}`)
	c, done := s.Config()
	defer done()
	_, err := c.Database.Tables(t.Context())
	if err == nil {
		err = c.Database.Read(t.Context(), []string{"c"}, s.Status().Position, func(received *adapter.Transaction) error {
			if received.Position != "" {
				return fmt.Errorf("got %+v", received)
			}
			return nil
		})
	}
	if !errors.Is(err, adapter.ErrRewound) {
		t.Error(err)
	}
	s.Start()
	s.AwaitError("gone back in time")
}

// The adapter harms neither a collection with the name of its own, nor an adapter of another cluster, nor images that it has not enabled.
func TestNeighbors(t *testing.T) {
	s := newShop(t, start(t), `{"_id":1,"v":"a"}`)
	c, done := s.Config()
	defer done()
	c.Client = nil
	s.insert("dragg_adapter", `{"_id":"shop","position":"first","v":"mine"}`)
	_, planned := c.Database.(adapter.Planner).Plan(t.Context(), []string{"c"}, "")
	_, removed := adapter.Remove(t.Context(), c)
	if strings.Count(fmt.Sprint(planned, removed), "not that of an adapter") != 2 {
		t.Errorf("got %v and %v", planned, removed)
	}
	if err := s.db.Collection("dragg_adapter").FindOneAndDelete(t.Context(), bson.M{"v": "mine"}).Err(); err != nil {
		t.Fatal(err)
	}

	s.Start()
	s.Stop()
	s.CheckNamesake(embedded.ForTest(t).Connect(t))
	s.Start()
	s.set("1", `{"v":"b"}`)
	s.awaitValues(`{"v":"b"}`)
	s.Stop()

	s.run(`{"drop":"c"}`)
	s.run(`{"create":"c","changeStreamPreAndPostImages":{"enabled":true}}`)
	if changes, err := adapter.Remove(t.Context(), c); err != nil || fmt.Sprint(changes) != "[drop the collection dragg_adapter]" {
		t.Errorf("got %q, %v", changes, err)
	}
}
