package raftgroup

import (
	"context"
	"math"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"dragg/internal/fault"
)

// ErrNotLeader is returned if this node is not the leader. The proposal was not executed.
var ErrNotLeader = fault.New(fault.Unavailable, "this node does not lead its group")

// Errors of proposals that may or may not have been executed.
var (
	errStopped        = fault.New(fault.Unknown, "the group stopped before the outcome was known")
	errLeadershipLost = fault.New(fault.Unknown, "this node lost the leadership of its group before the outcome was known")
	errInSnapshot     = fault.New(fault.Unknown, "this node restored a snapshot that contains the outcome")
)

type outcome struct {
	result any
	err    error
}

// proposal is a command that Raft must append to the log.
type proposal struct {
	cmd   []byte
	seq   uint64
	state *proposalWaiter
	kind  proposalKind
}

// proposalKind says which method of Group has made a proposal.
type proposalKind uint8

const (
	usualProposal proposalKind = iota
	lazyProposal
	repeatableProposal
)

// Continuation receives the result of a proposal from the goroutine that applies commands, which it must not block. If it
// returns false, the proposer receives this result. If it returns true, the proposer waits until the continuation has called
// complete, once, with another result.
type Continuation = func(result any, complete func(result any)) bool

// proposalWaiter is the state of a proposal that a caller waits for.
type proposalWaiter struct {
	done         chan outcome // capacity 1
	continuation Continuation // nil if the caller receives the machine's result directly
	began        time.Time
	term         uint64 // term in which Raft accepted the proposal, 0 before that, or termCommitted; guarded by proposals.mu
}

// termCommitted replaces the term of a membership change that is committed, but needs a second entry to be complete.
const termCommitted = math.MaxUint64

// proposals contains the proposals of this node whose callers wait for the outcome.
type proposals struct {
	node    uint64
	seconds prometheus.Observer // durations of applied proposals

	mu      sync.Mutex
	seq     uint64                     // guarded by mu
	waiters map[uint64]*proposalWaiter // guarded by mu
	stopped bool                       // guarded by mu
}

func newProposals(node uint64, seconds prometheus.Observer) *proposals {
	return &proposals{node: node, seconds: seconds, seq: rand.Uint64(), waiters: map[uint64]*proposalWaiter{}}
}

// add registers a command, which the caller must not change afterwards. The caller receives exactly one outcome.
func (p *proposals) add(cmd []byte, continuation Continuation) (proposal, error) {
	state := &proposalWaiter{done: make(chan outcome, 1), continuation: continuation, began: time.Now()}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped {
		return proposal{}, ErrNotLeader
	}
	p.seq++
	p.waiters[p.seq] = state
	return proposal{cmd: cmd, seq: p.seq, state: state}, nil
}

// recordAppended records that Raft has accepted the proposals in a term. From then on, they may be executed, even if this member
// loses the leadership.
func (p *proposals) recordAppended(batch []proposal, term uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, one := range batch {
		one.state.term = term
	}
}

// len returns the number of pending proposals.
func (p *proposals) len() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.waiters)
}

// complete passes the outcome of a proposal to its caller, if the caller still waits.
func (p *proposals) complete(seq uint64, o outcome) {
	p.mu.Lock()
	one := p.waiters[seq]
	delete(p.waiters, seq)
	p.mu.Unlock()
	if one == nil {
		return
	}
	if o.err == nil {
		p.seconds.Observe(time.Since(one.began).Seconds())
		if one.continuation != nil && one.continuation(o.result, one.complete) {
			return
		}
	}
	one.done <- o
}

func (p *proposalWaiter) complete(result any) { p.done <- outcome{result: result} }

// completeBy passes the result of an applied command to its caller, if the command was proposed on this node.
func (p *proposals) completeBy(id proposalID, result any) {
	if id.node == p.node {
		p.complete(id.seq, outcome{result: result})
	}
}

// deferCompletion is called when the first of two entries of a membership change is applied. The proposal then waits for the
// second entry.
func (p *proposals) deferCompletion(id proposalID) {
	if id.node != p.node {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if one := p.waiters[id.seq]; one != nil {
		one.term = termCommitted
	}
}

// failEarlierTerms fails the proposals of earlier terms that are still pending when an entry of term is applied. Terms never
// decrease in the log. So these proposals are not in it, and were not executed.
func (p *proposals) failEarlierTerms(term uint64) {
	p.fail(ErrNotLeader, func(one *proposalWaiter) bool { return one.term > 0 && one.term < term })
}

// failUnknown fails the proposals that Raft has accepted up to a term. They may have been executed, but this node has not
// learned their outcome in time.
func (p *proposals) failUnknown(term uint64, err error) {
	p.fail(err, func(one *proposalWaiter) bool { return one.term > 0 && (one.term <= term || one.term == termCommitted) })
}

// stop fails all pending proposals. If Raft has not accepted a proposal, its error is ErrNotLeader, because it cannot have been
// executed.
func (p *proposals) stop() {
	p.mu.Lock()
	p.stopped = true
	p.mu.Unlock()
	p.failUnknown(termCommitted, errStopped)
	p.fail(ErrNotLeader, func(*proposalWaiter) bool { return true })
}

func (p *proposals) fail(err error, which func(*proposalWaiter) bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for seq, one := range p.waiters {
		if which(one) {
			delete(p.waiters, seq)
			one.done <- outcome{err: err}
		}
	}
}

// awaitOutcome returns the outcome, or an error of class fault.Unknown if ctx ends first.
func awaitOutcome(ctx context.Context, p proposal) (any, error) {
	select {
	case o := <-p.state.done:
		return o.result, o.err
	case <-ctx.Done():
		return nil, fault.New(fault.Unknown, "the request ended before the outcome was known: %w", ctx.Err())
	}
}
