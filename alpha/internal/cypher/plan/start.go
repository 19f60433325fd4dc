package plan

import (
	"cmp"
	"fmt"
	"slices"

	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
)

// start is a way to find a node without following an edge to it.
type start struct {
	node    *node
	op      exec.Operator
	name    string
	details func() string
	exprs   []*syntax.Expr // the expressions that it evaluates
	// covers is the condition that all its nodes satisfy, or nil.
	covers *condition
	// nodes is the estimated number of nodes for each row. cost is paid once, and rowCost for each row.
	nodes, cost, rowCost float64
}

func (p *pipeline) start(s *start) { p.add(s.op, s.name, s.details, s.exprs...) }

// The assumed sizes of what is not measured.
const (
	allNodes       = 10 * store.ManyNodes
	listElements   = 20
	rangeShare     = 0.2
	labelShare     = 0.75 // the nodes at the end of a relationship often all have the same label
	conditionShare = 0.5
)

// listSize estimates the length of a list.
func (p *planner) listSize(e *syntax.Expr) float64 {
	if size, ok := p.sizes[e.Slot]; ok {
		return size
	}
	if e.Op == syntax.List {
		return max(1, float64(len(e.Args)))
	}
	return listElements
}

// maxStarts is the number of ways to find a node that the search compares. A statement can have thousands of conditions.
const maxStarts = 12

// analyze sets the conditions of a pattern, the needs of its edges, and the ways to find each node.
func (t *pattern) analyze(exprs []*syntax.Expr) {
	for _, e := range exprs {
		t.conditions = append(t.conditions, &condition{expr: e, needs: t.needsOf(e), selectivity: conditionShare, cost: costOf(e)})
		if label, slot := labelIn(e); label != "" {
			known, ok := t.labels[slot]
			if !ok || known != label && t.estimator.LabelCount(label) < t.estimator.LabelCount(known) {
				t.labels[slot] = label
			}
			t.conditions[len(t.conditions)-1].selectivity = labelShare
		}
	}
	slices.SortStableFunc(t.conditions, func(a, b *condition) int { return cmp.Compare(a.cost, b.cost) })
	for _, e := range t.edges {
		var inner []*syntax.Expr
		if e.group != nil {
			inner = innerConditions(slices.Clone(e.group.conditions), e.group.Path)
		}
		if s := e.selection; s != nil && !s.isSearched {
			inner = innerConditions(append(inner, s.conditions...), s.path)
		}
		for _, c := range inner {
			for _, slot := range c.Slots() {
				if !t.sources[slot].has(e.bit) {
					e.needs = e.needs.union(t.sources[slot])
				}
			}
		}
	}
	for _, n := range t.nodes {
		if !t.applies(Seeks) {
			n.starts = nil
		} else if !t.bound.has(n.bit) {
			t.addScans(n)
			t.addSeeks(n)
			t.addRelationshipSeeks(n)
		}
		slices.SortStableFunc(n.starts, func(a, b *start) int { return cmp.Compare(a.cost+a.nodes, b.cost+b.nodes) })
		n.starts = append(n.starts[:min(len(n.starts), maxStarts)], &start{
			node: n, op: &exec.Scan{Slot: n.slot}, name: "AllNodes", details: t.names(n.slot), nodes: allNodes, cost: allNodes,
		})
	}
}

// costOf estimates the cost of a condition for one row.
func costOf(e *syntax.Expr) float64 {
	cost := 0.05
	e.Walk(func(part *syntax.Expr) bool {
		switch {
		case part.Query != nil:
			cost = 10
		case part.Op == syntax.Property || part.Op == syntax.HasLabels:
			cost = max(cost, 1)
		}
		return true
	})
	return cost
}

// labelIn returns the label and the slot in a condition such as n:Person, or "".
func labelIn(e *syntax.Expr) (label string, slot int) {
	if e.Op != syntax.HasLabels || e.Labels.Op != syntax.LabelName || e.Args[0].Op != syntax.Variable {
		return "", 0
	}
	return e.Labels.Name, e.Args[0].Slot
}

// addScans adds the starts that find all nodes with a label, or with a relationship.
func (t *pattern) addScans(n *node) {
	for _, c := range t.conditions {
		if c.expr.Op != syntax.HasLabels || c.expr.Args[0].Slot != n.slot || alternatives(c.expr.Labels) == nil {
			continue
		}
		s := &start{node: n, name: "LabelScan", details: c.expr.String, covers: c}
		labels := alternatives(c.expr.Labels)
		for _, label := range labels {
			s.nodes += t.labelCount(label)
		}
		s.op, s.cost = &exec.Scan{Slot: n.slot, Labels: labels}, s.nodes/20
		n.starts = append(n.starts, s)
	}
	for _, e := range t.edges {
		if e.left != n && e.right != n || e.selection != nil || e.group != nil && e.group.Min == 0 {
			continue
		}
		r := (&move{edge: e, isBackwards: e.left != n}).relationships(0)
		s := &start{node: n, op: &exec.Scan{Slot: n.slot, Relationships: &r}, name: "RelationshipScan"}
		s.details = func() string { return fmt.Sprintf("(%s)%s()", t.Variable(n.slot), describeRelationships("", &r)) }
		s.nodes, s.cost = t.estimator.NodesWith(&r)
		n.starts = append(n.starts, s)
	}
}

