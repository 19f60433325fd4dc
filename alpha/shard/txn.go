package shard

import (
	"time"

	"dragg/graph"
	"dragg/posting"
)

// txn is a transaction with pending changes. It is immutable: a further prewrite creates a new one.
type txn struct {
	pending *posting.Pending
	epochs  []uint64 // epochs of the tablets, as known to the writer
	keys    []uint64
	groups  []uint32 // all groups that the transaction is known to write to; empty if only this one
	closed  bool     // further prewrites are refused
	// prewrites is the number of log entries with these changes. All entries before the last restart or Raft snapshot count as one.
	prewrites int
}

// writeSet returns the part of t that Zero needs for the decision.
func (t *txn) writeSet() WriteSet {
	return WriteSet{Epochs: t.epochs, Keys: t.keys, KnownGroups: t.groups, changes: t.pending}
}

// bytes returns the memory that t needs.
func (t *txn) bytes() int { return t.pending.Bytes() + keyBytes(t.keys) }

// keyBytes returns the memory that conflict keys need.
func keyBytes(keys []uint64) int { return 8 * len(keys) }

// PendingWrites returns the pending write set of a transaction, and false if nothing is pending.
func (s *Shard) PendingWrites(startTs graph.Timestamp) (WriteSet, bool) {
	t := s.pending.get(startTs)
	if t == nil {
		return WriteSet{}, false
	}
	return s.State().withMarks(t.writeSet()), true
}

// IdleTxns returns the pending transactions that were not used for longer than idle, oldest first. If many changes are pending,
// maxIdleUnderPressure limits idle. For a transaction whose last use is unknown, for example after a restart, the idle time
// begins with the first call.
func (s *Shard) IdleTxns(now time.Time, idle time.Duration) []graph.Timestamp {
	return s.pending.idle(now, idle)
}

// PendingStats returns the number of pending transactions and the bytes of their changes.
func (s *Shard) PendingStats() (transactions, bytes int) { return s.pending.size() }
