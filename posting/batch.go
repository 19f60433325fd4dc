package posting

import (
	"bytes"
	"slices"

	"dragg/graph"
	"dragg/posting/cache"
)

// MaxBatchLists is the maximum number of lists of a Batch.
const MaxBatchLists = cache.MaxBatch

// Batch looks up the lists of several keys in the cache together. This takes fewer locks than single lookups, and overlaps memory
// accesses. It is faster than View.List for more than a few keys. A Batch belongs to its view and is valid until the next call of
// View.Batch or View.RowBatch.
type Batch struct {
	v     *View
	keys  []byte
	size  int
	lists []cache.List // zero if the list is not in memory, unless inStripe has its index

	// These fields are only for View.RowBatch.
	column   Column
	nodes    []graph.UID
	inStripe batchSet // lists that were found in a stripe
	inStale  batchSet // lists that a stale stripe lacks
	buffer   []byte   // for keys
}

// batchSet is a set of indexes in a batch.
type batchSet [MaxBatchLists / 64]uint64

func (s *batchSet) add(i int)      { s[i/64] |= 1 << (i % 64) }
func (s *batchSet) has(i int) bool { return s[i/64]&(1<<(i%64)) != 0 }

// Batch looks up the lists of up to MaxBatchLists keys. keys contains them one after the other, with size bytes each, and must
// not change while the batch is in use. Batch returns only errors of the function that was passed to DeferReads.
func (v *View) Batch(keys []byte, size int) (*Batch, error) {
	b := v.resetBatch(len(keys) / size)
	b.keys, b.size = keys, size
	if !v.s.cache.Enabled() || v.ownChanges.Len() > 0 { // lists that the transaction may have changed are read one by one
		return b, nil
	}
	if err := v.await(); err != nil {
		return nil, err
	}
	v.s.cache.GetBatch(keys, size, v.ts, b.lists)
	return b, nil
}

// resetBatch returns the batch of the view, with n lists that are not in memory.
func (v *View) resetBatch(n int) *Batch {
	if v.batch == nil {
		v.batch = new(Batch)
	}
	b := v.batch
	*b = Batch{v: v, lists: slices.Grow(b.lists[:0], n)[:n], buffer: b.buffer}
	clear(b.lists)
	return b
}

// minCacheBatch is the number of lists from which on it is faster to look them up together in the cache of lists.
const minCacheBatch = 4

// RowBatch is like Batch for the lists of up to MaxBatchLists graph nodes, which must not change while the batch is in use. It also finds
// lists in stripes. If the batch has to read a list from disk, it asks [Store.Warm] to load the stripe.
func (v *View) RowBatch(c Column, nodes []graph.UID) (*Batch, error) {
	b := v.resetBatch(len(nodes))
	b.column, b.nodes = c, nodes
	if !v.s.cache.Enabled() {
		return b, nil
	}
	if v.ownChanges.Len() > 0 {
		return b, b.findUnchanged()
	}
	if err := v.await(); err != nil {
		return nil, err
	}
	if len(nodes)-v.s.stripes.findRows(b, 0, len(nodes)) >= minCacheBatch {
		b.findInCache()
	}
	return b, nil
}

// findUnchanged looks up in stripes those lists that the transaction has not changed. The others are read one by one.
func (b *Batch) findUnchanged() error {
	v := b.v
	for i, uid := range b.nodes {
		b.buffer = b.column.appendKey(b.buffer[:0], uid)
		if at := v.ownChanges.seek(b.buffer); at < v.ownChanges.Len() && bytes.Equal(v.ownChanges.keys[at], b.buffer) {
			continue
		}
		if err := v.await(); err != nil {
			return err
		}
		v.s.stripes.findRows(b, i, i+1)
	}
	return nil
}

// findInCache looks up in the cache of lists those that no stripe has.
func (b *Batch) findInCache() {
	b.buffer = b.buffer[:0]
	n := 0
	for i, uid := range b.nodes {
		if !b.inStripe.has(i) {
			b.buffer = b.column.appendKey(b.buffer, uid)
			n++
		}
	}
	if n == len(b.nodes) {
		b.v.s.cache.GetBatch(b.buffer, len(b.buffer)/n, b.v.ts, b.lists)
		return
	}
	var found [MaxBatchLists]cache.List
	b.v.s.cache.GetBatch(b.buffer, len(b.buffer)/n, b.v.ts, found[:n])
	for i, rest := 0, found[:n]; len(rest) > 0; i++ {
		if !b.inStripe.has(i) {
			b.lists[i], rest = rest[0], rest[1:]
		}
	}
}

// List returns the list of key or graph node i, like View.List.
func (b *Batch) List(i int) (List, error) {
	v := b.v
	if l := &b.lists[i]; !l.IsZero() || b.inStripe.has(i) {
		v.lists++
		v.hits++
		return List{stored: *l}, nil
	}
	if b.nodes == nil {
		return v.List(b.keys[i*b.size : (i+1)*b.size])
	}
	b.buffer = b.column.appendKey(b.buffer[:0], b.nodes[i])
	if b.inStale.has(i) && !v.s.cache.Has(b.buffer) {
		if err := b.mergeStripe(i); err != nil {
			return List{}, err
		}
		if v.s.stripes.findRows(b, i, i+1) == 1 {
			return b.List(i)
		}
	}
	hits := v.hits
	l, err := v.list(b.buffer)
	if v.hits == hits && l.ownChanges == nil {
		v.s.stripes.recordMiss(b.column, b.nodes[i], l.Len())
	}
	return l, err
}

// mergeStripe renews the stripe of graph node i from its log, if that is possible. The reader does not leave this to Store.Warm, because
// one list of a recent load can take as long to read from the engine.
func (b *Batch) mergeStripe(i int) (err error) {
	first := stripeStart(b.nodes[i])
	if c, ok := b.v.s.stripes.findMergeable(stripeID{b.column, first}, b.v.ts); ok {
		_, err = b.v.s.loadStripes(c, []graph.UID{first}, b.v.ts)
	}
	return err
}
