package posting

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
	"golang.org/x/time/rate"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/schema"
	"dragg/schema/tok"
	"dragg/storage"
)

// BuildOptions selects the derived keys of an index build and configures the build.
type BuildOptions struct {
	Tokenizers []tok.Tokenizer
	Reverse    bool
	// Count selects the keys for @count, including those that count reverse edges if the predicate has @reverse. Reverse edges
	// must be built earlier, in a separate build; see NextBuild.
	Count bool

	// TempDir is the directory for temporary files, which the build writes if it needs more than MemoryBytes; default: the
	// system's directory.
	TempDir string
	// MemoryBytes is the maximum memory for sorting the derived keys; default 64 MiB.
	MemoryBytes int
	// BytesPerSecond limits the writes to the engine; default 32 MiB.
	BytesPerSecond int
	// Workers is the number of goroutines that derive keys, and share MemoryBytes. By default, the build starts no goroutines.
	Workers int
	// MaxUID has no effect.
	MaxUID graph.UID
	// Progress, if set, is called periodically, by one goroutine at a time.
	Progress func(BuildProgress)
}

// BuildProgress is the progress of an index build.
type BuildProgress struct {
	Nodes, Lists int     // number of graph nodes read and lists written
	Done         float64 // estimated part of the work that is complete, from 0 to 1
}

func (b BuildOptions) withDefaults() BuildOptions {
	if b.MemoryBytes <= 0 {
		b.MemoryBytes = 64 << 20
	}
	if b.BytesPerSecond <= 0 {
		b.BytesPerSecond = 32 << 20
	}
	b.Workers = max(b.Workers, 1)
	if b.Progress == nil {
		b.Progress = func(BuildProgress) {}
	}
	return b
}

// NextBuild returns the next index build that p needs, and the names in p.Building that it completes. There are no names if
// nothing is left to build.
//
// Counts are built after reverse edges, in a separate build. Commits derive the counts of reverse edges from the reverse lists,
// which are complete only after the first build has finished on every replica. A schema change then removes the finished names
// from Building, and the next build starts at the timestamp of this change.
func NextBuild(p *schema.Predicate) (b BuildOptions, completed []string) {
	for _, t := range p.Index {
		if !p.IsBuilt(t) {
			b.Tokenizers, completed = append(b.Tokenizers, t), append(completed, tok.BuildName(t))
		}
	}
	if !p.IndexReady(schema.BuildingReverse) {
		b.Reverse, completed = true, append(completed, schema.BuildingReverse)
	}
	if len(completed) == 0 && !p.IndexReady(schema.BuildingCount) {
		b.Count, completed = true, append(completed, schema.BuildingCount)
	}
	return b, completed
}

// buildBatchBytes is the size of one write of an index build in bytes.
const buildBatchBytes = 1 << 20

// BuildIndex derives keys from the data of tablet copy inc of predicate p as of ts, and writes their lists as complete versions at ts. If
// a derived key already exists that the data does not require, its list becomes empty.
//
// Transactions that started at or after ts must already maintain the keys (schema.Predicate.Building), and transactions that
// started before ts must not commit anymore. After BuildIndex has returned nil, the keys are complete at every timestamp from
// ts on.
//
// BuildIndex may be repeated after an error or a crash. Until it has succeeded, Config.OldestReader must not exceed ts.
func (s *Store) BuildIndex(
	ctx context.Context, ts graph.Timestamp, p *schema.Predicate, inc graph.Incarnation, opts BuildOptions,
) (err error) {
	s.mu.Lock()
	s.mu.builds[ts]++
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		if s.mu.builds[ts]--; s.mu.builds[ts] == 0 {
			delete(s.mu.builds, ts)
		}
		s.mu.Unlock()
	}()
	b := &builder{s: s, ts: ts, p: p, inc: inc, BuildOptions: opts.withDefaults()}
	b.limiter = rate.NewLimiter(rate.Limit(b.BytesPerSecond), max(b.BytesPerSecond, 2*buildBatchBytes))
	b.passes = 1
	if b.Count && p.Reverse {
		b.passes = 2
	}
	if len(b.Tokenizers) > 0 || b.Reverse {
		if err := b.deriveLists(ctx, b.derived(), keys.DataPrefix(inc), (*buildReader).deriveCurrent); err != nil {
			return err
		}
	}
	if b.Count {
		err := b.deriveLists(ctx, [][]byte{keys.CountPrefix(inc, false)}, keys.DataPrefix(inc), (*buildReader).countCurrent)
		if err != nil {
			return err
		}
	}
	if b.Count && p.Reverse {
		err := b.deriveLists(ctx, [][]byte{keys.CountPrefix(inc, true)}, keys.ReversePrefix(inc), (*buildReader).countCurrent)
		if err != nil {
			return err
		}
	}
	// The lists must be durable, because they are not written again after the caller has recorded the end of the build.
	if err := s.engine.Sync(ctx); err != nil {
		return fmt.Errorf("index build: %w", err)
	}
	return nil
}

