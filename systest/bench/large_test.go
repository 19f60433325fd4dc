//go:build systest

package bench

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/systest"
)

var (
	largePeople = flag.Int("large-people", 3_710_000, "number of people in BenchmarkLarge, with 27 N-Quads each")
	largeData   = flag.String("large-data", "", "directory in which BenchmarkLarge keeps its database, so that the next run need not load it")
)

const (
	smallPeople = 37_100 // a million N-Quads
	largeMemory = "2GiB"
)

// typedGraph is a server with a typed social graph.
type typedGraph struct {
	*systest.Dragg
	clients []*systest.Client
	world   World
}

// loadTyped loads a typed social graph into dir with dragg bulk, unless dir has it.
func loadTyped(b *testing.B, dir string, people int) {
	b.Helper()
	if _, err := os.Stat(filepath.Join(dir, "zero")); err == nil {
		return
	}
	bin, err := systest.Binary(2)
	must(b, err)
	files := b.TempDir()
	schema := write(b, files, "schema", func(w *bufio.Writer) { fmt.Fprint(w, TypedSchema) })
	data := write(b, files, "data.rdf", func(w *bufio.Writer) { must(b, Social{People: people, Typed: true}.Write(w)) })
	elapsed, state := runCommand(b, bin, "bulk", "--data", dir, "-s", schema, "-f", data, "--memory-limit", largeMemory)
	must(b, os.Remove(data))
	b.Logf("dragg bulk of %d people: %v, at most %d MiB of memory, %.0f MiB on disk",
		people, elapsed.Round(time.Second), state.SysUsage().(*syscall.Rusage).Maxrss>>10, diskMiB(b, dir))
}

// serveTyped starts a server on the result of loadTyped. Its queries begin at any person.
func serveTyped(b *testing.B, dir string, people int) typedGraph {
	b.Helper()
	bin, err := systest.Binary(2)
	must(b, err)
	g := typedGraph{Dragg: bulkLoad{bin: bin, dir: dir}.serve(b, "--memory-limit", largeMemory)}
	g.clients = clients(b, g.Dragg, 10)
	g.world = surveyOf(b, g.clients[0], people)
	g.world.People = nil
	for after := "0x0"; len(g.world.People) < people; after = g.world.People[len(g.world.People)-1] {
		page := fmt.Sprintf(`{ q(func: type(Person), first: %d, after: %s) { uid } }`, min(200_000, people-len(g.world.People)), after)
		g.world.People = append(g.world.People, uids(b, g.clients[0], page)...)
	}
	return g
}

// besideWriters runs fn while two clients each commit 100 times a second: an edge and a value of a random person.
func (g typedGraph) besideWriters(b *testing.B, fn func()) {
	ctx, stop := context.WithCancel(b.Context())
	var writers sync.WaitGroup
	defer writers.Wait()
	defer stop()
	for _, c := range g.clients[8:] {
		writers.Go(func() {
			for tick := time.Tick(10 * time.Millisecond); ctx.Err() == nil; <-tick {
				from, to := g.world.Person(rand.IntN(1<<30)), g.world.Person(rand.IntN(1<<30))
				text := fmt.Sprintf("<%s> <knows> <%s> .\n<%[1]s> <age> \"%[3]d\" .", from, to, rand.IntN(100))
				_, err := c.NewTxn().Mutate(context.Background(), &api.Mutation{SetNquads: []byte(text), CommitNow: true})
				if err != nil && !strings.Contains(err.Error(), "aborted") {
					b.Error(err)
					return
				}
			}
		})
	}
	fn()
}

// rateOf returns the rate of a shape with 8 clients, and the processor time of the server for a query.
func (g typedGraph) rateOf(b *testing.B, s Shape) (rate float64, cost time.Duration) {
	server, ask := deployment{alphas: []*systest.Dragg{g.Dragg}}, askShape(s, g.world)
	g.besideWriters(b, func() {
		before, began := server.processorTime(b), time.Now()
		n := len(runTimed(b, g.clients[:8], shapeWindow, func(c *systest.Client, _, _ int) error { return ask(c, 0, rand.IntN(1<<30)) }))
		rate, cost = float64(n)/time.Since(began).Seconds(), (server.processorTime(b)-before)/time.Duration(n)
	})
	return rate, cost
}

