package backups

import (
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
)

// After a change of its type, a list has values of both types. A later value replaces only an equal one.
func TestBatchOfRetypedList(t *testing.T) {
	update, err := schema.Parse("l: [string] .")
	if err != nil {
		t.Fatal(err)
	}
	for text, wantEdges := range map[string]int{"0": 2, "24": 1} { // "0" has the same bytes as the int 24
		b := restoreBatch{schema: schema.Snapshot{}.With(update)}
		for _, v := range []types.Value{types.OfInt(24), types.OfString(text)} {
			stored := &pb.Value{Type: uint32(v.Type()), Data: types.AppendBinary(nil, v)}
			b.add(&pb.Change{Uid: 1, Predicate: "l", Edge: &pb.Edge{Op: uint32(graph.Set), Value: stored}})
		}
		if steps := b.take(); len(steps) != 1 || len(steps[0].Edges) != wantEdges {
			t.Errorf("24 and %q: got %v, want %d edges in one step", text, steps, wantEdges)
		}
	}
}
