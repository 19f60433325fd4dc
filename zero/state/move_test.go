package state

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/zero/oracle"
)

// definition returns an encoded definition of predicate p, with index builds in progress for the given indexes.
func definition(building ...string) []byte {
	p := &schema.Predicate{Name: graph.Predicate{Name: "p"}, Type: types.String, Building: building}
	return p.AppendBinary(nil)
}

// moveTest is a cluster of two groups, with predicate p in group 1.
type moveTest struct {
	*machineTest
	ts uint64
}

func twoGroups(t *testing.T) *moveTest {
	d := &moveTest{machineTest: drive(t), ts: 10}
	for range 2 {
		d.apply(&pb.ZeroEntry{Join: &pb.JoinRequest{Address: "a:1", Nonce: d.index}})
	}
	d.define(definition())
	return d
}

func (d *moveTest) define(schema []byte) *pb.Tablet {
	d.t.Helper()
	d.ts++
	r := d.alter(&pb.AlterRequest{Ts: d.ts, Predicates: []*pb.PredicateChange{{Predicate: "p", Schema: schema, Force: true, Group: 1, KeepEpoch: true}}})
	return r.Tablets[0]
}

// step executes a step of a move and returns the tablet or the error.
func (d *moveTest) step(s *pb.MoveStep) (*pb.Tablet, error) {
	d.t.Helper()
	d.ts++
	s.Ts, s.Predicate = d.ts, "p"
	switch r := d.apply(&pb.ZeroEntry{Format: fsm.SplitFormat, Move: s}).(type) {
	case *pb.MoveReply:
		return r.Tablet, nil
	case error:
		return nil, r
	}
	d.t.Fatal("a move step returned no reply")
	return nil, nil
}

func (d *moveTest) must(s *pb.MoveStep) *pb.Tablet {
	d.t.Helper()
	t, err := d.step(s)
	if err != nil {
		d.t.Fatal(err)
	}
	return t
}

func (d *moveTest) begin() *pb.Tablet {
	d.t.Helper()
	return d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: 2})
}

func (d *moveTest) write(epoch uint64) *pb.CommitReply {
	d.t.Helper()
	d.ts += 2
	return d.commit(&pb.CommitRequest{StartTs: d.ts - 1, CommitTs: d.ts, Epochs: []uint64{epoch}, Keys: []uint64{d.ts}, Groups: []uint32{1}})
}

var same = &pb.Digest{Changes: 3, High: 1, Low: 2}

// From the start of a move to the cutover, the right copy is served, and only the allowed commits succeed.
func TestMove(t *testing.T) {
	d := twoGroups(t)
	old := d.define(definition())
	m := d.begin()
	if m.Group != 1 || m.Epoch != old.Epoch || m.Move.To != 2 || m.Move.Base != d.ts || m.Move.Id == old.Incarnation {
		t.Errorf("unexpected tablet after the begin of the move: %v", m)
	}
	if r := d.write(old.Epoch); r.CommitTs == 0 {
		t.Error("a commit failed while the tablet was copied")
	}
	if again := d.begin(); !proto.Equal(again, m) {
		t.Errorf("the repeated begin returned %v", again)
	}
	f := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: m.Move.Id})
	if f.Move.Fence != d.ts || f.Epoch == m.Epoch {
		t.Errorf("unexpected tablet after the fence: %v", f)
	}
	for _, epoch := range []uint64{m.Epoch, f.Epoch} {
		if r := d.write(epoch); r.Reason != pb.AbortReason_STALE_TABLET {
			t.Errorf("commit with epoch %d after the fence: reply %v, want STALE_TABLET", epoch, r)
		}
	}
	s := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: m.Move.Id, Epoch: f.Epoch, Source: same, Destination: same})
	if s.Group != 2 || s.Incarnation != m.Move.Id || s.Move != nil || s.Base != m.Move.Base ||
		len(s.PreviousCopies) != 1 || s.PreviousCopies[0].CutoverTs != d.ts || s.PreviousCopies[0].Incarnation != old.Incarnation {
		t.Errorf("unexpected tablet after the cutover: %v", s)
	}
	if again := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: m.Move.Id, Source: same, Destination: same}); !proto.Equal(again, s) {
		t.Errorf("the repeated cutover returned %v", again)
	}
	for _, epoch := range []uint64{m.Epoch, f.Epoch} {
		if r := d.write(epoch); r.CommitTs != 0 {
			t.Errorf("a commit with the old epoch %d succeeded", epoch)
		}
	}
	if r := d.write(s.Epoch); r.CommitTs == 0 {
		t.Errorf("commit in the new group: unexpected reply %v", r)
	}
}

