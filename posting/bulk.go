package posting

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/schema"
	"dragg/storage"
)

// BulkLoader fills tablets that have no data. It collects the edges in temporary files, sorts them, and writes every list once. This is
// many times faster than transactions, which write a version for each change. Add may be called concurrently, and Close must be called.
type BulkLoader struct {
	tempDir  string
	maxBytes int64        // maximum bytes of unsorted edges in memory
	bytes    atomic.Int64 // size of the unsorted edges in memory

	mu      sync.Mutex
	tablets map[graph.Incarnation]*bulkTablet // guarded by mu
}

// bulkTablet contains the edges of one tablet.
type bulkTablet struct {
	predicate *schema.Predicate
	inc       graph.Incarnation

	mu    sync.Mutex
	data  sorter // guarded by mu
	edges int64  // guarded by mu
	size  int64  // bytes of all edges; guarded by mu
	// Buffers of Add; guarded by mu.
	key, payload []byte
}

// NewBulkLoader returns a BulkLoader that uses about memoryBytes of memory, and temporary files in tempDir.
func NewBulkLoader(tempDir string, memoryBytes int64) *BulkLoader {
	return &BulkLoader{tempDir: tempDir, maxBytes: memoryBytes, tablets: map[graph.Incarnation]*bulkTablet{}}
}

// tablet returns a tablet, and the size from which it may write its edges to a file. Smaller files would be slow to merge.
func (l *BulkLoader) tablet(p *schema.Predicate, inc graph.Incarnation) (t *bulkTablet, minSpill int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	t = l.tablets[inc]
	if t == nil {
		t = &bulkTablet{predicate: p, inc: inc, data: sorter{dir: l.tempDir}}
		l.tablets[inc] = t
	}
	return t, l.maxBytes / int64(max(64, len(l.tablets)))
}

// Add adds edges of one predicate with tablet copy inc. None of them may be a deletion. If the only value or edge of a graph node is set
// several times, the last one counts.
func (l *BulkLoader) Add(p *schema.Predicate, inc graph.Incarnation, edges []*graph.Edge) error {
	t, minSpill := l.tablet(p, inc)
	t.mu.Lock()
	defer t.mu.Unlock()
	oldBytes := t.data.bytes
	for _, e := range edges {
		if err := checkEdge(p, e); err != nil {
			return fmt.Errorf("predicate %s of %s: %w", p.Name, e.Subject, err)
		}
		t.key = keys.AppendData(t.key[:0], inc, e.Subject)
		if err := t.data.add(t.key, t.encode(e), t.payload); err != nil {
			return err
		}
	}
	t.edges += int64(len(edges))
	added := int64(t.data.bytes - oldBytes)
	t.size += added
	if l.bytes.Add(added) < l.maxBytes || int64(t.data.bytes) < minSpill {
		return nil
	}
	l.bytes.Add(-int64(t.data.bytes))
	return t.data.spill()
}

// encode returns the id of the element for an edge and stores its payload in t.payload. If a predicate has single edges, an edge
// has the id 0, so that it replaces an earlier edge of the graph node, and its payload starts with the target.
func (t *bulkTablet) encode(e *graph.Edge) (id uint64) {
	t.payload = t.payload[:0]
	if t.predicate.Type != types.UID {
		var facets []byte
		if len(e.Facets) > 0 {
			facets = record.AppendFacets(nil, record.SortFacets(e.Facets))
		}
		t.payload = record.AppendValue(t.payload, e.Lang, e.Value, facets)
		if t.predicate.List {
			return Identity(t.predicate, e.Value)
		}
		return record.LangValueID(e.Lang)
	}
	id = uint64(e.Object)
	if t.hasSingleEdges() {
		t.payload, id = binary.BigEndian.AppendUint64(t.payload, id), 0
	}
	t.payload = record.AppendFacets(t.payload, record.SortFacets(e.Facets))
	return id
}

// hasSingleEdges reports whether each graph node has at most one edge.
func (t *bulkTablet) hasSingleEdges() bool { return t.predicate.Type == types.UID && !t.predicate.List }

// Close removes the temporary files.
func (l *BulkLoader) Close() (err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, t := range l.tablets {
		err = errors.Join(err, t.data.close())
	}
	return err
}