// builder is the state of one index build.
type builder struct {
	BuildOptions
	s       *Store
	ts      graph.Timestamp
	p       *schema.Predicate
	inc     graph.Incarnation
	limiter *rate.Limiter

	nodes          atomic.Int64
	lists          int
	pass, passes   int    // current and total number of calls of deriveLists
	added, written int    // entries that this pass has added to the sorter, and written to the engine
	record         []byte // buffer of writeList
	batch          storage.Batch
	writing        *errgroup.Group // stores the previous batch
}

// derived returns the prefixes of the index and reverse keys that the build creates, in ascending order.
func (b *builder) derived() [][]byte {
	var out [][]byte
	for _, t := range b.Tokenizers {
		out = append(out, keys.IndexPrefix(b.inc, t.ID()))
	}
	if b.Reverse {
		out = append(out, keys.ReversePrefix(b.inc))
	}
	slices.SortFunc(out, bytes.Compare)
	return out
}

// deriveLists calls add for every list whose key has the prefix source. add derives entries from the list. The sorted entries then replace
// all lists under the target prefixes.
func (b *builder) deriveLists(ctx context.Context, targets [][]byte, source []byte, add func(*buildReader, *Iterator) error) (err error) {
	ranges, err := b.s.divideNodes(b.ts, source, b.Workers)
	if err != nil {
		return err
	}
	readers, sorted := make([]buildReader, len(ranges)), make([]*sorter, len(ranges))
	defer func() {
		for _, s := range sorted {
			err = errors.Join(err, s.close())
		}
	}()
	reading, readCtx := errgroup.WithContext(ctx)
	for i, nodes := range ranges {
		r := &readers[i]
		*r = buildReader{p: b.p, inc: b.inc, tokenizers: b.Tokenizers}
		r.sorted.dir, r.sorted.maxBytes, sorted[i] = b.TempDir, b.MemoryBytes/len(ranges), &r.sorted.sorter
		read := func() error {
			v := b.s.View(b.ts, nil)
			defer v.Close()
			return r.read(readCtx, v, source, nodes, add, func(done float64) {
				b.nodes.Add(progressNodes)
				if i == 0 { // the others advance at about the same speed
					b.report(done / 2)
				}
			})
		}
		if b.Workers == 1 {
			err = read()
		} else {
			reading.Go(read)
		}
	}
	if err := errors.Join(err, reading.Wait()); err != nil {
		return err
	}
	b.added, b.written, b.writing = 0, 0, new(errgroup.Group)
	for i := range readers {
		b.added += readers[i].added
	}
	err = b.write(ctx, targets, sorted)
	b.pass++
	return cmp.Or(b.writing.Wait(), err)
}

// report reports the progress. done is the completed part of the current pass, from 0 to 1. A pass reads in its first half and
// writes in the second one.
func (b *builder) report(done float64) {
	b.Progress(BuildProgress{Nodes: int(b.nodes.Load()), Lists: b.lists, Done: (float64(b.pass) + min(done, 1)) / float64(b.passes)})
}

// write writes the lists that the sorted entries form. Lists of other existing keys under the target prefixes become empty.
func (b *builder) write(ctx context.Context, targets [][]byte, sorted []*sorter) error {
	old := &staleKeys{s: b.s, ts: b.ts, targets: targets}
	defer old.close()
	var key []byte
	var g record.Builder
	for e, err := range mergeDerived(sorted...) {
		if err != nil {
			return err
		}
		if !bytes.Equal(key, e.key) {
			if err := b.writeList(ctx, old, key, &g); err != nil {
				return err
			}
			key = slices.Clone(e.key)
		}
		g.Add(e.id, e.payload)
		b.written++
	}
	if err := b.writeList(ctx, old, key, &g); err != nil {
		return err
	}
	if err := b.emptyStale(ctx, old, nil); err != nil {
		return err
	}
	return b.flush(ctx)
}

