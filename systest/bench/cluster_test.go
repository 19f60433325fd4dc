//go:build systest

package bench

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/protos/pb"
	"dragg/systest"
)

var (
	kills    = flag.Int("kills", 15, "number of leaders that BenchmarkFailover kills")
	joinMiB  = flag.Int("join-mib", 256, "size of the data in the group of BenchmarkJoin, in MiB")
	moveSize = flag.Int("move-edges", 1_000_000, "number of edges of the predicate in BenchmarkMove")
)

// startCluster starts a cluster and kills it at the end of the benchmark.
func startCluster(b *testing.B, zeros, alphas, replicas int) *systest.Cluster {
	b.Helper()
	bin, err := systest.Binary(2)
	must(b, err)
	c, err := systest.NewCluster(bin, b.TempDir(), zeros, alphas, replicas)
	must(b, err)
	return runCluster(b, c)
}

func runCluster(b *testing.B, c *systest.Cluster) *systest.Cluster {
	b.Helper()
	b.Cleanup(func() { _ = c.Kill() }) // the benchmark may have killed it already
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	must(b, c.Run(ctx))
	return c
}

// spreadClients returns n clients that are distributed evenly among the Alphas.
func spreadClients(b *testing.B, c *systest.Cluster, n int) (out []*systest.Client) {
	b.Helper()
	for i := range n {
		out = append(out, clients(b, c.Alphas[i%len(c.Alphas)].Dragg, 1)...)
	}
	return out
}

// voters returns the number of voters in the group, as reported by the first Alpha that is running.
func voters(b *testing.B, c *systest.Cluster) int {
	b.Helper()
	for _, n := range c.Alphas {
		resp, err := http.Get(n.HTTP() + "/metrics")
		if err != nil {
			continue // not running
		}
		text, err := io.ReadAll(resp.Body)
		must(b, errors.Join(err, resp.Body.Close()))
		for line := range strings.Lines(string(text)) {
			if number, ok := strings.CutPrefix(line, `dragg_raft_members{group="1",role="voter"} `); ok {
				n, err := strconv.Atoi(strings.TrimSpace(number))
				must(b, err)
				return n
			}
		}
	}
	return 0
}

func await(b *testing.B, name string, condition func() bool) {
	b.Helper()
	for end := time.Now().Add(30 * time.Minute); !condition(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			b.Fatalf("timed out waiting until %s", name)
		}
	}
}

// latencies collects the durations of calls.
type latencies struct {
	mu        sync.Mutex
	durations []time.Duration // guarded by mu
}

func (l *latencies) add(d time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.durations = append(l.durations, d)
}

// report reports the median, the 99th percentile and the maximum in milliseconds.
func (l *latencies) report(b *testing.B, name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.durations) == 0 {
		b.Fatalf("no %s measured", name)
	}
	slices.Sort(l.durations)
	at := func(share float64) float64 {
		return float64(l.durations[int(share*float64(len(l.durations)-1))].Microseconds()) / 1000
	}
	b.ReportMetric(at(0.5), name+"-p50-ms")
	b.ReportMetric(at(0.99), name+"-p99-ms")
	b.ReportMetric(at(1), name+"-max-ms")
}

// BenchmarkFailover repeatedly kills the leader of a group of three, and measures the time until a write is acknowledged.
func BenchmarkFailover(b *testing.B) {
	c := startCluster(b, 3, 3, 3)
	cs := spreadClients(b, c, 3)
	ctx := context.Background()
	must(b, cs[0].Alter(ctx, &api.Operation{Schema: "name: string .\nage: int .\nemail: string ."}))
	for b.Loop() {
		var times latencies
		for k := range *kills {
			await(b, "all members are voters", func() bool { return voters(b, c) == 3 })
			leader := leaderOf(b, c)
			must(b, leader.Kill())
			killed := time.Now()
			for acked, i := false, 0; !acked; i++ {
				at := cs[i%3]
				if c.Alphas[i%3] == leader {
					continue
				}
				limited, cancel := context.WithTimeout(ctx, 10*time.Second)
				_, err := at.API.Query(limited, &api.Request{
					Mutations: []*api.Mutation{{SetNquads: fmt.Appendf(nil, "_:n <name> \"kill %d\" .", k)}}, CommitNow: true,
				})
				cancel()
				acked = err == nil
			}
			times.add(time.Since(killed))
			must(b, leader.Run())
			must(b, c.Await(ctx))
		}
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(float64(*kills), "kills")
		times.report(b, "failover")
	}
}

// leaderOf returns the leader of group 1.
func leaderOf(b *testing.B, c *systest.Cluster) *systest.Node {
	b.Helper()
	st, err := c.Zero().State(context.Background())
	must(b, err)
	for _, m := range st.Members {
		if m.Group == 1 && m.Id == st.Leaders[1] {
			for _, n := range c.Alphas {
				if m.Address == n.NodeAddress() {
					return n
				}
			}
		}
	}
	b.Fatalf("group 1 has no leader: %v", st.Leaders)
	return nil
}

