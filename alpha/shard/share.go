package shard

import (
	"math/rand/v2"

	"dragg/graph"
)

// A request can need several log entries, in one group or in several. If its Alpha fails in between, a part of the request is pending. The
// leading Zero normally prevents the commit of this part, because the request never ends its turn. A new leader does not know the turn.
//
// Shares close this gap. Each group gets a random share of the request, and the shares add up to 0. The leader of a group adds the share to
// the transaction after the last entry of the request. So the shares of a transaction add up to 0 only if all its requests are complete.

// Shares is the sum of the shares of a transaction in some groups.
type Shares struct {
	Sum uint64
	// IsLost reports that a group does not know its sum: a request is incomplete there, or the group has had another leader.
	IsLost bool
}

// Add adds the shares in other groups.
func (s *Shares) Add(other Shares) {
	s.Sum += other.Sum
	s.IsLost = s.IsLost || other.IsLost
}

// AreComplete reports whether the shares of all groups prove that every request of the transaction is complete.
func (s Shares) AreComplete() bool { return s == Shares{} }

// NewShares returns the shares of a request that writes to n groups.
func NewShares(n int) []uint64 {
	shares := make([]uint64, n)
	for i := 1; i < n; i++ {
		shares[i] = rand.Uint64()
		shares[0] -= shares[i]
	}
	return shares
}

// shareRecord is the sum of the shares of a pending transaction in this group. Only the leader that has proposed the prewrites has it.
type shareRecord struct {
	sum       uint64
	prewrites int // number of log entries of the complete requests
}

// addShare records that a request is complete in this group, where it has the given number of log entries.
func (p *pendingTxns) addShare(startTs graph.Timestamp, share uint64, prewrites int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.txns[startTs] != nil {
		old := p.shares[startTs]
		p.shares[startTs] = shareRecord{sum: old.sum + share, prewrites: old.prewrites + prewrites}
	}
}

// sharesOf returns the shares of a transaction in this group.
func (p *pendingTxns) sharesOf(startTs graph.Timestamp) Shares {
	p.mu.Lock()
	defer p.mu.Unlock()
	t, known := p.txns[startTs], p.shares[startTs]
	switch {
	case t == nil:
		return Shares{}
	case len(t.groups) > 0 && known.prewrites != t.prewrites: // without groups, each request is a single entry
		return Shares{IsLost: true}
	}
	return Shares{Sum: known.sum}
}