// Stream receives the changes of a BulkLoader in ascending order of their keys, and for each key from the newest to the oldest. Write must
// not keep the key and the value.
type Stream interface {
	Write(storage.Op) error
	Close() error
}

// MaxBulkVersions is the number of timestamps, starting at ts, that Write may use. It writes a large list as several versions.
const MaxBulkVersions = 50_000

// Write writes the lists of all tablets at timestamp ts, and further versions of large lists at the following timestamps. It writes
// several tablets concurrently, each to its own stream. progress is called after each tablet.
func (l *BulkLoader) Write(
	ctx context.Context, ts graph.Timestamp, workers int, open func() Stream, progress func(p *schema.Predicate, edges int64),
) error {
	copies := map[graph.Predicate]graph.Incarnation{}
	for inc, t := range l.tablets {
		copies[t.predicate.Name] = inc
	}
	return l.WriteCopies(ctx, BulkWrite{Ts: ts, Workers: workers, Copies: copies, Open: open, Progress: progress})
}

// Sizes returns a measure of the size that each predicate will have, with its indexes.
func (l *BulkLoader) Sizes() map[graph.Predicate]int64 {
	sizes := map[graph.Predicate]int64{}
	for _, t := range l.tablets {
		halves := 2 + len(t.predicate.Index) // an index takes about half as much as its data
		if t.predicate.Reverse {
			halves += 2
		}
		sizes[t.predicate.Name] = t.size * int64(halves) / 2
	}
	return sizes
}

// BulkWrite has the arguments of BulkLoader.Write, and the tablets to write.
type BulkWrite struct {
	Ts      graph.Timestamp
	Workers int
	// Copies has the tablet copy to write for each predicate. After a move, it differs from the one that was passed to Add.
	Copies   map[graph.Predicate]graph.Incarnation
	Open     func() Stream
	Progress func(p *schema.Predicate, edges int64)
	// IsAccepted states that a cluster has stored the values before, so they are not refused. They may then violate @unique, and an index
	// omits the values that are too long for it.
	IsAccepted bool
}

// WriteCopies is like Write for some of the tablets.
func (l *BulkLoader) WriteCopies(ctx context.Context, to BulkWrite) error {
	var all []*bulkTablet
	for _, t := range l.tablets {
		if _, ok := to.Copies[t.predicate.Name]; ok {
			all = append(all, t)
		}
	}
	// The largest tablets are first, so that all workers end at about the same time.
	slices.SortFunc(all, func(a, b *bulkTablet) int { return cmp.Compare(b.size, a.size) })
	eg, ctx := errgroup.WithContext(ctx)
	eg.SetLimit(to.Workers)
	for _, t := range all {
		eg.Go(func() error {
			w := &bulkWriter{
				ctx: ctx, t: t, ts: to.Ts, inc: to.Copies[t.predicate.Name], out: to.Open(), tempDir: l.tempDir,
				maxBytes: int(l.maxBytes) / (2 * to.Workers), isAccepted: to.IsAccepted,
			}
			if err := errors.Join(w.run(), w.out.Close()); err != nil {
				return fmt.Errorf("predicate %s: %w", t.predicate.Name, err)
			}
			to.Progress(t.predicate, t.edges)
			return nil
		})
	}
	return eg.Wait()
}

// bulkWriter writes the lists of one tablet.
type bulkWriter struct {
	ctx        context.Context // the context of run
	t          *bulkTablet
	ts         graph.Timestamp
	inc        graph.Incarnation // of the written keys; the sorted ones have t.inc
	out        Stream
	tempDir    string
	maxBytes   int  // bytes in memory for each sorter of derived entries
	isAccepted bool // see BulkWrite
	lists      int
	key, value []byte // buffers of write
}

