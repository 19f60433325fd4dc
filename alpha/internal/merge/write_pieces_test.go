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
