package plan

import (
	"slices"

	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// selection is a path with a selector. In the pattern around it, it is one edge between its first and its last node.
type selection struct {
	path *syntax.Path
	// defines are the slots inside of the path, including its name.
	defines []int
	// conditions must hold for a path before it can be selected, in addition to the conditions in the path.
	conditions []*syntax.Expr
	// isSearched reports that a breadth-first search finds the selected paths. The edge then has the group of the path.
	isSearched bool
}

// addSelection adds a path with a selector. It returns the conditions of the path that apply afterwards, and the rest of where.
func (t *pattern) addSelection(path *syntax.Path, where []*syntax.Expr) (conditions, rest []*syntax.Expr) {
	first, last := path.Nodes[0], path.Nodes[len(path.Nodes)-1]
	s := &selection{path: path, defines: t.interior(path), conditions: conjuncts(nil, path.Where)}
	usesInterior := func(e *syntax.Expr) bool {
		return slices.ContainsFunc(e.Slots(), func(slot int) bool { return slices.Contains(s.defines, slot) })
	}
	conditions = conditionsOf(conditionsOf(nil, &first.Element, first.Labels), &last.Element, last.Labels)
	if path.Selector.IsFunction {
		conditions, where = append(conditions, where...), nil
	}
	for _, c := range conditions {
		if usesInterior(c) {
			s.conditions = append(s.conditions, c)
		}
	}
	conditions = slices.DeleteFunc(conditions, usesInterior)
	if path.Selector.IsFunction { // the caller must offer them to the other paths
		conditions, where = nil, conditions
	}
	e := t.newEdge(first, last)
	if len(path.Links) == 1 && path.Links[0].Group != nil && len(path.Links[0].Group.Path.Links) == 1 && t.applies(BreadthFirst) {
		conditions = append(conditions, t.trySearch(e, s)...)
	}
	e.selection = s
	if !s.isSearched {
		for _, slot := range s.defines {
			t.sources[slot] = parts{}.with(e.bit)
		}
	}
	return conditions, where
}

// interior returns the new slots of a path, except for those of its first and last node.
func (t *pattern) interior(path *syntax.Path) (slots []int) {
	if path.Variable != nil {
		slots = append(slots, path.Variable.Slot)
	}
	for _, n := range path.Nodes {
		slots = append(slots, n.Variable.Slot)
	}
	for _, link := range path.Links {
		if link.Group == nil {
			slots = append(slots, link.Variable.Slot)
			continue
		}
		for _, list := range link.Group.Lists {
			slots = append(slots, list.Variable.Slot)
		}
	}
	first, last := path.Nodes[0].Variable.Slot, path.Nodes[len(path.Nodes)-1].Variable.Slot
	return distinct(slices.DeleteFunc(slots, func(slot int) bool { return slot == first || slot == last || !t.isNew(slot) }))
}

// trySearch prepares an edge for a breadth-first search of a path that is one group with one relationship. If the search cannot select
// the paths, it still shows for which rows there are none. trySearch returns the conditions that apply after the search.
func (t *pattern) trySearch(e *edge, s *selection) []*syntax.Expr {
	g := s.path.Links[0].Group
	e.group, e.relationships = &group{Group: g, max: g.Max}, append(e.relationships, t.relationshipsOf(g.Path.Links[0]))
	hasBoundList := slices.ContainsFunc(g.Lists, func(list *syntax.Item) bool { return !t.isNew(list.Variable.Slot) })
	covered := t.pushConditions(s.path, []*edge{e}, s.conditions)
	s.isSearched = covered == len(s.conditions) && g.Min <= 1 && s.path.Selector.Count == 1 && !hasBoundList
	if !s.isSearched {
		return nil
	}
	pushed := e.group
	e.relationships = nil
	t.setGroup(e, g)
	*e.group = *pushed
	if slot := t.slotIfUsed(s.path.Variable); slot != 0 {
		whole := &walk{needs: parts{}.with(e.bit), start: e.left.slot, edges: []*edge{e}, path: slot}
		t.walks, t.sources[slot], e.isWanted = append(t.walks, whole), whole.needs, true
	}
	return s.conditions
}

// selectPaths adds the steps for a path with a selector.
func (p *pipeline) selectPaths(e *edge, span exec.Span) {
	s, selector := e.selection, e.selection.path.Selector
	if s.isSearched {
		p.breadth(e, span, "Shortest", selector)
		return
	}
	if e.group != nil && (e.group.isSymmetric() || e.relationships[0].Direction != syntax.Either) {
		span.List = 0
		p.breadth(e, span, "Reach", nil)
	}
	var pathSlot int
	if s.path.Variable != nil {
		pathSlot = s.path.Variable.Slot
	} else {
		pathSlot = p.NewSlot("").Slot
	}
	t := p.newPattern(s.defines)
	conditions, whole := t.addPath(s.path, pathSlot)
	conditions = append(conditions, s.conditions...)
	t.pushConditions(s.path, whole.edges, conditions)
	if links := s.path.Links; selector.IsFunction && (links[0].Group == nil || links[0].Group.Min > 0) {
		conditions = append(conditions, syntax.NewExpr(syntax.NotEqual, s.path.Pos, p.Variable(span.From), p.Variable(span.To)))
	}
	inner := p.newPipeline(p.rows)
	inner.pattern(t, conditions, s.path.Pos)
	slots := append([]int{pathSlot}, slices.DeleteFunc(p.used(s.defines), func(slot int) bool { return slot == pathSlot })...)
	op := &exec.Select{Plan: inner.plan, Slots: slots, Count: selector.Count, CountsLengths: selector.CountsLengths, KeepsOrder: p.isOrdered}
	p.add(op, "EnumerateShortest", p.names(span.From, span.To)).Inner = []*exec.Plan{inner.plan}
}

// breadth adds a breadth-first search for a group with one relationship. selector is nil if only the last nodes matter.
func (p *pipeline) breadth(e *edge, span exec.Span, name string, selector *syntax.Selector) {
	g := e.group
	span.Min, span.Max = min(g.Min, 1), g.max
	op := &exec.Breadth{DependsOnRow: len(g.outerSlots()) > 0, IsUndirected: e.relationships[0].Direction == syntax.Either && g.isSymmetric()}
	if selector != nil {
		op.NeedsAllPaths, op.SkipsCycles = selector.CountsLengths, selector.IsFunction
		// If the search takes an undirected pattern for a directed one, only the enumeration shows whether a cycle is a trail.
		if op.NeedsAllPaths || e.relationships[0].Direction == syntax.Either && !op.IsUndirected {
			span.List = e.slot
		}
	}
	op.Span, op.Forward = span, p.body(g, span.IsBackwards, nil, span.List != 0)
	inner := []*exec.Plan{op.Forward.Plan}
	if span.IsInto {
		op.Backward = p.body(g, !span.IsBackwards, nil, span.List != 0)
		inner = append(inner, op.Backward.Plan)
	}
	if span.List != 0 && span.Min > 0 && !op.SkipsCycles {
		cycles, path := p.newPipeline(1), p.NewSlot("").Slot
		around := exec.Span{From: span.From, To: span.From, IsInto: true, List: span.List, IsBackwards: span.IsBackwards}
		repeat := p.repeat(g, around, nil)
		cycles.add(repeat, "Repeat", p.describeEdge(e, around)).Inner = []*exec.Plan{repeat.Body.Plan}
		cycles.walk(&walk{start: span.From, edges: []*edge{e}, path: path})
		op.Cycles = &exec.Select{Plan: cycles.plan, Slots: []int{path, span.List}, Count: 1, CountsLengths: op.NeedsAllPaths}
		inner = append(inner, cycles.plan)
	}
	p.add(op, name, p.describeEdge(e, span)).Inner = inner
}

// outerSlots returns the variables from outside that the conditions of a group use.
func (g *group) outerSlots() (slots []int) {
	for _, c := range innerConditions(slices.Clone(g.conditions), g.Path) {
		slots = append(slots, c.Slots()...)
	}
	return slices.DeleteFunc(slots, func(slot int) bool { return slices.Contains(g.Defines, slot) })
}

// isSymmetric reports whether the conditions of a group with one relationship stay the same if its two nodes are swapped.
func (g *group) isSymmetric() bool {
	left, right := g.Path.Nodes[0].Variable.Slot, g.Path.Nodes[1].Variable.Slot
	return !slices.ContainsFunc(innerConditions(nil, g.Path), func(c *syntax.Expr) bool {
		return slices.ContainsFunc(c.Slots(), func(slot int) bool { return slot == left || slot == right })
	})
}

// isReachability reports whether a breadth-first search finds exactly the last nodes of the paths of a group.
func (g *group) isReachability() bool {
	links := g.Path.Links
	return len(links) == 1 && g.Min <= 1 && (g.Min == 0 || links[0].Direction != syntax.Either || g.isSymmetric())
}

// pushConditions copies conditions on a whole path into the groups of its edges, so that they end a path early. The conditions must
// still be tested afterwards. It returns the number of those that then cannot reject a path with a relationship in a single group.
func (t *pattern) pushConditions(path *syntax.Path, edges []*edge, conditions []*syntax.Expr) (covered int) {
	if !t.applies(PathConditions) {
		return 0
	}
	isPath := func(e *syntax.Expr, function string) bool {
		return e.Op == syntax.Function && e.Name == function && path.Variable != nil && e.Args[0].Slot == path.Variable.Slot
	}
	for _, c := range conditions {
		isCovered := false
		for _, e := range edges {
			switch g := e.group; {
			case g == nil:
			case (c.Op == syntax.Less || c.Op == syntax.LessOrEqual) && isPath(c.Args[0], "length") && c.Args[1].Value.Kind() == value.Int:
				longest := min(max(c.Args[1].Value.Int(), 0), syntax.Unbounded)
				if c.Op == syntax.Less {
					longest = max(longest-1, 0)
				}
				g.max, isCovered = min(g.max, int(longest)/len(g.Path.Links)), true
			case c.Op == syntax.Quantifier && (c.Name == "all" || c.Name == "none") && t.testsOnlyElement(c):
				if elements := g.elementsFor(c.Args[0], isPath); elements != nil {
					inside := *c
					inside.Args = []*syntax.Expr{syntax.NewExpr(syntax.List, c.Pos, elements...), c.Args[1]}
					g.conditions, isCovered = append(g.conditions, &inside), true
				}
			}
		}
		if isCovered {
			covered++
		}
	}
	return covered
}

// testsOnlyElement reports whether the condition of a quantifier uses no variable of the pattern.
func (t *pattern) testsOnlyElement(quantifier *syntax.Expr) bool {
	return !slices.ContainsFunc(quantifier.Args[1].Slots(), t.isNew) && (!t.IsVolatile || !exec.IsVolatile(quantifier))
}

// elementsFor returns the variables of one repetition that are elements of a list, such as nodes(p), or nil.
func (g *group) elementsFor(list *syntax.Expr, isPath func(e *syntax.Expr, function string) bool) (elements []*syntax.Expr) {
	for _, link := range g.Path.Links {
		isOwnList := slices.ContainsFunc(g.Lists, func(item *syntax.Item) bool {
			return item.Expr.Slot == link.Variable.Slot && item.Variable.Slot == list.Slot
		})
		if isOwnList || isPath(list, "relationships") {
			elements = append(elements, link.Variable)
		}
	}
	for _, n := range g.Path.Nodes {
		if isPath(list, "nodes") {
			elements = append(elements, n.Variable)
		}
	}
	return elements
}
