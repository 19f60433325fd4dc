package merge

import (
	"fmt"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
)

// Pieces keep the order and the steps of edges, and count facets.
func TestStepPieces(t *testing.T) {
	text := types.OfString(strings.Repeat("x", 600))
	steps := [][]graph.Edge{
		{{Subject: 1}, {Subject: 2, Value: text}, {Subject: 3, Facets: []graph.Facet{{Value: text}}}},
		{{Subject: 4}, {Subject: 5, Value: text, Facets: []graph.Facet{{Value: text}}}},
	}
	got := ""
	for _, piece := range stepPieces(steps, 1000) {
		for _, edges := range piece {
			for _, e := range edges {
				got += fmt.Sprint(uint64(e.Subject))
			}
			got += ","
		}
		got += " "
	}
	if want := "12, 3,4, 5, "; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// The writes of one posting list share a piece if they fit. Otherwise, the newest ones come last.
func TestPiecesKeepListsTogether(t *testing.T) {
	var edges []graph.Edge
	for _, n := range []int{32, 11, 22, 34, 21, 12, 33, 31} { // the subject and the stamp
		edges = append(edges, graph.Edge{Subject: graph.UID(n / 10), Stamp: graph.Stamp{Ts: graph.Timestamp(n)}})
	}
	var got [][]uint64
	for _, piece := range stepPieces([][]graph.Edge{edges}, sizeOf(edges[:3])) {
		var stamps []uint64
		for _, e := range piece[0] {
			stamps = append(stamps, uint64(e.Stamp.Ts))
		}
		got = append(got, stamps)
	}
	if want := "[[11 12] [21 22] [31 32 33] [34]]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}
