package posting

import (
	"context"
	"errors"
	"maps"
	"sync"
	"sync/atomic"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/posting/vectorcode"
	"dragg/schema"
)

// A code describes a vector relative to a center, which is the mean of a sample. These are the limits for the number of vectors in the
// sample. A tablet with fewer than minSampledVectors has no vector index.
const (
	minSampledVectors = 128
	maxSampledVectors = 1024
)

// vectorIndexes holds the vector indexes of the tablet copies.
type vectorIndexes struct {
	active   atomic.Bool // set once the first index is created; until then, commits skip the lookup
	maxBytes int64
	mu       sync.RWMutex
	byCopy   map[graph.Incarnation]*vectorIndex // guarded by mu
}

func newVectorIndexes(maxBytes int64) *vectorIndexes {
	return &vectorIndexes{maxBytes: maxBytes, byCopy: map[graph.Incarnation]*vectorIndex{}}
}

func (all *vectorIndexes) find(inc graph.Incarnation) *vectorIndex {
	all.mu.RLock()
	defer all.mu.RUnlock()
	return all.byCopy[inc]
}

// replace replaces old, which may be nil, by x. It returns the current index, which is another one if old was replaced or dropped before.
func (all *vectorIndexes) replace(inc graph.Incarnation, old, x *vectorIndex) *vectorIndex {
	all.mu.Lock()
	defer all.mu.Unlock()
	if current := all.byCopy[inc]; current != old {
		return current
	}
	all.active.Store(true) // commits add their vectors from now on; earlier ones are on disk
	all.byCopy[inc] = x
	return x
}

// drop removes the index of a tablet copy. It also removes the indexes that were too large, because there may now be enough memory to
// load them.
func (all *vectorIndexes) drop(inc graph.Incarnation) {
	all.mu.Lock()
	defer all.mu.Unlock()
	delete(all.byCopy, inc)
	maps.DeleteFunc(all.byCopy, func(_ graph.Incarnation, x *vectorIndex) bool { return x.tooLarge.Load() })
}

func (all *vectorIndexes) dropAll() {
	all.mu.Lock()
	defer all.mu.Unlock()
	clear(all.byCopy)
}

// freeBytes returns the memory that the indexes may still take. It is negative if they exceed the limit.
func (all *vectorIndexes) freeBytes() int64 {
	all.mu.RLock()
	defer all.mu.RUnlock()
	free := all.maxBytes
	for _, x := range all.byCopy {
		free -= x.bytes.Load()
	}
	return free
}

// checkSize shrinks x if all indexes together exceed the memory limit. It first drops the old versions, so that one old reader does not
// slow down all searches. If that frees so little that the next commits would have to repeat it, checkSize clears x.
func (all *vectorIndexes) checkSize(x *vectorIndex) {
	const minFreeShare = 32
	if all.freeBytes() >= 0 {
		return
	}
	x.dropOldVersions()
	if all.freeBytes() < x.bytes.Load()/minFreeShare {
		x.clear()
	}
}

// add adds the vector of a commit to the index of its tablet copy. Commits call it after they have written the vector to the engine. An
// index that is created later reads it from the engine.
func (all *vectorIndexes) add(key []byte, ts graph.Timestamp, rec []byte, oldest graph.Timestamp) {
	if !all.active.Load() || keys.KindOf(key) != keys.KindData {
		return
	}
	inc := keys.IncarnationOf(key)
	x := all.find(inc)
	if x == nil || x.tooLarge.Load() {
		return
	}
	r, err := record.Decode(rec)
	var v []float32
	if err == nil {
		v, err = List{ownChanges: &r}.vector()
	}
	if err != nil {
		all.drop(inc) // the next search reads the vector from disk and reports the error
		return
	}
	if v == nil && !r.Complete && !r.Deleted.Contains(graph.UID(record.LangValueID(""))) {
		return // the commit has not changed the vector
	}
	before := x.bytes.Load()
	x.commit(keys.UID(key), ts, v, oldest)
	if x.bytes.Load() > before {
		all.checkSize(x)
	}
}

// vector returns the vector in a list, or nil if there is none.
func (l List) vector() ([]float32, error) {
	v, ok, err := l.Value("")
	if err != nil || !ok {
		return nil, err
	}
	if v, err = types.Convert(v, types.Vector); err != nil || len(v.Vector()) == 0 {
		return nil, nil //nolint:nilerr // a predicate of the type any can have other values, and a search checks each candidate
	}
	return v.Vector(), nil
}

// LoadVectors creates the vector index of a tablet copy if it does not exist, so that the first search is fast. It then divides the codes
// into clusters, or replaces clusters that no longer fit the vectors, while searches and commits continue. Call it periodically: without
// it, searches scan all codes.
func (s *Store) LoadVectors(ctx context.Context, inc graph.Incarnation, metric schema.Metric) error {
	x, err := s.vectorIndex(ctx, inc, metric)
	if err != nil || x == nil {
		return err
	}
	if !x.isClustering.CompareAndSwap(false, true) {
		return nil
	}
	defer x.isClustering.Store(false)
	err = s.recluster(ctx, inc, x)
	x.prune(s.oldest())
	return err
}

