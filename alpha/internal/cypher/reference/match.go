package reference

import (
	"slices"

	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// attempt is the part of a MATCH that has been matched so far. Attempts share their slices, and do not change their elements.
type attempt struct {
	row  row
	used []value.Value // the relationships of all paths
	path []value.Value // the nodes and relationships of the current path
	// conditions are tested at the end, because they may use variables that are further to the right.
	conditions []func(row) bool
}

func (a attempt) last() value.Value { return a.path[len(a.path)-1] }

func (a attempt) isValid() bool {
	return !slices.ContainsFunc(a.conditions, func(holds func(row) bool) bool { return !holds(a.row) })
}

func appended[T any](list []T, more ...T) []T { return append(slices.Clip(list), more...) }

// variablesOf returns the names of the variables in paths.
func variablesOf(paths ...*syntax.Path) (names []string) {
	for _, p := range paths {
		if p.Variable != nil {
			names = append(names, p.Variable.Name)
		}
		for _, n := range p.Nodes {
			names = append(names, n.Variable.Name)
		}
		for _, l := range p.Links {
			if l.Group != nil {
				names = append(names, variablesOf(l.Group.Path)...)
			} else {
				names = append(names, l.Variable.Name)
			}
		}
	}
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "" })
}

func (in *interpreter) match(c *syntax.Match, r row) (rows []row) {
	attempts := []attempt{{row: r}}
	for _, selects := range []bool{false, true} { // the condition of shortestPath may use the variables of all other paths
		for _, p := range c.Paths {
			if (p.Selector != nil) != selects {
				continue
			}
			var next []attempt
			for _, a := range attempts {
				next = append(next, in.selectPaths(p, c.Where, a)...)
			}
			attempts = next
		}
	}
	for _, a := range attempts {
		if a.isValid() && in.holds(c.Where, scope{row: a.row}) {
			rows = append(rows, a.row)
		}
	}
	return rows
}

// selectPaths returns the matches of a path that its selector keeps, or all of them if it has none.
func (in *interpreter) selectPaths(p *syntax.Path, where *syntax.Expr, before attempt) (selected []attempt) {
	if p.Selector != nil {
		before.used = nil
	}
	var all []attempt
	for _, n := range in.graph.Nodes {
		if slices.Contains(in.graph.deleted, n.UID()) {
			continue
		}
		before.path = []value.Value{n}
		in.walk(p, 0, before, func(a attempt) {
			if a, ok := in.bind(a, p.Variable, value.OfPath(a.path)); ok {
				all = append(all, a)
			}
		})
	}
	if p.Selector == nil {
		return all
	}
	all = slices.DeleteFunc(all, func(a attempt) bool {
		if !p.Selector.IsFunction {
			return !a.isValid()
		}
		g := p.Links[0].Group
		allowsCycles := g != nil && g.Min == 0
		return !a.isValid() || a.path[0] == a.last() && !allowsCycles || !in.holds(where, scope{row: a.row})
	})
	slices.SortStableFunc(all, func(a, b attempt) int { return len(a.path) - len(b.path) })
	for _, group := range groupsOf(all, func(a attempt) []value.Value { return []value.Value{a.path[0], a.last()} }) {
		count := 0
		for i, a := range group {
			if i == 0 || !p.Selector.CountsLengths || len(a.path) > len(group[i-1].path) {
				count++
			}
			if count <= p.Selector.Count {
				selected = append(selected, a)
			}
		}
	}
	return selected
}

// walk matches the i-th node of p with the last node of a, and then the rest of p.
func (in *interpreter) walk(p *syntax.Path, i int, a attempt, yield func(attempt)) {
	a, ok := in.matchElement(a, &p.Nodes[i].Element, a.last())
	next := func(a attempt) { in.walk(p, i+1, a, yield) }
	switch {
	case !ok || in.err != nil:
	case i == len(p.Links):
		yield(in.require(a, p.Where))
	case p.Links[i].Group != nil:
		in.repeat(p.Links[i].Group, a, nil, next)
	default:
		in.follow(p.Links[i], a, next)
	}
}

func (in *interpreter) follow(l *syntax.Link, before attempt, yield func(attempt)) {
	from := before.last().UID()
	for _, r := range in.graph.Relationships {
		start, end := r.Ends()
		leaves := start == from && l.Direction != syntax.Incoming || end == from && l.Direction != syntax.Outgoing
		if !leaves || slices.Contains(before.used, r) {
			continue
		}
		in.step()
		if a, ok := in.matchElement(before, &l.Element, r); ok {
			a.used, a.path = appended(a.used, r), appended(a.path, r, in.graph.node(start+end-from))
			yield(a)
		}
	}
}

// repeat ends a group after the repetitions so far, and also tries another one. rounds has the variables of each repetition.
func (in *interpreter) repeat(g *syntax.Group, before attempt, rounds []row, yield func(attempt)) {
	names := variablesOf(g.Path)
	ended, ok := before, len(rounds) >= g.Min
	for i := 0; ok && i < len(names); i++ {
		var list []value.Value
		for _, r := range rounds {
			list = append(list, r[names[i]])
		}
		ended, ok = in.bind(ended, &syntax.Expr{Name: names[i]}, value.OfList(list))
	}
	if ok {
		yield(ended)
	}
	if len(rounds) >= g.Max {
		return
	}
	inner := before
	inner.row, inner.conditions = merged(before.row), nil
	for _, name := range names {
		delete(inner.row, name)
	}
	in.walk(g.Path, 0, inner, func(round attempt) {
		a := round
		a.row, a.conditions = before.row, appended(before.conditions, func(final row) bool {
			return attempt{row: merged(final, round.row), conditions: round.conditions}.isValid()
		})
		in.repeat(g, a, appended(rounds, round.row), yield)
	})
}

// matchElement reports whether a node or relationship can match its pattern.
func (in *interpreter) matchElement(a attempt, e *syntax.Element, v value.Value) (_ attempt, ok bool) {
	if !in.hasLabels(v, e.Labels, scope{row: a.row}) {
		return a, false
	}
	if e.Properties != nil {
		a.conditions = appended(a.conditions, func(final row) bool {
			keys, wanted := in.eval(e.Properties, scope{row: final}).Entries()
			for i, key := range keys {
				if got, _ := v.Properties().Get(key); !value.Equal(got, wanted[i]).IsTrue() {
					return false
				}
			}
			return true
		})
	}
	return in.bind(in.require(a, e.Where), e.Variable, v)
}

// require adds a condition, which may be nil.
func (in *interpreter) require(a attempt, condition *syntax.Expr) attempt {
	if condition != nil {
		a.conditions = appended(a.conditions, func(final row) bool { return in.holds(condition, scope{row: final}) })
	}
	return a
}

// bind sets a variable, which may be nil or have no name. If it has a value already, bind reports whether this is v.
func (in *interpreter) bind(a attempt, variable *syntax.Expr, v value.Value) (_ attempt, ok bool) {
	if variable == nil || variable.Name == "" {
		return a, true
	}
	if old, isBound := a.row[variable.Name]; isBound {
		return a, value.Equal(old, v).IsTrue()
	}
	a.row = in.with(a.row, variable.Name, v)
	return a, true
}