// BenchmarkMove moves a predicate with a million edges to another group, and measures concurrent writes and reads.
func BenchmarkMove(b *testing.B) {
	c := startCluster(b, 1, 2, 1)
	cs := spreadClients(b, c, 8)
	ctx := context.Background()
	must(b, cs[0].Alter(ctx, &api.Operation{Schema: "follows: [uid] @reverse @count .\nname: string ."}))
	z := c.Zero()
	first, err := z.LeaseUIDs(ctx, uint64(2**moveSize))
	must(b, err)
	for from := 0; from < *moveSize; from += 10_000 {
		var text strings.Builder
		for i := from; i < from+10_000; i++ {
			fmt.Fprintf(&text, "<0x%x> <follows> <0x%x> .\n", uint64(first)+uint64(i)/10, uint64(first)+uint64(*moveSize)+uint64(i)%100_000)
		}
		_, err := cs[0].NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(text.String()), CommitNow: true})
		must(b, err)
	}
	for b.Loop() {
		var before, during [2]latencies // writes and reads
		load(b, cs, uint64(first), uint64(*moveSize), &before, func() { time.Sleep(window) })
		var elapsed time.Duration
		load(b, cs, uint64(first), uint64(*moveSize), &during, func() { elapsed = moveAway(b, c, "follows") })
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(elapsed.Seconds(), "move-s")
		before[0].report(b, "write-before")
		before[1].report(b, "read-before")
		during[0].report(b, "write-during")
		during[1].report(b, "read-during")
	}
}

// load runs fn while four clients write edges and four clients read edges.
func load(b *testing.B, cs []*systest.Client, first, size uint64, took *[2]latencies, fn func()) {
	ctx, stop := context.WithCancel(context.Background())
	var workers sync.WaitGroup
	for w := range 8 {
		workers.Go(func() {
			rng := rand.New(rand.NewPCG(1, uint64(w)))
			for ctx.Err() == nil {
				node := first + rng.Uint64N(size/10)
				start := time.Now()
				var err error
				if w%2 == 0 {
					text := fmt.Sprintf("<0x%x> <follows> <0x%x> .", node, first+size+rng.Uint64N(size))
					_, err = cs[w].NewTxn().Mutate(context.Background(), &api.Mutation{SetNquads: []byte(text), CommitNow: true})
				} else {
					_, err = cs[w].NewReadOnlyTxn().Query(context.Background(), fmt.Sprintf(`{ q(func: uid(0x%x)) { follows { uid } } }`, node))
				}
				if err != nil {
					b.Error(err)
					return
				}
				took[w%2].add(time.Since(start))
			}
		})
	}
	fn()
	stop()
	workers.Wait()
}

// moveAway moves a predicate to the other of two groups and returns the duration.
func moveAway(b *testing.B, c *systest.Cluster, predicate string) time.Duration {
	b.Helper()
	z, ctx := c.Zero(), context.Background()
	tablet := func() *pb.Tablet {
		st, err := z.State(ctx)
		must(b, err)
		for _, t := range st.Tablets {
			if t.Predicate == predicate {
				return t
			}
		}
		b.Fatalf("no predicate %s", predicate)
		return nil
	}
	from := tablet().Group
	start := time.Now()
	_, err := z.Move(ctx, &pb.MoveStep{Predicate: predicate, Kind: pb.MoveKind_MOVE_BEGIN, To: 3 - from})
	must(b, err)
	await(b, "the tablet has moved", func() bool {
		t := tablet()
		if t.Move == nil && t.Group == from {
			b.Fatal("the move was aborted")
		}
		return t.Group != from
	})
	return time.Since(start)
}

// BenchmarkJoin adds an empty replica to a group with much data, and measures the time until it is a voter.
func BenchmarkJoin(b *testing.B) {
	for b.Loop() {
		c := startClusterWithSpare(b)
		spare := c.Alphas[1]
		c.Alphas = c.Alphas[:1]
		ctx := context.Background()
		must(b, c.Run(ctx))
		cs := spreadClients(b, c, 1)
		must(b, cs[0].Alter(ctx, &api.Operation{Schema: "body: string ."}))
		fill(b, cs[0], *joinMiB)
		start := time.Now()
		must(b, spare.Run())
		await(b, "the new replica is a voter", func() bool { return spare.Healthy(ctx) && voters(b, c) == 2 })
		elapsed := time.Since(start)
		c.Alphas = append(c.Alphas, spare)
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(elapsed.Seconds(), "join-s")
		b.ReportMetric(float64(*joinMiB)/elapsed.Seconds(), "MiB/s")
		must(b, c.Kill())
	}
}

// startClusterWithSpare prepares a Zero and two Alphas of one group.
func startClusterWithSpare(b *testing.B) *systest.Cluster {
	b.Helper()
	bin, err := systest.Binary(2)
	must(b, err)
	c, err := systest.NewCluster(bin, b.TempDir(), 1, 2, 2)
	must(b, err)
	b.Cleanup(func() { _ = c.Kill() }) // the benchmark may have killed it already
	return c
}

// fill writes random hexadecimal values of 1 KiB each, with the given total size in MiB.
func fill(b *testing.B, c *systest.Client, mib int) {
	b.Helper()
	rng := rand.New(rand.NewPCG(3, 3))
	value := make([]byte, 512)
	for range mib {
		var text strings.Builder
		for n := range 1024 {
			for i := range value {
				value[i] = byte(rng.Uint32())
			}
			fmt.Fprintf(&text, "_:n%d <body> \"%x\" .\n", n, value)
		}
		_, err := c.NewTxn().Mutate(context.Background(), &api.Mutation{SetNquads: []byte(text.String()), CommitNow: true})
		must(b, err)
	}
}
