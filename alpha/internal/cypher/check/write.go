package check

import (
	"maps"
	"slices"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// writingClause checks a clause that changes the graph. followsWrite reports that the previous clause is one too.
func (c *checker) writingClause(clause syntax.Clause, followsWrite bool) {
	var scope []int
	if !followsWrite {
		scope = c.visibleSlots()
	}
	c.noteWrite(clause.Position())
	switch clause := clause.(type) {
	case *syntax.Create:
		clause.Scope = scope
		c.create(clause)
		c.created = append(c.created, clause.Defines...)
	case *syntax.Merge:
		clause.Scope = scope
		c.merge(clause)
	case *syntax.Set:
		c.changes(clause.Changes)
		mayBeDeleted := slices.ContainsFunc(clause.Changes, func(x *syntax.Change) bool { return !slices.Contains(c.created, x.Target.Slot) })
		clause.Scope, c.DeletesLate = scope, c.DeletesLate || c.writes > 2 && mayBeDeleted // after a deletion and a creation
	case *syntax.Delete:
		clause.Scope, c.DeletesLate = scope, c.DeletesLate || c.writes > 1 || c.depth > 1
		c.created = nil
		for _, e := range clause.Targets {
			c.expect(e, value.Entities|value.Paths)
		}
	case *syntax.Foreach:
		clause.Scope = scope
		c.foreach(clause)
	}
}

// visibleSlots returns the slots of all variables in the scope. The result is not nil.
func (c *checker) visibleSlots() []int {
	return slices.AppendSeq([]int{}, maps.Values(c.scope.flattened().slots))
}

func (c *checker) noteWrite(pos int) {
	c.writes++
	c.Writes = true
	if len(c.subqueries) > 0 {
		c.failAt(pos, "EXISTS, COUNT and COLLECT cannot change the graph: use CALL { … }")
	}
}

func (c *checker) create(clause *syntax.Create) {
	define := func(e *syntax.Element, kinds value.Kinds) {
		c.labels(e.Labels)
		c.expect(e.Properties, value.Maps)
		c.define(e.Variable, typeOf(kinds))
		c.noteLabels(e)
		clause.Defines = append(clause.Defines, e.Variable.Slot)
	}
	for _, path := range clause.Paths {
		c.creatable(path, "CREATE")
		if c.err != nil {
			return
		}
		for _, n := range path.Nodes {
			if c.scope.find(n.Variable.Name) == 0 {
				define(&n.Element, value.Nodes)
			} else {
				c.boundNode(n, path)
				c.expect(n.Variable, value.Nodes)
			}
		}
		for _, link := range path.Links {
			if link.Direction == syntax.Either {
				c.failAt(link.Variable.Pos, "a new relationship needs one direction: write -[…]-> or <-[…]-")
			}
			define(&link.Element, value.Relationships)
		}
		if path.Variable != nil {
			c.define(path.Variable, typeOf(value.Paths))
		}
	}
}

// boundNode checks a node of CREATE or MERGE whose variable already exists.
func (c *checker) boundNode(n *syntax.Node, path *syntax.Path) {
	if n.Labels != nil || n.Properties != nil || len(path.Links) == 0 {
		c.failAt(n.Variable.Pos, "the variable %s is already defined: choose another name for a new node, or change this one with SET",
			n.Variable)
	}
}

// creatable checks that a pattern describes exactly one graph.
func (c *checker) creatable(path *syntax.Path, keyword string) {
	if path.Selector != nil || path.Where != nil {
		c.failAt(path.Pos, "%s cannot have a selector or a condition: find the nodes with MATCH first", keyword)
	}
	check := func(e *syntax.Element) {
		if e.Where != nil {
			c.failAt(e.Where.Pos, "%s cannot have a condition: find the nodes with MATCH first", keyword)
		}
		c.plainLabels(e.Labels, e.Variable.Pos, keyword)
	}
	for _, n := range path.Nodes {
		check(&n.Element)
	}
	for _, link := range path.Links {
		switch {
		case link.Group != nil:
			c.failAt(link.Group.Path.Pos, "%s cannot have a relationship of variable length", keyword)
		case link.Labels == nil || link.Labels.Op != syntax.LabelName && link.Labels.Op != syntax.LabelAllOf:
			c.failAt(link.Variable.Pos, "a relationship in %s needs exactly one type, as in -[:KNOWS]->", keyword)
		default:
			check(&link.Element)
		}
	}
}

// plainLabels checks that a label expression, which may be nil, only lists labels.
func (c *checker) plainLabels(l *syntax.Labels, pos int, keyword string) {
	switch {
	case l == nil, l.Op == syntax.LabelName, l.Op == syntax.LabelAllOf:
	case l.Op == syntax.LabelAnd:
		for _, arg := range l.Args {
			c.plainLabels(arg, pos, keyword)
		}
	default:
		c.failAt(pos, "%s takes only a list of labels, such as :A:B, without |, !, %% or $any", keyword)
	}
}

// noteLabels records the labels that a pattern gives its variable.
func (c *checker) noteLabels(e *syntax.Element) {
	if e.Labels != nil {
		slot := &c.Slots[e.Variable.Slot]
		slot.Labels = e.Labels.AppendRequired(slot.Labels)
	}
}

func (c *checker) merge(m *syntax.Merge) {
	path, seen := m.Match.Paths[0], map[string]bool{}
	c.creatable(path, "MERGE")
	if c.err != nil {
		return
	}
	for _, n := range path.Nodes {
		if name := n.Variable.Name; name != "" && (seen[name] || c.scope.find(name) != 0) {
			c.boundNode(n, path)
		}
		seen[n.Variable.Name] = true
	}
	for _, link := range path.Links {
		if c.scope.find(link.Variable.Name) != 0 {
			c.failAt(link.Variable.Pos, "the variable %s is already defined: choose another name", link.Variable)
		}
	}
	c.match(m.Match)
	if c.err != nil {
		return
	}
	for _, slot := range m.Match.Defines {
		c.Slots[slot].Uses++
	}
	for _, e := range path.Inputs() {
		if slices.ContainsFunc(e.Slots(), func(slot int) bool { return slices.Contains(m.Match.Defines, slot) }) {
			c.failAt(e.Pos, "the pattern of MERGE cannot use its own variables in a value: divide it into several MERGE clauses")
		}
	}
	c.changes(m.OnCreate)
	c.changes(m.OnMatch)
}

func (c *checker) changes(list []*syntax.Change) {
	for _, change := range list {
		switch change.Op {
		case syntax.SetProperty:
			c.expect(change.Target, value.Entities)
			c.expect(change.Key, value.Strings)
			c.expect(change.Value, value.Any)
		case syntax.ReplaceProperties, syntax.AddProperties:
			c.expect(change.Target, value.Entities)
			c.expect(change.Value, value.Maps|value.Entities)
		default:
			c.expect(change.Target, value.Nodes)
			c.plainLabels(change.Labels, change.Target.Pos, "SET or REMOVE")
			c.labels(change.Labels)
		}
		if change.Op == syntax.AddLabels {
			c.noteLabels(&syntax.Element{Variable: change.Target, Labels: change.Labels})
		}
		change.TargetLabels = c.Slots[change.Target.Slot].Labels
	}
}

func (c *checker) foreach(f *syntax.Foreach) {
	element, outer := elementOf(c.expr(f.List)), c.scope
	c.query(f.Query, inCall, func([]syntax.Clause) *scope {
		inner := &scope{outer: outer}
		c.allocate(f.Variable, element)
		inner.add(f.Variable.Name, f.Variable.Slot)
		return inner
	})
}

// transactions checks IN TRANSACTIONS after its subquery. earlierWrites is the number of writing clauses before the subquery.
func (c *checker) transactions(s *syntax.Subquery, earlierWrites int) {
	t := s.Transactions
	switch {
	case c.depth > 1 || len(c.subqueries) > 0 || c.isUnion:
		c.failAt(s.Position(), "IN TRANSACTIONS cannot be inside of another subquery or a UNION")
	case earlierWrites > c.committedWrites:
		c.failAt(s.Position(), "IN TRANSACTIONS cannot follow a clause that writes: move that clause into a statement of its own")
	case t.Status != nil && t.OnError == syntax.Fail:
		c.fail(status.At(t.Status.Pos, status.Syntax, "REPORT STATUS needs ON ERROR CONTINUE or ON ERROR BREAK"))
	}
	c.committedWrites, c.Writes = c.writes, true
	c.rowCount(t.Rows, "OF … ROWS")
	if t.Status != nil {
		c.define(t.Status, typeOf(value.Maps))
	}
	t.ScopeAfter = c.visibleSlots()
}
