package recovery

import (
	"testing"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
)

// Of a lagging replica, only those parts are used that it still owns, and only the values that fit the present definition.
func TestOutdatedData(t *testing.T) {
	age := graph.Pred("age")
	f := staleFilter{
		parts:  map[graph.Predicate][]part{age: {{0, true}, {0x10, false}, {0x20, true}}},
		schema: schema.Snapshot{}.With(schema.Update{Predicates: []*schema.Predicate{{Name: age, Type: types.Int}}}),
	}
	for _, c := range []struct {
		name string
		edge graph.Edge
		want bool
	}{
		{"first part", graph.Edge{Subject: 0xf, Predicate: age, Value: types.OfInt(1)}, false},
		{"part that has moved", graph.Edge{Subject: 0x10, Predicate: age, Value: types.OfInt(1)}, true},
		{"last part", graph.Edge{Subject: 0x20, Predicate: age, Value: types.OfInt(1)}, false},
		{"dropped predicate", graph.Edge{Subject: 1, Predicate: graph.Pred("name"), Value: types.OfString("Ann")}, true},
		{"text that is a number", graph.Edge{Subject: 1, Predicate: age, Value: types.OfString("30")}, false},
		{"other text", graph.Edge{Subject: 1, Predicate: age, Value: types.OfString("unknown")}, true},
		{"edge", graph.Edge{Subject: 1, Predicate: age, Object: 2}, true},
	} {
		change := &pb.Change{Uid: uint64(c.edge.Subject), Predicate: c.edge.Predicate.Name, Edge: wire.EncodeEdge(&c.edge)}
		if got := f.isOutdated(change); got != c.want {
			t.Errorf("%s: got outdated %t, want %t", c.name, got, c.want)
		}
	}
}
