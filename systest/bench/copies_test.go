//go:build systest

package bench

import (
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"dragg/systest"
)

var copiesPeople = flag.Int("copies-people", 500_000, "number of people in BenchmarkCopies, with 22 N-Quads each")

// effort is the cost of a step.
type effort struct {
	elapsed   time.Duration
	processor time.Duration // of the servers and the command together
}

// BenchmarkCopies measures the ways to copy a database, relative to the bulk load of its text: a full backup, a restore into
// a running database and into a directory, a new replica, and a move of the largest predicate. Each has a ratio of the elapsed times, and
// one of the processor times.
func BenchmarkCopies(b *testing.B) {
	bin, err := systest.Binary(2)
	must(b, err)
	schema, data := writeSocial(b, *copiesPeople)
	dir, backup := filepath.Join(b.TempDir(), "data"), filepath.Join(b.TempDir(), "backup")
	command := func(args ...string) func() time.Duration {
		return func() time.Duration {
			_, state := runCommand(b, bin, args...)
			return state.UserTime() + state.SystemTime()
		}
	}
	bulk := measure(b, "bulk", nil, command("bulk", "--data", dir, "-s", schema, "-f", data, "--memory-limit", largeMemory))
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(bulk.elapsed.Seconds(), "bulk-s")
	b.ReportMetric(bulk.processor.Seconds(), "bulk-cpu-s")
	step := func(name string, servers []*systest.Dragg, run func() time.Duration) {
		e := measure(b, name, servers, run)
		b.ReportMetric(e.elapsed.Seconds()/bulk.elapsed.Seconds(), name+"/bulk")
		b.ReportMetric(e.processor.Seconds()/bulk.processor.Seconds(), name+"/bulk-cpu")
	}

	source, target := bulkLoad{bin: bin, dir: dir}.serve(b, "--memory-limit", largeMemory), start(b, "--memory-limit", largeMemory)
	step("backup", []*systest.Dragg{source}, command("backup", "--alpha", source.GRPC(), "--to", backup, "--fast"))
	step("restore", []*systest.Dragg{target}, command("restore", "--alpha", target.GRPC(), "--from", backup))
	want := socialTotalsAt(b, source)
	if got := socialTotalsAt(b, target); got != want {
		b.Errorf("the restored database has %s, want %s", got, want)
	}
	must(b, target.Kill())
	restored := bulkLoad{bin: bin, dir: filepath.Join(b.TempDir(), "restored")}
	step("restore-data", nil, command("restore", "--data", restored.dir, "--from", backup, "--memory-limit", largeMemory))
	target = restored.serve(b, "--memory-limit", largeMemory)
	if got := socialTotalsAt(b, target); got != want {
		b.Errorf("the restored directory has %s, want %s", got, want)
	}
	must(b, target.Kill())
	_, err = source.Stop()
	must(b, err)

	c, all := clusterOf(b, bin, dir)
	runCluster(b, c)
	c.Alphas = all
	step("replica", []*systest.Dragg{all[0].Dragg, all[1].Dragg}, func() time.Duration {
		must(b, all[1].Run())
		awaitReplica(b, c, all[1])
		return 0
	})
	must(b, all[2].Run())
	must(b, c.Await(b.Context()))
	step("move", []*systest.Dragg{all[0].Dragg, all[1].Dragg, all[2].Dragg}, func() time.Duration {
		moveAway(b, c, "knows")
		return 0
	})
	for _, n := range all {
		if got := socialTotalsAt(b, n.Dragg); got != want {
			b.Errorf("%s has %s, want %s", n.Name, got, want)
		}
	}
}

