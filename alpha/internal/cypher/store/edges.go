package store

import (
	"cmp"
	"errors"
	"slices"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/storedname"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

var allFacets = &task.Facets{All: true}

// Relationships selects the relationships of a node.
type Relationships struct {
	Types     []string // nil for all types
	Direction syntax.Direction
	// WithProperties requests the properties. The result may still lack them.
	WithProperties bool
}

// Adjacency contains the relationships of some nodes that have one type and direction. Those of the i-th node are
// [Offsets[i], Offsets[i+1]) of Targets and Facets. The targets of a node are in ascending order. The further relationships
// of a type have an Adjacency of their own, in which a target can occur several times.
type Adjacency struct {
	Type       string
	IsIncoming bool
	Offsets    []uint32
	Targets    []graph.UID
	Facets     [][]graph.Facet // nil if the properties were not read
	Further    []graph.UID     // the uids of further relationships, parallel to Targets; nil for first relationships
}

// side contains the first or the further relationships of a type, in one direction.
type side struct {
	*schema.Predicate
	typ         string // the name in Cypher
	isIncoming  bool   // the side consists of the reverse edges of the predicate
	needsScan   bool   // the tablet has no lists for it
	hasStandIns bool   // some edges may be no relationships
	otherEnd    string // for a companion, the facet with the other node
}

// appendSides appends the sides of a type.
func (g *Graph) appendSides(list []side, p *schema.Predicate, direction syntax.Direction) []side {
	typ, from := storedname.Name(p.Name.Name), g.companion(p, false)
	if direction != syntax.Incoming {
		list = append(list, side{Predicate: p, typ: typ, hasStandIns: from != nil})
		if from != nil {
			list = append(list, side{Predicate: from, typ: typ, otherEnd: schema.EndFacet})
		}
	}
	if direction != syntax.Outgoing {
		list = append(list, side{Predicate: p, typ: typ, hasStandIns: from != nil, isIncoming: true, needsScan: !g.hasReverse(p)})
		if to := g.companion(p, true); to != nil {
			list = append(list, side{Predicate: to, typ: typ, otherEnd: schema.StartFacet})
		}
	}
	return list
}

func (g *Graph) sides(r *Relationships) (list []side) {
	for _, p := range g.Types(r.Types) {
		list = g.appendSides(list, p, r.Direction)
	}
	return list
}

// Hints permit Edges to omit some relationships.
type Hints struct {
	// Among, unless it is empty, contains the other nodes of the relationships that are needed.
	Among uidset.Set
	// Comparisons are true for the relationships that are needed.
	Comparisons []Comparison
}

// Comparison compares a property of a relationship with a value.
type Comparison struct {
	Key   string
	Op    syntax.Op
	Value value.Value
}

var facetFunctions = map[syntax.Op]task.FuncName{
	syntax.Equal: task.Eq, syntax.Less: task.Lt, syntax.LessOrEqual: task.Le, syntax.Greater: task.Gt, syntax.GreaterOrEqual: task.Ge,
}

// facets returns the selection of all facets. Its filter has the comparisons for which the tablet finds at least the same edges.
func (h *Hints) facets() *task.Facets {
	const exactFloats = 1 << 53 // the tablet converts the argument to the type of each facet
	var leaves []*task.FacetFilter
	for _, c := range h.Comparisons {
		switch v := c.Value; {
		case v.Kind() == value.Int && v.Int() > -exactFloats && v.Int() < exactFloats, v.Kind() == value.String && !isUnsearchable(v.Str()):
			leaves = append(leaves, &task.FacetFilter{Func: facetFunctions[c.Op], Key: storedname.OfFacet(c.Key), Arg: v.Text()})
		}
	}
	if leaves == nil {
		return allFacets
	}
	return &task.Facets{All: true, Filter: &task.FacetFilter{Op: task.And, Children: leaves}}
}

// HasLists reports whether the tablets can return some relationships of a node without a scan.
func (g *Graph) HasLists(r *Relationships) bool {
	return !slices.ContainsFunc(g.sides(r), func(s side) bool { return s.needsScan })
}

// Neighbors returns the nodes at the other end of the relationships of some nodes. ok is false if they have more than limit, or if
// finding them needs a scan.
func (g *Graph) Neighbors(nodes []graph.UID, r *Relationships, limit int) (set uidset.Set, ok bool, err error) {
	var batch []task.Task
	sides := g.sides(r)
	for _, s := range sides {
		if s.needsScan {
			return set, false, nil
		}
		t := s.edgesTask(nodes, nil, uidset.Set{})
		t.Page.First = limit + 1
		batch = append(batch, t)
	}
	results, err := g.run(task.Limits{Edges: task.Quota{Limit: limit}, Bytes: g.Meter.limits().Bytes}, batch)
	if errors.Is(err, errNoReverse) || fault.ClassOf(err) == fault.Exhausted {
		return set, false, nil
	}
	var all []graph.UID
	for i := range results {
		if sides[i].otherEnd == "" {
			all = append(all, results[i].Targets...)
			continue
		}
		for _, facets := range results[i].Facets {
			all = append(all, schema.UIDInFacets(facets, sides[i].otherEnd))
		}
	}
	ok = len(all) <= limit // a runner for rules has its own limits
	return uidset.FromUnsorted(all), ok, err
}

// Edges returns the relationships of nodes, which must be ascending without duplicates. Without a direction, a relationship from a node
// to itself occurs twice.
func (g *Graph) Edges(nodes []graph.UID, r *Relationships, hints *Hints) ([]Adjacency, error) {
	sides := g.sides(r)
	if err := g.Meter.CheckSize(4 * len(sides) * len(nodes)); err != nil { // the offsets of the results, which no task limits
		return nil, err
	}
	if err := g.transpose(sides); err != nil {
		return nil, err
	}
	batch := make([]task.Task, 0, len(sides))
	var facets *task.Facets
	if r.WithProperties {
		facets = hints.facets()
	}
	for _, s := range sides {
		if !s.needsScan {
			batch = append(batch, s.edgesTask(nodes, facets, hints.Among))
		}
	}
	results, err := g.Run(batch...)
	if errors.Is(err, errNoReverse) {
		return g.Edges(nodes, r, hints)
	}
	if err != nil {
		return nil, err
	}
	list := make([]Adjacency, 0, len(sides))
	for _, s := range sides {
		a := Adjacency{Type: s.typ, IsIncoming: s.isIncoming}
		switch {
		case s.needsScan:
			a.Offsets, a.Targets = g.transposed[s.Name.Name].rows(nodes)
			err = g.Meter.Borrow(task.TargetBytes * len(a.Targets))
		case s.otherEnd != "":
			a, err = g.further(s, &results[0], r.WithProperties)
			results = results[1:]
		default:
			a.Offsets, a.Targets, a.Facets = results[0].Offsets, results[0].Targets, results[0].Facets
			results = results[1:]
		}
		if err != nil {
			return nil, err
		}
		if len(a.Targets) > 0 {
			list = append(list, a)
		}
	}
	return list, nil
}

// Degrees returns the number of relationships of each node, as Edges would return them.
func (g *Graph) Degrees(nodes []graph.UID, r *Relationships) ([]int64, error) {
	sides := g.sides(r)
	if err := g.transpose(sides); err != nil {
		return nil, err
	}
	degrees := make([]int64, len(nodes))
	var batch []task.Task
	for _, s := range sides {
		if !s.needsScan {
			t := task.Task{Kind: task.Counts, Predicate: s.Name, Reverse: s.isIncoming, Frontier: nodes}
			if s.hasStandIns {
				t.Facets = s.facets(nil)
			}
			batch = append(batch, t)
			continue
		}
		for i, u := range nodes {
			degrees[i] += int64(len(g.transposed[s.Name.Name].into(u)))
		}
	}
	if err := g.Meter.CheckSize(8 * len(batch) * len(nodes)); err != nil {
		return nil, err
	}
	results, err := g.Run(batch...)
	if errors.Is(err, errNoReverse) {
		return g.Degrees(nodes, r)
	}
	for i := range results {
		for n, count := range results[i].Counts {
			degrees[n] += count
		}
	}
	return degrees, err
}

// transposed contains all edges of a predicate without @reverse, by their ends.
type transposed struct{ edges []edge }

type edge struct{ start, end graph.UID }

// into returns the edges that lead to a node.
func (t *transposed) into(u graph.UID) []edge {
	first, _ := slices.BinarySearchFunc(t.edges, u, func(e edge, u graph.UID) int { return cmp.Compare(e.end, u) })
	end := first
	for end < len(t.edges) && t.edges[end].end == u {
		end++
	}
	return t.edges[first:end]
}

func (t *transposed) rows(nodes []graph.UID) (offsets []uint32, starts []graph.UID) {
	offsets = make([]uint32, 1, len(nodes)+1)
	for _, u := range nodes {
		for _, e := range t.into(u) {
			starts = append(starts, e.start)
		}
		offsets = append(offsets, uint32(len(starts)))
	}
	return offsets, starts
}

// transpose reads all edges of the sides that need a scan, once for each statement.
func (g *Graph) transpose(sides []side) error {
	var missing []side
	for _, s := range sides {
		if s.needsScan && g.transposed[s.Name.Name] == nil {
			missing = append(missing, s)
			g.notify(status.NoIndex, "the statement reads all relationships of the type %s to follow them backwards: "+
				"add @reverse to the predicate in the schema", s.Name.Name)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	lists := make([]transposed, len(missing))
	err := g.scanSides(missing, nil, func(i int, starts []graph.UID, res *task.Result) error {
		if err := cmp.Or(g.Meter.CountEdges(len(res.Targets)), g.Meter.Hold(task.TargetBytes*len(res.Targets))); err != nil {
			return err
		}
		for n, start := range starts {
			for _, end := range res.Targets[res.Offsets[n]:res.Offsets[n+1]] {
				lists[i].edges = append(lists[i].edges, edge{start, end})
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	if g.transposed == nil {
		g.transposed = map[string]*transposed{}
	}
	for i, p := range missing {
		slices.SortFunc(lists[i].edges, func(a, b edge) int { return cmp.Or(cmp.Compare(a.end, b.end), cmp.Compare(a.start, b.start)) })
		g.transposed[p.Name.Name] = &lists[i]
	}
	return nil
}

// scanNodes is the number of nodes whose edges a scan reads in one round, for all predicates together.
const scanNodes = 1 << 16

// EachEdges calls visit for all relationships of some types, in pieces. i is the index of the type. A start can occur in two pieces, and an
// end several times in a row. facets may be nil. The relationships do not count for the limit unless visit counts them, and visit must not
// keep borrowed memory.
func (g *Graph) EachEdges(
	list []*schema.Predicate, facets *task.Facets, visit func(i int, starts []graph.UID, res *task.Result) error,
) error {
	var sides []side
	var indexes []int
	for i, p := range list {
		for sides = g.appendSides(sides, p, syntax.Outgoing); len(indexes) < len(sides); {
			indexes = append(indexes, i)
		}
	}
	return g.scanSides(sides, facets, func(i int, starts []graph.UID, res *task.Result) error {
		if sides[i].otherEnd == "" {
			return visit(indexes[i], starts, res)
		}
		a, err := g.further(sides[i], res, facets != nil)
		if err != nil {
			return err
		}
		return visit(indexes[i], starts, &task.Result{Offsets: a.Offsets, Targets: a.Targets, Facets: a.Facets})
	})
}

// scanSides calls visit for the forward edges of the predicates of some sides, without stand-ins.
func (g *Graph) scanSides(list []side, facets *task.Facets, visit func(i int, starts []graph.UID, res *task.Result) error) error {
	mark := g.Meter.Mark()
	defer g.Meter.ReturnTo(mark)
	batch := make([]task.Task, len(list))
	for i, s := range list {
		batch[i] = hasTask(s.Predicate, false)
	}
	found, err := g.Run(batch...)
	if err != nil {
		return err
	}
	sets := make([]uidset.Set, len(list))
	for i := range found {
		sets[i] = found[i].Set
	}
	for after := make([]graph.UID, len(list)); ; {
		var indexes []int
		batch, room, mark := batch[:0], scanNodes, g.Meter.Mark()
		for i := 0; i < len(list) && room > 0; i++ {
			if starts := sets[i].AppendAfter(nil, after[i], room); len(starts) > 0 {
				batch = append(batch, task.Task{Kind: task.Edges, Predicate: list[i].Name, Frontier: starts, Facets: list[i].facets(facets)})
				indexes, after[i], room = append(indexes, i), starts[len(starts)-1], room-len(starts)
			}
		}
		results, err := g.run(task.Limits{Bytes: g.Meter.limits().Bytes}, batch)
		if err != nil || len(batch) == 0 {
			return err
		}
		for n, i := range indexes {
			if err := visit(i, batch[n].Frontier, &results[n]); err != nil {
				return err
			}
		}
		g.Meter.ReturnTo(mark)
	}
}

// hasTask returns the search for the nodes with a value in any language, or with an edge.
func hasTask(p *schema.Predicate, isIncoming bool) task.Task {
	t := task.Task{Kind: task.Match, Root: true, Predicate: p.Name, Reverse: isIncoming, Func: task.Func{Name: task.Has}}
	if p.Lang {
		t.Langs = []string{"."}
	}
	return t
}
