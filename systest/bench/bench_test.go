//go:build systest

package bench

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/dataset"
	"dragg/systest"
)

// window is the total time for which each throughput is measured. turns is the number of parts into which it is divided.
const (
	window = 2 * time.Second
	turns  = 4
)

func start(b *testing.B, args ...string) *systest.Dragg {
	b.Helper()
	bin, err := systest.Binary(2)
	must(b, err)
	return startProgram(b, bin, args...)
}

func startProgram(b *testing.B, bin string, args ...string) *systest.Dragg {
	b.Helper()
	d := &systest.Dragg{Bin: bin, Data: filepath.Join(b.TempDir(), "data"), Args: append(args, "--log-level", "warn")}
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if err := d.Start(ctx); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = d.Kill() }) // the benchmark may have stopped it already
	return d
}

func clients(b *testing.B, d *systest.Dragg, n int) []*systest.Client {
	b.Helper()
	out := make([]*systest.Client, n)
	for i := range out {
		c, err := d.Client()
		if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(c.Close)
		out[i] = c
	}
	return out
}

// call is one request of a client. worker is the index of the client, and i the index of the request.
type call func(c *systest.Client, worker, i int) error

// throughputs measures several kinds of calls. It runs them alternately on all clients in parallel, so that other load on the
// machine affects all kinds equally. It returns the number of calls per second of each.
func throughputs(b *testing.B, cs []*systest.Client, kinds ...call) []float64 {
	b.Helper()
	calls, took := make([]atomic.Int64, len(kinds)), make([]time.Duration, len(kinds))
	for turn := range turns {
		for k, fn := range kinds {
			start := time.Now()
			var wg sync.WaitGroup
			for w, c := range cs {
				wg.Go(func() {
					for i := turn << 24; time.Since(start) < window/turns; i++ { // every turn uses different indexes
						if err := fn(c, w, i); err != nil {
							b.Error(err)
							return
						}
						calls[k].Add(1)
					}
				})
			}
			wg.Wait()
			took[k] += time.Since(start)
		}
	}
	rates := make([]float64, len(kinds))
	for k := range kinds {
		rates[k] = float64(calls[k].Load()) / took[k].Seconds()
	}
	return rates
}

func checkVersion(c *systest.Client, _, _ int) error {
	_, err := c.API.CheckVersion(context.Background(), &api.Check{})
	return err
}

func query(text string) call {
	return func(c *systest.Client, _, _ int) error {
		r, err := c.NewReadOnlyTxn().Query(context.Background(), text)
		if err == nil && !strings.Contains(string(r.Json), "value of") {
			return fmt.Errorf("unexpected response: %s", r.Json)
		}
		return err
	}
}

// peopleSchema defines the predicates that seed and commitThree write.
const peopleSchema = "name: string .\nage: int .\nemail: string ."

// BenchmarkPointRead measures point reads and empty calls (CheckVersion) in each layout, with 8 clients.
func BenchmarkPointRead(b *testing.B) {
	schema := strings.Replace(peopleSchema, "string .", "string @index(exact) .", 1)
	onLayouts(b, schema, []layout{oneProcess, threeGroups, replicated}, func(b *testing.B, d deployment) {
		cs := d.clients(b, 8)
		uids := seed(b, cs[0], 10_000)
		byUID := func(w, i int) string { return fmt.Sprintf(`{ q(func: uid(%s)) { name } }`, uids[(w*7919+i)%len(uids)]) }
		for b.Loop() {
			rates := throughputs(b, cs, checkVersion, func(c *systest.Client, w, i int) error {
				return query(byUID(w, i))(c, w, i)
			}, func(c *systest.Client, w, i int) error {
				return query(fmt.Sprintf(`{ q(func: eq(name, "value of %d")) { name } }`, (w*7919+i)%len(uids)))(c, w, i)
			}, func(c *systest.Client, w, i int) error {
				_, err := c.NewReadOnlyTxn().BestEffort().Query(context.Background(), byUID(w, i))
				return err
			})
			b.ReportMetric(0, "ns/op")
			for i, unit := range []string{"empty-call/s", "uid-read/s", "index-read/s", "best-effort/s"} {
				b.ReportMetric(rates[i], unit)
			}
		}
	})
}

