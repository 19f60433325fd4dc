//go:build systest

package bench

import (
	"bufio"
	"flag"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/systest"
)

var algorithmNodes = flag.Int("algorithm-nodes", 500_000, "number of graph nodes of BenchmarkAlgorithms, which have 8 edges each")

// BenchmarkAlgorithms runs each graph algorithm three times on a server with the default flags, after a query has filled its cache. It
// reports the medians of the time and of the server's processor time. Both include reading the edges.
func BenchmarkAlgorithms(b *testing.B) {
	bin, err := systest.Binary(2)
	must(b, err)
	dir := b.TempDir()
	schema := write(b, dir, "schema", func(w *bufio.Writer) { fmt.Fprintln(w, "knows: [uid] .\nname: string @index(exact) .") })
	data := write(b, dir, "graph.rdf", func(w *bufio.Writer) { writeSkewedGraph(w, *algorithmNodes) })
	l := bulkLoad{bin: bin, dir: filepath.Join(dir, "data")}
	runCommand(b, bin, "bulk", "--data", l.dir, "-s", schema, "-f", data, "--memory-limit", "1GiB")
	d := l.serve(b)
	c := clients(b, d, 1)[0]
	measure := func(b *testing.B, call string) (elapsed, used float64) {
		before, began := cpuTime(b, d), time.Now()
		resp, err := c.NewReadOnlyTxn().Query(b.Context(), "{ q(func: "+call+", first: 10) { name score() } }")
		must(b, err)
		if strings.Count(string(resp.Json), `"score"`) != 10 {
			b.Fatalf("%s: %s", call, resp.Json)
		}
		return time.Since(began).Seconds(), (cpuTime(b, d) - before).Seconds()
	}
	const pageRank = "pagerank(knows, iterations: 20, damping: 0.85)"
	elapsed, used := measure(b, pageRank)
	b.Logf("the first PageRank after the start took %.2f s, and %.2f s of processor time", elapsed, used)
	start := uids(b, c, `{ q(func: eq(name, "0")) { uid } }`)[0]
	for _, call := range []string{
		pageRank, "components(knows)", "strong_components(knows)", "label_propagation(knows)", "louvain(knows)", "triangles(knows)",
		"distances(knows, from: " + start + ")", "betweenness(knows, samples: 16)",
	} {
		name, _, _ := strings.Cut(call, "(")
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				var times, costs [3]float64
				for i := range times {
					times[i], costs[i] = measure(b, call)
				}
				b.ReportMetric(0, "ns/op")
				b.ReportMetric(median(times[:]), "s")
				b.ReportMetric(median(costs[:]), "cpu-s")
			}
		})
	}
}

// writeSkewedGraph writes graph nodes with a name and 8 edges each. Half of the edges stay in a community of 100 nodes. The others lead
// anywhere, and more often to the first nodes.
func writeSkewedGraph(w *bufio.Writer, nodes int) {
	rnd := rand.New(rand.NewPCG(1, 2))
	for v := range nodes {
		fmt.Fprintf(w, "_:n%d <name> \"%[1]d\" .\n", v)
		for targets := make([]int, 0, 8); len(targets) < cap(targets); {
			to := rnd.IntN(1 + rnd.IntN(nodes))
			if len(targets)%2 == 0 {
				to = (v/100*100 + rnd.IntN(100)) % nodes
			}
			if !slices.Contains(targets, to) {
				targets = append(targets, to)
				fmt.Fprintf(w, "_:n%d <knows> _:n%d .\n", v, to)
			}
		}
	}
}
