package reference

import (
	encoding "encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/dataset"
	"dragg/systest/embedded"
)

// graphalyticsCase is a validation graph of LDBC Graphalytics, with the call that must return its expected values.
type graphalyticsCase struct {
	input, output string // an input that ends in .e has a file .v next to it
	call          string // without the predicate and the option nodes
}

func graphalyticsCases() []graphalyticsCase {
	const directed, undirected = "example/example-directed", "example/example-undirected"
	return []graphalyticsCase{
		{"bfs/dir-input", "bfs/dir-output", "distances(from: 1)"},
		{"bfs/undir-input", "bfs/undir-output", "distances(from: 1, directed: false)"},
		{"cdlp/dir-input", "cdlp/dir-output", "label_propagation(iterations: 5)"},
		{"cdlp/undir-input", "cdlp/undir-output", "label_propagation(iterations: 5)"},
		{"lcc/dir-input", "lcc/dir-output", "clustering(directed: true)"},
		{"lcc/undir-input", "lcc/undir-output", "clustering(directed: false)"},
		{"pr/dir-input", "pr/dir-output", "pagerank(iterations: 14, damping: 0.85)"},
		{"pr/undir-input", "pr/undir-output", "pagerank(iterations: 26, directed: false)"},
		{"sssp/dir-input.e", "sssp/dir-output", "distances(from: 1, weight: w)"},
		{"sssp/undir-input.e", "sssp/undir-output", "distances(from: 1, weight: w, directed: false)"},
		{"wcc/dir-input", "wcc/dir-output", "components()"},
		{"wcc/undir-input", "wcc/undir-output", "components()"},
		{directed + ".e", directed + "-BFS", "distances(from: 1)"},
		{directed + ".e", directed + "-CDLP", "label_propagation(iterations: 2)"},
		{directed + ".e", directed + "-LCC", "clustering(directed: true)"},
		{directed + ".e", directed + "-PR", "pagerank(iterations: 2)"},
		{directed + ".e", directed + "-SSSP", "distances(from: 1, weight: w)"},
		{directed + ".e", directed + "-WCC", "components()"},
		{undirected + ".e", undirected + "-BFS", "distances(from: 2, directed: false)"},
		{undirected + ".e", undirected + "-CDLP", "label_propagation(iterations: 2)"},
		{undirected + ".e", undirected + "-LCC", "clustering()"},
		{undirected + ".e", undirected + "-PR", "pagerank(iterations: 2, directed: false)"},
		{undirected + ".e", undirected + "-SSSP", "distances(from: 2, weight: w, directed: false)"},
		{undirected + ".e", undirected + "-WCC", "components()"},
	}
}

// Queries return the expected values of all validation graphs. The number of a vertex is its uid.
func TestGraphalytics(t *testing.T) {
	dir := dataset.Require(t, "graphalytics")
	s := startNetwork(t, embedded.ForTest(t))
	for i, c := range graphalyticsCases() {
		predicate, typ := fmt.Sprint("edge", i), fmt.Sprint("Vertex", i)
		s.change(true, setQuads(graphalyticsQuads(t, filepath.Join(dir, c.input), predicate, typ)))
		call := strings.Replace(strings.Replace(c.call, "(", fmt.Sprintf("(%s, nodes: type(%s), ", predicate, typ), 1), ", )", ")", 1)
		text := s.responseTo(s.sender, &api.Request{Query: "{ q(func: " + call + ") { uid score() } }"}).json
		var result struct {
			Q []struct {
				UID   string
				Score float64
			}
		}
		if err := encoding.Unmarshal([]byte(text), &result); err != nil {
			t.Fatalf("%s: %s", call, text)
		}
		got := map[string]float64{}
		for _, row := range result.Q {
			got[row.UID] = row.Score
		}
		for _, line := range readFields(t, filepath.Join(dir, c.output)) {
			vertex, err1 := strconv.Atoi(line[0])
			want, err2 := strconv.ParseFloat(line[1], 64)
			key, tolerance := fmt.Sprintf("%#x", vertex), 1e-4*want
			if strings.HasPrefix(call, "clustering") {
				tolerance = 1e-6
			}
			score, isFound := got[key]
			delete(got, key)
			if isReached := want < math.MaxInt64; err1 != nil || err2 != nil || isFound != isReached || isFound && math.Abs(score-want) > tolerance {
				t.Errorf("%s: got %v (found: %t), want %v", c.output, score, isFound, line)
			}
		}
		if len(got) > 0 {
			t.Errorf("%s: further vertices %v", c.output, got)
		}
	}
}

// graphalyticsQuads converts a graph to N-Quads.
func graphalyticsQuads(t *testing.T, file, predicate, typ string) (quads []string) {
	addVertex := func(v string) { quads = append(quads, fmt.Sprintf("<%s> <dgraph.type> %q .", v, typ)) }
	base, isEdgeList := strings.CutSuffix(file, ".e")
	for _, line := range readFields(t, file) {
		if isEdgeList {
			quads = append(quads, fmt.Sprintf("<%s> <%s> <%s> (w=%s) .", line[0], predicate, line[1], line[2]))
			continue
		}
		addVertex(line[0])
		for _, target := range line[1:] {
			addVertex(target)
			quads = append(quads, fmt.Sprintf("<%s> <%s> <%s> .", line[0], predicate, target))
		}
	}
	if isEdgeList {
		for _, line := range readFields(t, base+".v") {
			addVertex(line[0])
		}
	}
	return quads
}

// readFields returns the words in each line of a file that has some.
func readFields(t *testing.T, file string) (lines [][]string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 0 {
			lines = append(lines, words)
		}
	}
	return lines
}
