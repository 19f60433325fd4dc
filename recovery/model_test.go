package recovery

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/internal/simtime"
	"dragg/protos/pb"
	"dragg/raftgroup/raftlog"
	"dragg/schema"
)

const (
	modelGroups = 3
	modelNodes  = 8 // graph nodes
)

var modelPredicates = []string{"pa", "pb", "pc", "pd"}

// cell is the place of a value.
type cell struct {
	predicate string
	uid       graph.UID
}

// moment is the state of the model after a step.
type moment struct {
	ts     graph.Timestamp
	values map[cell]string // each value is written only once
	isInt  map[string]bool // by predicate
	owners map[cell]uint32
	drops  map[string]int // by predicate
}

// life is a cluster with its model. Each group has one voter, and can have one stale replica.
type life struct {
	*testCluster
	rng     *rand.Rand
	now     moment
	moments []moment
	script  []string
	voters  map[uint32]*testAlpha
	stale   map[uint32]*testAlpha
	written int
}

// A cluster goes through random writes, moves, splits, joins, changes of types and drops, while replicas stop or are removed. Then it is
// recovered from several choices of its directories. The result is exact wherever a directory has the data. Elsewhere it has the value of
// the stale replica or none, never that of a copy which was replaced, and the report names the group or the predicate.
func TestRecoveryAgainstAModel(t *testing.T) {
	for n := range uint64(seed.Rounds(1, 10)) {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			simtime.Test(t, func(t *testing.T) {
				rng := seed.Stream(t, n)
				l := beginLife(t, rng, []time.Duration{5 * time.Second, 5 * time.Minute}[rng.IntN(2)])
				for range 30 {
					l.drawStep()
				}
				l.end()
				for range seed.Rounds(4, 8) {
					l.check(l.drawDirectories(), rng.IntN(2) == 0)
				}
			})
		})
	}
}

// The directory of a removed voter is stale, although it was one of two. A return to its moment must not lose a predicate that has since
// moved from a lost group to an intact one.
func TestRemovedVoterAndLostGroup(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		l := beginLife(t, seed.Rand(t), 5*time.Minute)
		l.step("place", func() {
			for i, p := range modelPredicates {
				l.move(p, uint32(i%modelGroups+1), 0)
			}
		})
		l.step("write", l.writeAll)
		l.step("replace", func() { l.replaceVoter(2, false) })
		l.step("move", func() { l.move("pc", 1, 0) })
		l.step("write", l.writeAll)
		l.end()
		if r := l.check([]*testAlpha{l.stale[2]}, false); !strings.Contains(r.Sources[0], "(0 of ") {
			t.Errorf("the removed node counts as a voter: %s", r)
		}
		if r := l.check([]*testAlpha{l.voters[1], l.stale[2]}, false); len(r.Lost) > 0 {
			t.Errorf("got the lost predicates %q", r.Lost)
		}
	})
}

// A dropped predicate is deleted at once, so the groups cannot return to a moment before the drop.
func TestNoReturnBeforeADrop(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		l := beginLife(t, seed.Rand(t), 5*time.Minute)
		l.step("place", func() { l.move("pa", 1, 0) })
		l.step("stop", func() { l.makeStale(l.addAlpha(2, true)) })
		l.step("drop", func() { l.drop("pa") })
		l.step("write", l.writeAll)
		l.end()
		l.check([]*testAlpha{l.voters[1], l.stale[2], l.voters[3]}, false)
	})
}

// The directory of a removed group is not used, so the other groups do not return to its moment.
func TestRemovedGroup(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		l := beginLife(t, seed.Rand(t), 5*time.Minute)
		removed := l.voters[3]
		l.step("remove", func() {
			for _, t := range l.state().Tablets {
				l.move(t.Predicate, 1, 0)
			}
			l.makeStale(removed)
			l.remove(removed)
			delete(l.voters, 3)
		})
		l.step("write", l.writeAll)
		l.end()
		if r := l.check([]*testAlpha{l.voters[1], l.voters[2], removed}, false); len(r.Risks)+len(r.Lost) > 0 {
			t.Errorf("got the report %s", r)
		}
	})
}

