package query

import (
	"cmp"
	"encoding/binary"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/arith"
	"dragg/query/output"
	"dragg/query/task"
)

// groups contains the groups of each row of a level with @groupby.
type groups [][]output.Group

// grouping computes one @groupby.
type grouping struct {
	level *level
	// keys contains the values of each key. A graph node without a value belongs to no group.
	keys []keyColumn
	// columns has one element per field of the body: the values of the predicate in an aggregate such as max(price), and nil for
	// other fields.
	columns []*task.Result
}

// groupBucket is one group.
type groupBucket struct {
	keys []types.Value
	size int
	// aggregates has one element per field of the body; nil if no field has a column.
	aggregates []arith.Aggregate
}

// fetchGroups fetches the keys and the aggregated values of a level, and builds the groups (docs/dql-facts.md, facts 68 to 71).
func (r *execution) fetchGroups(l *level) error {
	for _, k := range l.GroupBy {
		if k.Def == nil && !k.IsComputed() {
			return nil // there are no groups if a key has no values
		}
	}
	src := l.rows.uids
	var tasks []task.Task
	for _, k := range l.GroupBy {
		t := task.Task{Kind: task.Values, Predicate: k.Pred, Reverse: k.Attr.Reverse, Langs: k.Attr.Langs, Frontier: src}
		if k.Edges {
			t.Kind = task.Edges
		}
		if k.IsComputed() {
			t.Frontier = nil // the scheduler omits this task
		}
		tasks = append(tasks, t)
	}
	if l.CountsGroups() && !l.mayBePruned() && l.rows.len() == 1 && len(l.rows.targets) == len(src) {
		return r.countGroups(l, tasks[0])
	}
	var bodies []int // index of the task of each child, or -1
	for _, c := range l.Node.Children {
		bodies = append(bodies, -1)
		if c.Kind == dql.AggregateField && c.Def != nil && !c.Def.IsUID() {
			bodies[len(bodies)-1] = len(tasks)
			tasks = append(tasks, task.Task{Kind: task.Values, Predicate: c.Pred, Langs: c.Attr.Langs, Frontier: src})
		}
	}
	return r.rounds.enqueue(l, tasks, func(_ *level, res []task.Result) (err error) {
		g := &grouping{level: l}
		for i, k := range l.GroupBy {
			if k.IsComputed() {
				if res[i], err = r.computedKey(l, k.VarName); err != nil {
					return err
				}
			}
			g.keys = append(g.keys, keyColumn{&res[i], k.Edges, k.IsList()})
		}
		for _, at := range bodies {
			if at < 0 {
				g.columns = append(g.columns, nil)
				continue
			}
			g.columns = append(g.columns, &res[at])
		}
		return g.finish(r)
	})
}

// Approximate sizes in memory, in bytes.
const (
	bucketBytes    = 128 // a group with its entry in the map
	aggregateBytes = 48
	// memberBytes is reserved for a graph node in a group. It needs no memory, but this limits the combinations of the values of several keys.
	memberBytes = 8
)

// keyColumn contains the values of one key of @groupby for each graph node: the targets of its edges, or its values.
type keyColumn struct {
	res    *task.Result
	edges  bool
	isList bool
}

// rangeOf returns the range of a graph node's values in the column. node is its index in the frontier.
func (k keyColumn) rangeOf(node uint32) (from, to uint32) {
	from, to = k.res.Offsets[node], k.res.Offsets[node+1]
	if !k.edges && !k.isList {
		to = min(to, from+1) // one of several languages
	}
	return from, to
}

func (k keyColumn) at(i uint32) types.Value {
	if k.edges {
		return types.OfUID(uint64(k.res.Targets[i]))
	}
	return k.res.Values[i]
}

