package posting

import (
	"context"
	"fmt"
	"math"
	"slices"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/schema"
	"dragg/storage"
)

// Committer stores the pending changes of committed transactions: any number of commits in ascending order, then one Flush. The
// written bytes depend only on the commits and on the committed data below them, not on the cache, the clock or newer versions
// on disk. Replaying a log therefore writes the same bytes again. A Committer must not be used concurrently.
type Committer struct {
	s      *Store
	batch  storage.Batch
	lastTs graph.Timestamp
	// countedLists contains the lists of @count predicates that the batch changes, as of its last commit.
	countedLists map[string]*mvcc.State
	// countChanges holds the changes of counts in the current commit.
	countChanges []countChange
	err          error
}

// countChange is a change in the number of elements of uid: from is the number before the commit, and to the number after it. The
// commit moves uid between the lists of these counts. Count 0 has no list.
type countChange struct {
	inc      graph.Incarnation
	reverse  bool
	uid      graph.UID
	from, to uint32
}

// NewCommitter returns a Committer with an empty batch.
func (s *Store) NewCommitter() *Committer {
	return &Committer{s: s, countedLists: make(map[string]*mvcc.State)}
}

// Len returns the number of changes since the last Flush.
func (c *Committer) Len() int { return c.batch.Len() }

// Bytes returns the approximate size of the changes since the last Flush.
func (c *Committer) Bytes() int { return c.batch.Bytes() }

// Commit adds the changes of a transaction that was committed at ts, which must be above the previous commit. For predicates
// with @count, it derives the count keys from the lists as of just before ts. schemaOf returns the predicate of a tablet copy
// as of ts, or nil if the copy no longer exists; it then has no counts.
//
// The engine takes ownership of the slices of pending. After an error, the committer must not be used.
func (c *Committer) Commit(
	ts graph.Timestamp, pending *Pending, schemaOf func(graph.Incarnation) *schema.Predicate,
) error {
	if c.err != nil {
		return c.err
	}
	if ts <= c.lastTs || ts > mvcc.MaxTimestamp {
		return fmt.Errorf("commit at %d is not above the previous one at %d", ts, c.lastTs)
	}
	c.lastTs = ts
	var (
		inc   graph.Incarnation
		pred  *schema.Predicate
		known bool
	)
	c.batch.Ops = slices.Grow(c.batch.Ops, pending.Len())
	for key, rec := range pending.All() {
		if k := keys.IncarnationOf(key); !known || k != inc {
			inc, pred, known = k, schemaOf(k), true
		}
		if pred != nil && pred.Count && c.err == nil {
			c.err = c.recordCount(ts, key, rec, pred)
		}
		c.add(key, rec, ts)
	}
	if c.err == nil {
		c.addCounts(ts)
		c.s.stripes.recordLoad(pending, schemaOf)
	}
	return c.err
}

func (c *Committer) add(key, rec []byte, ts graph.Timestamp) {
	if record.IsComplete(rec) {
		c.batch.SetComplete(key, rec, ts)
		return
	}
	c.batch.Set(key, rec, ts)
}

// recordCount records how rec changes the length of a list.
func (c *Committer) recordCount(ts graph.Timestamp, key, rec []byte, pred *schema.Predicate) error {
	kind := keys.KindOf(key)
	// While reverse edges are being built, their lists are incomplete. Their counts are built afterwards; see NextBuild.
	if kind != keys.KindData && (kind != keys.KindReverse || !pred.Reverse || !pred.IndexReady(schema.BuildingReverse)) {
		return nil
	}
	oldState := c.countedLists[string(key)]
	if oldState == nil {
		var err error
		if oldState, err = c.s.stateBefore(key, ts); err != nil {
			return err
		}
	}
	r, err := record.Decode(rec)
	if err != nil {
		return fmt.Errorf("commit at %d, key %x: %w", ts, key, err)
	}
	newState := oldState.Push(&r, ts, mvcc.MaxTimestamp)
	c.countedLists[string(key)] = newState
	if oldState.Elements != newState.Elements {
		c.countChanges = append(c.countChanges, countChange{
			inc: keys.IncarnationOf(key), reverse: kind == keys.KindReverse, uid: keys.UID(key),
			from: countOf(oldState.Elements), to: countOf(newState.Elements),
		})
	}
	return nil
}

func countOf(n int) uint32 { return uint32(min(n, math.MaxUint32)) }

// stateBefore returns the list of key as of just before ts, without newer changes.
func (s *Store) stateBefore(key []byte, ts graph.Timestamp) (*mvcc.State, error) {
	l, _, err := s.cache.Get(key, ts-1)
	if err != nil {
		return nil, err
	}
	if st := l.StateBefore(ts); st != nil {
		return st, nil
	}
	st, _, err := s.readState(key, ts-1) // replay of an older commit: the cached list contains newer versions
	return st, err
}

// addCounts adds the records of the count keys that the commit at ts changes.
func (c *Committer) addCounts(ts graph.Timestamp) {
	if len(c.countChanges) == 0 {
		return
	}
	var out changes
	for _, m := range c.countChanges {
		if m.from > 0 {
			key := out.keep(keys.AppendCount(out.alloc(16), m.inc, m.reverse, m.from))
			out.add(key, delElement, uint64(m.uid), nil)
		}
		if m.to > 0 {
			key := out.keep(keys.AppendCount(out.alloc(16), m.inc, m.reverse, m.to))
			out.add(key, setElement, uint64(m.uid), nil)
		}
	}
	c.countChanges = c.countChanges[:0]
	out.sort(0)
	for key, rec := range out.pending().All() {
		c.add(key, rec, ts)
	}
}

// Flush writes all changes and the caller's extra changes in one batch, and updates the cache. After it has returned nil,
// readers at or above the last commit may start, and the committer is empty again. After storage.ErrFull, nothing was written
// and Flush may be called again with the same extra changes. Any other error is final.
func (c *Committer) Flush(ctx context.Context, extra ...storage.Op) error {
	if c.err != nil {
		return c.err
	}
	ownOps := c.batch.Ops
	batch := c.batch
	batch.UseReserve = true // use the reserved disk space, because the clients may already know that the transactions are committed
	if len(extra) > 0 {
		batch.Ops = append(slices.Clip(ownOps), extra...)
	}
	if len(batch.Ops) == 0 {
		return nil
	}
	if err := c.s.engine.Write(ctx, &batch); err != nil {
		return fmt.Errorf("write %d changes: %w", len(batch.Ops), err)
	}
	oldest := c.s.oldest()
	for i := range ownOps {
		op := &ownOps[i]
		c.s.keySets.add(op.Key)
		c.s.stripes.recordCommit(op)
		c.s.vectors.add(op.Key, op.Ts, op.Value, oldest)
		if err := c.s.cache.Apply(op.Key, op.Ts, op.Value, oldest); err != nil {
			c.err = fmt.Errorf("key %x at %d: %w", op.Key, op.Ts, err)
			return c.err
		}
	}
	c.s.gaps.recordWrites(ownOps)
	c.batch, c.lastTs = storage.Batch{}, 0
	clear(c.countedLists)
	return nil
}