// Reasons for slow searches, which CheckVectorMemory returns.
var (
	errNoMemoryForCodes    = errors.New("the codes do not fit in memory, so each search reads all vectors")
	errNoMemoryForClusters = errors.New("new clusters do not fit in memory, so searches scan more codes")
)

// CheckVectorMemory returns an error if the searches in a tablet copy are slow because of Config.VectorBytes.
func (s *Store) CheckVectorMemory(inc graph.Incarnation) error {
	switch x := s.vectors.find(inc); {
	case x == nil:
	case x.tooLarge.Load():
		return errNoMemoryForCodes
	case x.isCramped.Load():
		return errNoMemoryForClusters
	}
	return nil
}

// Vectors returns the vector index of a tablet copy, after it has loaded it if necessary. It returns nil if there are few vectors, if
// their codes do not fit in memory, if the view is older than the index, or if the store has no cache. The caller must then use Scan.
func (v *View) Vectors(ctx context.Context, inc graph.Incarnation, metric schema.Metric) (*Vectors, error) {
	if !v.s.cache.Enabled() {
		return nil, nil
	}
	if err := v.await(); err != nil {
		return nil, err
	}
	x, err := v.s.vectorIndex(ctx, inc, metric)
	if err != nil || x == nil {
		return nil, err
	}
	return x.at(v.ts), nil
}

// vectorIndex returns the vector index of a tablet copy. It loads the vectors, or waits until another goroutine has done so. If ctx ends,
// the next call continues. It returns nil if there are few vectors.
func (s *Store) vectorIndex(ctx context.Context, inc graph.Incarnation, metric schema.Metric) (*vectorIndex, error) {
	x := s.vectors.find(inc)
	if x == nil || x.coder.Metric() != metric || x.isOutdated.Load() {
		sample, err := s.sampleVectors(ctx, inc)
		if err != nil || len(sample) < minSampledVectors {
			return nil, err
		}
		if x = s.vectors.replace(inc, x, newVectorIndex(vectorcode.NewCoder(metric, sample))); x == nil {
			return nil, nil // dropped
		}
	}
	if x.loaded.Load() {
		return x, nil
	}
	return x, s.fillVectorIndex(ctx, inc, x)
}

// fillVectorIndex loads the vectors, unless another goroutine has done so.
func (s *Store) fillVectorIndex(ctx context.Context, inc graph.Incarnation, x *vectorIndex) error {
	select {
	case x.loading <- struct{}{}:
		defer func() { <-x.loading }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if x.loaded.Load() {
		return nil
	}
	newest, err := s.eachVector(ctx, inc, x.next, func(node graph.UID, v []float32) bool {
		x.next = node + 1
		x.load(node, v)
		s.vectors.checkSize(x)
		return !x.tooLarge.Load()
	})
	x.mu.Lock()
	x.raiseSince(newest)
	x.mu.Unlock()
	if err != nil {
		return err
	}
	x.markFitted(0)
	x.loaded.Store(true)
	return nil
}

// sampleVectors returns the first vectors of a tablet copy, and some from the rest of it, as far as they have the same length.
func (s *Store) sampleVectors(ctx context.Context, inc graph.Incarnation) (sample [][]float32, err error) {
	var next, last graph.UID
	for wanted := minSampledVectors; wanted <= maxSampledVectors; wanted += minSampledVectors {
		_, err := s.eachVector(ctx, inc, next, func(node graph.UID, v []float32) bool {
			if len(sample) == 0 || len(v) == len(sample[0]) {
				sample = append(sample, v)
			}
			next = node + 1
			return len(sample) < wanted
		})
		if err != nil || len(sample) < wanted {
			return sample, err
		}
		if last == 0 {
			if last, err = s.lastNode(inc); err != nil {
				return nil, err
			}
		}
		next = max(next, last/maxSampledVectors*graph.UID(wanted))
	}
	return sample, nil
}

// lastNode returns the largest uid in a tablet copy.
func (s *Store) lastNode(inc graph.Incarnation) (last graph.UID, err error) {
	view, prefix := s.View(mvcc.MaxTimestamp, nil), keys.DataPrefix(inc)
	defer view.Close()
	err = view.KeysDescending(prefix, keys.PrefixEnd(prefix), func(key []byte) (more bool, err error) {
		last = keys.UID(key)
		return false, nil
	})
	return last, err
}

// eachVector visits the newest vectors of the graph nodes at or above from until visit returns false. newest is the timestamp of the newest
// version that it has read.
func (s *Store) eachVector(
	ctx context.Context, inc graph.Incarnation, from graph.UID, visit func(graph.UID, []float32) bool,
) (newest graph.Timestamp, err error) {
	view := s.View(mvcc.MaxTimestamp, nil)
	defer view.Close()
	it := view.Scan(keys.Data(inc, from), keys.PrefixEnd(keys.DataPrefix(inc)))
	defer func() { newest, err = it.newestTs, errors.Join(err, it.Close()) }()
	for it.Next() {
		if err := ctx.Err(); err != nil {
			return 0, err
		}
		l, err := it.List()
		if err != nil {
			return 0, err
		}
		v, err := l.vector()
		if err != nil {
			return 0, err
		}
		if v != nil && !visit(keys.UID(it.Key()), v) {
			break
		}
	}
	return 0, nil
}