// finish builds the groups of every row, and defines the variables of the body.
func (g *grouping) finish(r *execution) error {
	l := g.level
	l.groups = make(groups, l.rows.len())
	for i := range l.groups {
		from, to := l.rows.row(i)
		buckets, err := g.fillBuckets(r, l.rows.index[from:to])
		if err != nil {
			return err
		}
		for _, b := range buckets {
			if r.isCanceled() {
				return r.canceledError()
			}
			l.groups[i] = append(l.groups[i], g.outputGroup(b))
		}
	}
	return l.afterPruning(func() error { return g.variables(r) })
}

// variables defines the variables of the body. For this purpose, it groups the graph nodes of all rows together.
func (g *grouping) variables(r *execution) error {
	l := g.level
	var buckets []*groupBucket
	for i, c := range l.Node.Children {
		if c.VarName == "" {
			continue
		}
		if buckets == nil {
			nodes := ascending(len(l.rows.uids))
			if l.mayBePruned() {
				nodes = slices.DeleteFunc(nodes, func(i uint32) bool { return !l.reached()[i] })
			}
			var err error
			if buckets, err = g.fillBuckets(r, nodes); err != nil {
				return err
			}
		}
		if err := l.block.define(c.VarName, nil, g.variable(i, buckets), nil); err != nil {
			return err
		}
	}
	return nil
}

