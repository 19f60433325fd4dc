package wire

import (
	"encoding/hex"
	"fmt"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting/record"
	"dragg/protos/pb"
)

// Blocks have the bytes that docs/format/backup.md specifies. A change of the format needs a new version of backup files.
func TestGoldenBlocks(t *testing.T) {
	var w BlockWriter
	w.Add(graph.Pred("name"), 7, 1, 0, record.AppendValue(nil, "", types.OfString("Ann"), nil))
	w.Add(graph.Pred("knows"), 7, 1, 2, nil)
	w.Add(graph.Pred("knows"), 7, 1, 3, record.AppendFacets(nil, []graph.Facet{{Key: "a", Value: types.OfString("x")}}))
	w.Add(graph.Pred("knows"), 7, 5, 1, nil)
	w.Add(graph.Pred("knows"), 7, 4, 1, nil) // another part of a split predicate
	got := ""
	for _, b := range w.Take() {
		edges, err := AppendBlockEdges(nil, b)
		if err != nil {
			t.Fatal(err)
		}
		got += fmt.Sprintf("%s %x:", b.Predicate, b.Edges)
		for _, e := range edges {
			got += fmt.Sprintf(" %d>%d/%d", uint64(e.Subject), uint64(e.Object), len(e.Facets))
		}
		got += "\n"
	}
	if want := "name 01000401416e6e: 1>0/0\nknows 010200000306010161020178040100: 1>2/0 1>3/1 5>1/0\nknows 040100: 4>1/0\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

// AppendBlockEdges returns an error for blocks that a BlockWriter never creates.
func TestBadBlocks(t *testing.T) {
	for name, text := range map[string]string{
		"too few edges":    "010200",
		"too many edges":   "010200 000300 000400",
		"no subject":       "000200 010200",
		"overflow":         "ffffffffffffffffff010200 020200",
		"no target":        "010200 01",
		"short payload":    "010200 01020501",
		"empty value":      "010200 010000",
		"unknown type":     "010200 0100013f",
		"truncated facets": "010200 01020101",
	} {
		b := &pb.EdgeBlock{Count: 2}
		for _, field := range strings.Fields(text) {
			edge, err := hex.DecodeString(field)
			if err != nil {
				t.Fatal(err)
			}
			b.Edges = append(b.Edges, edge...)
		}
		if _, err := AppendBlockEdges(nil, b); fault.ClassOf(err) != fault.Invalid {
			t.Errorf("%s: error %v", name, err)
		}
	}
}

// Decoding arbitrary bytes does not panic.
func FuzzBlocks(f *testing.F) {
	f.Add([]byte{1, 0, 4, 1, 'A', 'n', 'n', 0, 3, 0}, uint32(2))
	f.Fuzz(func(t *testing.T, data []byte, count uint32) {
		all, err := ExpandBlocks([]*pb.EdgeBlock{{Edges: data, Count: count}})
		if err == nil && len(all[0].Changes) != int(count) {
			t.Errorf("got %d changes, want %d", len(all[0].Changes), count)
		}
	})
}
