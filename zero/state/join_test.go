package state

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// stepOn is like step, for any tablet and kind.
func (d *moveTest) stepOn(name string, s *pb.MoveStep) (*pb.Tablet, error) {
	d.t.Helper()
	d.ts++
	s.Ts, s.Predicate = d.ts, name
	r := d.apply(&pb.ZeroEntry{Format: fsm.JoinFormat, Move: s})
	if err, ok := r.(error); ok {
		return nil, err
	}
	return r.(*pb.MoveReply).Tablet, nil
}

func (d *moveTest) mustOn(name string, s *pb.MoveStep) *pb.Tablet {
	d.t.Helper()
	t, err := d.stepOn(name, s)
	if err != nil {
		d.t.Fatal(err)
	}
	return t
}

func (d *moveTest) refuses(what, name string, s *pb.MoveStep, class fault.Class) {
	d.t.Helper()
	if _, err := d.stepOn(name, s); err == nil || fault.ClassOf(err) != class {
		d.t.Errorf("%s: %v, want an error of class %v", what, err, class)
	}
}

// complete executes all steps of a move.
func (d *moveTest) complete(name string, begin *pb.MoveStep) *pb.Tablet {
	d.t.Helper()
	id := d.mustOn(name, begin).Move.Id
	f := d.mustOn(name, &pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: id})
	return d.mustOn(name, &pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: id, Epoch: f.Epoch, Source: same, Destination: same})
}

func (d *moveTest) tablet(name string) *pb.Tablet { return d.m.Tablet(graph.Pred(name)) }

func moveTo(group uint32, splitAt uint64) *pb.MoveStep {
	return &pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, To: group, SplitAt: splitAt}
}

func ofKind(kind pb.MoveKind) *pb.MoveStep { return &pb.MoveStep{Kind: kind} }

// A join fences both parts, and leaves one tablet that remembers the copies of the others. The request ends with the last part.
func TestJoinOfParts(t *testing.T) {
	d := twoGroups(t)
	d.refuses("a predicate that is not split", "p", ofKind(pb.MoveKind_MOVE_WANT_JOIN), fault.Invalid)
	d.complete("p", moveTo(2, 16))
	d.complete("p", moveTo(1, 9))
	d.mustOn("p@0x9", ofKind(pb.MoveKind_MOVE_WANT_JOIN))
	d.refuses("a split", "p", moveTo(2, 5), fault.Conflict)
	d.refuses("parts in two groups", "p@0x9", ofKind(pb.MoveKind_MOVE_BEGIN_JOIN), fault.Conflict)
	d.refuses("the last part", "p@0x10", ofKind(pb.MoveKind_MOVE_BEGIN_JOIN), fault.Invalid)
	last := d.complete("p@0x10", moveTo(1, 0))

	m := d.mustOn("p@0x9", ofKind(pb.MoveKind_MOVE_BEGIN_JOIN))
	if again := d.mustOn("p@0x9", ofKind(pb.MoveKind_MOVE_BEGIN_JOIN)); !proto.Equal(again, m) || len(d.m.MovingTablets()) != 1 {
		t.Errorf("the repeated begin returned %v; moving are %v", again, d.m.MovingTablets())
	}
	d.refuses("a move of the upper part", "p@0x10", moveTo(2, 0), fault.Conflict)
	d.refuses("a join with a part that is being joined", "p", ofKind(pb.MoveKind_MOVE_BEGIN_JOIN), fault.Conflict)
	if d.write(last.Epoch).CommitTs == 0 {
		t.Error("a commit failed while the parts were copied")
	}
	f := d.mustOn("p@0x9", &pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: m.Move.Id})
	if d.write(last.Epoch).CommitTs != 0 || d.write(d.tablet("p@0x10").Epoch).CommitTs != 0 {
		t.Error("the upper part is not fenced")
	}
	d.mustOn("p@0x9", &pb.MoveStep{Kind: pb.MoveKind_MOVE_UNFENCE, Id: m.Move.Id, Epoch: f.Epoch})
	if d.write(d.tablet("p@0x10").Epoch).CommitTs == 0 {
		t.Error("the upper part is still fenced")
	}
	d.complete("p@0x9", ofKind(pb.MoveKind_MOVE_BEGIN_JOIN))
	if d.tablet("p@0x10") != nil || !d.tablet("p").WantsJoin {
		t.Errorf("after the first join: %v", d.m.State().Tablets)
	}
	whole := d.complete("p", ofKind(pb.MoveKind_MOVE_BEGIN_JOIN))
	former := whole.FormerParts
	if len(d.m.State().Tablets) != 1 || whole.WantsJoin || len(former) != 2 || former[0].Since != last.Since ||
		len(former[0].PreviousCopies) != 2 || former[0].PreviousCopies[1].Incarnation != last.Incarnation || former[1].Predicate != "p@0x9" {
		t.Errorf("after the last join: %v", d.m.State().Tablets)
	}
	d.apply(&pb.ZeroEntry{Commits: &pb.CommitBatch{DiscardBelow: d.ts}})
	id := d.mustOn("p", moveTo(2, 0)).Move.Id
	f = d.mustOn("p", &pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: id})
	cutover := &pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: id, Epoch: f.Epoch, Source: same, Destination: same, OldestSnapshot: d.ts}
	if moved := d.mustOn("p", cutover); len(moved.FormerParts) != 0 {
		t.Errorf("former parts remain although no snapshot needs them: %v", moved)
	}
}

