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