// Zero knows which group has the only changes of dropped data, also after a restart.
func TestLastDrops(t *testing.T) {
	d := twoGroups(t)
	d.define(definition())
	m := d.begin()
	f := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: m.Move.Id})
	d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: m.Move.Id, Epoch: f.Epoch, Source: same, Destination: same})
	cutoverTs := d.ts
	for _, drop := range []*pb.AlterRequest{
		{Ts: cutoverTs + 10, DropData: true}, {Ts: cutoverTs + 20, Predicates: []*pb.PredicateChange{{Predicate: m.Predicate, Force: true}}},
	} {
		d.alter(drop)
		want := map[uint32]uint64{1: cutoverTs, 2: drop.Ts}
		if got := newCluster(d.m.state.save(), oracle.Limits{}).describe().LastDrops; !maps.Equal(got, want) {
			t.Errorf("the last drops are %v, want %v", got, want)
		}
	}
}

// A move can split a tablet. Both parts are in the destination group afterwards, and all parts are dropped together.
func TestSplit(t *testing.T) {
	d := twoGroups(t)
	old := d.define(definition())
	begin := &pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: 2, SplitAt: 100}
	m := d.must(begin)
	if again := d.must(begin); !proto.Equal(again, m) {
		t.Errorf("the repeated begin returned %v", again)
	}
	f := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: m.Move.Id})
	cutover := &pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: m.Move.Id, Epoch: f.Epoch, Source: same, Destination: same}
	lower := d.must(cutover)
	upper := d.m.Tablet(graph.Pred(old.Predicate + "@0x64"))
	if lower.Incarnation != m.Move.Id || lower.Group != 2 || lower.Since != 0 || len(lower.PreviousCopies) != 1 {
		t.Errorf("unexpected lower part: %v", lower)
	}
	if upper.GetIncarnation() != m.Move.Id+1 || upper.Group != 2 || upper.Since != d.ts || upper.Epoch == lower.Epoch || len(upper.PreviousCopies) > 0 {
		t.Errorf("unexpected upper part: %v", upper)
	}
	d.must(cutover) // again, without effect
	for _, epoch := range []uint64{lower.Epoch, upper.Epoch} {
		if r := d.write(epoch); r.CommitTs == 0 {
			t.Errorf("commit after the split: unexpected reply %v", r)
		}
	}
	for _, at := range []uint64{100, 200} {
		if _, err := d.step(&pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: 1, SplitAt: at}); fault.ClassOf(err) != fault.Invalid {
			t.Errorf("a split of the lower part at %d: %v", at, err)
		}
	}
	d.alter(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: old.Predicate, Force: true}}})
	if n := len(d.m.State().Tablets); n != 0 {
		t.Errorf("%d tablets remain", n)
	}
}

// A leader of an older version passes on the field SplitAt without knowing it, and moves the whole predicate. Its followers must do
// the same.
func TestSplitByOldLeader(t *testing.T) {
	d := twoGroups(t)
	r := d.apply(&pb.ZeroEntry{Format: fsm.SiteFormat, Move: &pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, Predicate: "p", To: 2, SplitAt: 100}})
	if reply, ok := r.(*pb.MoveReply); !ok || reply.Tablet.Move.GetTo() != 2 || reply.Tablet.Move.SplitAt != 0 {
		t.Errorf("got %v, want a move of the whole predicate", r)
	}
}

// Invalid steps return an error. A schema change of the predicate ends its move.
func TestMoveRefusals(t *testing.T) {
	d := twoGroups(t)
	refused := func(what string, s *pb.MoveStep, class fault.Class) {
		t.Helper()
		before := d.m.State()
		if _, err := d.step(s); fault.ClassOf(err) != class {
			t.Errorf("%s: %v", what, err)
		}
		after := d.m.State()
		if len(before.Tablets) > 0 && !proto.Equal(before.Tablets[0], after.Tablets[0]) {
			t.Errorf("%s changed the tablet to %v", what, after.Tablets[0])
		}
	}
	refused("a move to the current group", &pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: 1}, fault.Invalid)
	refused("a move to an unknown group", &pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: 7}, fault.Invalid)
	refused("a move to the Zeros", &pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: 0}, fault.Invalid)
	refused("a fence without a move", &pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: 3}, fault.Aborted)
	d.define(definition("exact"))
	refused("a move during an index build", &pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: 2}, fault.Conflict)
	d.define(definition())
	m := d.begin()
	refused("a cutover without a fence", &pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: m.Move.Id, Source: same, Destination: same}, fault.Conflict)
	refused("a step without a kind", &pb.MoveStep{Id: m.Move.Id}, fault.Invalid)
	if after := d.define(definition()); after.Move != nil || after.Epoch != m.Epoch {
		t.Errorf("schema change that keeps the epoch: unexpected tablet %v", after)
	}
	refused("a fence of an ended move", &pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: m.Move.Id}, fault.Aborted)

	m = d.begin()
	f := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: m.Move.Id})
	if after := d.define(definition()); after.Move != nil || after.Epoch == f.Epoch || after.Epoch == m.Epoch {
		t.Errorf("schema change after the fence: unexpected tablet %v", after)
	}
}

