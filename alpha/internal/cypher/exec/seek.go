package exec

import (
	"cmp"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/posting/uidset"
)

// SeekBy is the part of a node that a Seek compares.
type SeekBy uint8

// The parts of a node that a Seek can compare.
const (
	ByProperty SeekBy = iota
	ByElement         // an element of the list in a property
	ByID
	ByElementID
	ByIdentity // the node itself
	// ByStart and ByEnds find the start node, or both nodes, in the element id of a relationship, which need not exist. They take no list.
	ByStart
	ByEnds
)

// Seek extends each row by the nodes of which a part equals the value of an expression. It searches once for the values of all rows, and
// then joins the results with the rows. So it is also the hash join of two patterns that are connected by a property.
type Seek struct {
	Slot int
	By   SeekBy
	Key  string // the property
	// Labels, unless it is nil, permits the omission of the nodes that have none of these labels.
	Labels []string
	Value  *syntax.Expr
	// IsList reports that Value is a list, of which any element may be equal.
	IsList bool
}

func (o *Seek) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		wanted, err := f.eval(b, o.Value)
		if err != nil {
			return err
		}
		if len(wanted) == 1 && !o.IsList && o.By == ByProperty {
			return o.seekOne(f, b, wanted, out)
		}
		var keys value.Table
		for row := range wanted {
			if row > 0 && wanted[row] == wanted[row-1] {
				continue
			}
			for _, v := range o.keysOf(wanted[row : row+1]) {
				keys.Add(v)
				if err := cmp.Or(f.ctx.Err(), f.meter.CheckSize(keys.Bytes())); err != nil {
					return err
				}
			}
		}
		if err := f.meter.Borrow(keys.Bytes()); err != nil {
			return err
		}
		matches, err := o.find(f, &keys)
		if err != nil {
			return err
		}
		return o.join(b, wanted, &keys, matches, out)
	}}, nil
}

// keysOf returns the values that a row searches for. single contains the value of the expression.
func (o *Seek) keysOf(single column) []value.Value {
	if o.IsList {
		return function.Elements(single[0])
	}
	return single
}

// seekOne is the frequent case in which all rows search for the same value of a property.
func (o *Seek) seekOne(f *frame, b *batch, wanted column, out *outlet) error {
	nodes, isExact, err := f.Graph.Find(o.Key, wanted, false, o.Labels)
	if err == nil && !isExact {
		var keys value.Table
		var matches [][]graph.UID
		keys.Add(wanted[0])
		if matches, err = o.assign(f, &keys, nodes); err == nil {
			nodes = uidset.OfSlice(matches[0])
		}
	}
	if err != nil {
		return err
	}
	return product(b, nodes, o.Slot, out)
}

// find returns the nodes for each key.
func (o *Seek) find(f *frame, keys *value.Table) ([][]graph.UID, error) {
	values := make([]value.Value, keys.Len())
	for i := range values {
		values[i] = keys.Tuple(i)[0]
	}
	if o.By == ByProperty || o.By == ByElement {
		nodes, _, err := f.Graph.Find(o.Key, values, o.By == ByElement, o.Labels)
		if err != nil {
			return nil, err
		}
		return o.assign(f, keys, nodes)
	}
	matches := make([][]graph.UID, len(values))
	var uids []graph.UID
	for i, v := range values {
		matches[i] = o.namedBy(v)
		uids = append(uids, matches[i]...)
	}
	if o.By == ByIdentity {
		return matches, nil
	}
	slices.Sort(uids)
	existing, err := f.Graph.Existing(slices.Compact(uids), o.Labels)
	for i, match := range matches {
		matches[i] = slices.DeleteFunc(match, func(u graph.UID) bool { return !existing.Contains(u) })
	}
	return matches, err
}

// namedBy returns the distinct uids that a node or an id names.
func (o *Seek) namedBy(v value.Value) (uids []graph.UID) {
	add := func(u graph.UID, ok bool) {
		if ok && !slices.Contains(uids, u) {
			uids = append(uids, u)
		}
	}
	switch {
	case o.By == ByIdentity:
		add(v.UID(), v.Kind() == value.Node)
	case o.By == ByID || o.By == ByElementID:
		add(store.UIDOf(v, o.By == ByElementID))
	case v.Kind() == value.String:
		start, rest, _ := strings.Cut(v.Str(), ":")
		add(store.UIDOf(value.OfString(start), true))
		if i := strings.IndexAny(rest, ".:"); i >= 0 && o.By == ByEnds {
			add(store.UIDOf(value.OfString(rest[:i]), true))
		}
	}
	return uids
}

// assign reads the property of some nodes, and returns those that have each key.
func (o *Seek) assign(f *frame, keys *value.Table, nodes uidset.Set) ([][]graph.UID, error) {
	reads := []store.Read{{Field: store.Field{Name: o.Key}, Nodes: nodes.Slice()}}
	if err := f.Graph.ReadFields(reads); err != nil {
		return nil, err
	}
	matches := make([][]graph.UID, keys.Len())
	for i, u := range reads[0].Nodes {
		stored := reads[0].Values[i : i+1]
		if o.By == ByElement {
			stored = function.Elements(stored[0])
		}
		for _, v := range stored {
			number, ok := keys.Find(v)
			if ok && value.Equal(v, v).IsTrue() && (len(matches[number]) == 0 || matches[number][len(matches[number])-1] != u) {
				matches[number] = append(matches[number], u)
			}
		}
	}
	return matches, nil
}

// join sends each row with the nodes for its keys.
func (o *Seek) join(b *batch, wanted column, keys *value.Table, matches [][]graph.UID, out *outlet) (err error) {
	c := newCollector(out, b, o.Slot)
	lastRow := make([]int, keys.Len()) // for each key, the last row that has used it, plus 1
	for row := 0; row < b.n && err == nil; row++ {
		for _, key := range o.keysOf(wanted[min(row, len(wanted)-1):][:1]) {
			number, _ := keys.Find(key)
			if lastRow[number] == row+1 {
				continue
			}
			lastRow[number] = row + 1
			for i := 0; i < len(matches[number]) && err == nil; i++ {
				err = c.add(row, value.OfNode(matches[number][i]))
			}
		}
		if err == nil {
			err = out.x.ctx.Err()
		}
	}
	return c.close(err)
}