// An old copy of the only voter's directory looks complete, but the Zero knows better.
func TestOldCopyOfADirectory(t *testing.T) {
	for name, isLongAgo := range map[string]bool{"long ago": true, "before the last commit": false} {
		t.Run(name, func(t *testing.T) { simtime.Test(t, func(t *testing.T) { testOldCopy(t, isLongAgo) }) })
	}
}

func testOldCopy(t *testing.T, isLongAgo bool) {
	l := beginLife(t, seed.Rand(t), 5*time.Minute)
	old := &testAlpha{name: "copy", group: 2}
	l.step("place", func() { l.move("pa", 2, 0) })
	l.step("copy", func() {
		a := l.voters[2]
		a.stop()
		old.moment = len(l.moments) - 1
		l.must((&node{dir: filepath.Join(l.dir, a.name), copy: filepath.Join(l.dir, old.name)}).copyFiles(t.Context(), "wal", "p"))
		l.voters[2] = l.startAlpha(a.name, 2, false)
	})
	l.step("write", l.writeAll)
	if isLongAgo {
		l.step("wait", func() { time.Sleep(2 * maxRewind) })
		l.step("write", l.writeAll)
	}
	l.end()
	l.check([]*testAlpha{l.voters[1], old, l.voters[3]}, true)
}

// No commit is given up for a lagging group that has no predicates.
func TestLaggingGroupWithoutTablets(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		l := beginLife(t, seed.Rand(t), 5*time.Minute)
		l.step("place", func() {
			for _, t := range l.state().Tablets {
				l.move(t.Predicate, 1, 0)
			}
		})
		l.step("stop", func() { l.makeStale(l.addAlpha(2, true)) })
		l.step("write", l.writeAll)
		l.end()
		if r := l.check([]*testAlpha{l.voters[1], l.stale[2]}, true); r.At < l.moments[len(l.moments)-1].ts {
			t.Errorf("got the report %s", r)
		}
	})
}

// No commit is given up for a transaction that was left open in a group that stopped earlier.
func TestOpenTransaction(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		l := beginLife(t, seed.Rand(t), 5*time.Minute)
		l.step("place", func() {
			for _, t := range l.state().Tablets {
				l.move(t.Predicate, 1, 0)
			}
			l.move("pa", 2, 0)
		})
		l.step("stop", func() {
			r := &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(`<0x1> <pa> "open" .`)}}}
			_, err := l.voters[2].Executor().Execute(l.Context(), access.System(0), r, txn.Options{})
			l.must(err)
			l.makeStale(l.voters[2])
		})
		l.step("write", func() { l.write(func(c cell) bool { return c.predicate != "pa" }, false, false) })
		l.end()
		if r := l.check([]*testAlpha{l.voters[1], l.voters[2]}, false); r.At < l.moments[len(l.moments)-1].ts {
			t.Errorf("got the report %s", r)
		}
	})
}

// A node counts as a voter that is left only if its group's log and all lists of members agree.
func TestVotersThatAreLeft(t *testing.T) {
	members := func(ids ...uint64) (all []*pb.Member) {
		for _, id := range ids {
			all = append(all, &pb.Member{Id: id, Group: 1})
		}
		return all
	}
	for name, c := range map[string]struct {
		inLog []uint64
		lists [][]*pb.Member
		want  bool
	}{
		"one of two voters":  {[]uint64{1, 2}, [][]*pb.Member{members(1, 2), members(1, 2)}, true},
		"not yet a voter":    {[]uint64{1}, [][]*pb.Member{members(1, 2)}, false},
		"removed, says Zero": {[]uint64{1, 2}, [][]*pb.Member{members(1, 2), members(1)}, false},
		"more voters since":  {[]uint64{2}, [][]*pb.Member{members(2, 3, 4)}, false},
	} {
		n := &node{id: raftlog.Identity{Group: 1, Node: 2}, logVoters: c.inLog}
		g := &group{node: n, replicas: []*node{n}}
		if g.countVoters(c.lists); g.hasWholeLog() != c.want {
			t.Errorf("%s: %d of %d voters are left", name, g.left, g.voters)
		}
	}
}