// Lifting a fence changes the epoch. A move ends when its third fence is lifted, and when the digests of the copies differ.
func TestAbortMove(t *testing.T) {
	d := twoGroups(t)
	m := d.begin()
	epoch := m.Epoch
	for try := range maxFences {
		f := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: m.Move.Id})
		if same := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_UNFENCE, Id: m.Move.Id, Epoch: f.Epoch + 100}); same.Epoch != f.Epoch {
			t.Errorf("the fence of another epoch was removed: %v", same)
		}
		u := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_UNFENCE, Id: m.Move.Id, Epoch: f.Epoch})
		if u.Epoch == epoch || u.Epoch == f.Epoch || u.Group != 1 || (u.Move == nil) != (try == maxFences-1) {
			t.Errorf("unexpected tablet after the fence was removed: %v", u)
		}
		if d.write(epoch).CommitTs != 0 || d.write(f.Epoch).CommitTs != 0 {
			t.Error("a commit with an old epoch succeeded")
		}
		if d.write(u.Epoch).CommitTs == 0 {
			t.Error("a commit failed after the fence was removed")
		}
		epoch = u.Epoch
	}
	m = d.begin()
	f := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: m.Move.Id})
	s := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: m.Move.Id, Epoch: f.Epoch, Source: same, Destination: &pb.Digest{Changes: 3, High: 1, Low: 3}})
	if s.Group != 1 || s.Move != nil || d.write(s.Epoch).CommitTs == 0 {
		t.Errorf("cutover with different digests: unexpected tablet %v", s)
	}
}

// A cutover that was requested under an earlier fence is rejected. Commits after that fence was lifted are not part of the
// digests.
func TestCutoverWithAnEarlierFence(t *testing.T) {
	d := twoGroups(t)
	m := d.begin()
	f := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: m.Move.Id})
	late := &pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: m.Move.Id, Epoch: f.Epoch, Source: same, Destination: same}
	u := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_UNFENCE, Id: m.Move.Id, Epoch: f.Epoch})
	if r := d.write(u.Epoch); r.CommitTs == 0 {
		t.Fatal(r)
	}
	d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: m.Move.Id})
	if s, err := d.step(late); fault.ClassOf(err) != fault.Conflict {
		t.Errorf("cutover for an earlier fence: reply %v, error %v, want class Conflict", s, err)
	}
}

// In the log, a commit with a higher timestamp may precede a step. The timestamp of the fence must not be lower than that of
// the commit. Otherwise the commit would not be copied.
func TestFenceIsAboveEarlierCommits(t *testing.T) {
	d := twoGroups(t)
	tablet := d.define(definition())
	epoch := uint64(0)
	late := func(kind pb.MoveKind, id uint64) *pb.Tablet {
		t.Helper()
		d.ts += 10
		if r := d.write(tablet.Epoch); r.CommitTs == 0 && kind != pb.MoveKind_MOVE_CUTOVER {
			t.Fatal(r)
		}
		s := &pb.MoveStep{Ts: d.ts - 5, Predicate: "p", Kind: kind, Id: id, Epoch: epoch, To: 2, Source: same, Destination: same}
		return d.apply(&pb.ZeroEntry{Move: s}).(*pb.MoveReply).Tablet
	}
	m := late(pb.MoveKind_MOVE_BEGIN, 0)
	if m.Move.Base != d.ts {
		t.Errorf("the base is %d, want the last commit at %d", m.Move.Base, d.ts)
	}
	f := late(pb.MoveKind_MOVE_FENCE, m.Move.Id)
	if f.Move.Fence != d.ts {
		t.Errorf("the fence is at %d, want the last commit at %d", f.Move.Fence, d.ts)
	}
	epoch = f.Epoch
	if s := late(pb.MoveKind_MOVE_CUTOVER, m.Move.Id); s.PreviousCopies[0].CutoverTs != d.ts {
		t.Errorf("the cutover is at %d, want the last decision at %d", s.PreviousCopies[0].CutoverTs, d.ts)
	}
}

