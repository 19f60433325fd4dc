package sim

import (
	"bytes"
	"context"
	"fmt"
	"time"

	"dragg/internal/fault"
	"dragg/raftgroup/fsm"
)

// node is one replica of a group: a state machine and its persistent data.
type node struct {
	name       string
	g          *group
	up         bool
	startCount int // changes with every start and crash
	machine    fsm.Machine
	applied    int                      // number of applied entries
	pending    map[int]*pendingProposal // proposals since the last start that are in the log but not applied, by index
	alpha      *alpha                   // nil for a Zero
	zero       *zero                    // nil for an Alpha
}

// group replicates a log by majority. A deposed leader learns of its successor only when it proposes a command.
type group struct {
	w         *scheduler
	name      string
	log       [][]byte
	members   []*node
	leader    *node
	term      int
	proposals []*pendingProposal // proposals of the current term
	open      func(n *node) error
	leading   func(n *node, term int) // starts the tasks of the leader
	isRemoved bool                    // its nodes have stopped and never start again

	durableExcess int  // injected bug: number of entries by which a node overestimates its durable state
	losesEntries  bool // injected bug: a crash of the leader loses entries that no other member has applied
}

// pendingProposal is a proposal in progress.
type pendingProposal struct {
	cmd        []byte
	by         *node
	startCount int
	term       int
	done       bool
	lost       bool
	result     any
}

// quorum reports whether a node can exchange messages with a majority.
func (g *group) quorum(n *node) bool {
	if !n.up {
		return false
	}
	votes := 0
	for _, m := range g.members {
		if m.up && g.w.reaches(n, m) && g.w.reaches(m, n) {
			votes++
		}
	}
	return 2*votes > len(g.members)
}

// leads reports whether a node is the leader of a term.
func (g *group) leads(n *node, term int) bool { return g.leader == n && g.term == term && n.up }

var errNotLeading = fault.New(fault.Unavailable, "this node is not the leader")

// propose replicates a command and returns the result of the node's state machine.
func (g *group) propose(n *node, cmd []byte) (any, error) {
	t := g.w.current
	if g.leader != n || !n.up {
		return nil, errNotLeading
	}
	a := &pendingProposal{cmd: bytes.Clone(cmd), by: n, startCount: n.startCount, term: g.term}
	g.proposals = append(g.proposals, a)
	g.w.schedule(g.w.between(shortDelay, longDelay), func() { g.agree(a) })
	t.wait(2*time.Second, func() bool { return a.done || a.lost || n.startCount != a.startCount || !n.up })
	if a.done && n.startCount == a.startCount && n.up {
		return a.result, nil
	}
	return nil, fault.New(fault.Unknown, "outcome of the proposal is unknown")
}

// agree appends a proposal to the log as soon as the leader that proposed it has a quorum.
func (g *group) agree(a *pendingProposal) {
	switch {
	case a.lost:
	case !g.leads(a.by, a.term) || a.by.startCount != a.startCount:
		a.lost = true
	case !g.quorum(a.by):
		g.w.schedule(g.w.between(longDelay, 10*longDelay), func() { g.agree(a) })
	default:
		g.enter(a)
	}
}

func (g *group) enter(a *pendingProposal) {
	a.lost = true // prevents a second append
	g.log = append(g.log, a.cmd)
	if a.by.up && a.by.startCount == a.startCount {
		a.lost = false
		a.by.pending[len(g.log)] = a
	}
}

// elect makes a node the leader. Each pending proposal of the previous leader is either appended to the log or lost, at random.
func (g *group) elect(n *node) {
	for _, a := range g.proposals {
		if !a.done && !a.lost && g.w.chance(2) && g.leader != nil && a.term == g.term && a.by.pending != nil && !g.entered(a) {
			g.enter(a)
		} else if !g.entered(a) {
			a.lost = true
		}
	}
	g.proposals = nil
	g.term++
	g.leader = n
	if n == nil {
		return
	}
	term := g.term
	g.w.trace("%s leads term %d", n.name, term)
	g.w.start(n.name+" leads", func(t *fiber) {
		upTo := len(g.log)
		if t.wait(time.Hour, func() bool { return n.applied >= upTo || !g.leads(n, term) }) && g.leads(n, term) {
			g.leading(n, term)
		}
	})
}

func (g *group) entered(a *pendingProposal) bool {
	for _, o := range a.by.pending {
		if o == a {
			return true
		}
	}
	return a.done
}

// apply applies the next entries on a node, at most the given number.
func (g *group) apply(n *node, maxEntries int) {
	if !n.up || n.applied >= len(g.log) {
		return
	}
	var cmds []fsm.Command
	for i := n.applied; i < len(g.log) && len(cmds) < maxEntries; i++ {
		cmds = append(cmds, fsm.Command{Index: uint64(i + 1), Data: g.log[i]})
	}
	results, err := n.machine.Apply(cmds)
	if err != nil {
		g.w.fail("apply on %s: %w", n.name, err)
		return
	}
	for i, c := range cmds {
		if a := n.pending[int(c.Index)]; a != nil {
			a.result, a.done = results[i], true
			delete(n.pending, int(c.Index))
		}
	}
	n.applied += len(cmds)
}

// pump applies entries on a node at random intervals until it crashes.
func (g *group) pump(n *node) {
	life := n.startCount
	var again func()
	again = func() {
		if !n.up || n.startCount != life {
			return
		}
		g.apply(n, 1+g.w.rng.IntN(8))
		pace := 3 * longDelay
		if g.leader == n {
			pace = longDelay / 2
		}
		g.w.schedule(g.w.between(shortDelay, pace), again)
	}
	g.w.schedule(shortDelay, again)
}

// boot starts a node, which replays the log from its durable state.
func (g *group) boot(n *node) {
	if g.isRemoved {
		return
	}
	if err := g.open(n); err != nil {
		g.w.fail("start %s: %w", n.name, err)
		return
	}
	n.up = true
	n.startCount++
	n.pending = map[int]*pendingProposal{}
	n.applied = int(n.machine.Durable())
	if g.durableExcess > 0 {
		n.applied = max(n.applied, min(n.applied+g.durableExcess, len(g.log)-1))
	}
	g.w.trace("%s starts with %d of %d entries", n.name, n.applied, len(g.log))
	g.pump(n)
}

// crash stops a node.
func (g *group) crash(n *node) {
	g.w.trace("%s crashes", n.name)
	if g.losesEntries && g.leader == n {
		have := 0
		for _, m := range g.members {
			if m != n {
				have = max(have, m.applied)
			}
		}
		g.log = g.log[:min(len(g.log), max(have, n.applied-1))]
	}
	n.up = false
	n.startCount++
	if g.leader == n {
		g.leader = nil
	}
}

// lag returns the number of entries that a node has not applied.
func (g *group) lag(n *node) int { return len(g.log) - n.applied }

// transfer sends the state of one node to another that has just started, instead of the log.
func (g *group) transfer(ctx context.Context, from, to *node) error {
	desc, err := from.machine.Snapshot()
	if err != nil {
		return err
	}
	var stream bytes.Buffer
	if err := from.machine.WriteSnapshot(ctx, desc, to.machine.ResumePoint(desc), &stream); err != nil {
		return err
	}
	if err := to.machine.Restore(ctx, desc, &stream); err != nil {
		return fmt.Errorf("restore %s from the state of %s: %w", to.name, from.name, err)
	}
	to.applied = from.applied
	return nil
}