// warmUp repeats a shape until the server has stopped loading stripes for it, but at most for a minute. It returns the duration.
func (g typedGraph) warmUp(b *testing.B, s Shape) time.Duration {
	began := time.Now()
	for before := g.stripeBytes(b); ; {
		g.rateOf(b, s)
		now := g.stripeBytes(b)
		if now-before <= now/500 || time.Since(began) > time.Minute {
			return time.Since(began)
		}
		before = now
	}
}

// stripeBytes returns the memory of the server's stripes.
func (g typedGraph) stripeBytes(b *testing.B) float64 {
	request, err := http.NewRequestWithContext(b.Context(), http.MethodGet, g.HTTP()+"/metrics", nil)
	must(b, err)
	response, err := http.DefaultClient.Do(request)
	must(b, err)
	text, err := io.ReadAll(response.Body)
	must(b, errors.Join(err, response.Body.Close()))
	match := regexp.MustCompile(`(?m)^dragg_posting_stripes_bytes\S* (\S+)$`).FindSubmatch(text)
	if match == nil {
		b.Fatalf("the metrics lack the memory of the stripes: %.200s", text)
	}
	bytes, err := strconv.ParseFloat(string(match[1]), 64)
	must(b, err)
	return bytes
}

// liveRate loads 20,000 further people with dragg live. They know random people of the graph.
func (g typedGraph) liveRate(b *testing.B) float64 {
	var text strings.Builder
	must(b, Social{People: 20_000, Typed: true}.Write(&text))
	return runLive(b, g.Dragg, "-f", write(b, b.TempDir(), "more.rdf", func(w *bufio.Writer) {
		for line := range strings.Lines(text.String()) {
			f := strings.SplitN(line, " ", 4)
			switch f[1] {
			case "<knows>":
				f[2] = "<" + g.world.Person(rand.IntN(1<<30)) + ">"
			case "<handle>":
				f[2] = fmt.Sprintf(`"new%d"`, rand.Uint64())
			}
			fmt.Fprint(w, strings.Join(f, " "))
		}
	}))
}

// BenchmarkLarge goes through the life of a database with a hundred million N-Quads and 2 GiB of memory. Its ratios compare it with a
// database of a million N-Quads. It needs an hour and 20 GiB of disk.
func BenchmarkLarge(b *testing.B) {
	dir, smallDir := *largeData, b.TempDir()
	if dir == "" {
		dir = b.TempDir()
	}
	loadTyped(b, dir, *largePeople)
	large := serveTyped(b, dir, *largePeople)
	small := sync.OnceValue(func() typedGraph {
		loadTyped(b, smallDir, smallPeople)
		return serveTyped(b, smallDir, smallPeople)
	})
	step := func(name string, run func(b *testing.B)) {
		b.Run(strings.ReplaceAll(name, " ", "_"), func(b *testing.B) {
			b.ReportMetric(0, "ns/op")
			run(b)
		})
	}
	for _, s := range Shapes() {
		step("shapes "+s.Name, func(b *testing.B) {
			defer reportAnonymous(b, "server", large.PID())()
			small().rateOf(b, s) // fills the cache
			smallRate, smallCost := small().rateOf(b, s)
			firstRate, _ := large.rateOf(b, s)
			b.ReportMetric(large.warmUp(b, s).Seconds(), "warm-up-s")
			rate, cost := large.rateOf(b, s)
			b.ReportMetric(firstRate/smallRate, "first-rate-ratio")
			b.ReportMetric(rate, "queries/s")
			b.ReportMetric(rate/smallRate, "rate-ratio")
			b.ReportMetric(float64(cost.Microseconds()), "cpu-µs")
			b.ReportMetric(float64(smallCost.Microseconds()), "small-cpu-µs")
		})
	}
	step("live", func(b *testing.B) {
		defer reportAnonymous(b, "server", large.PID())()
		smallRate, rate := small().liveRate(b), large.liveRate(b)
		b.ReportMetric(rate, "quads/s")
		b.ReportMetric(rate/smallRate, "rate-ratio")
	})
	step("restart", func(b *testing.B) {
		must(b, large.Kill())
		began := time.Now()
		must(b, large.Start(b.Context()))
		b.ReportMetric(time.Since(began).Seconds(), "s")
	})
	step("backup", func(b *testing.B) { backUpAndRestore(b, large) })
	_, err := large.Stop()
	must(b, err)
	step("cluster", func(b *testing.B) { growCluster(b, large.Bin, dir) })
}

