// Package validate finds the transactions whose reads were changed by a concurrent commit (decision 25; Yabandeh and Gómez Ferro, "A
// critique of snapshot isolation", EuroSys 2012).
//
// A transaction is valid if no commit after its start has written a mark that it has read, or has sealed a mark that it writes. The
// Validator remembers the last commit timestamp of each written mark and each seal. Its tables have a fixed size. A mark that was pushed
// out counts as written when the newest mark that left its bucket was. So a full table causes needless aborts, but never misses a change.
//
// Only the leading Zero validates, and its knowledge is not replicated, because read sets would multiply the size of the log. If it lacks
// knowledge, it refuses the commit. Two timestamps describe what it lacks:
//
//   - since is the first timestamp of its term. It knows no earlier write, so it refuses an older transaction that has reads or seals.
//   - floor is the start timestamp below which a read set or a seal may have been lost: to a change of the leader, or to the memory limit.
//     An older transaction is refused even without reads, because it may have had some. A leader replicates the tracking bound before it
//     keeps any, so a cluster that does not use validation has no floor, and its transactions survive a failover.
package validate

import (
	"slices"
	"sync"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/protos/pb"
)

// Limits are the limits of a Validator's memory.
type Limits struct {
	// TableBits is the logarithm of the number of buckets for writes, and of those for seals. A bucket has 4 marks and 72 bytes.
	TableBits int
	// OpenBytes is the memory for the read sets of open transactions.
	OpenBytes int
}

// DefaultLimits remembers about 250,000 written marks, and the reads of about 300,000 small transactions.
var DefaultLimits = Limits{TableBits: 16, OpenBytes: 64 << 20}

// Validator validates the commits of one term. It is safe for concurrent use, but the calls of Check, Record and RecordChange must be in
// the order of their commit timestamps, and the requests of a Check must be recorded before the next one, if they were proposed.
type Validator struct {
	limits Limits

	mu            sync.Mutex
	since         graph.Timestamp // writes contains all commits from this timestamp on; guarded by mu
	floor         graph.Timestamp // read sets and seals of transactions that started below it may be lost; guarded by mu
	writes, seals history[*table] // guarded by mu
	open          *openTxns       // guarded by mu
}

// New returns a Validator for a cluster without earlier commits.
func New(l Limits) *Validator {
	v := &Validator{limits: l}
	v.Reset(0, 0)
	return v
}

// Reset begins a term whose timestamps begin at since. Earlier leaders have kept read sets and seals only for timestamps below
// trackedBelow.
func (v *Validator) Reset(since, trackedBelow graph.Timestamp) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.since, v.floor, v.open = since, min(since, trackedBelow), &openTxns{}
	v.writes, v.seals = history[*table]{times: &table{bits: v.limits.TableBits}}, history[*table]{times: &table{bits: v.limits.TableBits}}
}

// Keep adds the reads of a request to its transaction, which a later request may commit.
func (v *Validator) Keep(r *pb.ReadSet) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if graph.Timestamp(r.StartTs) < v.floor {
		return
	}
	v.open.add(r)
	for v.open.bytes > v.limits.OpenBytes {
		v.removeOldest()
	}
}

func (v *Validator) removeOldest() {
	startTs := v.open.oldest()
	v.open.remove(startTs)
	v.floor = max(v.floor, startTs+1)
}

// DiscardBelow releases the read sets of transactions that started below ts, which can then no longer commit.
func (v *Validator) DiscardBelow(ts graph.Timestamp) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for v.open.bytes > 0 && v.open.oldest() < ts {
		v.removeOldest()
	}
}

// OpenBytes returns the memory of the read sets of open transactions.
func (v *Validator) OpenBytes() int {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.open.bytes
}

// Result is the result of the validation of a commit request.
type Result struct {
	// Refusal is the reason why the transaction must not commit, or NOT_ABORTED.
	Refusal pb.AbortReason
	// Conflict is the data that has caused a READ_CONFLICT or SEALED.
	Conflict mark.Mark

	writes, seals mark.Set
}

// HasSeals reports whether the commit seals marks.
func (r *Result) HasSeals() bool { return r.Refusal == pb.AbortReason_NOT_ABORTED && len(r.seals) > 0 }

// Epochs returns the epochs of the tablets to which the transaction of a request has written.
func Epochs(r *pb.CommitRequest) []uint64 {
	if r.Reads != nil {
		return r.Reads.Epochs
	}
	return r.Epochs
}

