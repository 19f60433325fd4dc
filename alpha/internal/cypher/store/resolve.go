package store

import (
	"cmp"
	"slices"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/internal/storedname"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// Detail specifies what Resolve reads.
type Detail uint8

// The levels of detail.
const (
	NodeLabels             Detail = 1 << iota
	NodeProperties                // only together with NodeLabels
	RelationshipProperties        // read for the relationships that lack them
	// Nested also resolves the nodes and relationships inside of lists, maps and paths.
	Nested
	Everything = NodeLabels | NodeProperties | RelationshipProperties | Nested
)

// resolver reads the nodes and relationships in some values.
type resolver struct {
	*Graph
	detail Detail

	nodes    []graph.UID
	resolved []value.Value // parallel to nodes
	edges    map[edgeKind]*wantedEdges
}

// edgeKind stands for the first or the further relationships of a type.
type edgeKind struct {
	typ       string
	isFurther bool
}

// edgeOf returns the edge whose facets are the properties of a relationship.
func edgeOf(v value.Value) (kind edgeKind, start, target graph.UID) {
	start, end := v.Ends()
	return edgeKind{v.Type(), v.Further() != 0}, start, cmp.Or(v.Further(), end)
}

// wantedEdges contains the starts and the targets of the edges of one kind, and the result of reading them.
type wantedEdges struct {
	starts, ends []graph.UID
	result       *task.Result // nil if the predicate does not exist
	maps         PropertyMaps
}

// Resolve returns copies of some columns in which the nodes and relationships are resolved, or the columns themselves if they have none.
// It needs one round, which asks each predicate for the properties of all nodes.
func (g *Graph) Resolve(detail Detail, columns ...[]value.Value) ([][]value.Value, error) {
	r := resolver{Graph: g, detail: detail}
	bytes := 0
	for _, column := range columns {
		for i, v := range column {
			if i == 0 || v != column[i-1] {
				bytes += r.collect(v)
			}
			if err := g.ctx.Err(); err != nil {
				return nil, err
			}
		}
		bytes += value.Size * len(column)
	}
	if len(r.nodes)+len(r.edges) == 0 {
		return columns, nil
	}
	if err := g.Meter.Borrow(bytes); err != nil {
		return nil, err
	}
	if err := r.read(); err != nil {
		return nil, err
	}
	copies := make([][]value.Value, len(columns))
	for c, column := range columns {
		copies[c] = make([]value.Value, len(column))
		for i, v := range column {
			if i > 0 && v == column[i-1] {
				copies[c][i] = copies[c][i-1]
			} else {
				copies[c][i] = r.replace(v)
			}
		}
	}
	return copies, nil
}

// compactAfter is the number of collected nodes from which duplicates are removed early.
const compactAfter = 1 << 20

// collect adds the nodes and relationships in a value, and returns the size of its copy.
func (r *resolver) collect(v value.Value) (bytes int) {
	switch k := v.Kind(); {
	case k == value.Node && r.detail&NodeLabels != 0:
		r.nodes = appendUID(r.nodes, v.UID())
	case k == value.Relationship && r.detail&RelationshipProperties != 0 && v.Properties().IsNull():
		if r.edges == nil {
			r.edges = map[edgeKind]*wantedEdges{}
		}
		kind, start, end := edgeOf(v)
		w := r.edges[kind]
		if w == nil {
			w = &wantedEdges{}
			r.edges[kind] = w
		}
		w.starts, w.ends = appendUID(w.starts, start), appendUID(w.ends, end)
		return v.HeapBytes()
	case r.detail&Nested != 0 && v.Depth() > 0:
		for _, part := range partsOf(v) {
			bytes += value.Size + r.collect(part)
		}
	}
	return bytes
}

// appendUID appends to a list in which duplicates do not matter, and keeps them from filling the memory.
func appendUID(list []graph.UID, u graph.UID) []graph.UID {
	if len(list) >= compactAfter && len(list) == cap(list) {
		list = sorted(list)
		list = slices.Grow(list, len(list))
	}
	return append(list, u)
}

// sorted sorts uids in place, and removes duplicates.
func sorted(list []graph.UID) []graph.UID {
	slices.Sort(list)
	return slices.Compact(list)
}

func partsOf(v value.Value) []value.Value {
	if _, values := v.Entries(); values != nil {
		return values
	}
	return v.List()
}

func (r *resolver) read() error {
	r.nodes = sorted(r.nodes)
	var batch []task.Task
	var predicates []*schema.Predicate
	if len(r.nodes) > 0 && r.detail&NodeProperties != 0 {
		predicates = slices.DeleteFunc(slices.Clone(r.Predicates()), (*schema.Predicate).IsUID)
	}
	for _, p := range predicates {
		t := task.Task{Kind: task.Values, Predicate: p.Name, Frontier: r.nodes}
		if p.Lang {
			t.Langs = []string{"*"}
		}
		batch = append(batch, t)
	}
	hasLabels := false
	if len(r.nodes) > 0 {
		batch, hasLabels = r.readLabels(batch, r.nodes)
	}
	if err := r.Meter.CheckSize(4 * len(batch) * len(r.nodes)); err != nil { // the offsets of the results, which no task limits
		return err
	}
	firstEdges := len(batch)
	var wanted []*wantedEdges
	for kind, w := range r.edges {
		p := r.predicateOf(kind)
		if p == nil {
			continue
		}
		w.starts, wanted = sorted(w.starts), append(wanted, w)
		batch = append(batch, task.Task{
			Kind: task.Edges, Predicate: p.Name, Frontier: w.starts, Within: uidset.OfSlice(sorted(w.ends)), Facets: allFacets,
		})
	}
	results, err := r.run(task.Limits{Bytes: r.Meter.limits().Bytes}, batch) // the statement has already followed these edges
	if err != nil {
		return err
	}
	for i, w := range wanted {
		w.result = &results[firstEdges+i]
	}
	return r.buildNodes(predicates, results, hasLabels)
}

// predicateOf returns the predicate with the edges of a kind, or nil.
func (r *resolver) predicateOf(kind edgeKind) *schema.Predicate {
	list := r.Types([]string{kind.typ})
	switch {
	case len(list) == 0:
		return nil
	case kind.isFurther:
		return r.companion(list[0], false)
	}
	return list[0]
}

// buildNodes sets r.resolved. results has the values of each predicate, and then perhaps the labels.
func (r *resolver) buildNodes(predicates []*schema.Predicate, results []task.Result, hasLabels bool) error {
	for i, p := range predicates {
		if err := r.borrowFor(p, &results[i]); err != nil {
			return err
		}
	}
	r.resolved = make([]value.Value, len(r.nodes))
	for n, u := range r.nodes {
		var properties value.Value
		var keys []string
		var values []value.Value
		for i, p := range predicates {
			keys, values = appendProperties(keys, values, p, &results[i], n)
		}
		if r.detail&NodeProperties != 0 {
			properties = value.OfMap(keys, values)
		}
		var labels []string
		if hasLabels {
			labels = labelsIn(&results[len(predicates)], n)
		}
		r.resolved[n] = value.OfResolvedNode(u, labels, properties)
		if err := r.Meter.Borrow(2 * value.Size * (len(keys) + 2)); err != nil {
			return err
		}
	}
	return nil
}

// appendProperties appends the keys and values in the n-th row of a Values task.
func appendProperties(keys []string, values []value.Value, p *schema.Predicate, res *task.Result, n int) ([]string, []value.Value) {
	from, to := res.Offsets[n], res.Offsets[n+1]
	if p.List && from < to {
		return append(keys, storedname.Name(p.Name.Name)), append(values, listOf(res.Values[from:to]))
	}
	for i := from; i < to; i++ {
		key := storedname.Name(p.Name.Name)
		if res.Langs != nil && res.Langs[i] != "" {
			key += "@" + res.Langs[i]
		}
		keys, values = append(keys, key), append(values, valueOf(res.Values[i]))
	}
	return keys, values
}

// replace returns a value with the nodes and relationships that were read.
func (r *resolver) replace(v value.Value) value.Value {
	switch k := v.Kind(); {
	case k == value.Node && r.detail&NodeLabels != 0:
		i, _ := slices.BinarySearch(r.nodes, v.UID())
		return r.resolved[i]
	case k == value.Relationship && r.detail&RelationshipProperties != 0 && v.Properties().IsNull():
		kind, start, target := edgeOf(v)
		return v.WithProperties(r.edges[kind].propertiesOf(start, target))
	case r.detail&Nested == 0 || v.Depth() == 0:
		return v
	}
	parts := slices.Clone(partsOf(v))
	for i, part := range parts {
		parts[i] = r.replace(part)
	}
	switch keys, _ := v.Entries(); v.Kind() {
	case value.Map:
		return value.OfSortedMap(keys, parts)
	case value.Path:
		return value.OfPath(parts)
	}
	return value.OfList(parts)
}

func (w *wantedEdges) propertiesOf(start, end graph.UID) value.Value {
	if w.result == nil {
		return emptyMap
	}
	row, _ := slices.BinarySearch(w.starts, start)
	from, to := int(w.result.Offsets[row]), int(w.result.Offsets[row+1])
	if i, ok := slices.BinarySearch(w.result.Targets[from:to], end); ok && w.result.Facets != nil {
		return w.maps.Of(withoutEnd(w.result.Facets[from+i]))
	}
	return emptyMap
}