// writeList writes the new list of one derived key. Before that, it empties the old lists between the previous key and this one,
// because the data does not require them.
func (b *builder) writeList(ctx context.Context, old *staleKeys, key []byte, g *record.Builder) error {
	if key == nil {
		return nil
	}
	if err := b.emptyStale(ctx, old, key); err != nil {
		return err
	}
	var parts []record.Part
	if old.key != nil && bytes.Equal(old.key, key) {
		parts = old.parts
		if err := old.next(); err != nil {
			return err
		}
	}
	c := g.Content()
	b.record = record.Append(b.record[:0], true, &c, uidset.Set{})
	if len(b.record) <= b.s.cfg.SplitBytes && len(parts) == 0 { // most lists, which are encoded only once this way
		b.batch.SetRolledUp(key, bytes.Clone(b.record), b.ts)
	} else {
		pieces := record.Split(&c, 0, b.s.cfg.SplitBytes)
		writeComplete(&b.batch, &b.batch, key, pieces, b.ts)
		b.dropParts(key, parts, pieces)
	}
	b.lists++
	if b.batch.Bytes() < buildBatchBytes {
		return nil
	}
	return b.flush(ctx)
}

// emptyStale empties the remaining old lists whose keys sort before key, or all remaining ones if key is nil.
func (b *builder) emptyStale(ctx context.Context, old *staleKeys, key []byte) error {
	if err := old.open(); err != nil {
		return err
	}
	for old.key != nil && (key == nil || bytes.Compare(old.key, key) < 0) {
		if !old.empty {
			b.batch.SetRolledUp(slices.Clone(old.key), record.Empty(), b.ts)
			b.dropParts(old.key, old.parts, nil)
		}
		if err := old.next(); err != nil {
			return err
		}
		if b.batch.Bytes() >= buildBatchBytes {
			if err := b.flush(ctx); err != nil {
				return err
			}
		}
	}
	return nil
}

// dropParts deletes the old parts of a list, except those that a new part replaces.
func (b *builder) dropParts(key []byte, parts []record.Part, pieces []record.Piece) {
	for _, p := range parts {
		if !slices.ContainsFunc(pieces, func(q record.Piece) bool { return q.First == p.First }) {
			b.batch.DeleteRolledUp(keys.Part(key, p.First), b.ts)
		}
	}
}

// flush stores the batch. With several workers, it returns earlier, so that the next batch is filled in the meantime.
func (b *builder) flush(ctx context.Context) error {
	if b.batch.Len() == 0 {
		return nil
	}
	if err := cmp.Or(b.writing.Wait(), b.limiter.WaitN(ctx, min(b.batch.Bytes(), b.limiter.Burst()))); err != nil {
		return err
	}
	batch := b.batch
	b.batch = storage.Batch{Ops: make([]storage.Op, 0, batch.Len())}
	if b.Workers > 1 {
		b.writing.Go(func() error { return b.publish(ctx, &batch) })
	} else if err := b.publish(ctx, &batch); err != nil {
		return err
	}
	b.report(0.5 + float64(b.written)/float64(max(b.added, 1))/2)
	return nil
}

// publish stores a batch, and updates the caches.
func (b *builder) publish(ctx context.Context, batch *storage.Batch) error {
	ops := batch.Ops
	if err := b.store(ctx, batch); err != nil {
		return fmt.Errorf("index build: %w", err)
	}
	for i := range ops {
		b.s.keySets.add(ops[i].Key)
		b.s.stripes.markChanged(ops[i].Key)
		b.s.cache.Evict(ops[i].Key) // a cached list that has newer changes would lack the version that was just written
	}
	b.s.gaps.recordWrites(ops)
	return nil
}

// errCopyRetired reports that the tablet copy was retired during the build.
var errCopyRetired = errors.New("posting: tablet copy was retired")

// store writes a batch. If the copy was retired, it returns errCopyRetired instead, because the keys are being deleted.
func (b *builder) store(ctx context.Context, batch *storage.Batch) error {
	b.s.mu.Lock()
	defer b.s.mu.Unlock()
	if b.s.mu.retired[b.inc] {
		return errCopyRetired
	}
	return b.s.engine.Write(ctx, batch)
}