// Check validates the requests of one log entry. It assumes that all of them commit, unless it refuses them.
func (v *Validator) Check(requests []*pb.CommitRequest) []Result {
	v.mu.Lock()
	defer v.mu.Unlock()
	results := make([]Result, len(requests))
	var earlier batch
	for i, r := range requests {
		if r.Abort || len(Epochs(r)) == 0 {
			continue
		}
		reads, res := v.readsOf(r), &results[i]
		if res.writes, res.seals = r.Marks, reads.seals; !r.HasMarks {
			res.writes = mark.Set{uint64(mark.Everything)}
		}
		sealable := res.writes
		if r.IgnoresSeals {
			sealable = nil
		}
		if res.Refusal, res.Conflict = v.check(&reads, sealable); res.Refusal != pb.AbortReason_NOT_ABORTED {
			continue
		}
		if len(reads.reads) > 0 || earlier.hasSeals {
			earlier.addUpTo(results[:i])
			res.Refusal, res.Conflict = firstConflict(&earlier.writes, &earlier.seals, reads.reads, sealable, 0)
		}
		earlier.hasSeals = earlier.hasSeals || res.HasSeals()
	}
	return results
}

// readsOf returns the reads of all requests of a transaction. It does not change the kept ones.
func (v *Validator) readsOf(r *pb.CommitRequest) readSet {
	s := readSet{startTs: graph.Timestamp(r.StartTs)}
	if kept := v.open.get(s.startTs); kept != nil {
		if s = *kept; r.Reads != nil {
			s.reads, s.seals = slices.Clone(s.reads), slices.Clone(s.seals)
		}
	}
	s.add(r.Reads)
	return s
}

// check validates a transaction against the commits of earlier log entries.
func (v *Validator) check(s *readSet, writes mark.Set) (pb.AbortReason, mark.Mark) {
	switch {
	case s.startTs < v.floor, s.startTs < v.since && !s.isEmpty():
		return pb.AbortReason_UNTRACKED, 0
	case s.isIncomplete:
		return pb.AbortReason_NOT_SERIALIZABLE, 0
	}
	return firstConflict(&v.writes, &v.seals, s.reads, writes, s.startTs)
}

// firstConflict compares the reads and writes of a transaction with the writes and seals of the commits after startTs.
func firstConflict[T timestamps](written, sealed *history[T], reads, writes mark.Set, startTs graph.Timestamp) (pb.AbortReason, mark.Mark) {
	if m, ok := written.firstChanged(reads, startTs); ok {
		return pb.AbortReason_READ_CONFLICT, m
	}
	if m, ok := sealed.firstChanged(writes, startTs); ok {
		return pb.AbortReason_SEALED, m
	}
	return pb.AbortReason_NOT_ABORTED, 0
}

// batch contains the first requests of a log entry. It is filled only if a later request needs it.
type batch struct {
	writes, seals history[exactTable]
	added         int // number of requests
	hasSeals      bool
}

func (b *batch) addUpTo(results []Result) {
	if b.writes.times == nil && len(results) > 0 {
		b.writes.times, b.seals.times = exactTable{}, exactTable{}
	}
	for _, r := range results[b.added:] {
		if r.Refusal == pb.AbortReason_NOT_ABORTED {
			b.writes.add(r.writes, 1)
			b.seals.add(r.seals, 1)
		}
	}
	b.added = len(results)
}

// Record records the decisions on checked requests, whose commit timestamps begin at first, and adds the causes of aborts to the replies.
// replies is nil if the decisions are unknown; the requests then count as committed.
func (v *Validator) Record(requests []*pb.CommitRequest, results []Result, first graph.Timestamp, replies []*pb.CommitReply) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for i := range results {
		res, startTs := &results[i], graph.Timestamp(requests[i].StartTs)
		isCommitted := res.Refusal == pb.AbortReason_NOT_ABORTED
		if replies != nil {
			isCommitted = replies[i].CommitTs != 0 && !replies[i].Repeated
			v.open.remove(startTs)
			v.explain(replies[i], res, startTs)
		}
		if isCommitted {
			v.writes.add(res.writes, first+graph.Timestamp(i))
			v.seals.add(res.seals, first+graph.Timestamp(i))
		}
	}
}

// maxConflicts is the maximum number of marks in a reply.
const maxConflicts = 64

// explain adds the cause of an abort to a reply. For a conflict between writes, it lists one mark for each predicate and kind that both
// transactions have written.
func (v *Validator) explain(reply *pb.CommitReply, res *Result, startTs graph.Timestamp) {
	switch {
	case reply.Reason == pb.AbortReason_STALE_TABLET && res.Refusal != pb.AbortReason_NOT_ABORTED:
		reply.Reason, reply.Conflicts = res.Refusal, mark.Set{uint64(res.Conflict)}
	case reply.Reason == pb.AbortReason_CONFLICT && v.writes.everything <= startTs:
		for _, n := range res.writes {
			m := mark.Mark(n)
			isListed := func(o uint64) bool {
				return mark.Mark(o).Predicate() == m.Predicate() && mark.Mark(o).Kind() == m.Kind()
			}
			if len(reply.Conflicts) < maxConflicts && v.writes.isChanged(m, startTs) && !slices.ContainsFunc(reply.Conflicts, isListed) {
				reply.Conflicts = append(reply.Conflicts, n)
			}
		}
	}
}

// RecordChange records a change of data that is no transaction, such as a drop.
func (v *Validator) RecordChange(marks mark.Set, ts graph.Timestamp) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.writes.add(marks, ts)
}
