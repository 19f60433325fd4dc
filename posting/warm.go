package posting

import (
	"context"
	"errors"
	"fmt"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/schema"
)

// stripeRequest asks Store.Warm to load or renew a stripe.
type stripeRequest struct {
	id    stripeID
	cause warmCause
}

// warmCause is the reason for a request. It determines how much memory must be free.
type warmCause int

const (
	afterMiss        warmCause = iota // a reader had to read one of its lists from disk
	afterSampledMiss                  // like afterMiss, but it may evict other stripes
	afterLoad                         // a large commit has changed edges in it
	afterChanges                      // its log has become large
)

const (
	// minWarmMisses is the number of misses in a column from which on they request stripes.
	minWarmMisses = 32
	// missesPerEviction is the number of misses for each stripe that is loaded although memory is full. A load takes as long as about
	// thirty misses, so data that is far larger than memory becomes about a tenth more expensive to read.
	missesPerEviction = 256
	// maxWarmBytes limits the stored size of a stripe that Warm loads. A larger one costs too much, because readers may need only one list.
	maxWarmBytes = 1 << 20
	// pauseMisses is the number of misses in a column that request nothing after a stripe was too large or could not be read.
	pauseMisses = 4096
	// minLoadKeys is the number of keys from which on a commit is taken for a part of a load.
	minLoadKeys = 256
)

// errTooLargeToWarm reports that the lists of a stripe exceed maxWarmBytes.
var errTooLargeToWarm = errors.New("posting: the lists of the stripe are too large")

// recordMiss records that a reader had to read the list of a graph node from disk, which has the given number of elements.
func (c *stripeCache) recordMiss(of Column, uid graph.UID, elements int) {
	if c.ownBytes == 0 {
		return
	}
	r := stripeRequest{stripeID{of, stripeStart(uid)}, afterMiss}
	column := c.addColumn(of)
	n := column.misses.Add(1)
	c.adjustLoan(column, r.id, elements)
	if n%missesPerEviction == 0 {
		r.cause = afterSampledMiss
	}
	if n >= minWarmMisses && c.isDue(r) {
		c.requests.add(r)
	}
}

// addColumn is like column, but the caller does not hold mu.
func (c *stripeCache) addColumn(of Column) *columnStripes {
	c.mu.RLock()
	column := c.columns[of.whole()]
	c.mu.RUnlock()
	if column != nil {
		return column
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.column(of)
}

// recordLoad requests the stripes of the edges that a large commit changes. A load writes a version for nearly every edge, and the engine
// is slow to read them all. But at the beginning of the load, a stripe is read quickly, and its log then keeps it up to date.
func (c *stripeCache) recordLoad(pending *Pending, schemaOf func(graph.Incarnation) *schema.Predicate) {
	if pending.Len() < minLoadKeys || c.size() >= c.ownBytes/2 {
		return
	}
	var last stripeID
	hasLists := false // whether the column of last has lists of edges
	for key := range pending.All() {
		of, ok := columnOfKey(key)
		if !ok {
			continue
		}
		of.OnlyUIDs = true
		if of != last.Column {
			p := schemaOf(of.Incarnation)
			if hasLists = p != nil && p.IsUID() && (p.List || of.Reverse); hasLists {
				c.addColumn(of)
			}
		}
		r := stripeRequest{stripeID{of, stripeStart(keys.UID(key))}, afterLoad}
		if hasLists && r.id != last && c.isDue(r) {
			c.requests.add(r)
		}
		last = r.id
	}
}

// isDue reports whether a request is worth its time and memory.
func (c *stripeCache) isDue(r stripeRequest) bool {
	c.mu.RLock()
	defer c.mu.RUnlock()
	column := c.columns[r.id.whole()]
	if column == nil || column.misses.Load() < 0 {
		return false
	}
	s, used := column.get(r.id.form(), r.id.first), c.usedBytes()
	switch {
	case r.cause == afterLoad:
		return s == nil && used < c.ownBytes/2
	case r.cause == afterChanges:
		return s != nil && s.isLoaded && (s.used.Load() || used < c.ownBytes/2)
	case s != nil:
		return s.isLoaded && s.isStale() // its successor needs hardly more memory
	}
	return r.cause == afterSampledMiss || !c.isFull()
}

// AwaitWarming waits until Warm may have work. It returns false if ctx ends first.
func (s *Store) AwaitWarming(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-s.stripes.requests.wake:
		return true
	}
}

// Warm loads the stripes in which readers have missed lists, and keeps the stripes of a running load up to date. It returns when there are
// no more of them or ctx ends, or with an error from the engine or record.ErrCorrupt. Like a view, it must not run during the end of
// Replace. Without calls of Warm, readers get the same results, but more of them from disk.
func (s *Store) Warm(ctx context.Context) error {
	var reader stripeReader
	for ctx.Err() == nil {
		next := s.stripes.requests.take(1)
		if len(next) == 0 {
			break
		}
		if !s.stripes.isDue(next[0]) {
			continue
		}
		err := s.warm(&reader, next[0].id)
		if err != nil {
			s.stripes.addColumn(next[0].id.Column).misses.Store(-pauseMisses)
		}
		if err != nil && !errors.Is(err, errTooLargeToWarm) {
			s.stripes.requests.notify() // for the remaining requests
			return fmt.Errorf("read the lists from key %x on: %w", next[0].id.appendKey(nil, next[0].id.first), err)
		}
	}
	return nil
}

func (s *Store) warm(r *stripeReader, id stripeID) error {
	x, ok := s.stripes.register(id, mvcc.MaxTimestamp), false
	defer func() { s.stripes.finish(x.stripe, ok) }()
	r.ts, r.maxBytes = mvcc.MaxTimestamp, maxWarmBytes
	if err := r.fill(s, []stripeLoad{x}); err != nil {
		return err
	}
	if ok = x.bytes() <= s.stripes.ownBytes/8; !ok {
		return errTooLargeToWarm
	}
	return nil
}
