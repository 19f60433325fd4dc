package plan

import (
	"slices"

	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
)

// parts is a set of the nodes and edges of a pattern. Package check limits their number.
type parts [4]uint64

func (s parts) with(bit int) parts {
	s[bit/64] |= 1 << (bit % 64)
	return s
}

func (s parts) has(bit int) bool { return s[bit/64]&(1<<(bit%64)) != 0 }

func (s parts) union(t parts) parts { return parts{s[0] | t[0], s[1] | t[1], s[2] | t[2], s[3] | t[3]} }

func (s parts) contains(t parts) bool { return s.union(t) == s }

// pattern is a MATCH, or the inside of a group or selector, as a graph with conditions.
type pattern struct {
	*planner
	defines []int // the slots that the pattern sets; its other variables are bound before
	// others are slots with relationships that all its relationships must differ from.
	others []int
	// wanted are slots that it must set even if no expression uses them.
	wanted []int
	// ignoresDuplicates reports that it does not matter how often it produces a row.
	ignoresDuplicates bool

	nodes      []*node
	edges      []*edge
	walks      []*walk
	conditions []*condition
	bits       int
	// sources contains the parts that must be bound before each slot that the pattern sets has its value.
	sources map[int]parts
	bound   parts // the nodes that are bound before
}

type node struct {
	bit, slot int
	starts    []*start // the ways to find it without an edge
}

// edge connects two nodes by a relationship, a group, or a whole path with a selector.
type edge struct {
	bit         int
	left, right *node
	// slot receives the relationship, or the list of the relationships of a group.
	slot int
	// relationships describes the only relationship, or each one in a group, as seen from the left.
	relationships []store.Relationships
	group         *group
	selection     *selection
	needs         parts // the parts that its inner conditions use
	isWanted      bool  // slot is needed although no expression may use it
}

// group is a syntax.Group with further conditions.
type group struct {
	*syntax.Group
	max        int
	conditions []*syntax.Expr
}

// walk builds a path or the lists of a group when all its parts are bound.
type walk struct {
	needs parts
	start int
	edges []*edge
	path  int    // 0 for the lists of a group
	group *group // nil for a path
}

type condition struct {
	expr  *syntax.Expr
	needs parts
	// selectivity is the estimated share of the rows that pass, and cost the cost for each row.
	selectivity, cost float64
}

func (p *planner) newPattern(defines []int) *pattern {
	return &pattern{planner: p, defines: defines, sources: map[int]parts{}}
}

// conjuncts appends the conditions that must all be true for e to be true. e may be nil.
func conjuncts(list []*syntax.Expr, e *syntax.Expr) []*syntax.Expr {
	switch {
	case e == nil:
	case e.Op == syntax.And:
		for _, arg := range e.Args {
			list = conjuncts(list, arg)
		}
	case e.Op == syntax.HasLabels && e.Labels.Op == syntax.LabelAnd && e.Args[0].Op == syntax.Variable:
		for _, l := range e.Labels.Args {
			list = conjuncts(list, hasLabels(e.Args[0], l))
		}
	default:
		list = append(list, e)
	}
	return list
}

func hasLabels(v *syntax.Expr, l *syntax.Labels) *syntax.Expr {
	e := syntax.NewExpr(syntax.HasLabels, v.Pos, v)
	e.Labels = l
	return e
}

func call(name string, args ...*syntax.Expr) *syntax.Expr {
	e := syntax.NewExpr(syntax.Function, args[0].Pos, args...)
	e.Name, e.Binding = name, function.Lookup(name)
	return e
}

// conditionsOf appends the conditions in the pattern of a node or relationship. labels is the part of its labels that must be tested.
func conditionsOf(list []*syntax.Expr, e *syntax.Element, labels *syntax.Labels) []*syntax.Expr {
	if labels != nil {
		list = conjuncts(list, hasLabels(e.Variable, labels))
	}
	for i := 0; e.Properties != nil && i < len(e.Properties.Keys); i++ {
		wanted := e.Properties.Args[i]
		property := syntax.NewExpr(syntax.Property, wanted.Pos, e.Variable)
		property.Name = e.Properties.Keys[i]
		list = append(list, syntax.NewExpr(syntax.Equal, wanted.Pos, property, wanted))
	}
	return conjuncts(list, e.Where)
}