// seed creates n graph nodes with a name and an age, and returns their uids.
func seed(b *testing.B, c *systest.Client, n int) []string {
	b.Helper()
	uids := make([]string, n)
	for from := 0; from < n; from += 1000 {
		var text strings.Builder
		for i := from; i < from+1000; i++ {
			fmt.Fprintf(&text, "_:n%d <name> \"value of %d\" .\n_:n%d <age> \"%d\" .\n", i, i, i, i%90)
		}
		r, err := c.NewTxn().Mutate(context.Background(), &api.Mutation{SetNquads: []byte(text.String()), CommitNow: true})
		must(b, err)
		for i := from; i < from+1000; i++ {
			uids[i] = r.Uids["n"+strconv.Itoa(i)]
		}
	}
	return uids
}

func must(b *testing.B, err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

// commitThree commits three new values in one request.
func commitThree(c *systest.Client, w, i int) error {
	text := fmt.Sprintf("_:n <name> \"n%d.%d\" .\n_:n <age> \"%d\" .\n_:n <email> \"m%d.%d@example.org\" .\n", w, i, i, w, i)
	_, err := c.NewTxn().Mutate(context.Background(), &api.Mutation{SetNquads: []byte(text), CommitNow: true})
	return err
}

// BenchmarkCommit measures commits in each layout, with 1 and 64 clients. Each commit writes three new values and waits for fsync. With
// three groups, each value is in another group.
func BenchmarkCommit(b *testing.B) {
	onLayouts(b, peopleSchema, []layout{oneProcess, threeGroups, replicated}, func(b *testing.B, d deployment) {
		cs := d.clients(b, 64)
		runTimed(b, cs, window/turns, commitThree) // opens the connections
		for b.Loop() {
			one, all := runTimed(b, cs[:1], window, commitThree), runTimed(b, cs, 2*window, commitThree)
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(percentileMs(one, 50), "commit-1-p50-ms")
			b.ReportMetric(float64(len(all))/(2*window).Seconds(), "commit-64/s")
			b.ReportMetric(percentileMs(all, 99), "commit-64-p99-ms")
		}
	})
}

// BenchmarkLiveFilm loads the film data with term, exact, fulltext, trigram, year, reverse and count indexes.
func BenchmarkLiveFilm(b *testing.B) {
	data, schema := dataset.Require(b, "film.rdf.gz"), dataset.Require(b, "film.schema")
	for b.Loop() {
		d := start(b)
		rate := runLive(b, d, "-f", data, "-s", schema)
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(rate, "quads/s")
		b.ReportMetric(rss(b, d.PID()), "server-MiB")
	}
}

// BenchmarkHotList loads a million edges to a single graph node, and a million edges to different graph nodes, both with
// @reverse @count.
func BenchmarkHotList(b *testing.B) {
	const edges = 1_000_000
	dir := b.TempDir()
	schema := write(b, dir, "hot.schema", func(w *bufio.Writer) { fmt.Fprintln(w, "follows: [uid] @reverse @count .") })
	hot := write(b, dir, "hot.rdf", func(w *bufio.Writer) {
		for i := range edges {
			fmt.Fprintf(w, "_:n%d <follows> _:hub .\n", i)
		}
	})
	spread := write(b, dir, "spread.rdf", func(w *bufio.Writer) {
		for i := range edges {
			fmt.Fprintf(w, "_:n%d <follows> _:m%d .\n", i, i)
		}
	})
	for b.Loop() {
		d := start(b)
		spreadRate := runLive(b, d, "-f", spread, "-s", schema)
		spreadWAL := walMiB(b, d)
		must(b, d.Kill())
		d = start(b)
		hotRate := runLive(b, d, "-f", hot, "-s", schema)
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(spreadRate, "spread-edges/s")
		b.ReportMetric(hotRate, "hot-edges/s")
		b.ReportMetric(100*hotRate/spreadRate, "hot-%")
		b.ReportMetric(rss(b, d.PID()), "server-MiB")
		b.ReportMetric(spreadWAL, "wal-MiB")
		checkHub(b, d, edges)
	}
}

// checkHub checks the number of reverse edges of the graph node that all edges lead to.
func checkHub(b *testing.B, d *systest.Dragg, edges int) {
	b.Helper()
	c := clients(b, d, 1)[0]
	text := fmt.Sprintf(`{ q(func: eq(count(~follows), %d)) { count(~follows) } }`, edges)
	r, err := c.NewReadOnlyTxn().Query(context.Background(), text)
	must(b, err)
	if want := fmt.Sprintf(`{"q":[{"count(~follows)":%d}]}`, edges); string(r.Json) != want {
		b.Errorf("count of the hub: got %s, want %s", r.Json, want)
	}
}

func write(b *testing.B, dir, name string, fn func(w *bufio.Writer)) string {
	b.Helper()
	path := filepath.Join(dir, name)
	f, err := os.Create(path)
	must(b, err)
	w := bufio.NewWriter(f)
	fn(w)
	must(b, w.Flush())
	must(b, f.Close())
	return path
}

// runLive runs dragg live and returns the rate in its summary.
func runLive(b *testing.B, d *systest.Dragg, args ...string) float64 {
	b.Helper()
	out, err := exec.Command(d.Bin, append([]string{"live", "--alpha", d.GRPC()}, args...)...).CombinedOutput()
	if err != nil {
		b.Fatalf("dragg live: %v\n%s", err, out)
	}
	_, rest, _ := strings.Cut(string(out), "loaded ")
	_, rest, _ = strings.Cut(rest, "(")
	number, _, ok := strings.Cut(rest, "/s)")
	rate, err := strconv.ParseFloat(number, 64)
	if !ok || err != nil {
		b.Fatalf("no summary in:\n%s", out)
	}
	return rate
}

// rss returns the resident memory of a process in MiB.
func rss(b *testing.B, pid int) float64 {
	b.Helper()
	return memoryMiB(b, pid, "VmRSS:")
}

// peakRSS returns the highest resident memory of a process since its start, in MiB.
func peakRSS(b *testing.B, pid int) float64 {
	b.Helper()
	return memoryMiB(b, pid, "VmHWM:")
}

// reportAnonymous samples the anonymous memory of a process, which is what --memory-limit limits. The returned function reports the peak.
func reportAnonymous(b *testing.B, name string, pid int) (report func()) {
	ctx, stop := context.WithCancel(b.Context())
	var sampling sync.WaitGroup
	peakKiB := 0
	sampling.Go(func() {
		for tick := time.Tick(100 * time.Millisecond); ctx.Err() == nil; <-tick {
			text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid)) // a process that has ended has no memory
			_, rest, _ := strings.Cut(string(text), "RssAnon:")
			kib := 0
			if _, err := fmt.Sscan(rest, &kib); err == nil {
				peakKiB = max(peakKiB, kib)
			}
		}
	})
	return func() {
		stop()
		sampling.Wait()
		b.ReportMetric(float64(peakKiB>>10), name+"-anon-MiB")
	}
}

func memoryMiB(b *testing.B, pid int, field string) float64 {
	b.Helper()
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	must(b, err)
	for line := range strings.Lines(string(text)) {
		if f := strings.Fields(line); len(f) == 3 && f[0] == field {
			kib, err := strconv.ParseFloat(f[1], 64)
			must(b, err)
			return kib / 1024
		}
	}
	b.Fatal("no field " + field)
	return 0
}

// walMiB returns the size of the Alpha's Raft log in MiB.
func walMiB(b *testing.B, d *systest.Dragg) float64 {
	b.Helper()
	files, err := filepath.Glob(filepath.Join(d.Data, "alpha", "wal", "*"))
	must(b, err)
	total := int64(0)
	for _, f := range files {
		info, err := os.Stat(f)
		must(b, err)
		total += info.Size()
	}
	return float64(total) / (1 << 20)
}