func beginLife(t *testing.T, rng *rand.Rand, history time.Duration) *life {
	t.Helper()
	l := &life{
		testCluster: startCluster(t, history), rng: rng, voters: map[uint32]*testAlpha{}, stale: map[uint32]*testAlpha{},
		now: moment{values: map[cell]string{}, isInt: map[string]bool{}, drops: map[string]int{}}, script: []string{fmt.Sprint("history ", history)},
	}
	for g := range uint32(modelGroups) {
		l.voters[g+1] = l.addAlpha(g+1, false)
	}
	_, err := l.zero.LeaseUIDs(t.Context(), modelNodes+1)
	l.must(err)
	l.step("define", func() { l.alter(&api.Operation{Schema: strings.Join(modelPredicates, ": string .\n") + ": string ."}) })
	l.step("write", l.writeAll)
	return l
}

// step calls do, and records the moment after it.
func (l *life) step(name string, do func()) {
	l.script = append(l.script, fmt.Sprintf("%d: %s", len(l.moments), name))
	do()
	l.catchUp()
	st := l.state()
	m := moment{graph.Timestamp(st.Decided), maps.Clone(l.now.values), maps.Clone(l.now.isInt), map[cell]uint32{}, maps.Clone(l.now.drops)}
	slices.SortFunc(st.Tablets, compareParts)
	for _, t := range st.Tablets {
		for uid := max(1, schema.FirstUID(t.Predicate)); uid <= modelNodes && !schema.IsReserved(t.Predicate); uid++ {
			m.owners[cell{schema.PredicateOf(t.Predicate), uid}] = t.Group
		}
	}
	l.moments = append(l.moments, m)
}

func (l *life) drawStep() {
	p, group := modelPredicates[l.rng.IntN(len(modelPredicates))], uint32(1+l.rng.IntN(modelGroups))
	parts := slices.DeleteFunc(l.state().Tablets, func(t *pb.Tablet) bool { return schema.PredicateOf(t.Predicate) != p })
	part := parts[l.rng.IntN(len(parts))].Predicate
	switch n := l.rng.IntN(20); {
	case n < 3:
		l.step(fmt.Sprintf("move %s to %d", part, group), func() { l.move(part, group, 0) })
	case n < 6:
		at := 2 + l.rng.Uint64N(modelNodes-1)
		l.step(fmt.Sprintf("split %s at %d to %d", part, at, group), func() { l.move(part, group, at) })
	case n < 8 && len(parts) > 1:
		l.step("join "+p, func() { l.join(parts) })
	case n < 9 || n == 19:
		l.changeType(p)
	case n < 10:
		l.step("drop "+p, func() { l.drop(p) })
	case n < 12:
		d := []time.Duration{10 * time.Second, 65 * time.Second}[l.rng.IntN(2)]
		l.step(fmt.Sprint("wait ", d), func() { time.Sleep(d) })
	case n < 14 && l.stale[group] == nil:
		l.step(fmt.Sprint("stop a learner of ", group), func() { l.makeStale(l.addAlpha(group, true)) })
	case n < 15 && l.stale[group] == nil:
		l.step(fmt.Sprint("replace the voter of ", group), func() { l.replaceVoter(group, l.rng.IntN(2) == 0) })
	default:
		l.step("write", func() { l.write(func(cell) bool { return l.rng.IntN(3) == 0 }, true, false) })
	}
}

func (l *life) alter(op *api.Operation) {
	await.Until(l.T, "a schema change", func() error { return l.voters[1].Executor().Alter(l.Context(), access.System(0), op) })
}

func (l *life) writeAll() { l.write(func(cell) bool { return true }, false, false) }

// write changes the selected cells in one transaction.
func (l *life) write(selects func(cell) bool, mayDelete, needsNumbers bool) {
	m := &api.Mutation{}
	for _, p := range modelPredicates {
		for uid := graph.UID(1); uid <= modelNodes; uid++ {
			c := cell{p, uid}
			if !selects(c) {
				continue
			}
			l.written++
			if l.now.values[c] = strconv.Itoa(l.written); !l.now.isInt[p] && !needsNumbers && l.rng.IntN(2) == 0 {
				l.now.values[c] += "x"
			}
			if mayDelete && l.rng.IntN(4) == 0 {
				delete(l.now.values, c)
				m.DelNquads = fmt.Appendf(m.DelNquads, "<%s> <%s> * .\n", uid, p)
			} else {
				m.SetNquads = fmt.Appendf(m.SetNquads, "<%s> <%s> %q .\n", uid, p, l.now.values[c])
			}
		}
	}
	if len(m.DelNquads)+len(m.SetNquads) == 0 {
		return
	}
	await.Until(l.T, "a commit", func() error {
		r := &api.Request{Mutations: []*api.Mutation{m}, CommitNow: true}
		_, err := l.voters[1].Executor().Execute(l.Context(), access.System(0), r, txn.Options{})
		return err
	})
}

