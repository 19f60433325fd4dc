package shard

import (
	"context"
	"slices"
	"time"

	"dragg/graph"
	"dragg/posting"
	"dragg/protos/pb"
)

// txn is a transaction with pending changes. It is immutable: a further prewrite creates a new one.
type txn struct {
	pending *posting.Pending
	epochs  []uint64 // epochs of the tablets, as known to the writer
	keys    []uint64
	groups  []uint32 // all groups that the transaction is known to write to; empty if only this one
	closed  bool     // further prewrites are refused
}

// writeSet returns the part of t that Zero needs for the decision.
func (t *txn) writeSet() WriteSet {
	return WriteSet{Epochs: t.epochs, Keys: t.keys, KnownGroups: t.groups}
}

// bytes returns the memory that t needs.
func (t *txn) bytes() int { return t.pending.Bytes() + keyBytes(t.keys) }

// keyBytes returns the memory that conflict keys need.
func keyBytes(keys []uint64) int { return 8 * len(keys) }

// txn returns the pending transaction that started at startTs, or nil.
func (s *Shard) txn(startTs graph.Timestamp) *txn {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.pending[startTs]
}

// setPending replaces old, the pending state of a transaction, by next. A nil next removes the transaction.
func setPending(s *Shard, startTs graph.Timestamp, old, next *txn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if old != nil {
		s.pendingBytes -= old.bytes()
	}
	if next == nil {
		delete(s.pending, startTs)
		delete(s.lastUsed, startTs)
		return
	}
	s.pendingBytes += next.bytes()
	s.pending[startTs] = next
}

// recordUse records that a transaction is in use.
func recordUse(s *Shard, startTs graph.Timestamp) { recordUseUntil(s, startTs, time.Now()) }

// recordUseUntil records that a transaction is in use at least until end.
func recordUseUntil(s *Shard, startTs graph.Timestamp, end time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if end.After(s.lastUsed[startTs]) {
		s.lastUsed[startTs] = end
	}
}

// CloseTxn refuses further prewrites of a transaction, even if another replica becomes the leader. Otherwise later changes
// would be committed without a conflict check. Call it before the commit request, unless the last Prewrite had Final set.
// CloseTxn first waits until every commit up to minTs is applied. It returns the pending write set, and false if nothing is
// pending.
func (s *Shard) CloseTxn(ctx context.Context, startTs, minTs graph.Timestamp) (WriteSet, bool, error) {
	if err := s.WaitTimestamp(ctx, minTs); err != nil {
		return WriteSet{}, false, err
	}
	res, err := s.propose(ctx, &pb.GroupEntry{CloseTxn: uint64(startTs)})
	w, ok := res.(WriteSet)
	return w, ok, err
}

// PendingWrites returns the pending write set of a transaction, and false if nothing is pending.
func (s *Shard) PendingWrites(startTs graph.Timestamp) (WriteSet, bool) {
	t := s.txn(startTs)
	if t == nil {
		return WriteSet{}, false
	}
	return t.writeSet(), true
}

// maxIdleUnderPressure limits the idle time of transactions while the pending changes use more than a quarter of their limit.
const maxIdleUnderPressure = 10 * time.Second

// IdleTxns returns the pending transactions that were not used for longer than idle, oldest first. If many changes are pending,
// maxIdleUnderPressure limits idle. For a transaction whose last use is unknown, for example after a restart, the idle time
// begins with the first call.
func (s *Shard) IdleTxns(now time.Time, idle time.Duration) []graph.Timestamp {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.pendingBytes > s.cfg.PendingBytes/4 {
		idle = min(idle, maxIdleUnderPressure)
	}
	var out []graph.Timestamp
	for startTs := range s.pending {
		lastUse, ok := s.lastUsed[startTs]
		switch {
		case !ok:
			s.lastUsed[startTs] = now
		case now.Sub(lastUse) > idle:
			out = append(out, startTs)
		}
	}
	slices.Sort(out)
	return out
}

// PendingStats returns the number of pending transactions and the bytes of their changes.
func (s *Shard) PendingStats() (transactions, bytes int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.pending), s.pendingBytes
}
