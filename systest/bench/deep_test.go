//go:build systest

package bench

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
)

var (
	deepNodes = flag.Int("deep-nodes", 100_000, "number of graph nodes in BenchmarkDeep")
	deepEdges = flag.Int("deep-edges", 1_768_515, "number of edges in BenchmarkDeep")
	deepPairs = flag.Int("deep-pairs", 1_000, "number of shortest-path queries in BenchmarkDeep; other queries run a tenth as often")
)

// BenchmarkDeep measures long traversals of a large, skewed graph with one client. Each iteration sends the same queries. A
// failed query ends the benchmark.
func BenchmarkDeep(b *testing.B) {
	d := start(b)
	dir := b.TempDir()
	schema := write(b, dir, "deep.schema", func(w *bufio.Writer) { fmt.Fprint(w, DeepSchema) })
	data := write(b, dir, "deep.rdf", func(w *bufio.Writer) { must(b, Deep{Nodes: *deepNodes, Edges: *deepEdges}.Write(w)) })
	b.Logf("loaded %.0f quads/s", runLive(b, d, "-f", data, "-s", schema))
	c := clients(b, d, 1)[0]
	ask := func(text string) int {
		resp, err := c.NewReadOnlyTxn().Query(context.Background(), text)
		if err != nil {
			b.Fatalf("%s: %v", text, err)
		}
		return len(resp.Json)
	}
	nodes := uids(b, c, `{ q(func: has(number)) { uid } }`)
	const sixHops = `{ var(func: uid(%[1]s)) @recurse(depth: 6) { x as friend } q(func: uid(x)) { count(uid) } }`
	b.Run("first_after_live", func(b *testing.B) {
		times := make([]time.Duration, 10)
		for i := range times {
			start := time.Now()
			ask(fmt.Sprintf(sixHops, strings.Join(nodes[:10], ", "))) // a single graph node may have no edges
			times[i] = time.Since(start)
		}
		first, later := times[0], slices.Sorted(slices.Values(times[1:]))[4]
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(float64(first.Microseconds())/1000, "first-ms")
		b.ReportMetric(float64(first)/float64(later), "first/later")
	})
	ask(`{ var(func: has(number)) { x as friend y as ~friend } q(func: uid(x, y)) { count(uid) } }`) // loads all lists into memory
	for _, kind := range []struct {
		name, text string
		queries    int
	}{
		{"shortest", `{ shortest(from: %[1]s, to: %[2]s) { friend } }`, *deepPairs},
		{"4_hops_nested", `{ q(func: uid(%[1]s)) { friend { friend { friend { friend { uid } } } } } }`, *deepPairs / 10},
		{"4_hops_uids", `{ var(func: uid(%[1]s)) { friend { friend { friend { x as friend } } } } q(func: uid(x)) { uid } }`, *deepPairs / 10},
		{"4_hops_recurse", `{ var(func: uid(%[1]s)) @recurse(depth: 4) { x as friend } q(func: uid(x)) { uid } }`, *deepPairs / 10},
		{
			"6_hops_count", `{ var(func: uid(%[1]s)) { friend { friend { friend { friend { friend { x as friend } } } } } } q(func: uid(x)) { count(uid) } }`,
			*deepPairs / 10,
		},
		{"6_hops_recurse", sixHops, *deepPairs / 10},
	} {
		b.Run(kind.name, func(b *testing.B) {
			for b.Loop() {
				rnd := rand.New(rand.NewPCG(1, 2))
				node := func() string { return nodes[rnd.IntN(len(nodes))] }
				times, size := make([]time.Duration, kind.queries), 0
				used := cpuTime(b, d)
				for i := range times {
					text := fmt.Sprintf(kind.text, node(), node())
					start := time.Now()
					size += ask(text)
					times[i] = time.Since(start)
				}
				used = cpuTime(b, d) - used
				slices.Sort(times)
				b.ReportMetric(0, "ns/op")
				b.ReportMetric(float64(times[len(times)/2].Microseconds())/1000, "p50-ms")
				b.ReportMetric(float64(times[len(times)*99/100].Microseconds())/1000, "p99-ms")
				b.ReportMetric(float64(used.Microseconds())/1000/float64(len(times)), "cpu-ms")
				b.ReportMetric(float64(size)/float64(len(times)), "answer-B")
			}
		})
	}
}