func (l *life) changeType(p string) {
	typ := "string"
	if !l.now.isInt[p] {
		typ = "int"
		l.step("write numbers to "+p, func() {
			l.write(func(c cell) bool { return c.predicate == p && strings.HasSuffix(l.now.values[c], "x") }, true, true)
		})
	}
	l.step("change "+p+" to "+typ, func() {
		l.alter(&api.Operation{Schema: p + ": " + typ + " ."})
		l.now.isInt[p] = typ == "int"
	})
}

func (l *life) drop(p string) {
	l.alter(&api.Operation{DropAttr: p})
	l.alter(&api.Operation{Schema: p + ": string ."})
	maps.DeleteFunc(l.now.values, func(c cell, _ string) bool { return c.predicate == p })
	l.now.isInt[p] = false
	l.now.drops[p]++
}

// move moves a tablet or, if splitAt is not 0, its graph nodes from there on. Zero refuses some of the drawn moves.
func (l *life) move(tablet string, to uint32, splitAt uint64) {
	_, _ = l.zero.Move(l.Context(), &pb.MoveStep{Predicate: tablet, Kind: pb.MoveKind_MOVE_BEGIN, To: to, SplitAt: splitAt})
	l.awaitMoves()
}

// join joins the first two parts of a predicate. Zero's own plan would wait for the stopped replicas.
func (l *life) join(parts []*pb.Tablet) {
	slices.SortFunc(parts, compareParts)
	l.move(parts[1].Predicate, parts[0].Group, 0)
	_, err := l.zero.Move(l.Context(), &pb.MoveStep{Predicate: parts[0].Predicate, Kind: pb.MoveKind_MOVE_BEGIN_JOIN, To: parts[0].Group})
	l.must(err)
	l.awaitMoves()
}

func compareParts(a, b *pb.Tablet) int {
	return cmp.Compare(schema.FirstUID(a.Predicate), schema.FirstUID(b.Predicate))
}

func (l *life) awaitMoves() {
	await.Until(l.T, "the end of all moves", func() error {
		for _, t := range l.state().Tablets {
			if t.Move != nil {
				return fmt.Errorf("%v", t)
			}
		}
		return nil
	})
}

func (l *life) makeStale(a *testAlpha) {
	l.catchUp()
	a.stop()
	a.moment, l.stale[a.group] = len(l.moments)-1, a
}

// replaceVoter adds a voter to a group and removes the old one, which becomes the stale replica. If isDown is set, it stops before.
func (l *life) replaceVoter(group uint32, isDown bool) {
	old := l.voters[group]
	l.voters[group] = l.addAlpha(group, false)
	removed := []*testAlpha{old}
	if isDown {
		removed = append(removed, l.addAlpha(group, false)) // keeps the majority
	}
	await.Until(l.T, "the new voters", func() bool { return len(l.state().Joining) == 0 })
	time.Sleep(3 * time.Second)
	if l.catchUp(); isDown {
		old.stop()
	}
	for _, a := range removed {
		l.remove(a)
		time.Sleep(3 * time.Second)
		a.stop()
	}
	old.moment, l.stale[group] = len(l.moments)-1, old
}

func (l *life) end() {
	l.catchUp()
	for _, a := range l.voters {
		a.moment = len(l.moments) - 1
	}
	l.stop()
}

// drawDirectories returns what is left of the Alphas: for each group the voter, the stale replica, both, or nothing.
func (l *life) drawDirectories() (left []*testAlpha) {
	for len(left) == 0 {
		for g := uint32(1); g <= modelGroups; g++ {
			n := l.rng.IntN(8)
			if n > 0 && (n < 4 || l.stale[g] == nil) {
				left = append(left, l.voters[g])
			}
			if n >= 3 && l.stale[g] != nil {
				left = append(left, l.stale[g])
			}
		}
	}
	return left
}

