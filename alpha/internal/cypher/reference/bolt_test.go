package reference

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j/config"

	"dragg/alpha/internal/bolt"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/graph"
	"dragg/graph/temporal"
)

// client sends statements to Dragg or Neo4j with Neo4j's driver.
type client struct {
	session neo4j.SessionWithContext
	uids    map[string]graph.UID // numbers the nodes by their element ids
}

func newClient(t *testing.T, address string) *client {
	t.Helper()
	driver, err := neo4j.NewDriverWithContext("bolt://"+address, neo4j.NoAuth(), func(c *config.Config) { c.TelemetryDisabled = true })
	must(t, err)
	t.Cleanup(func() { must(t, driver.Close(context.WithoutCancel(t.Context()))) })
	return &client{session: driver.NewSession(t.Context(), neo4j.SessionConfig{}), uids: map[string]graph.UID{}}
}

// serve returns a client of a Bolt port with a service of its own.
func (db *database) serve(t *testing.T, c cypher.Config) *client {
	t.Helper()
	var limits transaction.Limits
	limits.SetDefaults(1 << 30)
	server := bolt.New(bolt.Config{
		Statements: db.service(c), Executor: db.Executor(), Limits: limits, Logger: slog.New(slog.DiscardHandler), TokenLifetime: time.Hour,
		IsServing: func() bool { return true }, HasAccessControl: func() bool { return false }, CheckAdminToken: func(string) error { return nil },
	})
	l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	must(t, err)
	done := make(chan error, 1)
	go func() { done <- server.Serve(t.Context(), l, bolt.Options{}) }()
	t.Cleanup(func() { must(t, <-done) })
	return newClient(t, l.Addr().String())
}

// run executes a statement as a transaction of its own.
func (c *client) run(ctx context.Context, text string, parameters value.Value) (r Result, counters store.Counters, err error) {
	defer func() {
		if failure, ok := errors.AsType[*neo4j.Neo4jError](err); ok {
			err = status.New(status.Code(failure.Code), "%s", failure.Msg)
		}
	}()
	given, _ := toDriver(parameters).(map[string]any)
	result, err := c.session.Run(ctx, text, given)
	if err != nil {
		return r, counters, err
	}
	if r.Columns, err = result.Keys(); err != nil {
		return r, counters, err
	}
	for result.Next(ctx) {
		r.Rows = append(r.Rows, c.fromDriver(result.Record().Values).List())
	}
	summary, err := result.Consume(ctx)
	if err != nil {
		return r, counters, err
	}
	n := summary.Counters()
	return r, store.Counters{
		NodesCreated: int64(n.NodesCreated()), NodesDeleted: int64(n.NodesDeleted()), PropertiesSet: int64(n.PropertiesSet()),
		RelationshipsCreated: int64(n.RelationshipsCreated()), RelationshipsDeleted: int64(n.RelationshipsDeleted()),
		LabelsAdded: int64(n.LabelsAdded()), LabelsRemoved: int64(n.LabelsRemoved()),
		IndexesAdded: int64(n.IndexesAdded()), IndexesRemoved: int64(n.IndexesRemoved()),
		ConstraintsAdded: int64(n.ConstraintsAdded()), ConstraintsRemoved: int64(n.ConstraintsRemoved()),
	}, nil
}

func (c *client) must(t *testing.T, text string) Result {
	t.Helper()
	r, _, err := c.run(t.Context(), text, value.Value{})
	if err != nil {
		t.Fatalf("%.300s: %v", text, err)
	}
	return r
}

// clear deletes all data, constraints and indexes.
func (c *client) clear(t *testing.T) {
	t.Helper()
	c.must(t, "MATCH (n) DETACH DELETE n")
	for _, row := range c.must(t, "SHOW CONSTRAINTS YIELD name").Rows {
		c.must(t, "DROP CONSTRAINT "+value.QuoteName(row[0].Str()))
	}
	for _, row := range c.must(t, "SHOW INDEXES YIELD name, type WHERE type <> 'LOOKUP'").Rows {
		c.must(t, "DROP INDEX "+value.QuoteName(row[0].Str()))
	}
}