// alternatives returns the names in a label expression such as A or A|B, and nil for other expressions.
func alternatives(l *syntax.Labels) (names []string) {
	switch {
	case l == nil:
	case l.Op == syntax.LabelName:
		return []string{l.Name}
	case l.Op == syntax.LabelOr:
		for _, arg := range l.Args {
			more := alternatives(arg)
			if more == nil {
				return nil
			}
			names = append(names, more...)
		}
		slices.Sort(names)
	}
	return slices.Compact(names)
}

// linkConditions appends the conditions of a relationship that its types do not cover.
func linkConditions(list []*syntax.Expr, link *syntax.Link) []*syntax.Expr {
	if alternatives(link.Labels) != nil {
		return conditionsOf(list, &link.Element, nil)
	}
	return conditionsOf(list, &link.Element, link.Labels)
}

// innerConditions appends the conditions in a path, also inside of its groups.
func innerConditions(list []*syntax.Expr, path *syntax.Path) []*syntax.Expr {
	for _, n := range path.Nodes {
		list = conditionsOf(list, &n.Element, n.Labels)
	}
	for _, link := range path.Links {
		if link.Group != nil {
			list = innerConditions(list, link.Group.Path)
		} else {
			list = linkConditions(list, link)
		}
	}
	return conjuncts(list, path.Where)
}

func (t *pattern) newBit() int {
	t.bits++
	return t.bits - 1
}

func (t *pattern) isNew(slot int) bool { return slices.Contains(t.defines, slot) }

// nodeFor returns the node for a variable, which may occur several times.
func (t *pattern) nodeFor(slot int) *node {
	if i := slices.IndexFunc(t.nodes, func(n *node) bool { return n.slot == slot }); i >= 0 {
		return t.nodes[i]
	}
	n := &node{bit: t.newBit(), slot: slot}
	t.nodes = append(t.nodes, n)
	if t.isNew(slot) {
		t.sources[slot] = parts{}.with(n.bit)
	} else {
		t.bound = t.bound.with(n.bit)
	}
	return n
}

// addPath adds the parts of a path, ignoring its selector, and returns its conditions and its walk. pathSlot receives the path, or is 0.
func (t *pattern) addPath(path *syntax.Path, pathSlot int) (conditions []*syntax.Expr, whole *walk) {
	whole = &walk{start: path.Nodes[0].Variable.Slot, path: pathSlot}
	for _, n := range path.Nodes {
		whole.needs = whole.needs.with(t.nodeFor(n.Variable.Slot).bit)
		conditions = conditionsOf(conditions, &n.Element, n.Labels)
	}
	for i, link := range path.Links {
		e := t.newEdge(path.Nodes[i], path.Nodes[i+1])
		if link.Group != nil {
			conditions = append(conditions, t.setGroup(e, link.Group)...)
		} else {
			conditions = append(linkConditions(conditions, link), t.setRelationship(e, link)...)
		}
		e.isWanted = e.isWanted || pathSlot != 0
		whole.edges, whole.needs = append(whole.edges, e), whole.needs.with(e.bit)
	}
	if pathSlot != 0 {
		t.walks, t.sources[pathSlot] = append(t.walks, whole), whole.needs
	}
	if first := path.Nodes[0].Variable; len(path.Links) == 0 && !t.isNew(first.Slot) { // no expansion drops the rows with null
		conditions = append(conditions, syntax.NewExpr(syntax.Not, first.Pos, syntax.NewExpr(syntax.IsNull, first.Pos, call("id", first))))
	}
	return conjuncts(conditions, path.Where), whole
}