// run writes the data and all derived keys in ascending order. The count keys for reverse edges are derived from the reverse lists.
func (w *bulkWriter) run() (err error) {
	p := w.t.predicate
	newReader := func() *buildReader {
		sorted := derivedSorter{sorter: sorter{dir: w.tempDir, maxBytes: w.maxBytes}}
		return &buildReader{p: p, inc: w.t.inc, tokenizers: p.Index, sorted: sorted, omitsLong: w.isAccepted}
	}
	derived, counts := newReader(), newReader()
	defer func() { err = errors.Join(err, derived.sorted.close(), counts.sorted.close()) }()
	err = w.writeLists(w.t.data.all(), w.t.hasSingleEdges(), func(key []byte, l List) error {
		if len(p.Index) > 0 || p.Reverse {
			var err error
			l.each(func(e record.Element) bool {
				err = derived.derive(keys.UID(key), e)
				return err == nil
			})
			if err != nil {
				return err
			}
		}
		if p.Count {
			return derived.count(key, l.Len())
		}
		return nil
	})
	if err != nil {
		return err
	}
	if err := w.t.data.close(); err != nil {
		return err
	}
	err = w.writeLists(derived.sorted.all(), false, func(key []byte, l List) error {
		if p.Unique && !w.isAccepted && keys.KindOf(key) == keys.KindIndex && l.Len() > 1 && !w.isLossy(key) {
			return fmt.Errorf("the predicate is @unique, but several graph nodes have the same value, such as %v", l.UIDs().Slice()[:2])
		}
		if p.Count && keys.KindOf(key) == keys.KindReverse {
			return counts.count(key, l.Len())
		}
		return nil
	})
	if err != nil {
		return err
	}
	return w.writeLists(counts.sorted.all(), false, func([]byte, List) error { return nil })
}

// isLossy reports whether different values can have the same index key.
func (w *bulkWriter) isLossy(key []byte) bool {
	for _, t := range w.t.predicate.Index {
		if bytes.HasPrefix(key, keys.IndexPrefix(w.t.inc, t.ID())) {
			return t.Lossy()
		}
	}
	return true
}

// writeLists writes the lists that sorted entries form, and calls visit for each. If singleEdge is true, each list has one edge, in the
// encoding of bulkTablet.encode.
func (w *bulkWriter) writeLists(sorted iter.Seq2[indexEntry, error], singleEdge bool, visit func(key []byte, l List) error) error {
	var key []byte
	var g record.Builder
	finish := func() error {
		if key == nil {
			return nil
		}
		if w.lists++; w.lists%1024 == 0 && w.ctx.Err() != nil {
			return w.ctx.Err()
		}
		c := g.Content()
		if err := w.write(key, &c); err != nil {
			return err
		}
		return visit(key, List{ownChanges: &record.Record{Complete: true, Added: c}})
	}
	for e, err := range sorted {
		if err != nil {
			return err
		}
		if !bytes.Equal(key, e.key) {
			if err := finish(); err != nil {
				return err
			}
			key = append(key[:0], e.key...)
		} else if singleEdge {
			continue // an earlier edge of the graph node: the sorter returns the last one first
		}
		if singleEdge {
			e.id, e.payload = binary.BigEndian.Uint64(e.payload), e.payload[8:]
			if len(e.payload) == 0 {
				e.payload = nil
			}
		}
		g.Add(e.id, e.payload)
	}
	return finish()
}

// bulkPieceBytes is the size above which a list is written as several versions, each with a part of its elements. A rollup merges them.
const bulkPieceBytes = 512 << 10

func (w *bulkWriter) write(key []byte, c *record.Content) error {
	w.key = append(w.key[:0], key...)
	key = w.key
	keys.SetIncarnation(key, w.inc)
	if w.value = record.Append(w.value[:0], true, c, uidset.Set{}); len(w.value) <= bulkPieceBytes {
		return w.out.Write(storage.Op{Key: key, Value: w.value, Ts: w.ts, Complete: true})
	}
	pieces := record.Split(c, 0, bulkPieceBytes)
	if len(pieces) > MaxBulkVersions {
		return fmt.Errorf("a list has more than %d pieces", MaxBulkVersions)
	}
	for i := len(pieces) - 1; i >= 0; i-- {
		err := w.out.Write(storage.Op{
			Key: key, Value: record.Append(nil, i == 0, &pieces[i].Content, uidset.Set{}), Ts: w.ts + graph.Timestamp(i), Complete: i == 0,
		})
		if err != nil {
			return err
		}
	}
	return nil
}
