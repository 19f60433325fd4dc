//go:build systest

package bench

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"dragg/systest"
)

var (
	growthSmall  = flag.Int("growth-small", 50_000, "number of people in the smaller graph of BenchmarkGrowth, with 22 N-Quads each")
	growthLarge  = flag.Int("growth-large", 0, "number of people in the larger graph of BenchmarkGrowth (default: 40 times -growth-small)")
	growthMemory = flag.String("growth-memory", "1GiB", "memory limit of the servers of BenchmarkGrowth")
	growthData   = flag.String("growth-data", "", "directory in which BenchmarkGrowth keeps its databases, so that the next run need not load them")
)

// pageShape is a query whose result has the same size in a graph of any size.
type pageShape struct {
	Shape
	clients int
}

func pageShapes() []pageShape {
	words := func(fn string) func(World, int) string {
		return func(_ World, i int) string {
			return fmt.Sprintf(`{ q(func: %s(text, "%s %s"), first: 10) { text } }`, fn, Word(i%10), Word(10+i/10%40))
		}
	}
	neighbors := func(order string) func(World, int) string {
		return func(w World, i int) string {
			return fmt.Sprintf(`{ q(func: uid(%s)) { city { ~city(%s, first: 20) { name born } } } }`, w.Person(i), order)
		}
	}
	ranking := func(field, order string) func(World, int) string {
		return func(World, int) string {
			return fmt.Sprintf(`{ var(func: has(name)) { %s } q(func: uid(n), %s: val(n), first: 10) { name val(n) } }`, field, order)
		}
	}
	return []pageShape{
		{Shape{"alloftext", words("alloftext")}, 8},
		{Shape{"anyoftext", words("anyoftext")}, 8},
		{Shape{"oldest of a city", neighbors("orderasc: born")}, 8},
		{Shape{"city by an int", neighbors("orderdesc: age")}, 8},
		{Shape{"oldest of each city", func(World, int) string {
			return `{ q(func: has(title)) { ~city(orderasc: born, first: 3) { name } } }`
		}}, 1},
		{Shape{"most incoming edges", ranking("n as count(~knows)", "orderdesc")}, 1},
		{Shape{"ranking without an index", ranking("a as count(~knows) b as count(knows) n as math(a - b)", "orderdesc")}, 1},
	}
}

// BenchmarkGrowth measures pages and rankings in two sizes of the social graph, with the same memory. rate-ratio is the rate in the larger
// one relative to the smaller one. cpu-ratio is the same for the processor time of the server.
func BenchmarkGrowth(b *testing.B) {
	dir, largePeople := *growthData, *growthLarge
	if dir == "" {
		dir = b.TempDir()
	}
	if largePeople == 0 {
		largePeople = 40 * *growthSmall
	}
	small, large := serveSocial(b, dir, *growthSmall), serveSocial(b, dir, largePeople)
	for _, s := range pageShapes() {
		b.Run(strings.ReplaceAll(s.Name, " ", "_"), func(b *testing.B) {
			smallRate, smallCost := small.measurePages(b, s, "small")
			rate, cost := large.measurePages(b, s, "large")
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(smallRate, "small/s")
			b.ReportMetric(rate, "large/s")
			b.ReportMetric(rate/smallRate, "rate-ratio")
			b.ReportMetric(float64(smallCost.Microseconds()), "small-cpu-µs")
			b.ReportMetric(float64(cost.Microseconds()), "large-cpu-µs")
			b.ReportMetric(cost.Seconds()/smallCost.Seconds(), "cpu-ratio")
		})
	}
}

// socialGraph is a server with the social graph.
type socialGraph struct {
	*systest.Dragg
	clients []*systest.Client
	world   World
}

// serveSocial starts a server on a social graph in a subdirectory of dir. It first loads the graph, unless that subdirectory exists.
func serveSocial(b *testing.B, dir string, people int) socialGraph {
	b.Helper()
	bin, err := systest.Binary(2)
	must(b, err)
	dir = filepath.Join(dir, fmt.Sprint(people))
	if _, err := os.Stat(dir); err != nil {
		schema, data := writeSocial(b, people)
		runCommand(b, bin, "bulk", "--data", dir, "-s", schema, "-f", data, "--memory-limit", largeMemory)
		must(b, os.Remove(data))
	}
	g := socialGraph{Dragg: bulkLoad{bin: bin, dir: dir}.serve(b, "--memory-limit", *growthMemory)}
	g.clients = clients(b, g.Dragg, 8)
	server, since := deployment{alphas: []*systest.Dragg{g.Dragg}}, time.Now()
	used := server.processorTime(b)
	await(b, "the server is idle", func() bool { // after a start, it reads its largest tablet once
		if time.Since(since) < warmWindow {
			return false
		}
		before := used
		since, used = time.Now(), server.processorTime(b)
		return used-before < warmWindow/10
	})
	g.world.People = uids(b, g.clients[0], `{ q(func: has(city), first: 5000) { uid } }`)
	return g
}

// measurePages returns the rate of a shape after a warm-up, and the processor time of the server for a query.
func (g socialGraph) measurePages(b *testing.B, s pageShape, size string) (rate float64, cost time.Duration) {
	server, ask := deployment{alphas: []*systest.Dragg{g.Dragg}}, askShape(s.Shape, g.world)
	run := func(window time.Duration) int {
		return len(runTimed(b, g.clients[:s.clients], window, func(c *systest.Client, _, _ int) error { return ask(c, 0, rand.IntN(1<<30)) }))
	}
	run(warmWindow)
	run(3 * warmWindow) // the first query alone may take longer than a window
	if *profiles != "" {
		ctx, stop := context.WithCancel(b.Context())
		var fetches sync.WaitGroup
		defer fetches.Wait()
		defer stop()
		fetches.Go(func() { profileEachSecond(ctx, b, g.Dragg, strings.ReplaceAll(s.Name, " ", "_")+"-"+size) })
	}
	before, began := server.processorTime(b), time.Now()
	n := run(shapeWindow)
	return float64(n) / time.Since(began).Seconds(), (server.processorTime(b) - before) / time.Duration(n)
}
