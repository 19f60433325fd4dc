package posting

import (
	"bytes"
	"iter"

	"dragg/graph"
	"dragg/posting/mvcc"
)

// View is a snapshot of the store at a read timestamp, including a transaction's own pending changes. It is cheap to create. It
// must not be used concurrently, and Close must be called.
type View struct {
	s          *Store
	ts         graph.Timestamp
	ownChanges *Pending
	lists      int
	hits       int
	ready      func() error // function of DeferReads, which the first read of the store calls; nil if there is none
	batch      *Batch       // reused by calls of Batch
	absent     absentKeys
}

// View returns a view at readTs. Every commit at or below readTs must have been flushed. ownChanges may be nil.
func (s *Store) View(readTs graph.Timestamp, ownChanges *Pending) *View {
	v := new(View)
	v.Reset(s, readTs, ownChanges)
	return v
}

// Reset reinitializes a closed view, like Store.View but without an allocation.
func (v *View) Reset(s *Store, readTs graph.Timestamp, ownChanges *Pending) {
	*v = View{s: s, ts: min(readTs, mvcc.MaxTimestamp), ownChanges: ownChanges, batch: v.batch}
}

// Clone returns a view of the same snapshot, which another goroutine may use. It must be closed, too.
func (v *View) Clone() *View {
	return &View{s: v.s, ts: v.ts, ownChanges: v.ownChanges, ready: v.ready}
}

// ReadTs returns the timestamp of the view.
func (v *View) ReadTs() graph.Timestamp { return v.ts }

// Lists returns the number of lists that were read.
func (v *View) Lists() int { return v.lists }

// CacheHits returns the number of lists that were read from the cache. An Iterator reads most lists from disk.
func (v *View) CacheHits() int { return v.hits }

// DeferReads makes the view call the function ready before it first reads the store. Commits at or below its timestamp then
// need not be flushed when the view is created. Reads that need only the transaction's own changes do not call it.
func (v *View) DeferReads(ready func() error) { v.ready = ready }

func (v *View) await() error {
	if v.ready == nil {
		return nil
	}
	ready := v.ready
	v.ready = nil
	return ready()
}

// Close releases the view. Its lists stay valid.
func (v *View) Close() {
	if b := v.batch; b != nil {
		b.nodes = nil
		clear(b.lists[:cap(b.lists)]) // release the memory of the lists, because v may stay unused for long
	}
	*v = View{batch: v.batch}
}

// OwnKeys visits the keys in [from, to) that the transaction has changed, in ascending order. If to is nil, the range has no end. Count
// keys are not among them, because counts are derived at commit. Readers of counts must therefore check the changed data keys. The caller
// must not modify the keys.
func (v *View) OwnKeys(from, to []byte) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for i := v.ownChanges.seek(from); i < v.ownChanges.Len(); i++ {
			key := v.ownChanges.keys[i]
			if to != nil && bytes.Compare(key, to) >= 0 || !yield(key) {
				return
			}
		}
	}
}

// List returns the list of key, which may be empty. It does not keep key. An error wraps record.ErrCorrupt, or comes from the engine or
// from the function passed to DeferReads.
func (v *View) List(key []byte) (List, error) {
	hits := v.hits
	l, err := v.list(key)
	if v.hits == hits && l.ownChanges == nil {
		v.s.stripes.repay(l.Len())
	}
	return l, err
}

// list is like List, but leaves it to the caller to record a miss.
func (v *View) list(key []byte) (List, error) {
	v.lists++
	ownChanges, err := v.ownChanges.record(key)
	if err != nil {
		return List{}, err
	}
	if ownChanges != nil && ownChanges.Complete {
		return List{ownChanges: ownChanges}, nil
	}
	if err := v.await(); err != nil {
		return List{}, err
	}
	l, hit, err := v.s.cache.Get(key, v.ts)
	if hit {
		v.hits++
	}
	return List{l, ownChanges}, err
}