// recoverFrom returns the report and the data of a recovery. isInt contains the types of the predicates.
func (l *life) recoverFrom(names []string) (r Report, got moment) {
	cfg := Config{TempDir: l.TempDir(), Logger: discard}
	for _, name := range names {
		cfg.Nodes = append(cfg.Nodes, filepath.Join(l.dir, name))
	}
	c, err := Open(l.Context(), cfg)
	l.must(err)
	defer func() { l.must(c.Close()) }()
	got = moment{values: map[cell]string{}, isInt: map[string]bool{}}
	l.must(c.Backup(l.Context(), &pb.BackupRequest{}, func(part *pb.BackupPart) error {
		for _, t := range part.Transactions {
			for _, d := range t.Schema {
				got.isInt[d.Predicate] = strings.Contains(d.Definition, "int")
			}
			for _, c := range t.Changes {
				e, err := wire.DecodeEdge(c.Edge)
				at := cell{c.Predicate, graph.UID(c.Uid)}
				if _, isRepeated := got.values[at]; err != nil || isRepeated {
					return fmt.Errorf("%v is damaged or has two values: %w", at, err)
				}
				got.values[at] = e.Value.Text()
			}
		}
		return nil
	}))
	return c.Report(), got
}

// check compares the recovery from some directories with the model.
func (l *life) check(left []*testAlpha, hasZero bool) Report {
	var names []string
	reached, newest := map[uint32]int{}, 0 // last moment of each group that is left, and of all
	for _, a := range left {
		names, reached[a.group], newest = append(names, a.name), max(reached[a.group], a.moment), max(newest, a.moment)
	}
	if hasZero {
		names = append(names, "zero")
	}
	r, got := l.recoverFrom(names)
	fail := func(format string, args ...any) {
		l.Fatalf("%s\nfrom %q, with the moments %v:\n%s\n%s", fmt.Sprintf(format, args...), names, reached, r, strings.Join(l.script, "\n"))
	}
	at := 0
	for i, m := range l.moments[:newest+1] {
		if m.ts <= r.At {
			at = i
		}
	}
	want, last, risks := l.moments[at], l.moments[len(l.moments)-1], strings.Join(r.Risks, "\n")
	if l.moments[newest].ts.Time().Sub(r.At.Time()) > maxRewind || at < newest && !strings.Contains(risks, "are omitted so that") {
		fail("the data is as of moment %d", at)
	}
	if len(r.Risks)+len(r.Lost) == 0 && !maps.Equal(got.values, last.values) {
		fail("commits are missing")
	}
	for c, owner := range want.owners {
		value := got.values[c]
		isLost := slices.ContainsFunc(r.Lost, func(line string) bool { return strings.HasPrefix(line, c.predicate) })
		held, isLeft := reached[owner]
		heldLater, isLeftLater := reached[l.moments[newest].owners[c]]
		switch {
		case got.isInt[c.predicate] != want.isInt[c.predicate] || want.isInt[c.predicate] && strings.HasSuffix(value, "x"):
			fail("%v: the value %q or the type is wrong at moment %d", c, value, at)
		case value == want.values[c]:
		case isLeft && held >= at || isLeftLater && heldLater == newest:
			fail("%v: got %q, want %q of moment %d, because a directory has this or a newer value", c, value, want.values[c], at)
		case value == "" && isLost:
		case !isLeft || !l.isSameCopy(c, held, at):
			fail("%v: got %q, want it among the lost predicates of moment %d", c, value, at)
		case !strings.Contains(risks, fmt.Sprint("commits of group ", owner, " after")):
			fail("%v: got %q instead of %q without a warning", c, value, want.values[c])
		case value != l.moments[held].values[c] && (value != "" || !strings.Contains(risks, "values of "+c.predicate)):
			fail("%v: got %q, want %q of the stale replica", c, value, l.moments[held].values[c])
		}
	}
	return r
}

// isSameCopy reports whether a cell has stayed in one group between two moments, and was not dropped.
func (l *life) isSameCopy(c cell, from, to int) bool {
	return !slices.ContainsFunc(l.moments[from:to+1], func(m moment) bool {
		return m.owners[c] != l.moments[from].owners[c] || m.drops[c.predicate] != l.moments[from].drops[c.predicate]
	})
}
