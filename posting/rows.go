package posting

import (
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/cores"
	"dragg/posting/cache"
	"dragg/posting/keys"
)

// Reading a list from the engine takes about twenty times as long as reading the next key of an iterator.
const (
	// minStripeNodes is the number of wanted graph nodes in a stripe from which on the whole stripe is read.
	minStripeNodes = 32
	// manyStripeNodes is the number from which on it is read even if the cache of lists seems to have them.
	manyStripeNodes = 128
)

// Stripes that are not cached are read ahead. Each window has twice as many as the one before, within these limits.
const (
	maxWindowBytes   = 8 << 20
	maxWindowPerCore = 32
)

// stripeCursor moves forward through the stripes of a column.
type stripeCursor struct {
	v      *View
	column Column
	window []*stripe // stripes that were read ahead; they stay valid for this view even if they are evicted
	size   int       // number of stripes in the next window; 0 before the first

	current   *stripe      // nil if the cursor is not at a stripe
	elsewhere cache.RowSet // rows of current that must be read with View.List
	isCached  bool
	key       []byte
}

// enter moves to the stripe that begins with first, if it is in memory.
func (c *stripeCursor) enter(first graph.UID) bool {
	for len(c.window) > 0 && c.window[0].id.first < first {
		c.window = c.window[1:]
	}
	if c.isCached = len(c.window) == 0 || c.window[0].id.first != first; !c.isCached {
		c.current = c.window[0]
	} else if c.current = c.v.s.stripes.find(stripeID{c.column, first}, c.v.ts); c.current == nil {
		return false
	}
	c.elsewhere = c.current.changedRows()
	for i, rows := range c.current.large {
		c.elsewhere[i] |= rows
	}
	if c.v.ownChanges.Len() > 0 {
		for key := range c.v.OwnKeys(c.column.appendKey(nil, first), append(c.column.appendKey(nil, first+cache.StripeRows-1), 0)) {
			c.elsewhere.Add(int(keys.UID(key) - first))
		}
	}
	return true
}

func (c *stripeCursor) isMissing(first graph.UID) bool {
	return c.v.s.stripes.find(stripeID{c.column, first}, c.v.ts) == nil
}

func (c *stripeCursor) windowSize() int { return max(c.size, cores.Count()) }

// load reads the next window, and moves to its first stripe.
func (c *stripeCursor) load(starts []graph.UID) (err error) {
	if c.window, err = c.v.s.loadStripes(c.column, starts, c.v.ts); err != nil {
		c.window = nil
		return err
	}
	bytes := int64(0)
	for _, s := range c.window {
		bytes += s.bytes()
	}
	c.size = min(2*c.windowSize(), maxWindowPerCore*cores.Count(), int(maxWindowBytes*int64(len(starts))/bytes))
	c.enter(starts[0])
	return nil
}

// list returns the list of a graph node in the current stripe.
func (c *stripeCursor) list(uid graph.UID) (List, error) {
	row := int(uid % cache.StripeRows)
	if c.elsewhere.Has(row) {
		c.key = c.column.appendKey(c.key[:0], uid)
		return c.v.List(c.key)
	}
	c.countReads(1)
	return List{stored: c.current.lists.List(row)}, nil
}

func (c *stripeCursor) countReads(n int) {
	if c.v.lists += n; c.isCached {
		c.v.hits += n
	}
}

// Rows reads the lists of many graph nodes from stripes, where these nodes are dense. It belongs to its view.
type Rows struct {
	stripeCursor
	nodes []graph.UID
	end   int // index in nodes after the last graph node of the current stripe
}

// Rows returns a reader for the lists of graph nodes, which must be in ascending order.
func (v *View) Rows(c Column, nodes []graph.UID) *Rows {
	return &Rows{stripeCursor: stripeCursor{v: v, column: c}, nodes: nodes}
}

// List returns the list of graph node i, like View.List. i must not decrease between calls. If ok is false, too few graph nodes are near
// it, and the caller must read the list itself.
func (r *Rows) List(i int) (l List, ok bool, err error) {
	if i >= r.end {
		if err := r.advance(i); err != nil {
			return List{}, false, err
		}
	}
	if r.current == nil {
		return List{}, false, nil
	}
	l, err = r.list(r.nodes[i])
	return l, true, err
}

// maxShortcutNodes is the maximum number of graph nodes that one call of a shortcut reads. The caller checks its limits and its context
// between the calls.
const maxShortcutNodes = 255

// inStripe returns the graph nodes from i on that belong to the current stripe, but at most maxShortcutNodes.
func (r *Rows) inStripe(i int) []graph.UID {
	if r.current == nil || i >= r.end {
		return nil
	}
	return r.nodes[i:min(r.end, i+maxShortcutNodes)]
}

// AppendValues is a shortcut for the graph nodes from i on, after List was called for the one before. It appends their values without a
// language, and for each graph node the length of values to ends. It stops at the first one for which the caller must use List: at the
// end of a stripe, after 255 of them, or because the list has anything but one value of type typ.
func (r *Rows) AppendValues(i int, typ types.ID, values []types.Value, ends []uint32) ([]types.Value, []uint32) {
	nodes, before := r.inStripe(i), len(ends)
	if len(nodes) == 0 {
		return values, ends
	}
	values, ends = r.current.lists.AppendValues(nodes, &r.elsewhere, typ, values, ends)
	r.countReads(len(ends) - before)
	return values, ends
}

// EachUIDs is like AppendValues for edges. It calls visit with the targets of each graph node, and returns the number of calls. The
// targets must not be modified.
func (r *Rows) EachUIDs(i int, visit func(targets []graph.UID)) (n int) {
	for _, uid := range r.inStripe(i) {
		row := int(uid % cache.StripeRows)
		targets, ok := r.current.lists.IDs(row)
		if !ok || r.elsewhere.Has(row) {
			break
		}
		visit(targets)
		n++
	}
	r.countReads(n)
	return n
}

// advance moves to the stripe of graph node i. If necessary, it reads this stripe and the next ones that are worth it.
func (r *Rows) advance(i int) error {
	if err := r.v.await(); err != nil {
		return err
	}
	r.end = r.endOf(i)
	if !r.v.s.cache.Enabled() || r.enter(stripeStart(r.nodes[i])) || !r.isWorthReading(r.nodes[i:r.end]) {
		return nil
	}
	starts := []graph.UID{stripeStart(r.nodes[i])}
	for from, size := r.end, r.windowSize(); from < len(r.nodes) && len(starts) < size; {
		nodes := r.nodes[from:r.endOf(from)]
		if from += len(nodes); r.isWorthReading(nodes) && r.isMissing(stripeStart(nodes[0])) {
			starts = append(starts, stripeStart(nodes[0]))
		}
	}
	return r.load(starts)
}

// endOf returns the index after the last graph node in the stripe of graph node i.
func (r *Rows) endOf(i int) int {
	n, found := slices.BinarySearch(r.nodes[i:min(i+cache.StripeRows, len(r.nodes))], stripeStart(r.nodes[i])+cache.StripeRows-1)
	if found {
		n++
	}
	return i + n
}

// isWorthReading reports whether reading a stripe is cheaper than reading the given graph nodes of it one by one.
func (r *Rows) isWorthReading(nodes []graph.UID) bool {
	if len(nodes) < minStripeNodes || len(nodes) >= manyStripeNodes {
		return len(nodes) >= manyStripeNodes
	}
	r.key = r.column.appendKey(r.key[:0], nodes[len(nodes)/2])
	return !r.v.s.cache.Has(r.key)
}
