package posting

import (
	"slices"
	"sync"

	"dragg/graph"
	"dragg/posting/mvcc"
)

// maxBlockRows is the maximum number of rows of a block. It limits the time for which a search delays a commit.
const maxBlockRows = 1024

// vectorSpan is the time in which readers see a version of a vector: from its commit, up to but without the next one.
type vectorSpan struct{ from, until graph.Timestamp }

// noEnd is the end of the span of a current version.
const noEnd = mvcc.MaxTimestamp + 1

// vectorBlock holds codes of one cluster, including old versions that readers may need. A row is one version of a vector. Rows have no
// order, except that those with a span come first. All readers of the index see the other rows.
//
// Only the holder of vectorIndex.mu changes a block, so it reads without the lock of the block.
type vectorBlock struct {
	id      blockID
	cluster *vectorCluster
	words   int // length of a code

	mu    sync.RWMutex
	nodes []graph.UID // guarded by mu, as are all fields below
	codes []uint64
	spans []vectorSpan
	// pruneAt is the number of spans at which a commit next prunes the block.
	pruneAt int
}

func (b *vectorBlock) bytes() int64 {
	const overhead = 160
	return int64(overhead + 8*(cap(b.nodes)+cap(b.codes)+2*cap(b.spans)))
}

func (b *vectorBlock) code(i int) []uint64 { return b.codes[i*b.words : (i+1)*b.words] }

// isVisible reports whether a reader at ts sees row i.
func (b *vectorBlock) isVisible(i int, ts graph.Timestamp) bool {
	return i >= len(b.spans) || b.spans[i].from <= ts && ts < b.spans[i].until
}

// current returns the row with the current version of a graph node, which must exist, and its commit timestamp. The timestamp is 0 if all
// readers see the row.
func (b *vectorBlock) current(node graph.UID) (row int, from graph.Timestamp) {
	for {
		row += slices.Index(b.nodes[row:], node)
		if row >= len(b.spans) {
			return row, 0
		}
		if b.spans[row].until == noEnd {
			return row, b.spans[row].from
		}
		row++
	}
}

// add adds the current version of a graph node.
func (b *vectorBlock) add(node graph.UID, from graph.Timestamp, code []uint64) {
	if len(b.nodes) == cap(b.nodes) {
		b.resize()
	}
	b.nodes, b.codes = append(b.nodes, node), append(b.codes, code...)
	if from > 0 {
		b.span(len(b.nodes) - 1).from = from
	}
}

// wantedCap returns a capacity for an eighth more rows. The doubling of append would waste too much memory.
func (b *vectorBlock) wantedCap() int { return min(maxBlockRows, len(b.nodes)+len(b.nodes)/8+8) }

func (b *vectorBlock) resize() {
	n := b.wantedCap()
	b.nodes, b.codes = append(make([]graph.UID, 0, n), b.nodes...), append(make([]uint64, 0, n*b.words), b.codes...)
}

// span returns the span of row i. If the row has none, it gets one, and moves to another position.
func (b *vectorBlock) span(i int) *vectorSpan {
	if i >= len(b.spans) {
		b.swap(i, len(b.spans))
		i, b.spans = len(b.spans), append(b.spans, vectorSpan{until: noEnd})
	}
	return &b.spans[i]
}

// dropSpan removes the span of row i, and returns the new position of the row.
func (b *vectorBlock) dropSpan(i int) int {
	last := len(b.spans) - 1
	b.swap(i, last)
	b.spans[i], b.spans = b.spans[last], b.spans[:last]
	return last
}

func (b *vectorBlock) swap(i, j int) {
	b.nodes[i], b.nodes[j] = b.nodes[j], b.nodes[i]
	first, second := b.code(i), b.code(j)
	for k := range first {
		first[k], second[k] = second[k], first[k]
	}
}

func (b *vectorBlock) remove(i int) {
	if i < len(b.spans) {
		i = b.dropSpan(i)
	}
	last := len(b.nodes) - 1
	b.swap(i, last)
	b.nodes, b.codes = b.nodes[:last], b.codes[:last*b.words]
	if cap(b.nodes) > last+last/4+16 {
		b.resize()
	}
}

// prune removes the rows and spans that readers at or above oldest do not need. It returns the lowest timestamp whose readers see the same
// rows as before.
func (b *vectorBlock) prune(oldest graph.Timestamp) (since graph.Timestamp) {
	for i := len(b.spans) - 1; i >= 0; i-- {
		switch s := b.spans[i]; {
		case s.until <= oldest:
			since = max(since, s.until)
			b.remove(i)
		case s.until == noEnd && s.from <= oldest:
			since = max(since, s.from)
			b.dropSpan(i)
		}
	}
	b.spans = append([]vectorSpan(nil), b.spans...)
	if cap(b.nodes) > b.wantedCap() {
		b.resize()
	}
	b.pruneAt = 2*len(b.spans) + len(b.nodes)/4 + 16
	return since
}