// For random sequences of steps, commits and schema changes, no transaction commits on a fenced tablet, epochs never decrease, and
// only a cutover changes the group.
func TestMoveInvariants(t *testing.T) {
	for _, seed := range seed.Series(t, 60) {
		rng := rand.New(rand.NewPCG(seed, 5))
		d := twoGroups(t)
		now := d.m.State().Tablets[0]
		epochs := []uint64{now.Epoch}
		for range 200 {
			before := now
			id := now.Move.GetId()
			if rng.IntN(8) == 0 {
				id = rng.Uint64N(40)
			}
			digest := same
			if rng.IntN(4) == 0 {
				digest = &pb.Digest{Changes: 9}
			}
			switch rng.IntN(8) {
			case 0:
				d.define(definition([]string{"exact"}[:rng.IntN(2)]...))
			case 1, 2, 3:
				e := epochs[max(0, len(epochs)-1-rng.IntN(3))]
				r := d.write(e)
				if valid := e == now.Epoch && now.Move.GetFence() == 0; (r.CommitTs != 0) != valid {
					t.Fatalf("seed %d: commit with epoch %d to tablet %v: unexpected reply %v", seed, e, now, r)
				}
			default:
				kind := pb.MoveKind(1 + rng.IntN(5))
				if _, err := d.step(&pb.MoveStep{
					Kind: kind, Id: id, To: uint32(rng.IntN(4)), Epoch: now.Epoch, Source: same, Destination: digest,
				}); err != nil && fault.ClassOf(err) == fault.Internal {
					t.Fatal(err)
				}
			}
			if now = d.m.State().Tablets[0]; now.Epoch < before.Epoch {
				t.Fatalf("seed %d: the epoch decreased: %v became %v", seed, before, now)
			}
			if now.Epoch != before.Epoch {
				epochs = append(epochs, now.Epoch)
			}
			if now.Group != before.Group && (before.Move.GetFence() == 0 || now.Incarnation != before.Move.Id) {
				t.Fatalf("seed %d: the group changed without a cutover: %v became %v", seed, before, now)
			}
		}
	}
}

// randomStep returns a random step, which may be outdated.
func randomStep(rng *rand.Rand, ts uint64) *pb.MoveStep {
	s := &pb.MoveStep{
		Ts: ts, Predicate: fmt.Sprintf("p%d", rng.IntN(4)), Id: rng.Uint64N(40), Kind: pb.MoveKind(rng.IntN(6)), To: uint32(rng.IntN(3)),
		Epoch: rng.Uint64N(40), Source: same, Destination: same,
	}
	if rng.IntN(3) == 0 {
		s.Destination = nil
	}
	return s
}

// A previous copy remains listed as long as Alphas serve snapshots from before its cutover, even if the oracle has deleted the
// conflict keys from that time.
func TestFormerCopiesStayForOldSnapshots(t *testing.T) {
	d := twoGroups(t)
	move := func(to uint32, oldest uint64) *pb.Tablet {
		begun := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: to})
		fenced := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: begun.Move.Id})
		return d.must(&pb.MoveStep{
			Kind: pb.MoveKind_MOVE_CUTOVER, Id: begun.Move.Id, Epoch: fenced.Epoch, Source: same, Destination: same, OldestSnapshot: oldest,
		})
	}
	first := move(2, 0)
	for range 2 * small.Keys { // more conflict keys than the oracle keeps
		d.write(first.Epoch)
	}
	if d.m.state.oracle.Floor() <= graph.Timestamp(first.PreviousCopies[0].CutoverTs) {
		t.Fatal("test too weak: the oracle has discarded nothing")
	}
	if second := move(1, d.ts); len(second.PreviousCopies) != 2 {
		t.Errorf("previous copies after two moves are %v, want both", second.PreviousCopies)
	}
	d.apply(&pb.ZeroEntry{Commits: &pb.CommitBatch{DiscardBelow: d.ts}}) // Alphas no longer serve the old snapshot
	if third := move(2, 1); len(third.PreviousCopies) != 3 {
		t.Errorf("previous copies are %v, but the Alphas keep the history for longer than Zero keeps conflicts", third.PreviousCopies)
	}
	d.apply(&pb.ZeroEntry{Commits: &pb.CommitBatch{DiscardBelow: d.ts}})
	if fourth := move(1, d.ts); len(fourth.PreviousCopies) != 1 {
		t.Errorf("previous copies that no snapshot needs are still stored: %v", fourth.PreviousCopies)
	}
}

