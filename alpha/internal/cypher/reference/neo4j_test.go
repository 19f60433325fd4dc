package reference

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	bolt "github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j/config"

	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/internal/temporal"
	"dragg/systest/servers"
)

// TestStatementsInNeo4j compares a real Neo4j with the interpreter and the executor, on the chosen statements and on random ones. Neo4j
// refuses a few valid random statements, such as those that order distinct paths by their nodes. The statements do not depend on the
// seed, because new ones could find faults of Neo4j.
func TestStatementsInNeo4j(t *testing.T) {
	driver, err := bolt.NewDriverWithContext("bolt://"+servers.StartNeo4j(t), bolt.NoAuth(), func(c *config.Config) {
		c.TelemetryDisabled = true
	})
	must(t, err)
	defer func() { must(t, driver.Close(t.Context())) }()
	session := driver.NewSession(t.Context(), bolt.SessionConfig{})
	db, counts := newDatabase(t), map[string]int{}
	for i := range uint64(9) {
		g := db.newGraph()
		var c randomCase
		if i == 0 {
			c = readChosenCase(t, g)
		} else {
			c = newRandomCase(t, i, g)
		}
		must(t, db.load(t.Context(), g, indexedLayout))
		for _, text := range []string{"MATCH (n) DETACH DELETE n", c.create} {
			_, err := runInNeo4j(t.Context(), session, text)
			must(t, err)
		}
		for _, s := range c.statements {
			if !s.isForNeo4j {
				counts["omitted"]++
				continue
			}
			theirs, err := runInNeo4j(t.Context(), session, s.text)
			if failure, ok := errors.AsType[*bolt.Neo4jError](err); ok {
				if i > 0 && (failure.Code == string(status.Syntax) || failure.Code == "Neo.DatabaseError.General.UnknownError") {
					counts["refused"]++
					t.Logf("Neo4j refuses a statement: %s", failure.Msg)
					continue
				}
				err = status.New(status.Code(failure.Code), "%s", failure.Msg)
			}
			problem := s.judge(theirs, err)
			if problem != "" {
				t.Errorf("%s\n\n%s\nNeo4j differs from the interpreter: %s", c.create, s.text, problem)
				continue
			}
			s.want = theirs
			if problem := s.judge(execute(t.Context(), db.service(cypher.Config{}), s.text, randomParameters)); problem != "" {
				t.Errorf("%s\n\n%s\nthe executor differs from Neo4j: %s", c.create, s.text, problem)
				continue
			}
			counts["equal"]++
		}
	}
	t.Logf("statements: %v", counts)
	if counts["refused"] > counts["equal"]/10 {
		t.Error("Neo4j refuses too many statements")
	}
}

func runInNeo4j(ctx context.Context, session bolt.SessionWithContext, text string) (r Result, err error) {
	result, err := session.Run(ctx, text, map[string]any{"two": 2, "text": "a", "list": []int{0, 1, 1}, "nothing": nil})
	if err != nil {
		return r, err
	}
	if r.Columns, err = result.Keys(); err != nil {
		return r, err
	}
	for result.Next(ctx) {
		r.Rows = append(r.Rows, fromDriver(result.Record().Values).List())
	}
	return r, result.Err()
}

// fromDriver converts a value of Neo4j's driver.
func fromDriver(v any) value.Value {
	uidOf := func(properties map[string]any) graph.UID { return graph.UID(properties["id"].(int64) + 1) }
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
		_, offset := v.Zone()
		return value.OfInstant(temporal.At(temporal.DateTime, v.In(temporal.OffsetZone(offset))))
	case []any:
		list := make([]value.Value, len(v))
		for i, element := range v {
			list[i] = fromDriver(element)
		}
		return value.OfList(list)
	case map[string]any:
		var keys []string
		var values []value.Value
		for key, element := range v {
			keys, values = append(keys, key), append(values, fromDriver(element))
		}
		return value.OfMap(keys, values)
	case bolt.Node:
		return value.OfResolvedNode(uidOf(v.Props), slices.Sorted(slices.Values(v.Labels)), fromDriver(v.Props))
	case bolt.Relationship:
		return value.OfRelationship(v.Type, 0, 0, fromDriver(v.Props))
	case bolt.Path:
		nodes, at := map[string]value.Value{}, v.Nodes[0].ElementId
		for _, n := range v.Nodes {
			nodes[n.ElementId] = fromDriver(n)
		}
		elements := []value.Value{nodes[at]}
		for _, r := range v.Relationships {
			at = map[string]string{r.StartElementId: r.EndElementId, r.EndElementId: r.StartElementId}[at]
			elements = append(elements,
				value.OfRelationship(r.Type, nodes[r.StartElementId].UID(), nodes[r.EndElementId].UID(), fromDriver(r.Props)), nodes[at])
		}
		return value.OfPath(elements)
	}
	return value.Value{}
}