// comparison is a condition that compares a part of a node with an expression.
type comparison struct {
	by     exec.SeekBy
	key    string
	op     syntax.Op // with the node on the left
	value  *syntax.Expr
	isList bool
}

var mirrored = map[syntax.Op]syntax.Op{
	syntax.Equal: syntax.Equal, syntax.Less: syntax.Greater, syntax.LessOrEqual: syntax.GreaterOrEqual,
	syntax.Greater: syntax.Less, syntax.GreaterOrEqual: syntax.LessOrEqual,
}

// comparisonIn returns the comparison of a node that a condition is, and whether it is one.
func (t *pattern) comparisonIn(e *syntax.Expr, n *node) (comparison, bool) {
	try := func(part *syntax.Expr, op syntax.Op, other *syntax.Expr) (c comparison, ok bool) {
		c = comparison{op: op, value: other}
		switch {
		case part.Op == syntax.Variable && part.Slot == n.slot:
			c.by = exec.ByIdentity
		case len(part.Args) != 1 || part.Args[0].Slot != n.slot:
			return c, false
		case part.Op == syntax.Property:
			c.key = part.Name
		case part.Op == syntax.Function && part.Name == "id":
			c.by = exec.ByID
		case part.Op == syntax.Function && part.Name == "elementid":
			c.by = exec.ByElementID
		default:
			return c, false
		}
		return c, other == nil || !t.needsOf(other).has(n.bit)
	}
	opposite, isMirrored := mirrored[e.Op]
	switch {
	case isMirrored:
		if c, ok := try(e.Args[0], e.Op, e.Args[1]); ok {
			return c, true
		}
		return try(e.Args[1], opposite, e.Args[0])
	case e.Op == syntax.In:
		if c, ok := try(e.Args[0], syntax.Equal, e.Args[1]); ok {
			c.isList = true
			return c, true
		}
		c, ok := try(e.Args[1], syntax.Equal, e.Args[0])
		ok, c.by = ok && c.by == exec.ByProperty, exec.ByElement
		return c, ok
	case e.Op == syntax.StartsWith:
		return try(e.Args[0], e.Op, e.Args[1])
	case e.Op == syntax.Not && e.Args[0].Op == syntax.IsNull:
		return try(e.Args[0].Args[0], syntax.Not, nil)
	}
	return comparison{}, false
}

// impliedComparisons returns the equalities that follow from a condition such as n.id = 1 AND … OR n.id = 2 AND ….
func (t *pattern) impliedComparisons(e *syntax.Expr, n *node) (all []comparison) {
	for i, alternative := range e.Args {
		var own []comparison
		for _, part := range conjuncts(nil, alternative) {
			if c, ok := t.comparisonIn(part, n); ok && c.op == syntax.Equal && !c.isList {
				own = append(own, c)
			}
		}
		for _, c := range own {
			if i == 0 {
				all = append(all, comparison{by: c.by, key: c.key, op: c.op, value: syntax.NewExpr(syntax.List, e.Pos), isList: true})
			}
		}
		all = slices.DeleteFunc(all, func(implied comparison) bool {
			j := slices.IndexFunc(own, func(c comparison) bool { return c.by == implied.by && c.key == implied.key })
			if j >= 0 {
				implied.value.Args = append(implied.value.Args, own[j].value)
			}
			return j < 0
		})
	}
	return all
}

// addSeeks adds the starts that find a node by a comparison, and sets the selectivities of these conditions.
func (t *pattern) addSeeks(n *node) {
	ranges := map[string]*start{}
	for _, cond := range t.conditions {
		if !cond.needs.has(n.bit) {
			continue
		}
		switch c, ok := t.comparisonIn(cond.expr, n); {
		case cond.expr.Op == syntax.Or:
			for _, implied := range t.impliedComparisons(cond.expr, n) {
				n.starts = append(n.starts, t.seek(n, implied))
			}
		case ok && c.op == syntax.Equal:
			s := t.seek(n, c)
			s.covers, cond.selectivity = cond, min(cond.selectivity, s.nodes/t.population(n.slot))
			n.starts = append(n.starts, s)
		case ok && c.by == exec.ByProperty:
			t.addBound(n, c, ranges)
		}
	}
}