// BenchmarkClientsDuringCopies measures the share of their throughput that 8 clients keep during a backup, the transfer to a new replica,
// and a move, all with the default rates. The social graph has a fifth of the size in BenchmarkCopies.
func BenchmarkClientsDuringCopies(b *testing.B) {
	bin, err := systest.Binary(2)
	must(b, err)
	people, dir := *copiesPeople/5, filepath.Join(b.TempDir(), "data")
	schema, data := writeSocial(b, people)
	runCommand(b, bin, "bulk", "--data", dir, "-s", schema, "-f", data)
	c, all := clusterOf(b, bin, dir)
	runCluster(b, c)
	c.Alphas = all
	cs := clients(b, all[0].Dragg, 8)
	ask := askShape(Shapes()[1], surveyOf(b, cs[0], people))
	const window = 200 * time.Millisecond
	step := func(name string, run func()) {
		runTimed(b, cs, 5*window, ask) // warms up
		before := float64(len(runTimed(b, cs, 10*window, ask))) / (10 * window).Seconds()
		var isDone atomic.Bool
		var asking sync.WaitGroup
		calls, began := 0, time.Now()
		asking.Go(func() {
			for !isDone.Load() {
				calls += len(runTimed(b, cs, window, ask))
			}
		})
		func() {
			defer asking.Wait()
			defer isDone.Store(true)
			run()
		}()
		b.ReportMetric(time.Since(began).Seconds(), name+"-s")
		b.ReportMetric(float64(calls)/time.Since(began).Seconds()/before, name+"-share")
	}
	b.ReportMetric(0, "ns/op")
	step("backup", func() {
		runCommand(b, bin, "backup", "--alpha", all[0].GRPC(), "--to", filepath.Join(b.TempDir(), "backup"))
	})
	step("replica", func() {
		must(b, all[1].Run())
		awaitReplica(b, c, all[1])
	})
	must(b, all[2].Run())
	must(b, c.Await(b.Context()))
	step("move", func() { moveAway(b, c, "knows") })
}

// awaitReplica waits until the second Alpha of the first group has all data.
func awaitReplica(b *testing.B, c *systest.Cluster, n *systest.Node) {
	await(b, "the new replica is a voter", func() bool { return n.Healthy(b.Context()) && voters(b, c) == 2 })
}

// socialTotalsAt returns a result that depends on most of a social graph.
func socialTotalsAt(b *testing.B, d *systest.Dragg) string {
	b.Helper()
	r, err := clients(b, d, 1)[0].NewReadOnlyTxn().Query(b.Context(), `{
		var(func: has(karma)) { k as karma } q() { sum(val(k)) }
		texts(func: has(text)) { count(uid) } known(func: ge(count(~knows), 8)) { count(uid) } old(func: ge(age, 90)) { count(uid) }
	}`)
	must(b, err)
	return string(r.Json)
}

// measure returns the effort of run, which returns the processor time of its command. It may start some of the servers.
func measure(b *testing.B, name string, servers []*systest.Dragg, run func() time.Duration) effort {
	b.Helper()
	ctx, stop := context.WithCancel(b.Context())
	var fetches sync.WaitGroup
	defer fetches.Wait()
	defer stop()
	var running []*systest.Dragg
	for i, d := range servers {
		if d.Healthy(ctx) {
			running = append(running, d)
		}
		if *profiles != "" {
			fetches.Go(func() { profileEachSecond(ctx, b, d, fmt.Sprintf("%s-%d", name, i)) })
		}
	}
	before, began := deployment{alphas: running}.processorTime(b), time.Now()
	ofCommand := run()
	e := effort{elapsed: time.Since(began), processor: ofCommand + deployment{alphas: servers}.processorTime(b) - before}
	b.Logf("%s: %v, with %v of processor time, of which the command has used %v", name, e.elapsed.Round(time.Millisecond),
		e.processor.Round(time.Millisecond), ofCommand.Round(time.Millisecond))
	return e
}

// profileEachSecond writes profiles of a server until ctx ends. The server need not run yet.
func profileEachSecond(ctx context.Context, b *testing.B, d *systest.Dragg, name string) {
	for i, tick := 0, time.Tick(20*time.Millisecond); ctx.Err() == nil; <-tick {
		resp, err := http.Get(d.HTTP() + "/debug/pprof/profile?seconds=1")
		if err != nil {
			continue
		}
		profile, err := io.ReadAll(resp.Body)
		resp.Body.Close()
		if err == nil && resp.StatusCode == http.StatusOK {
			i++
			err = os.WriteFile(filepath.Join(*profiles, fmt.Sprintf("%s-%d.pprof", name, i)), profile, 0o600)
		}
		if err != nil {
			b.Error(err)
		}
	}
}