func toDriver(v value.Value) any {
	switch v.Kind() {
	case value.Bool:
		return v.IsTrue()
	case value.Int:
		return v.Int()
	case value.Float:
		return v.Float()
	case value.String:
		return v.Str()
	case value.List:
		list := []any{}
		for _, element := range v.List() {
			list = append(list, toDriver(element))
		}
		return list
	case value.Map:
		m := map[string]any{}
		keys, values := v.Entries()
		for i, key := range keys {
			m[key] = toDriver(values[i])
		}
		return m
	}
	return nil
}

func (c *client) uid(elementID string) graph.UID {
	if c.uids[elementID] == 0 {
		c.uids[elementID] = graph.UID(len(c.uids) + 1)
	}
	return c.uids[elementID]
}

func (c *client) fromDriver(v any) value.Value {
	switch v := v.(type) {
	case []any:
		list := make([]value.Value, len(v))
		for i, element := range v {
			list[i] = c.fromDriver(element)
		}
		return value.OfList(list)
	case map[string]any:
		var keys []string
		var values []value.Value
		for key, element := range v {
			keys, values = append(keys, key), append(values, c.fromDriver(element))
		}
		return value.OfMap(keys, values)
	case neo4j.Node:
		return value.OfResolvedNode(c.uid(v.ElementId), slices.Sorted(slices.Values(v.Labels)), c.fromDriver(v.Props))
	case neo4j.Relationship:
		return value.OfRelationship(v.Type, c.uid(v.StartElementId), c.uid(v.EndElementId), c.fromDriver(v.Props))
	case neo4j.Path:
		nodes, at := map[graph.UID]value.Value{}, c.uid(v.Nodes[0].ElementId)
		for _, n := range v.Nodes {
			nodes[c.uid(n.ElementId)] = c.fromDriver(n)
		}
		elements := []value.Value{nodes[at]}
		for _, r := range v.Relationships {
			at = c.fromDriver(r).OtherEnd(at)
			elements = append(elements, c.fromDriver(r), nodes[at])
		}
		return value.OfPath(elements)
	}
	return scalarFromDriver(v)
}

func scalarFromDriver(v any) value.Value {
	local := func(kind temporal.Kind, t time.Time) value.Value {
		wall := time.Date(t.Year(), t.Month(), t.Day(), t.Hour(), t.Minute(), t.Second(), t.Nanosecond(), time.UTC)
		return value.OfInstant(temporal.At(kind, wall))
	}
	zoned := func(kind temporal.Kind, t time.Time) value.Value {
		if _, offset := t.Zone(); !strings.Contains(t.Location().String(), "/") {
			t = t.In(temporal.OffsetZone(offset))
		}
		return value.OfInstant(temporal.At(kind, t))
	}
	switch v := v.(type) {
	case bool:
		return value.OfBool(v)
	case int64:
		return value.OfInt(v)
	case float64:
		return value.OfFloat(v)
	case string:
		return value.OfString(v)
	case time.Time:
		return zoned(temporal.DateTime, v)
	case neo4j.Time:
		return zoned(temporal.Time, v.Time())
	case neo4j.Date:
		return local(temporal.Date, v.Time())
	case neo4j.LocalTime:
		return local(temporal.LocalTime, v.Time())
	case neo4j.LocalDateTime:
		return local(temporal.LocalDateTime, v.Time())
	case neo4j.Duration:
		return value.OfDuration(temporal.Duration{Months: v.Months, Days: v.Days, Seconds: v.Seconds, Nanos: int32(v.Nanos)})
	case neo4j.Point2D:
		return value.OfPoint(value.Coordinates{SRID: int(v.SpatialRefId), X: v.X, Y: v.Y})
	case neo4j.Point3D:
		return value.OfPoint(value.Coordinates{SRID: int(v.SpatialRefId), X: v.X, Y: v.Y, Z: v.Z})
	}
	return value.Value{}
}