func (t *pattern) newEdge(left, right *syntax.Node) *edge {
	e := &edge{left: t.nodeFor(left.Variable.Slot), right: t.nodeFor(right.Variable.Slot), bit: t.newBit()}
	t.edges = append(t.edges, e)
	return e
}

func (t *pattern) relationshipsOf(link *syntax.Link) store.Relationships {
	r := store.Relationships{Types: alternatives(link.Labels), Direction: link.Direction}
	r.WithProperties = t.Slots[link.Variable.Slot].HasPropertyReads
	for _, name := range r.Types {
		if !slices.Contains(t.result.Types, name) {
			t.result.Types = append(t.result.Types, name)
		}
	}
	return r
}

// setRelationship makes an edge a single relationship, and returns the condition for a variable that is already bound.
func (t *pattern) setRelationship(e *edge, link *syntax.Link) []*syntax.Expr {
	v := link.Variable
	e.relationships, e.isWanted = []store.Relationships{t.relationshipsOf(link)}, link.Labels != nil && alternatives(link.Labels) == nil
	if !t.isNew(v.Slot) {
		ends := syntax.NewExpr(syntax.List, v.Pos, call("startnode", v), call("endnode", v))
		for _, n := range []*node{e.left, e.right} {
			n.starts = append(n.starts, t.identityStart(n, ends))
		}
	}
	return t.bindSlot(e, v)
}

// bindSlot makes a variable the slot of an edge. If the variable is already bound, the edge gets a new slot, which must equal it.
func (t *pattern) bindSlot(e *edge, v *syntax.Expr) (conditions []*syntax.Expr) {
	if !t.isNew(v.Slot) {
		own := t.NewSlot("")
		conditions, v = []*syntax.Expr{syntax.NewExpr(syntax.Equal, v.Pos, own, v)}, own
	}
	e.slot, t.sources[v.Slot] = v.Slot, parts{}.with(e.bit)
	return conditions
}

// setGroup makes an edge a group, and returns the condition for a list that is already bound.
func (t *pattern) setGroup(e *edge, g *syntax.Group) (conditions []*syntax.Expr) {
	e.group = &group{Group: g, max: g.Max}
	for _, link := range g.Path.Links {
		e.relationships = append(e.relationships, t.relationshipsOf(link))
	}
	lists := &walk{needs: parts{}.with(e.bit), start: e.left.slot, edges: []*edge{e}, group: e.group}
	needsWalk := false
	for _, list := range g.Lists {
		if len(g.Path.Links) == 1 && list.Expr.Slot == g.Path.Links[0].Variable.Slot { // all relationships
			conditions = t.bindSlot(e, list.Variable)
		} else if t.isUsed(list.Variable.Slot) {
			t.sources[list.Variable.Slot], needsWalk = lists.needs, true
		}
	}
	if needsWalk {
		t.walks, e.isWanted = append(t.walks, lists), true
	}
	if e.slot == 0 {
		e.slot = t.NewSlot("").Slot
		t.Slots[e.slot].Uses = 0
	}
	return conditions
}

// needsOf returns the parts that must be bound before some expressions can be evaluated.
func (t *pattern) needsOf(exprs ...*syntax.Expr) (needs parts) {
	for _, e := range exprs {
		for _, slot := range e.Slots() {
			needs = needs.union(t.sources[slot])
		}
		if t.IsVolatile && exec.IsVolatile(e) { // it must be evaluated once for each complete match
			for bit := range t.bits {
				needs = needs.with(bit)
			}
		}
	}
	return needs
}

// overlaps reports whether two edges may match the same relationship.
func (e *edge) overlaps(other *edge) bool {
	if e.selection != nil || other.selection != nil {
		return false
	}
	for _, a := range e.relationships {
		for _, b := range other.relationships {
			if a.Types == nil || b.Types == nil || slices.ContainsFunc(a.Types, func(name string) bool { return slices.Contains(b.Types, name) }) {
				return true
			}
		}
	}
	return false
}
