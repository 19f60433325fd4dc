package store

import (
	"context"

	"github.com/cespare/xxhash/v2"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/mutation"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// Writer is the transaction of a statement that writes.
type Writer interface {
	mutation.Sealer
	// Read returns the schema and the data, with all writes and definitions so far.
	Read(ctx context.Context) (schema.Snapshot, task.Runner, error)
	// Write makes changes pending. keys are further conflict keys.
	Write(ctx context.Context, steps []mutation.Step, keys []uint64) error
	// Define adds predicates to the schema, unless a concurrent request has defined one of them.
	Define(ctx context.Context, defs []*schema.Predicate) error
	// NewUIDs returns the first of n consecutive new uids.
	NewUIDs(ctx context.Context, n int) (graph.UID, error)
	// CheckFinds returns an error if the user may not read some predicates.
	CheckFinds(names []string) error
	// HasUnreadableData reports whether one of some nodes has data that the user may not read.
	HasUnreadableData(ctx context.Context, nodes []graph.UID) (bool, error)
	// HasEdges reports whether one of some nodes has an edge in a predicate, even to a hidden node.
	HasEdges(ctx context.Context, p graph.Predicate, nodes []graph.UID) (bool, error)
	// WithTypes returns the nodes of a list that have a type at a timestamp, even if the user may not read types.
	WithTypes(ctx context.Context, ts graph.Timestamp, typePredicate graph.Predicate, nodes []graph.UID) (uidset.Set, error)
	// HasSites reports whether the cluster exchanges its changes with others.
	HasSites() bool
	// MaxChanges returns the maximum number of values and edges that a statement may change.
	MaxChanges() int
}

// changes contains what a statement has changed.
type changes struct {
	buffer
	count int // of all values and edges so far

	// The remaining fields outlive a flush, because variables may still have the nodes and relationships.

	deletedNodes map[graph.UID]bool
	// relationships has the present properties of each changed relationship, or null if it is deleted.
	relationships map[relationshipID]value.Value
	remembered    int // bytes that are held for relationships
	// mustBeBare contains the nodes that DELETE has deleted without DETACH, although they had relationships.
	mustBeBare []graph.UID
	unreadable []string                        // see noteUnreadable
	labeled    ordered[string, []graph.UID]    // the nodes that have got each label
	unlabeled  []graph.UID                     // the nodes that have lost a label
	unnamed    ordered[TypeField, []graph.UID] // see noteWritten
	// replaced contains the first relationships that another transaction may have replaced; see Adopt.
	replaced     map[relationshipID]bool
	committed    Rewrites // see NoteCommit
	hasForgotten bool     // committed is incomplete; see maxRewrites
	// failure is the error of a write. All further calls fail too, because a caller may ignore the error of a read, or repeat it.
	failure error
}

// buffer contains the changes that the transaction has not received. Each value and edge has only its last change.
type buffer struct {
	// values has the properties, and edges the relationships, by the names of their predicates.
	values map[string]*ordered[valueKey, []types.Value] // no values stand for a removal
	edges  map[string]*edgeBuffer
	// types has the values of dgraph.type. false stands for a removal.
	types map[string]*ordered[graph.UID, bool]
	// cleared contains the deletions of all values or edges of a node in one predicate. They come before the other changes.
	cleared []field
	keys    []uint64 // see Claim
	// fresh contains the ranges of the uids that were allocated since the last flush, so that the transaction has no data for them.
	fresh []uidRange
	bytes int // held
}

type valueKey struct {
	node graph.UID
	lang string
	// removed is a value without a language that is removed from a predicate with languages; see removeUntagged.
	removed *types.Value
}

type field struct {
	node      graph.UID
	predicate string
}

type uidRange struct{ first, end graph.UID }

// edgeBuffer contains the changes of one predicate with edges.
type edgeBuffer struct {
	ordered[edge, edgeChange]
	touched map[graph.UID]bool // the starts and the ends
}

// has reports whether the buffer has a change of an edge. b may be nil.
func (b *edgeBuffer) has(e edge) bool {
	if b == nil {
		return false
	}
	_, ok := b.index[e]
	return ok
}

type edgeChange struct {
	isDeleted bool
	facets    []graph.Facet
}

// ordered is a map that keeps the order in which its keys were first set. The zero value is empty.
type ordered[K comparable, V any] struct {
	index  map[K]int32
	keys   []K
	values []V
}

func (o *ordered[K, V]) set(key K, v V) {
	if i, ok := o.index[key]; ok {
		o.values[i] = v
		return
	}
	if o.index == nil {
		o.index = map[K]int32{}
	}
	o.index[key], o.keys, o.values = int32(len(o.keys)), append(o.keys, key), append(o.values, v)
}

// get returns the value of a key. o may be nil.
func (o *ordered[K, V]) get(key K) (v V, ok bool) {
	if o == nil {
		return v, false
	}
	i, ok := o.index[key]
	if ok {
		v = o.values[i]
	}
	return v, ok
}

// entryOf returns the element of a map, and creates both if necessary.
func entryOf[V any](m *map[string]*V, name string) *V {
	v := (*m)[name]
	if v != nil {
		return v
	}
	if *m == nil {
		*m = map[string]*V{}
	}
	v = new(V)
	(*m)[name] = v
	return v
}

// changeBytes is the approximate memory of a change without its values, in the buffer and as an N-Quad.
const changeBytes = 320

// account counts a further change with values of the given size.
func (g *Graph) account(bytes int) error {
	c := &g.changes
	c.count++
	if limit := g.Writer.MaxChanges(); c.count > limit {
		return fault.Limit(limit, "the statement changes more than the limit of %d values and edges: "+
			"divide it with CALL { … } IN TRANSACTIONS, or raise --limit-mutation-quads")
	}
	if err := g.Meter.Hold(changeBytes + bytes); err != nil {
		return err
	}
	c.bytes += changeBytes + bytes
	return nil
}

// NewUIDs returns the first of n consecutive uids for new nodes or relationships.
func (g *Graph) NewUIDs(n int) (graph.UID, error) {
	first, err := g.Writer.NewUIDs(g.ctx, n)
	if err != nil {
		return 0, err
	}
	const maxRanges = 8 // omitting a range only causes reads
	switch fresh, end := g.changes.fresh, first+graph.UID(n); {
	case len(fresh) > 0 && fresh[len(fresh)-1].end == first:
		fresh[len(fresh)-1].end = end
	case len(fresh) == maxRanges:
		g.changes.fresh = append(fresh[1:], uidRange{first, end})
	default:
		g.changes.fresh = append(fresh, uidRange{first, end})
	}
	return first, nil
}

func (b *buffer) isFresh(u graph.UID) bool {
	for _, r := range b.fresh {
		if u >= r.first && u < r.end {
			return true
		}
	}
	return false
}

func (b *buffer) isEmpty() bool { return len(b.values)+len(b.edges)+len(b.types)+len(b.cleared) == 0 }

func (g *Graph) setValues(p Property, node graph.UID, values []types.Value) error {
	key, bytes := valueKey{node: node}, 0
	if p.Langs != nil {
		key.lang = p.Langs[0]
	}
	for _, v := range values {
		bytes += v.Size()
	}
	if p.List && !p.NoConflict && p.CRDT == schema.LastWriterWins { // the elements of a list have separate conflict keys
		g.Claim(Combine(xxhash.Sum64String(p.Name.Name), uint64(node)))
	}
	entryOf(&g.changes.values, p.Name.Name).set(key, values)
	return g.account(bytes)
}

func (g *Graph) setType(node graph.UID, name string, has bool) error {
	entryOf(&g.changes.types, name).set(node, has)
	return g.account(0)
}

func (g *Graph) setEdge(predicate string, e edge, change edgeChange) error {
	b, bytes := entryOf(&g.changes.edges, predicate), 0
	if b.touched == nil {
		b.touched = map[graph.UID]bool{}
	}
	b.set(e, change)
	b.touched[e.start], b.touched[e.end] = true, true
	for _, f := range change.facets {
		bytes += 2*value.Size + f.Value.Size()
	}
	delete(g.transposed, predicate)
	return g.account(bytes)
}
