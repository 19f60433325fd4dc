// Package turn lets the requests of a transaction write one after the other, and remembers the groups that they have written to
// (decision 26).
//
// A client can send the requests of one transaction in any order, at the same time, and to different Alphas. So no Alpha knows the whole
// transaction, and neither does a token that the client returns: an old token looks like the newest one. The leading Zero keeps a Table
// instead. A request takes the turn of its transaction before it writes or commits, and ends the turn before its client gets a response.
// This gives two invariants:
//
//   - A request that holds the turn sees all acknowledged writes of its transaction, and no other request writes.
//   - Zero accepts a commit only from the holder of the turn, and grants no turn for a write afterwards.
//
// The table is not replicated. A new leader therefore reports that it lacks the history of older transactions.
package turn

import (
	"slices"
	"sync"
	"time"

	"dragg/graph"
	"dragg/protos/pb"
)

const (
	// RenewInterval is the time after which the holder of a turn renews it.
	RenewInterval = time.Second
	// Lifetime is the time after which a turn that was not renewed counts as abandoned. The turn never passes to another request, because
	// its holder may have written a part of its changes.
	Lifetime = 6 * time.Second
)

// Table contains the open transactions that have written, or whose turn is taken. The zero value is the table of a cluster without earlier
// transactions. It is safe for concurrent use.
type Table struct {
	mu   sync.Mutex
	txns map[graph.Timestamp]*txn // by start timestamp; guarded by mu
	// since is the lowest start timestamp whose history the table has; guarded by mu.
	since graph.Timestamp
	// olderAlphaTs is the last timestamp that an Alpha without turns has received; guarded by mu. Such an Alpha allocates a timestamp
	// before each write, so it has not written for transactions that started later.
	olderAlphaTs graph.Timestamp
	commits      commitDigests // guarded by mu
}

type txn struct {
	groups   []uint32
	holder   uint64        // id of the turn; 0 if no request holds it
	renewed  time.Time     // time at which the holder took or renewed the turn
	digest   uint64        // of the holder's request; see pb.TurnRequest
	isClosed bool          // a commit request was accepted, and may have been decided
	free     chan struct{} // closed when the turn ends; nil if no request waits
}

// Reset forgets all transactions. since is the first timestamp of a new term.
func (t *Table) Reset(since graph.Timestamp) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for startTs := range t.txns {
		t.remove(startTs)
	}
	t.since, t.commits = since, commitDigests{floor: since}
}

// AddOlderAlpha records that an Alpha which takes no turns has received the timestamp ts.
func (t *Table) AddOlderAlpha(ts graph.Timestamp) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.olderAlphaTs = max(t.olderAlphaTs, ts)
}

// Take gives the turn of a transaction to the request with the given id, which must not be 0. If another request holds the turn, the state
// of the reply is BUSY, and free is closed when that turn ends. A repeated call has the same result.
func (t *Table) Take(startTs graph.Timestamp, id uint64, now time.Time) (reply *pb.TurnReply, free <-chan struct{}) {
	t.mu.Lock()
	defer t.mu.Unlock()
	x := t.add(startTs)
	switch {
	case x.holder == 0 || x.holder == id:
		x.holder, x.renewed = id, now
		return &pb.TurnReply{
			State: pb.TurnState_GRANTED, Groups: slices.Clone(x.groups), IsClosed: x.isClosed, IsInherited: startTs < t.since,
			HasOlderAlphas: startTs <= t.olderAlphaTs,
		}, nil
	case now.Sub(x.renewed) > Lifetime:
		return &pb.TurnReply{State: pb.TurnState_ABANDONED}, nil
	}
	if x.free == nil {
		x.free = make(chan struct{})
	}
	return &pb.TurnReply{State: pb.TurnState_BUSY}, x.free
}

// SetDigest records the digest of the request that holds a turn. It reports whether an earlier request with the same digest may have asked
// for the commit.
func (t *Table) SetDigest(startTs graph.Timestamp, id, digest uint64) (mayRepeat bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if x := t.txns[startTs]; x != nil && x.holder == id {
		x.digest = digest
	}
	return t.commits.mayHave(startTs, digest)
}

// Renew records that the holder of a turn is alive. It returns false if id does not hold the turn.
func (t *Table) Renew(startTs graph.Timestamp, id uint64, now time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	x := t.txns[startTs]
	if x == nil || x.holder != id {
		return false
	}
	x.renewed = now
	return true
}

// End ends a turn, in which the request has written to groups. It returns false if id does not hold the turn.
//
// The request that begins a transaction needs no turn, because no other request knows the start timestamp yet. Its id is 0.
func (t *Table) End(startTs graph.Timestamp, id uint64, groups []uint32) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if x := t.txns[startTs]; id != 0 && (x == nil || x.holder != id) {
		return false
	}
	x := t.add(startTs)
	x.addGroups(groups)
	if id != 0 {
		x.release()
	}
	if len(x.groups) == 0 && x.holder == 0 && !x.isClosed {
		delete(t.txns, startTs)
	}
	return true
}

// Close reports whether a commit request may be decided, and refuses later writes if so. id is the turn of the request, and groups are the
// groups whose changes it commits.
//
// A request without a turn has id 0. It comes from an Alpha that has executed the whole transaction itself, or from an older Alpha.
func (t *Table) Close(startTs graph.Timestamp, id uint64, groups []uint32) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	x := t.txns[startTs]
	switch {
	case x == nil:
		return id == 0
	case x.holder != id, id == 0 && slices.ContainsFunc(x.groups, func(g uint32) bool { return !slices.Contains(groups, g) }):
		return false
	}
	x.addGroups(groups)
	if !x.isClosed {
		t.commits.add(startTs, x.digest)
	}
	x.isClosed = true
	return true
}

// Remove forgets a transaction that was decided.
func (t *Table) Remove(startTs graph.Timestamp) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.remove(startTs)
}

// DiscardBelow forgets the transactions that started below ts.
func (t *Table) DiscardBelow(ts graph.Timestamp) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if ts <= t.since {
		return
	}
	t.since = ts
	for startTs := range t.txns {
		if startTs < ts {
			t.remove(startTs)
		}
	}
}

// add returns the entry of a transaction, which it creates if necessary. The caller holds mu, as for remove.
func (t *Table) add(startTs graph.Timestamp) *txn {
	x := t.txns[startTs]
	if x == nil {
		if t.txns == nil {
			t.txns = map[graph.Timestamp]*txn{}
		}
		x = &txn{}
		t.txns[startTs] = x
	}
	return x
}

func (t *Table) remove(startTs graph.Timestamp) {
	if x := t.txns[startTs]; x != nil {
		x.release()
		delete(t.txns, startTs)
	}
}

func (x *txn) addGroups(groups []uint32) {
	for _, g := range groups {
		if !slices.Contains(x.groups, g) {
			x.groups = append(x.groups, g)
		}
	}
}

// release ends the turn, and wakes the requests that wait for it.
func (x *txn) release() {
	x.holder, x.digest = 0, 0
	if x.free != nil {
		close(x.free)
		x.free = nil
	}
}
