package recovery

import (
	"slices"
	"strings"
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
		{"language without @lang", graph.Edge{Subject: 1, Predicate: age, Value: types.OfString("30"), Lang: "en"}, true},
		{"edge", graph.Edge{Subject: 1, Predicate: age, Object: 2}, true},
	} {
		change := &pb.Change{Uid: uint64(c.edge.Subject), Predicate: c.edge.Predicate.Name, Edge: wire.EncodeEdge(&c.edge)}
		if got := f.isOutdated(change); got != c.want {
			t.Errorf("%s: got outdated %t, want %t", c.name, got, c.want)
		}
	}
}

// A constraint is reported if it is newer than the lagging replica, or if it also covers the data of another group.
func TestConstraintsAtRisk(t *testing.T) {
	parse := func(text string) schema.Snapshot {
		u, err := schema.ParseStored(text)
		if err != nil {
			t.Fatal(err)
		}
		return schema.Snapshot{}.With(u)
	}
	const same = `id: string @index(exact) @unique .
sku: string @index(exact) .
code: string @index(exact) .
type Old @unique(code) {
code
}
`
	then := parse(same + `email: string .
elsewhere: string .
v: float32vector .`)
	now := parse(same + `email: string @index(exact) @unique .
elsewhere: string @index(exact) @unique .
v: float32vector @index(hnsw) .
type New @unique(sku) {
sku
}`)
	var tablets []*pb.Tablet
	for _, name := range []string{"id", "sku", "code", "email", "elsewhere", "v", schema.TypePredicate} {
		tablets = append(tablets, &pb.Tablet{Predicate: name})
	}
	for other, want := range map[string][]string{
		"elsewhere":          {"of email", "index of v", "type New"},
		schema.TypePredicate: {"of email", "of elsewhere", "index of v", "type New", "type Old"},
	} {
		got := constraintsAtRisk(then, now, tablets, func(t *pb.Tablet) bool { return t.Predicate != other })
		text := Report{Violations: got}.String()
		if len(got) != len(want) || slices.ContainsFunc(want, func(s string) bool { return !strings.Contains(text, s) }) {
			t.Errorf("with %s in another group: got %q, want %q", other, got, want)
		}
	}
}
