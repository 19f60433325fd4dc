package changes

import (
	"context"
	"log/slog"
	"testing"

	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/raftgroup/raftlog"
	"dragg/schema"
	"dragg/storage"
	"dragg/storage/memkv"
)

// soleReplica applies the commands of a shard immediately.
type soleReplica struct {
	*shard.Shard
	applied uint64
}

func (r *soleReplica) ProposeWithContinuation(_ context.Context, cmd []byte, _ func(any, func(any)) bool) (any, error) {
	r.applied++
	res, err := r.Apply([]fsm.Command{{Index: r.applied, Data: cmd}})
	if err != nil {
		return nil, err
	}
	return res[0], nil
}

// The history from before a move is lost when the group that had the predicate is removed. Backups and streams that need it must fail
// instead of omitting transactions.
func TestHistoryOfARemovedGroupIsLost(t *testing.T) {
	s, err := shard.Open(shard.Config{Group: 1}, memkv.New(memkv.Config{}))
	if err != nil {
		t.Fatal(err)
	}
	def := schema.Predicate{Name: graph.Pred("p")}
	err = s.Writer(&soleReplica{Shard: s}).ProposeEvents(t.Context(), &pb.StreamBatch{Watermark: 300, Events: []*pb.Event{
		{Seq: 1, Member: &pb.Member{Group: 1, Id: 1}},
		{Seq: 2, TabletSet: &pb.TabletSet{Ts: 200, Tablet: &pb.Tablet{
			Predicate: "p", Group: 1, Incarnation: 20, Epoch: 21, Schema: def.AppendBinary(nil),
			PreviousCopies: []*pb.PreviousCopy{{Group: 3, Incarnation: 10, CutoverTs: 200}},
		}}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	p := peers.New(raftlog.Identity{Group: 1, Node: 1}, s, nil, nil, nil, slog.Default())
	p.SetReady(true)
	source := &Source{Peers: p, Shard: s, Guard: storage.NewGuard()}
	for _, c := range []struct {
		BackupRange
		lost bool
	}{
		{BackupRange{After: 100, Upto: 300}, true},
		{BackupRange{After: 199, Upto: 300}, true},
		{BackupRange{After: 200, Upto: 300}, false},
		{BackupRange{Upto: 199}, true},
		{BackupRange{Upto: 300}, false},
	} {
		err := source.Backup(t.Context(), c.BackupRange, func(*pb.BackupPart) error { return nil })
		if c.lost && fault.ClassOf(err) != fault.Aborted || !c.lost && err != nil {
			t.Errorf("backup after %d up to %d: error %v, want lost history: %t", c.After, c.Upto, err, c.lost)
		}
	}
}

// A follower learns that a password has changed, but not its hash.
func TestPasswordsAreHidden(t *testing.T) {
	f := Filter{}
	got := f.apply(&pb.Transaction{Changes: []*pb.Change{
		{Predicate: "pw", Before: &pb.Object{Type: "password", Text: "old"}, After: &pb.Object{Type: "password", Text: "new"}},
		{Predicate: "name", After: &pb.Object{Type: "string", Text: "Ann"}},
	}})
	if len(got.Changes) != 2 || got.Changes[0].Before.Text+got.Changes[0].After.Text != "" || got.Changes[1].After.Text != "Ann" {
		t.Errorf("got %v", got)
	}
}

// fixedState is a Zero that counts its calls.
type fixedState struct {
	state *pb.ZeroState
	calls int
}

func (z *fixedState) State(context.Context) (*pb.ZeroState, error) {
	z.calls++
	return z.state, nil
}

// A removed group takes the history of its dropped predicates with it, although no tablet names the group any more.
func TestHistoryOfDroppedPredicatesIsLost(t *testing.T) {
	members := []*pb.Member{{Group: 1, Id: 1}, {Group: 2, Id: 2}}
	z := &fixedState{state: &pb.ZeroState{Members: members, LastDrops: map[uint32]uint64{1: 300, 2: 200}}}
	g := &Gaps{Zero: z}
	if err := g.check(t.Context(), 100, members); err != nil {
		t.Errorf("with both groups: %v", err)
	}
	z.state.Members = []*pb.Member{members[0]}
	for sinceTs, isLost := range map[graph.Timestamp]bool{100: true, 199: true, 200: false} {
		if err := g.check(t.Context(), sinceTs, z.state.Members); (fault.ClassOf(err) == fault.Aborted) != isLost {
			t.Errorf("after %d without group 2: got %v, want lost history: %t", sinceTs, err, isLost)
		}
	}
	if z.calls != 2 {
		t.Errorf("got %d calls of Zero, want one for each list of members", z.calls)
	}
}