// addRelationshipSeeks adds the starts that find a node in the element id of its relationship. Object mappers save relationships by it.
func (t *pattern) addRelationshipSeeks(n *node) {
	for _, e := range t.edges {
		if e.left != n && e.right != n || e.group != nil || e.selection != nil {
			continue
		}
		by := exec.ByEnds
		switch (&move{edge: e, isBackwards: e.left != n}).relationships(0).Direction {
		case syntax.Outgoing:
			by = exec.ByStart
		case syntax.Incoming:
			continue
		}
		for _, cond := range t.conditions {
			c, ok := t.comparisonIn(cond.expr, &node{slot: e.slot, bit: e.bit})
			if ok && c.by == exec.ByElementID && c.op == syntax.Equal && !c.isList && !t.needsOf(c.value).has(n.bit) {
				c.by = by
				s := t.seek(n, c)
				s.details, s.rowCost = cond.expr.String, 5
				n.starts = append(n.starts, s)
			}
		}
	}
}

// population estimates the number of nodes that a variable could be.
func (p *planner) population(slot int) float64 {
	if label, ok := p.labels[slot]; ok {
		return max(1, p.labelCount(label))
	}
	const withoutLabel = 10_000
	return withoutLabel
}

func (t *pattern) identityStart(n *node, list *syntax.Expr) *start {
	return t.seek(n, comparison{by: exec.ByIdentity, op: syntax.Equal, value: list, isList: true})
}

// seek returns the start for an equality.
func (t *pattern) seek(n *node, c comparison) *start {
	op := &exec.Seek{Slot: n.slot, By: c.by, Key: c.key, Value: c.value, IsList: c.isList}
	s := &start{node: n, op: op, name: "NodeByID", exprs: []*syntax.Expr{c.value}, nodes: 1, rowCost: 0.1}
	subject, operator := t.Variable(n.slot).String(), "="
	label := t.labelOf(n)
	if label != "" {
		op.Labels = []string{label}
	}
	if c.by == exec.ByID || c.by == exec.ByElementID {
		s.rowCost = 5
	}
	if c.by == exec.ByProperty || c.by == exec.ByElement {
		s.name, s.rowCost, subject = "IndexSeek", 2, subject+"."+c.key
		if property, ok := t.estimator.Property(c.key); ok {
			s.nodes = t.estimator.NodesPerValue(label, property)
			if !property.HasIndexForEquality() {
				s.name, s.cost = "PropertyScan", t.estimator.HolderCount(property.Predicate)
			}
			if s.cost > 0 && label != "" {
				s.cost = t.population(n.slot) / 2
			}
		}
	}
	if c.isList {
		s.nodes, s.rowCost, operator = s.nodes*t.listSize(c.value), s.rowCost*t.listSize(c.value), "IN"
	} else if c.by == exec.ByElement {
		operator = "contains"
	}
	s.details = func() string { return subject + " " + operator + " " + c.value.String() }
	return s
}

// labelOf returns the rarest label that the conditions of this pattern require of a node, or "".
func (t *pattern) labelOf(n *node) string {
	if slices.ContainsFunc(t.conditions, func(c *condition) bool {
		label, slot := labelIn(c.expr)
		return slot == n.slot && label == t.labels[slot]
	}) {
		return t.labels[n.slot]
	}
	return ""
}

// addBound adds a comparison to the start that searches a range of a property. ranges contains these starts by their keys.
func (t *pattern) addBound(n *node, c comparison, ranges map[string]*start) {
	property, ok := t.estimator.Property(c.key)
	s := ranges[c.key]
	if s == nil {
		op := &exec.RangeSeek{Slot: n.slot, Key: c.key}
		s = &start{node: n, op: op, name: "PropertyScan"}
		s.details = func() string { return fmt.Sprintf("%s.%s", t.Variable(n.slot), c.key) }
		if ok {
			s.nodes = t.estimator.HolderCount(property.Predicate)
		}
		s.cost, ranges[c.key], n.starts = s.nodes/4, s, append(n.starts, s)
	}
	op := s.op.(*exec.RangeSeek)
	if !ok || !property.HasIndexForOrder() || c.value == nil || t.needsOf(c.value) != (parts{}) || op.Prefix != nil {
		return
	}
	bound, share := &op.Upper, rangeShare
	switch c.op {
	case syntax.StartsWith:
		op.Lower, op.Upper, bound, share = nil, nil, &op.Prefix, rangeShare*rangeShare*rangeShare
	case syntax.Greater, syntax.GreaterOrEqual:
		bound = &op.Lower
	}
	if *bound == nil {
		*bound, s.exprs, s.name = c.value, append(s.exprs, c.value), "IndexRange"
		s.nodes = min(s.nodes, t.population(n.slot)*2) * share
		s.cost = s.nodes
	}
}
