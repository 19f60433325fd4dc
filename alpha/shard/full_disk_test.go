package shard

// Tests of a full disk: new changes are refused, accepted changes wait for free space, and Stop ends the wait.

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/storage"
	"dragg/storage/memkv"
)

// oneEntry is a Proposer that immediately applies each proposal to one shard.
type oneEntry struct {
	s     *Shard
	index uint64
}

// ProposeWithContinuation implements Proposer.
func (o *oneEntry) ProposeWithContinuation(_ context.Context, cmd []byte, _ func(any, func(any)) bool) (any, error) {
	o.index++
	res, err := o.s.Apply([]fsm.Command{{Index: o.index, Term: 1, Data: cmd}})
	if err != nil {
		return nil, err
	}
	return res[0], nil
}

// withName returns a shard with the predicate "name".
func withName(t *testing.T, engine storage.Engine, checkFreeSpace func(int64) error) *Shard {
	t.Helper()
	s, err := Open(Config{Group: 1, CheckFreeSpace: checkFreeSpace}, engine)
	if err != nil {
		t.Fatal(err)
	}
	s.SetProposer(&oneEntry{s: s})
	def := &schema.Predicate{Name: graph.Pred("name"), Type: types.String}
	deliver(t, s, &pb.Event{Seq: 1, TabletSet: &pb.TabletSet{Ts: 1, Tablet: &pb.Tablet{
		Predicate: "name", Schema: def.AppendBinary(nil), Group: 1, Incarnation: 1, Epoch: 1,
	}}})
	return s
}

func deliver(t *testing.T, s *Shard, e *pb.Event) {
	t.Helper()
	if err := s.ProposeEvents(t.Context(), &pb.StreamBatch{Events: []*pb.Event{e}, Watermark: e.GetDecision().GetCommitTs()}); err != nil {
		t.Fatal(err)
	}
}

func named(name string) [][]graph.Edge {
	return [][]graph.Edge{{{Subject: 1, Predicate: graph.Pred("name"), Value: types.OfString(name)}}}
}

func TestFullDiskRefusesPrewrites(t *testing.T) {
	var requested []int64
	checkFreeSpace := func(bytes int64) error {
		if requested = append(requested, bytes); bytes > 100 {
			return storage.ErrFull
		}
		return nil
	}
	s := withName(t, memkv.New(memkv.Config{}), checkFreeSpace)
	if _, err := s.Prewrite(t.Context(), PrewriteRequest{StartTs: 5, Steps: named("small")}); err != nil {
		t.Fatal(err)
	}
	big := named(string(make([]byte, 200)))
	if _, err := s.Prewrite(t.Context(), PrewriteRequest{StartTs: 6, Steps: big}); fault.ClassOf(err) != fault.Exhausted || !errors.Is(err, storage.ErrFull) {
		t.Errorf("prewrite on a full disk: error %v, want class Exhausted and storage.ErrFull", err)
	}
	if n, _ := s.PendingStats(); n != 1 || s.pending.proposingBytes.Load() != 0 {
		t.Errorf("%d transactions pending, want 1; %d bytes being proposed, want 0", n, s.pending.proposingBytes.Load())
	}
	if last := requested[len(requested)-1]; last < 200+requested[1] {
		t.Errorf("CheckFreeSpace was called with %v bytes, want the pending changes included", requested)
	}
}

func TestFullDiskBlocksApply(t *testing.T) {
	for _, stop := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			engine := memkv.New(memkv.Config{})
			s := withName(t, engine, nil)
			if _, err := s.Prewrite(t.Context(), PrewriteRequest{StartTs: 5, Steps: named("Ada")}); err != nil {
				t.Fatal(err)
			}
			engine.SetFull(true)
			cmd, err := proto.Marshal(&pb.GroupEntry{Stream: &pb.StreamBatch{
				Events: []*pb.Event{{Seq: 2, Decision: &pb.Decision{StartTs: 5, CommitTs: 7}}}, Watermark: 7,
			}})
			if err != nil {
				t.Fatal(err)
			}
			done := make(chan error, 1)
			go func() {
				_, err := s.Apply([]fsm.Command{{Index: 9, Term: 1, Data: cmd}})
				done <- err
			}()
			time.Sleep(10 * diskFullRetryInterval)
			select {
			case err := <-done:
				t.Fatalf("Apply did not wait for free space: %v", err)
			default:
			}
			if stop {
				s.Stop()
				s.Stop()
				if err := <-done; !errors.Is(err, errStopped) {
					t.Errorf("Apply after Stop: error %v, want errStopped", err)
				}
				return
			}
			engine.SetFull(false)
			if err := <-done; err != nil || s.Watermark() != 7 {
				t.Errorf("after space was freed: error %v, watermark %d, want 7", err, s.Watermark())
			}
		})
	}
}
