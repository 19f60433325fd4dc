package zero

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// A schema change does not abort transactions on other predicates.
func TestSchemaChangesAbortNoOtherTransactions(t *testing.T) {
	s, stop := start(t, t.TempDir())
	defer stop()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var commits atomic.Int64
	var wg sync.WaitGroup
	for range 16 {
		wg.Go(func() {
			for ; ctx.Err() == nil; commits.Add(1) {
				ts, _, err := s.Timestamps(t.Context(), 1)
				if err != nil {
					t.Error(err)
					return
				}
				r, err := s.Commit(t.Context(), &pb.CommitRequest{StartTs: uint64(ts), Groups: []uint32{1}})
				if err != nil || r.CommitTs == 0 {
					t.Errorf("commit of transaction %d: reply %v, error %v", ts, r, err)
					return
				}
			}
		})
	}
	for changes := 0; (changes < 50 || commits.Load() < 500) && !t.Failed(); changes++ {
		if _, err := s.ChangeSchema(t.Context(), &pb.AlterRequest{Types: []*pb.TypeChange{{Name: "T", Definition: (&schema.Type{Name: "T"}).AppendBinary(nil)}}}); err != nil {
			t.Error(err)
		}
	}
	cancel()
	wg.Wait()
}

// Readers wait until every allocated commit timestamp is decided. So a canceled schema change must not leave one undecided.
func TestCancelledChangesDelayNoReader(t *testing.T) {
	s, stop := start(t, t.TempDir())
	defer stop()
	for i := range 50 {
		ctx, cancel := context.WithTimeout(t.Context(), time.Duration(i)*20*time.Microsecond)
		_, _ = s.ChangeSchema(ctx, &pb.AlterRequest{Types: []*pb.TypeChange{{Name: "T", Definition: (&schema.Type{Name: "T"}).AppendBinary(nil)}}}) // may succeed or fail
		cancel()
	}
	_, maxCommitTs, err := s.Timestamps(t.Context(), 1)
	if err != nil {
		t.Fatal(err)
	}
	awaitWatermark(t, s, uint64(maxCommitTs))
}

// awaitWatermark waits until the watermark in the event stream of group 1 has reached ts.
func awaitWatermark(t *testing.T, s *Server, ts uint64) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
	defer cancel()
	reached := errors.New("reached")
	err := s.Stream(ctx, 1, 0, func(b *pb.StreamBatch) error {
		if b.Watermark >= ts {
			return reached
		}
		return nil
	})
	if !errors.Is(err, reached) {
		t.Errorf("the watermark does not reach %d: %v", ts, err)
	}
}

// A commit timestamp whose log entry was never proposed is soon decided.
func TestAllocatedTimestampsAreDecided(t *testing.T) {
	s, stop := start(t, t.TempDir())
	defer stop()
	ts, _, err := s.timestamps.allocate(t.Context(), 1, true) // nothing is proposed with ts
	if err != nil {
		t.Fatal(err)
	}
	awaitWatermark(t, s, uint64(ts))
}

// A commit with a start timestamp that was never allocated is rejected. Otherwise the transaction that gets this timestamp
// later would have the same outcome.
func TestCommitWithoutAStart(t *testing.T) {
	s, stop := start(t, t.TempDir())
	defer stop()
	last, _, err := s.Timestamps(t.Context(), 1)
	if err != nil {
		t.Fatal(err)
	}
	for _, abort := range []bool{false, true} {
		t.Run(fmt.Sprint("abort ", abort), func(t *testing.T) {
			_, err := s.Commit(t.Context(), &pb.CommitRequest{StartTs: uint64(last) + 1, Abort: abort})
			if fault.ClassOf(err) != fault.Invalid {
				t.Errorf("start timestamp that was never allocated, abort %v: error %v, want class Invalid", abort, err)
			}
		})
	}
	next, _, err := s.Timestamps(t.Context(), 1)
	if err != nil {
		t.Fatal(err)
	}
	if r, err := s.Commit(t.Context(), &pb.CommitRequest{StartTs: uint64(next)}); err != nil || r.CommitTs == 0 {
		t.Errorf("commit of the transaction with the next timestamp: reply %v, error %v", r, err)
	}
}

// definitionOf returns an encoded predicate definition.
func definitionOf(t types.ID) []byte {
	return (&schema.Predicate{Name: graph.Pred("p"), Type: t}).AppendBinary(nil)
}

// A definition that Alphas cannot decode is rejected before it reaches the log. Otherwise every replica would stop at each
// attempt to apply it.
func TestUndecodableDefinitionsAreRefused(t *testing.T) {
	s, stop := start(t, t.TempDir())
	defer stop()
	for what, a := range map[string]*pb.AlterRequest{
		"predicate": {Predicates: []*pb.PredicateChange{{Predicate: "p", Schema: []byte{0xff}, Force: true}}},
		"type":      {Types: []*pb.TypeChange{{Name: "T", Definition: []byte{0xff}}}},
	} {
		t.Run(what, func(t *testing.T) {
			if _, err := s.ChangeSchema(t.Context(), a); fault.ClassOf(err) != fault.Invalid {
				t.Errorf("%s: %v", what, err)
			}
		})
	}
}