// totals is a query whose result depends on most of a typed social graph.
const totals = `{
	var(func: has(score)) { s as score } var(func: has(karma)) { k as karma } q() { sum(val(s)) sum(val(k)) }
	texts(func: has(text)) { count(uid) } known(func: ge(count(~knows), 8)) { count(uid) } old(func: ge(age, 90)) { count(uid) }
}`

func totalsAt(b *testing.B, d *systest.Dragg) string {
	b.Helper()
	r, err := clients(b, d, 1)[0].NewReadOnlyTxn().Query(b.Context(), totals)
	must(b, err)
	return string(r.Json)
}

func backUpAndRestore(b *testing.B, source typedGraph) {
	backup, target := filepath.Join(b.TempDir(), "backup"), start(b, "--memory-limit", largeMemory)
	defer reportAnonymous(b, "source", source.PID())()
	defer reportAnonymous(b, "target", target.PID())()
	run := func(name string, args ...string) {
		elapsed, state := runCommand(b, source.Bin, args...)
		b.ReportMetric(elapsed.Seconds(), name+"-s")
		b.ReportMetric(float64(state.SysUsage().(*syscall.Rusage).Maxrss>>10), name+"-peak-MiB")
	}
	directory := bulkLoad{bin: source.Bin, dir: filepath.Join(b.TempDir(), "restored")}
	run("backup", "backup", "--alpha", source.GRPC(), "--to", backup, "--fast")
	run("restore-data", "restore", "--data", directory.dir, "--from", backup, "--memory-limit", largeMemory)
	run("restore", "restore", "--alpha", target.GRPC(), "--from", backup)
	b.ReportMetric(diskMiB(b, backup), "backup-MiB")
	b.ReportMetric(diskMiB(b, target.Data), "restored-MiB")
	want := totalsAt(b, source.Dragg)
	for _, restored := range []*systest.Dragg{target, directory.serve(b, "--memory-limit", largeMemory)} {
		if got := totalsAt(b, restored); got != want {
			b.Errorf("the database in %s has %s, want %s", restored.Data, got, want)
		}
	}
}

// clusterOf returns a cluster whose only Alpha has a copy of a database. all also contains a second replica, and an Alpha of a new group.
func clusterOf(b *testing.B, bin, data string) (c *systest.Cluster, all []*systest.Node) {
	dir := b.TempDir()
	for _, kind := range []string{"zero", "alpha"} {
		runCommand(b, "cp", "-a", filepath.Join(data, kind), filepath.Join(dir, kind+"1"))
	}
	c, err := systest.NewCluster(bin, dir, 1, 3, 2)
	must(b, err)
	all = c.Alphas
	for i, n := range all {
		n.AddFlags("--memory-limit", largeMemory, "--group", fmt.Sprint(1+i/2))
	}
	c.Alphas = all[:1]
	return c, all
}

// growCluster runs a copy of a database as a cluster. It adds a replica, and moves the largest predicate to a new group.
func growCluster(b *testing.B, bin, data string) {
	c, all := clusterOf(b, bin, data)
	want := totalsAt(b, runCluster(b, c).Alphas[0].Dragg)
	c.Alphas = all
	began := time.Now()
	defer reportAnonymous(b, "source", all[0].PID())()
	must(b, all[1].Run())
	defer reportAnonymous(b, "replica", all[1].PID())()
	awaitReplica(b, c, all[1])
	b.ReportMetric(time.Since(began).Seconds(), "replica-s")
	must(b, all[2].Run())
	defer reportAnonymous(b, "destination", all[2].PID())()
	must(b, c.Await(b.Context()))
	b.ReportMetric(moveAway(b, c, "knows").Seconds(), "move-s")
	for _, n := range all {
		if got := totalsAt(b, n.Dragg); got != want {
			b.Errorf("%s has %s, want %s", n.Name, got, want)
		}
	}
}