// The destination of a move keeps its last voter until the move has ended.
func TestDestinationCannotBeRemoved(t *testing.T) {
	d := twoGroups(t)
	move := d.begin().Move
	remove := &pb.ZeroEntry{Format: fsm.RecheckFormat, Remove: &pb.RemoveNodeRequest{Group: 2, Id: 2}}
	d.refused("the removal during the move", remove, fault.Conflict)
	d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_ABORT, Id: move.Id})
	if err, isRefused := d.apply(remove).(error); isRefused {
		t.Errorf("the removal after the move: %v", err)
	}
	if _, err := d.step(&pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: 2}); err == nil {
		t.Error("a move to the removed group has begun")
	}
}

// A transaction may have pending changes in a group that is removed, so it cannot commit afterwards.
func TestRemovedGroupAbortsOlderTransactions(t *testing.T) {
	d := twoGroups(t)
	startTs := d.ts
	epoch := d.define(definition()).Epoch
	d.apply(&pb.ZeroEntry{Format: fsm.RecheckFormat, Remove: &pb.RemoveNodeRequest{Group: 2, Id: 2}})
	d.ts++
	if r := d.commit(&pb.CommitRequest{StartTs: startTs, CommitTs: d.ts, Epochs: []uint64{epoch}}); r.CommitTs != 0 {
		t.Errorf("got %v for an older transaction, want an abort", r)
	}
	if r := d.write(epoch); r.CommitTs == 0 {
		t.Errorf("got %v for a new transaction, want a commit", r)
	}
}

// The last tablet can leave a group between the leader's check of a removal and its entry in the log.
func TestRemovalWaitsForFollowers(t *testing.T) {
	d := twoGroups(t)
	follow := func(position uint64) {
		d.apply(&pb.ZeroEntry{Format: fsm.FollowerFormat, Follower: &pb.FollowerChange{Follower: &pb.Follower{Name: "f", Position: position}}})
	}
	follow(d.ts)
	remove := &pb.ZeroEntry{Format: fsm.RecheckFormat, Remove: &pb.RemoveNodeRequest{Group: 1, Id: 1, OldestSnapshot: d.ts}}
	id := d.begin().Move.Id
	epoch := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: id}).Epoch
	d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: id, Epoch: epoch, Source: &pb.Digest{}, Destination: &pb.Digest{}})
	d.refused("the removal while the follower lags", remove, fault.Conflict)
	follow(d.ts)
	if err, isRefused := d.apply(remove).(error); isRefused {
		t.Errorf("the removal after the follower has caught up: %v", err)
	}
}

// A pin cancels a move to another group, and no other move.
func TestPinDuringMove(t *testing.T) {
	for pin, continues := range []bool{true, false, true} {
		d := twoGroups(t)
		d.begin()
		step := &pb.MoveStep{Kind: pb.MoveKind_MOVE_PIN, Predicate: "p", To: uint32(pin), Ts: d.ts + 1}
		got := d.apply(&pb.ZeroEntry{Format: fsm.RecheckFormat, Move: step}).(*pb.MoveReply).Tablet
		if got.Pin != uint32(pin) || (got.Move != nil) != continues {
			t.Errorf("after a pin to group %d, the tablet is %v", pin, got)
		}
	}
}

// A part can be pinned between the rebalancer's plan for a join and its first step.
func TestPinnedPartIsNotJoined(t *testing.T) {
	d := twoGroups(t)
	id := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: 2, SplitAt: 5}).Move.Id
	epoch := d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: id}).Epoch
	d.must(&pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: id, Epoch: epoch, Source: &pb.Digest{}, Destination: &pb.Digest{}})
	d.apply(&pb.ZeroEntry{Format: fsm.RecheckFormat, Move: &pb.MoveStep{Kind: pb.MoveKind_MOVE_PIN, Predicate: schema.PartName("p", 5), To: 2}})
	join := &pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN_JOIN, Predicate: "p", Ts: d.ts + 1}
	d.refused("the join", &pb.ZeroEntry{Format: fsm.RecheckFormat, Move: join}, fault.Conflict)
}