// fillBuckets distributes graph nodes over groups. It sorts the groups by size and then by their keys. A graph node with several
// values per key is in one group per combination, so the memory is checked while the groups are built.
func (g *grouping) fillBuckets(r *execution, nodes []uint32) ([]*groupBucket, error) {
	d := groupBuilder{grouping: g, r: r, byKeys: map[string]*groupBucket{}}
	scratch := make([]types.Value, 0, len(g.keys))
	for _, n := range nodes {
		var err error
		if len(g.keys) == 1 {
			err = d.addByOnlyKey(n)
		} else {
			err = d.addNode(n, scratch)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := r.reserveMemory(d.bytes); err != nil {
		return nil, err
	}
	sortBuckets(r, d.list)
	return d.list, r.canceledError()
}

// sortBuckets sorts groups by size and then by their keys.
func sortBuckets(r *execution, list []*groupBucket) {
	slices.SortStableFunc(list, func(a, b *groupBucket) int {
		if r.isCanceled() {
			return 0
		}
		if c := cmp.Compare(a.size, b.size); c != 0 {
			return c
		}
		for i := range a.keys {
			if c := compareKeys(a.keys[i], b.keys[i]); c != 0 {
				return c
			}
		}
		return 0
	})
}

// groupBuilder builds groups.
type groupBuilder struct {
	*grouping
	r      *execution
	byKey  task.ValueIndex         // index in list, if there is one key
	byKeys map[string]*groupBucket // if there are several
	list   []*groupBucket
	text   []byte // buffer for the encoded keys of a group
	steps  int
	bytes  int // memory that is not reserved yet
}

// placesPerCheck is the number of added graph nodes between two reservations of memory.
const placesPerCheck = 1024

// addNode adds a graph node to all groups whose keys start with the given ones.
func (d *groupBuilder) addNode(node uint32, keys []types.Value) error {
	if depth := len(keys); depth < len(d.keys) {
		for from, to := d.keys[depth].rangeOf(node); from < to; from++ {
			if err := d.addNode(node, append(keys, d.keys[depth].at(from))); err != nil {
				return err
			}
		}
		return nil
	}
	d.text = d.text[:0]
	for _, v := range keys {
		at := len(d.text)
		d.text = types.AppendCanonical(append(d.text, byte(v.Type()), 0, 0, 0, 0), v)
		binary.BigEndian.PutUint32(d.text[at+1:], uint32(len(d.text)-at))
	}
	b := d.byKeys[string(d.text)]
	if b == nil {
		b = d.newGroup(slices.Clone(keys))
		d.byKeys[string(d.text)] = b
		d.bytes += len(d.text)
	}
	return d.add(b, node)
}

// addByOnlyKey is like addNode, but for a single key.
func (d *groupBuilder) addByOnlyKey(node uint32) error {
	for from, to := d.keys[0].rangeOf(node); from < to; from++ {
		key := d.keys[0].at(from)
		i, isNew := d.byKey.Number(key)
		if isNew {
			d.newGroup([]types.Value{key})
		}
		if err := d.add(d.list[i], node); err != nil {
			return err
		}
	}
	return nil
}

// newGroup creates a group.
func (d *groupBuilder) newGroup(keys []types.Value) *groupBucket {
	b := &groupBucket{keys: keys}
	for i, column := range d.columns {
		if column == nil {
			continue
		}
		if b.aggregates == nil {
			b.aggregates = make([]arith.Aggregate, len(d.columns))
		}
		b.aggregates[i].Op = d.level.Node.Children[i].Field.Agg
	}
	d.list = append(d.list, b)
	d.bytes += bucketBytes + task.ValueBytes*len(keys) + aggregateBytes*len(b.aggregates)
	return b
}

// add adds a graph node to a group, and its values to the aggregates. So the columns are read in order, which is much faster than reading
// them group by group.
func (d *groupBuilder) add(b *groupBucket, node uint32) error {
	b.size++
	for i, column := range d.columns {
		if column == nil {
			continue
		}
		for _, v := range column.Values[column.Offsets[node]:column.Offsets[node+1]] {
			b.aggregates[i].Add(v)
		}
	}
	d.bytes += memberBytes
	return d.reservePeriodically()
}

// reservePeriodically checks the context and periodically reserves the memory of the groups.
func (d *groupBuilder) reservePeriodically() error {
	if d.r.isCanceled() {
		return d.r.canceledError()
	}
	if d.steps++; d.steps%placesPerCheck != 0 {
		return nil
	}
	bytes := d.bytes
	d.bytes = 0
	return d.r.reserveMemory(bytes)
}

// compareKeys compares two values of a key. Values without an order, such as bools, are compared by their stored form.
func compareKeys(a, b types.Value) int {
	if a.Type() == types.UID && b.Type() == types.UID {
		return cmp.Compare(a.UID(), b.UID())
	}
	if c, err := types.Compare(a, b); err == nil {
		return c
	}
	if a.Type() != b.Type() {
		return cmp.Or(types.Order(a, b), cmp.Compare(a.Type(), b.Type()))
	}
	return slices.Compare(types.AppendBinary(nil, a), types.AppendBinary(nil, b))
}

// outputGroup returns the group as it appears in the response.
func (g *grouping) outputGroup(b *groupBucket) output.Group {
	out := output.Group{Members: make([]output.Member, 0, len(g.level.GroupBy)+len(g.level.Node.Children))}
	for i, k := range g.level.GroupBy {
		out.Members = append(out.Members, output.Member{Key: k.Key, Value: b.keys[i], Aliased: k.Aliased})
	}
	for i, c := range g.level.Node.Children {
		if v, ok := g.fieldValue(i, b); ok {
			out.Members = append(out.Members, output.Member{Key: c.Key, Value: v, Aliased: c.Aliased})
		}
	}
	return out
}

// fieldValue returns the value of field i of the body for a group.
func (g *grouping) fieldValue(i int, b *groupBucket) (types.Value, bool) {
	c := g.level.Node.Children[i]
	if c.Kind == dql.CountUIDField {
		return types.OfInt(int64(b.size)), true
	}
	if g.columns[i] == nil {
		return types.Value{}, false
	}
	return b.aggregates[i].Value()
}

// variable returns the variable that field i of the body defines. The groups must have a uid as their
// only key. The variable contains the value of each group at this uid.
func (g *grouping) variable(i int, buckets []*groupBucket) *Var {
	slices.SortFunc(buckets, func(a, b *groupBucket) int { return cmp.Compare(a.keys[0].UID(), b.keys[0].UID()) })
	v := &Var{Values: []types.Value{}}
	for _, b := range buckets {
		if x, ok := g.fieldValue(i, b); ok {
			v.UIDs = append(v.UIDs, graph.UID(b.keys[0].UID()))
			v.Values = append(v.Values, x)
		}
	}
	return v
}
