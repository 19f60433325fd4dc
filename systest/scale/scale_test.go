package scale

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/zero"
	"dragg/zero/oracle"
	"dragg/zero/state"
)

// go test -v ./systest/scale -args -sizes 300x10000 measures a cluster.
var (
	sizes = flag.String("sizes", fmt.Sprintf("9x100,%dx%d", seed.Rounds(60, 300), seed.Rounds(600, 10_000)),
		"sizes of clusters, as numbers of Alphas and tablets: 9x1000,300x100000")
	interval = flag.Duration("interval", 0, "time between two moves that balance two groups, as in dragg zero --rebalance-interval; 0 for its default")
	balance  = flag.Duration("balance", 12*time.Hour, "simulated time after which the groups must be balanced; 0 skips this part")
)

// A new group receives its part of the tablets in any cluster, even if a node is down. The other measurements are logged;
// docs/benchmarks.md explains them.
func TestScale(t *testing.T) {
	for _, size := range strings.Split(*sizes, ",") {
		t.Run(size, func(t *testing.T) {
			var nodes, tablets int
			if _, err := fmt.Sscanf(size, "%dx%d", &nodes, &tablets); err != nil {
				t.Fatal(err)
			}
			synctest.Test(t, func(t *testing.T) { measureCluster(t, nodes/replicas, tablets) })
			measureState(t, nodes/replicas, tablets)
		})
	}
}

// measureCluster runs a cluster and logs the cost of its changes.
func measureCluster(t *testing.T, groups, tablets int) {
	ctx, cancel := context.WithCancel(t.Context())
	z, err := zero.Open(ctx, zero.Config{Dir: t.TempDir(), Replicas: replicas, RebalanceInterval: *interval})
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { done <- z.Run(ctx) }()
	c := newModelCluster(ctx, z)
	defer func() {
		cancel()
		c.wait()
		if err := <-done; err != nil {
			t.Error(err)
		}
	}()
	<-z.Ready()
	// measure logs the processor time and the traffic of a part of the test, until the groups have received their events.
	measure := func(name string, work func() error) {
		t.Helper()
		cpu, bytes, batches := cpuTime(), c.streamBytes.Load(), c.streamBatches.Load()
		if err := work(); err != nil {
			t.Fatal(err)
		}
		time.Sleep(50 * time.Millisecond)
		t.Logf("%-24s %8.0f ms of processor time, %9.1f KB of events in %d messages", name, (cpuTime()-cpu).Seconds()*1000,
			float64(c.streamBytes.Load()-bytes)/1000, c.streamBatches.Load()-batches)
	}
	measure("create groups", func() error { return c.addGroups(groups) })
	measure("create tablets", func() error {
		for i := 0; i < tablets; i += 1000 {
			if err := c.addTablets(i, min(i+1000, tablets)); err != nil {
				return err
			}
			time.Sleep(time.Second)
		}
		return nil
	})
	measure("create one tablet", func() error { return c.addTablets(tablets, tablets+1) })
	time.Sleep(10 * time.Second)
	measure("idle for 10 s", func() error { time.Sleep(10 * time.Second); return nil })
	measure("read the state", func() error { _, err := z.State(ctx); return err })
	measure("100 commits", func() error { return c.commit(100) })
	added, err := c.addGroup()
	if err != nil {
		t.Fatal(err)
	}
	r, err := newReplica(graph.GroupID(added.id))
	if err != nil {
		t.Fatal(err)
	}
	measure("first state of an Alpha", func() error { return r.receive(ctx, c, tablets+1) })
	added.start()
	if err := c.addTablets(tablets+1, tablets+2); err != nil {
		t.Fatal(err)
	}
	measure("one tablet at an Alpha", func() error { return r.receive(ctx, c, tablets+2) })
	if *balance > 0 {
		measureBalance(t, c)
	}
}

// maxShareTime is the simulated time in which a new group must have its share with the default policy, if an average group of the cluster
// has at most maxShareBytes, and if there are at least minShareGroups to give it.
const (
	maxShareTime   = 15 * time.Minute
	maxShareBytes  = 25 << 30
	minShareGroups = 20
)

