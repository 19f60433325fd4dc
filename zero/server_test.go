package zero

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

func start(t testing.TB, dir string) (*Server, func()) {
	t.Helper()
	s, err := Open(context.Background(), Config{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- s.Run(ctx) }()
	select {
	case <-s.Ready():
	case <-time.After(await.Limit):
		t.Fatal("Zero did not become ready")
	}
	return s, func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
}

func claim(t testing.TB, z cluster.Zero, name string) *pb.Tablet {
	t.Helper()
	r, err := z.ChangeSchema(context.Background(), &pb.AlterRequest{
		Predicates: []*pb.PredicateChange{{Predicate: name, Schema: definitionOf(types.String), Group: 1}},
	})
	if err != nil || r.Stale {
		t.Fatal(r, err)
	}
	return r.Tablets[0]
}

// The first committer wins. Repeated requests get the same decision, even after a restart. The event stream contains all
// decisions in order.
func TestDecisionsAndRestart(t *testing.T) {
	ctx, dir := context.Background(), t.TempDir()
	s, stop := start(t, dir)
	tablet := claim(t, s, "name")
	a, _, err := s.Timestamps(ctx, 2)
	if err != nil {
		t.Fatal(err)
	}
	b := a + 1
	commit := func(z cluster.Zero, startTs graph.Timestamp, keys ...uint64) *pb.CommitReply {
		t.Helper()
		r, err := z.Commit(ctx, &pb.CommitRequest{StartTs: uint64(startTs), Keys: keys, Epochs: []uint64{tablet.Epoch}, Groups: []uint32{1}})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	first := commit(s, a, 1, 2)
	if first.CommitTs <= uint64(b) {
		t.Fatalf("commit timestamp %d is not above the start timestamps", first.CommitTs)
	}
	if r := commit(s, b, 2, 3); r.Reason != pb.AbortReason_CONFLICT {
		t.Fatalf("second writer of key 2: reply %v, want a conflict", r)
	}
	if _, maxCommitTs, err := s.Timestamps(ctx, 1); err != nil || uint64(maxCommitTs) < first.CommitTs {
		t.Fatalf("maxCommitTs is %d, error %v, want at least the commit at %d", maxCommitTs, err, first.CommitTs)
	}
	stop()
	s, stop = start(t, dir)
	defer stop()
	if r := commit(s, a, 1, 2); r.CommitTs != first.CommitTs {
		t.Errorf("repeated commit request after a restart: reply %v, want the commit at %d", r, first.CommitTs)
	}
	c, maxCommitTs, err := s.Timestamps(ctx, 1)
	if err != nil || uint64(c) <= first.CommitTs || uint64(maxCommitTs) < first.CommitTs {
		t.Errorf("timestamp %d with maxCommitTs %d (error %v), but %d is used already", c, maxCommitTs, err, first.CommitTs)
	}
	var got []*pb.Event
	var watermark uint64
	enough := errors.New("enough")
	err = s.Stream(ctx, 1, 0, func(b *pb.StreamBatch) error {
		got, watermark = append(got, b.Events...), b.Watermark
		if len(got) >= 3 {
			return enough
		}
		return nil
	})
	if !errors.Is(err, enough) || len(got) != 3 || got[0].TabletSet == nil ||
		got[1].Decision.GetCommitTs() != first.CommitTs || got[2].Decision.GetStartTs() != uint64(b) {
		t.Errorf("unexpected events %v, error %v", got, err)
	}
	if watermark < uint64(maxCommitTs) {
		t.Errorf("the watermark %d is below maxCommitTs %d, so readers would never finish", watermark, maxCommitTs)
	}
}

// A commit request with an old epoch is aborted after the predicate was changed or dropped.
func TestEpochs(t *testing.T) {
	ctx := context.Background()
	s, stop := start(t, t.TempDir())
	defer stop()
	old := claim(t, s, "p")
	ts, _, err := s.Timestamps(ctx, 3)
	if err != nil {
		t.Fatal(err)
	}
	change := &pb.PredicateChange{Predicate: "p", Schema: definitionOf(types.Int), IfEpoch: old.Epoch}
	r, err := s.ChangeSchema(ctx, &pb.AlterRequest{Predicates: []*pb.PredicateChange{change}})
	if err != nil || r.Stale {
		t.Fatal(r, err)
	}
	if r2, err := s.ChangeSchema(ctx, &pb.AlterRequest{Predicates: []*pb.PredicateChange{change}}); err != nil || !r2.Stale {
		t.Errorf("change with an old epoch: reply %v, error %v, want Stale", r2, err)
	}
	if v, err := s.Commit(ctx, &pb.CommitRequest{StartTs: uint64(ts), Epochs: []uint64{old.Epoch}, Groups: []uint32{1}}); err != nil ||
		v.Reason != pb.AbortReason_STALE_TABLET {
		t.Errorf("commit with the old epoch: reply %v, error %v, want STALE_TABLET", v, err)
	}
	now := r.Tablets[0]
	if v, err := s.Commit(ctx, &pb.CommitRequest{StartTs: uint64(ts + 1), Epochs: []uint64{now.Epoch}, Groups: []uint32{1}}); err != nil ||
		v.CommitTs == 0 {
		t.Errorf("commit with the new epoch: reply %v, error %v", v, err)
	}
	if _, err := s.ChangeSchema(ctx, &pb.AlterRequest{DropAll: true}); err != nil {
		t.Fatal(err)
	}
	again := claim(t, s, "p")
	if again.Incarnation == old.Incarnation || again.Epoch == old.Epoch || again.Epoch == now.Epoch {
		t.Errorf("a predicate created again after its drop reuses an id: %v", again)
	}
}

// Timestamps and uids are unique, and a commit timestamp is higher than all start timestamps allocated before. The test
// allocates them concurrently and exhausts several leases.
func TestTimestampsAreUnique(t *testing.T) {
	ctx := context.Background()
	s, stop := start(t, t.TempDir())
	defer stop()
	var mu sync.Mutex
	var all []graph.Timestamp
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			for range 50 {
				first, _, err := s.Timestamps(ctx, 997)
				if err != nil {
					t.Error(err)
					return
				}
				mu.Lock()
				all = append(all, first)
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	slices.Sort(all)
	for i := 1; i < len(all); i++ {
		if all[i]-all[i-1] < 997 {
			t.Fatalf("the timestamp ranges at %d and %d overlap", all[i-1], all[i])
		}
	}
	u1, err1 := s.LeaseUIDs(ctx, 1000)
	u2, err2 := s.LeaseUIDs(ctx, 1)
	if err := errors.Join(err1, err2); err != nil || u1 != 1 || u2 != 1001 {
		t.Errorf("first uids %d and %d, error %v, want 1 and 1001", u1, u2, err)
	}
	if _, err := s.LeaseUIDs(ctx, 0); err == nil {
		t.Error("a lease of 0 uids succeeded")
	}
}

func BenchmarkCommit(b *testing.B) {
	s, stop := start(b, b.TempDir())
	defer stop()
	tablet := claim(b, s, "p")
	ctx := context.Background()
	b.SetParallelism(32)
	b.RunParallel(func(p *testing.PB) {
		for p.Next() {
			ts, _, err := s.Timestamps(ctx, 1)
			if err != nil {
				b.Error(err)
				return
			}
			r := &pb.CommitRequest{StartTs: uint64(ts), Keys: []uint64{uint64(ts)}, Epochs: []uint64{tablet.Epoch}, Groups: []uint32{1}}
			if _, err := s.Commit(ctx, r); err != nil {
				b.Error(err)
			}
		}
	})
}

// CommitAsync calls its callback exactly once, even if Zero stops. If CommitAsync returns false, it never calls the callback.
func TestCommitAsync(t *testing.T) {
	s, stop := start(t, t.TempDir())
	var taken, committed, refused atomic.Int64
	first := make(chan struct{})
	answer := func(reply *pb.CommitReply, err error) {
		switch {
		case err == nil && reply.CommitTs > 0:
			if committed.Add(1) == 1 {
				close(first)
			}
		case fault.ClassOf(err) == fault.Unknown || fault.ClassOf(err) == fault.Unavailable:
			refused.Add(1)
		default:
			t.Errorf("unexpected reply %v, error %v", reply, err)
		}
	}
	if s.CommitAsync(&pb.CommitRequest{}, answer) {
		t.Error("CommitAsync accepted a request without a start timestamp")
	}
	var wg sync.WaitGroup
	for i := range 8 {
		wg.Go(func() {
			for !ended(s) {
				ts, _, err := s.Timestamps(context.Background(), 1)
				if err == nil && s.CommitAsync(&pb.CommitRequest{StartTs: uint64(ts), Keys: []uint64{uint64(i)<<32 | uint64(ts)}}, answer) {
					taken.Add(1)
				}
			}
		})
	}
	<-first
	stop()
	wg.Wait()
	if s.CommitAsync(&pb.CommitRequest{StartTs: 1}, answer) {
		t.Error("CommitAsync accepted a request after the server stopped")
	}
	if answered := committed.Load() + refused.Load(); answered != taken.Load() {
		t.Errorf("%d requests were accepted, but %d completed", taken.Load(), answered)
	}
}

// ended reports whether s has stopped.
func ended(s *Server) bool {
	select {
	case <-s.commits.stopped:
		return true
	default:
		return false
	}
}

// If Zero stops, pending commit requests get an unknown outcome, and later ones errNoLeader.
func TestStopCompletesCommits(t *testing.T) {
	s, stop := start(t, t.TempDir())
	var wg sync.WaitGroup
	var commits atomic.Int64
	for range 50 {
		wg.Go(func() {
			for ; ; commits.Add(1) {
				ts, _, err := s.Timestamps(context.Background(), 1)
				if err == nil {
					_, err = s.Commit(context.Background(), &pb.CommitRequest{StartTs: uint64(ts)})
				}
				if err != nil {
					if class := fault.ClassOf(err); class != fault.Unknown && class != fault.Unavailable {
						t.Error(err)
					}
					return
				}
			}
		})
	}
	await.Until(t, "the clients commit", func() bool { return commits.Load() >= 100 })
	stop()
	wg.Wait()
	if _, err := s.Commit(context.Background(), &pb.CommitRequest{StartTs: 1}); fault.ClassOf(err) != fault.Unavailable {
		t.Errorf("commit after the server stopped: error %v, want class Unavailable", err)
	}
}
