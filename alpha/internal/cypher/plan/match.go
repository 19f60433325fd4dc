package plan

import (
	"fmt"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// match plans the pattern and the condition of a MATCH.
func (p *pipeline) match(m *syntax.Match, ignoresDuplicates bool) {
	t := p.newPattern(m.Defines)
	t.ignoresDuplicates = ignoresDuplicates
	var conditions []*syntax.Expr
	where := conjuncts(nil, m.Where)
	for _, path := range m.Paths {
		var own []*syntax.Expr
		if path.Selector != nil {
			own, where = t.addSelection(path, where)
		} else {
			var whole *walk
			own, whole = t.addPath(path, p.slotIfUsed(path.Variable))
			t.pushConditions(path, whole.edges, slices.Concat(own, where))
		}
		conditions = append(conditions, own...)
	}
	p.pattern(t, append(conditions, where...), m.Position())
}

// slotIfUsed returns the slot of a variable, or 0 if it is nil or its value is not needed.
func (p *planner) slotIfUsed(v *syntax.Expr) int {
	if v == nil || !p.isUsed(v.Slot) {
		return 0
	}
	return v.Slot
}

// pattern adds the steps that match a pattern with some conditions. pos is the position for errors.
func (p *pipeline) pattern(t *pattern, conditions []*syntax.Expr, pos int) {
	t.analyze(conditions)
	moves, ok := t.order(p.rows)
	if !ok {
		p.err = status.At(pos, status.Syntax, "the conditions inside of the pattern depend on each other: move one to WHERE")
		return
	}
	var done []*edge
	bound, walks, open := t.bound, t.walks, t.conditions
	for i, m := range append([]*move{nil}, moves...) {
		var expand *exec.Expand
		switch {
		case m == nil:
		case m.start != nil:
			p.rows, bound = m.rows, m.bound
			p.start(m.start)
			open = slices.DeleteFunc(open, func(c *condition) bool { return c == m.start.covers })
		default:
			p.rows, bound = m.rows, m.bound
			expand = p.follow(t, m, done)
			done = append(done, m.edge)
		}
		walks = slices.DeleteFunc(walks, func(w *walk) bool { return bound.contains(w.needs) && p.walk(w) })
		var due []*syntax.Expr
		open = slices.DeleteFunc(open, func(c *condition) bool {
			if bound.contains(c.needs) {
				due = append(due, c.expr)
			}
			return bound.contains(c.needs)
		})
		if m != nil {
			p.rows = m.filteredRows
		}
		if expand != nil && p.applies(Hints) {
			t.addHints(expand, m, moves[i:], due)
		}
		p.filter(due...)
	}
}

// addHints tells the operator of a move what the later moves and the conditions after it require.
func (t *pattern) addHints(op *exec.Expand, m *move, later []*move, conditions []*syntax.Expr) {
	for _, e := range conditions {
		c, ok := t.comparisonIn(e, &node{bit: m.edge.bit, slot: m.edge.slot})
		if _, isOrder := mirrored[c.op]; ok && isOrder && c.by == exec.ByProperty && !c.isList && c.value.Op < syntax.Variable {
			op.Comparisons = append(op.Comparisons, exec.Comparison{Key: c.key, Op: c.op, Value: c.value})
		}
	}
	if m.isInto || len(later) == 0 || !later[0].isInto || later[0].edge.group != nil || later[0].edge.selection != nil {
		return
	}
	_, reached := m.ends()
	closing := &move{edge: later[0].edge, isBackwards: later[0].edge.left == reached}
	if from, to := closing.ends(); to == reached && from != reached {
		op.Closing = &exec.Closing{Relationships: closing.relationships(0), From: from.slot}
	}
}

// follow adds the step for an edge, and returns its operator if that is an Expand. done contains the edges before it.
func (p *pipeline) follow(t *pattern, m *move, done []*edge) *exec.Expand {
	e, others := m.edge, slices.Clone(t.others)
	needsSlot, isAlone := e.isWanted || p.isUsed(e.slot) || slices.Contains(t.wanted, e.slot), len(others) == 0
	for _, other := range t.edges {
		switch {
		case other == e || !e.overlaps(other):
		case slices.Contains(done, other):
			others, isAlone = append(others, other.slot), false
		default:
			needsSlot, isAlone = true, false
		}
	}
	from, to := m.ends()
	span := exec.Span{From: from.slot, To: to.slot, IsInto: m.isInto, IsBackwards: m.isBackwards, KeepsOrder: p.isOrdered}
	if needsSlot {
		span.List = e.slot
	}
	switch {
	case e.selection != nil:
		p.selectPaths(e, span)
	case e.group != nil && t.ignoresDuplicates && isAlone && !needsSlot && p.applies(Reachability) && e.group.isReachability():
		p.breadth(e, span, "Reach", nil)
	case e.group != nil:
		op := p.repeat(e.group, span, others)
		p.add(op, "Repeat", p.describeEdge(e, span)).Inner = []*exec.Plan{op.Body.Plan}
	default:
		op := &exec.Expand{
			Relationships: m.relationships(0), From: from.slot, To: to.slot, Relationship: span.List, IsInto: m.isInto, Others: others,
		}
		name := "Expand"
		if m.isInto {
			name = "ExpandInto"
		}
		p.add(op, name, p.describeEdge(e, span))
		return op
	}
	return nil
}

// repeat returns the operator that enumerates the paths of a group.
func (p *pipeline) repeat(g *group, span exec.Span, others []int) *exec.Repeat {
	span.Min, span.Max = g.Min, g.max
	trail := p.NewSlot("").Slot
	body := p.body(g, span.IsBackwards, append(others, trail), true)
	body.Trail = trail
	return &exec.Repeat{Span: span, Body: body}
}

// bodyRows is the assumed number of paths that the body of a group extends together.
const bodyRows = 100

// body plans one repetition of a group. Its relationships must differ from those in the slots others.
func (p *planner) body(g *group, isBackwards bool, others []int, needsRelationships bool) exec.Body {
	nodes := g.Path.Nodes
	b := exec.Body{From: nodes[0].Variable.Slot, To: nodes[len(nodes)-1].Variable.Slot}
	for _, link := range g.Path.Links {
		b.Relationships = append(b.Relationships, link.Variable.Slot)
	}
	if isBackwards {
		b.From, b.To = b.To, b.From
		slices.Reverse(b.Relationships)
	}
	t := p.newPattern(slices.DeleteFunc(slices.Clone(g.Defines), func(slot int) bool { return slot == b.From }))
	t.others = others
	if needsRelationships || len(g.conditions) > 0 {
		t.wanted = b.Relationships
	}
	conditions, _ := t.addPath(g.Path, 0)
	line := p.newPipeline(bodyRows)
	line.pattern(t, append(conditions, g.conditions...), g.Path.Pos)
	b.Plan = line.plan
	return b
}

// walk adds the step for a walk, and returns true.
func (p *pipeline) walk(w *walk) bool {
	op, slots := &exec.Walk{Start: w.start, Path: w.path}, []int{w.path}
	for _, e := range w.edges {
		op.Links = append(op.Links, e.slot)
	}
	if g := w.group; g != nil {
		op.Width, slots = len(g.Path.Links), nil
		for _, list := range g.Lists {
			if slot := list.Variable.Slot; p.isUsed(slot) && slot != w.edges[0].slot {
				op.Lists, slots = append(op.Lists, exec.GroupList{Slot: slot, Index: indexIn(g.Path, list.Expr.Slot)}), append(slots, slot)
			}
		}
	}
	p.add(op, "BuildPath", p.names(slots...))
	return true
}

// indexIn returns the position of a variable in a path, counting nodes and relationships from 0.
func indexIn(path *syntax.Path, slot int) int {
	if i := slices.IndexFunc(path.Nodes, func(n *syntax.Node) bool { return n.Variable.Slot == slot }); i >= 0 {
		return 2 * i
	}
	return 2*slices.IndexFunc(path.Links, func(l *syntax.Link) bool { return l.Variable.Slot == slot }) + 1
}

// describeEdge returns the details of the step for an edge, with the node from which it starts on the left.
func (p *planner) describeEdge(e *edge, span exec.Span) func() string {
	return func() string {
		var hops []string
		for _, r := range e.relationships {
			if span.IsBackwards {
				r.Direction = r.Direction.Reversed()
			}
			hops = append(hops, describeRelationships(p.Slots[e.slot].Name, &r))
		}
		if span.IsBackwards {
			slices.Reverse(hops)
		}
		text := strings.Join(hops, "()")
		if g := e.group; g != nil && g.max == syntax.Unbounded {
			text += fmt.Sprintf("{%d,}", g.Min)
		} else if g != nil {
			text += fmt.Sprintf("{%d,%d}", g.Min, g.max)
		}
		return fmt.Sprintf("(%s)%s(%s)", p.Variable(span.From), text, p.Variable(span.To))
	}
}

func describeRelationships(name string, r *store.Relationships) string {
	if r.Types != nil {
		name += ":" + quoteNames(r.Types)
	}
	return fmt.Sprintf([...]string{syntax.Either: "-[%s]-", syntax.Outgoing: "-[%s]->", syntax.Incoming: "<-[%s]-"}[r.Direction], name)
}

func quoteNames(names []string) string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = value.QuoteName(name)
	}
	return strings.Join(quoted, "|")
}