// measureBalance logs three durations. First a node of the first group is down, and the last group is new: the first duration ends when
// the new group has almost as much data as the others. Then the node returns: the second duration ends when all groups have about the same
// size. The third one is the time until several further groups have their share, which they must receive at the same time.
func measureBalance(t *testing.T, c *modelCluster) {
	total := int64(0)
	for _, g := range c.groups {
		total += g.bytes()
	}
	average := total / int64(len(c.groups))
	wait := func(event string, condition func() bool) time.Duration {
		t.Helper()
		started, cpu := time.Now(), cpuTime()
		for !condition() {
			if time.Since(started) > *balance {
				t.Fatalf("not after %v: %s", time.Since(started), event)
			}
			time.Sleep(10 * time.Second)
		}
		t.Logf("%s after %v; processor time %.1f s", event, time.Since(started).Round(time.Second), (cpuTime() - cpu).Seconds())
		return time.Since(started)
	}
	first, last := c.groups[0], c.groups[len(c.groups)-1]
	first.setDown(0, true)
	share := (total - first.bytes()) / int64(len(c.groups)-1)
	took := wait("a node is down, and the new group has 85 % of its share", func() bool { return last.bytes() > share*85/100 })
	if *interval == 0 && average <= maxShareBytes && len(c.groups) >= minShareGroups && took > maxShareTime {
		t.Errorf("the new group has its share only after %v", took)
	}
	first.setDown(0, false)
	wait("the node is back, and no group has more than 120 % of the average", func() bool {
		return !slices.ContainsFunc(c.groups, func(g *group) bool { return g.bytes() > average*12/10 })
	})
	const further = 3
	if err := c.addGroups(further); err != nil {
		t.Fatal(err)
	}
	added, average := c.groups[len(c.groups)-further:], total/int64(len(c.groups))
	wait("three further groups have 70 % of the average", func() bool {
		return !slices.ContainsFunc(added, func(g *group) bool { return g.bytes() <= average*7/10 })
	})
	if n := c.mostMoves(); n < further || n > placement.DefaultMaxMoves {
		t.Errorf("up to %d tablets have moved at the same time, want %d to %d", n, further, placement.DefaultMaxMoves)
	}
}

// measureState logs the size of Zero's state, the time to save and to load it, and the time to apply a schema change.
func measureState(t *testing.T, groups, tablets int) {
	dir := t.TempDir()
	m, err := state.Open(dir, nil, oracle.DefaultLimits)
	if err != nil {
		t.Fatal(err)
	}
	index := uint64(0)
	apply := func(e *pb.ZeroEntry) time.Duration {
		data, err := proto.Marshal(e)
		if err != nil {
			t.Fatal(err)
		}
		index++
		started := time.Now()
		if _, err := m.Apply([]fsm.Command{{Index: index, Data: data}}); err != nil {
			t.Fatal(err)
		}
		return time.Since(started)
	}
	apply(&pb.ZeroEntry{Bootstrap: &pb.Bootstrap{ClusterId: "scale", Replicas: replicas}})
	for i := range groups * replicas {
		apply(&pb.ZeroEntry{Join: &pb.JoinRequest{Address: fmt.Sprintf("alpha-%d:7080", i), Nonce: uint64(i + 1)}})
	}
	var last time.Duration
	for i := range tablets {
		change := definition(i)
		change.Group = uint32(i%groups + 1)
		last = apply(&pb.ZeroEntry{Alter: &pb.AlterRequest{Ts: uint64(i + 1), Predicates: []*pb.PredicateChange{change}}})
		if i%100 == 99 || i == tablets-1 {
			apply(&pb.ZeroEntry{Commits: &pb.CommitBatch{Acks: acknowledgeAll(m)}})
		}
	}
	started := time.Now()
	if _, err := m.Snapshot(); err != nil {
		t.Fatal(err)
	}
	saved := time.Now()
	if _, err := state.Open(dir, nil, oracle.DefaultLimits); err != nil {
		t.Fatal(err)
	}
	loaded := time.Now()
	info, err := os.Stat(filepath.Join(dir, "zero.snapshot"))
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("zero.snapshot has %d KB: save %v, load %v, apply a schema change %v", info.Size()/1000,
		saved.Sub(started), loaded.Sub(saved), last)
}

// acknowledgeAll returns acknowledgements of all events.
func acknowledgeAll(m *state.Machine) (acks []*pb.StreamAck) {
	for _, s := range m.Inspect(0).Streams {
		acks = append(acks, &pb.StreamAck{Group: s.Group, Seq: s.NextSeq - 1})
	}
	return acks
}

func cpuTime() time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		panic(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
