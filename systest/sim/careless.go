package sim

import (
	"errors"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
)

// carelessTxn is a transfer whose client does all that the API does not forbid. It sends each request to a random Alpha. It sends the two
// writes in one request or in two, also at the same time. With the commit, it passes the groups of an old token, wrong ones or none. It
// repeats the commit.
type carelessTxn struct {
	*txn
	tokens [][]uint32 // the groups that the token of each response names
}

// errNothingPending is the error of a commit without changes. A real one would succeed, but the history has recorded the writes.
var errNothingPending = fault.New(fault.Aborted, "the transaction has no pending changes")

// commit writes the edges of the transaction, and commits it.
func (x *carelessTxn) commit() error {
	w, running := x.c.w, 0
	var failure error
	send := func(edges []graph.Edge) {
		running++
		w.start("a mutation", func(t *fiber) {
			groups, err := x.anyAlpha(t).write(edges)
			if err == nil {
				x.tokens = append(x.tokens, groups)
			}
			failure = errors.Join(failure, err)
			running--
		})
	}
	await := func() { x.t.wait(idleTimeout, func() bool { return running == 0 }) }
	defer await()
	if w.chance(3) {
		// A single request is whole or absent, so the client may commit whatever its result is, and even before it has one.
		send(x.edges)
		if !w.chance(4) {
			await()
		}
		return x.repeatCommit()
	}
	send(x.edges[:1])
	if w.chance(2) {
		await()
	}
	send(x.edges[1:])
	await()
	if failure != nil {
		return notCommitted(failure)
	}
	return x.repeatCommit()
}

// repeatCommit sends one or more commits. A success counts, and otherwise an unknown outcome.
func (x *carelessTxn) repeatCommit() (result error) {
	for i := range 1 + x.c.w.rng.IntN(3) {
		commitTs, err := x.anyAlpha(x.t).commit(x.namedGroups())
		switch {
		case err == nil && x.committed != 0 && commitTs != x.committed:
			x.c.w.fail("transaction %d has committed at %d, and again at %d", x.startTs, x.committed, commitTs)
		case err == nil && x.committed != 0:
			x.c.counts["repeated commits"]++
		case err == nil:
			x.committed, result = commitTs, nil
			x.c.counts["careless commits"]++
		case x.committed == 0 && (i == 0 || fault.ClassOf(result) == fault.Aborted):
			result = err
		}
	}
	return result
}

// namedGroups returns the groups that the client passes with a commit, in its token or with its predicates.
func (x *carelessTxn) namedGroups() []uint32 {
	switch rng := x.c.w.rng; {
	case len(x.tokens) == 0 || x.c.w.chance(4):
		return nil
	case x.c.w.chance(8):
		return []uint32{uint32(1 + rng.IntN(len(x.c.groups)))}
	default:
		return slices.Clone(x.tokens[rng.IntN(len(x.tokens))])
	}
}

// anyAlpha returns a request of the transaction at a random Alpha.
func (x *carelessTxn) anyAlpha(t *fiber) *request {
	n := x.c.anyOf(graph.GroupID(1 + x.c.w.rng.IntN(len(x.c.groups))))
	return &request{txn: txn{c: x.c, t: t, n: n, startCount: n.startCount, startTs: x.startTs, maxCommitTs: x.maxCommitTs}}
}