// Whatever ends a join during its fence leaves two parts that accept commits. Only an operator also ends the request.
func TestJoinThatEndsEarly(t *testing.T) {
	for name, end := range map[string]func(d *moveTest, id uint64){
		"cancelled":            func(d *moveTest, id uint64) { d.mustOn("p@0x9", &pb.MoveStep{Kind: pb.MoveKind_MOVE_ABORT, Id: id}) },
		"lower part redefined": func(d *moveTest, _ uint64) { d.define(definition()) },
		"upper part redefined": func(d *moveTest, _ uint64) {
			d.alter(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "p@0x9", Schema: d.tablet("p@0x9").Schema, Force: true}}})
		},
		"data dropped": func(d *moveTest, _ uint64) { d.alter(&pb.AlterRequest{DropData: true}) },
	} {
		d := twoGroups(t)
		d.complete("p", moveTo(2, 9))
		d.mustOn("p", ofKind(pb.MoveKind_MOVE_WANT_JOIN))
		id := d.mustOn("p", ofKind(pb.MoveKind_MOVE_BEGIN_JOIN)).Move.Id
		d.mustOn("p", &pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: id})
		end(d, id)
		st := d.m.State()
		for _, part := range st.Tablets {
			if part.Move != nil || d.write(part.Epoch).CommitTs == 0 {
				t.Errorf("%s: %v is still blocked", name, part)
			}
		}
		if len(st.Tablets) != 2 || len(st.EndedMoves) != 2 || d.tablet("p").WantsJoin == (name == "cancelled") {
			t.Errorf("%s: tablets %v, ended moves %v", name, st.Tablets, st.EndedMoves)
		}
	}
}

// A pin forbids moves to other groups unless its group is draining. It outlasts changes of the predicate, but not the predicate or the
// group.
func TestPins(t *testing.T) {
	d := twoGroups(t)
	pinTo := func(group uint32) *pb.MoveStep { return &pb.MoveStep{Kind: pb.MoveKind_MOVE_PIN, To: group} }
	expect := func(what string, pin uint32) {
		t.Helper()
		if got := d.tablet("p").GetPin(); got != pin {
			t.Errorf("%s: pinned to group %d, want %d", what, got, pin)
		}
	}
	d.apply(&pb.ZeroEntry{Format: fsm.SplitFormat, Move: &pb.MoveStep{Kind: pb.MoveKind_MOVE_PIN, Predicate: "p", To: 1}})
	expect("the entry of an older leader", 0)
	d.refuses("an unknown group", "p", pinTo(7), fault.Invalid)
	d.mustOn("p", pinTo(1))
	d.refuses("a move", "p", moveTo(2, 0), fault.Invalid)
	d.refuses("a split", "p", moveTo(2, 9), fault.Invalid)
	d.define(definition())
	d.alter(&pb.AlterRequest{DropData: true})
	drop := &pb.PredicateChange{Predicate: "p", Force: true}
	d.alter(&pb.AlterRequest{Predicates: []*pb.PredicateChange{drop, {Predicate: "p", Schema: definition(), Force: true, Group: 1}}})
	expect("schema changes", 1)
	d.alter(&pb.AlterRequest{Predicates: []*pb.PredicateChange{drop}})
	d.define(definition())
	expect("a drop", 0)

	d.mustOn("p", pinTo(1))
	d.apply(&pb.ZeroEntry{Drain: &pb.DrainRequest{Id: 1, Group: 1, Draining: true}})
	d.complete("p", moveTo(2, 9))
	expect("a split off the draining group", 1)
	d.mustOn("p@0x9", pinTo(2))
	d.refuses("a join of a pinned part", "p", ofKind(pb.MoveKind_MOVE_WANT_JOIN), fault.Conflict)
	d.apply(&pb.ZeroEntry{Remove: &pb.RemoveNodeRequest{Id: 1, Group: 1}})
	expect("the removal of the group", 0)
}

// A split or join never takes effect at a timestamp that groups may have passed without it. The next attempt succeeds.
func TestLateCutoverOfParts(t *testing.T) {
	d := twoGroups(t)
	for _, begin := range []*pb.MoveStep{moveTo(2, 16), ofKind(pb.MoveKind_MOVE_BEGIN_JOIN)} {
		id := d.mustOn("p", begin).Move.Id
		fenced := d.mustOn("p", &pb.MoveStep{Kind: pb.MoveKind_MOVE_FENCE, Id: id})
		cutover := &pb.MoveStep{Kind: pb.MoveKind_MOVE_CUTOVER, Id: id, Epoch: fenced.Epoch, Source: same, Destination: same}
		d.ts--
		d.refuses("a late cutover", "p", cutover, fault.Conflict)
		if done := d.mustOn("p", cutover); done.Incarnation != id {
			t.Errorf("the next cutover returned %v", done)
		}
		d.ts--
		d.mustOn("p", cutover) // a repeated request may be late
	}
}
