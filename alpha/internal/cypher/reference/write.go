package reference

import (
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// write executes a clause that changes the graph, for one row after the other.
func (in *interpreter) write(c syntax.Clause, t table, outer row) table {
	unchanged := func(apply func(row)) table {
		for _, r := range t.rows {
			apply(r)
		}
		return t
	}
	switch c := c.(type) {
	case *syntax.Create:
		return t.extend(variablesOf(c.Paths...), false, func(r row) []row { return []row{in.create(c.Paths, r)} })
	case *syntax.Merge:
		return t.extend(variablesOf(c.Match.Paths...), false, func(r row) []row { return in.merge(c, r) })
	case *syntax.Set:
		return unchanged(func(r row) { in.change(c.Changes, r) })
	case *syntax.Delete:
		return unchanged(func(r row) { in.delete(c, r) })
	case *syntax.Foreach:
		return unchanged(func(r row) {
			for _, v := range function.Elements(in.eval(c.List, scope{row: r})) {
				in.query(c.Query, table{t.names, []row{in.with(r, c.Variable.Name, v)}}, outer)
			}
		})
	}
	return t
}

// present returns a value with the present labels and properties of its nodes and relationships.
func (g *Graph) present(v value.Value) value.Value {
	if !g.isUpdated {
		return v
	}
	var parts []value.Value
	keys, values := v.Entries()
	for _, part := range slices.Concat(values, v.List()) {
		parts = append(parts, g.present(part))
	}
	switch v.Kind() {
	case value.Node:
		return g.node(v.UID())
	case value.Relationship:
		if i := g.indexOf(v); i >= 0 {
			return g.Relationships[i]
		}
	case value.List:
		return value.OfList(parts)
	case value.Path:
		return value.OfPath(parts)
	case value.Map:
		return value.OfSortedMap(keys, parts)
	}
	return v
}

func (g *Graph) indexOf(r value.Value) int {
	return slices.IndexFunc(g.Relationships, func(other value.Value) bool { return value.SameRelationship(other, r) })
}

func (in *interpreter) create(paths []*syntax.Path, r row) row {
	r = merged(r)
	define := func(variable *syntax.Expr, v value.Value) value.Value {
		if variable != nil && variable.Name != "" {
			r[variable.Name] = v
		}
		return v
	}
	for _, p := range paths {
		var elements []value.Value
		for i, n := range p.Nodes {
			node, exists := r[n.Variable.Name]
			if !exists {
				node = define(n.Variable, in.graph.AddNode(n.Labels.AppendRequired(nil), in.eval(n.Properties, scope{row: r})))
			}
			if i > 0 {
				link, start, end := p.Links[i-1], elements[len(elements)-1], node
				if link.Direction == syntax.Incoming {
					start, end = end, start
				}
				relationship := in.graph.AddRelationship(link.Labels.Name, start, end, in.eval(link.Properties, scope{row: r}))
				elements = append(elements, define(link.Variable, relationship))
			}
			elements = append(elements, node)
		}
		define(p.Variable, value.OfPath(elements))
	}
	return r
}

func (in *interpreter) merge(c *syntax.Merge, r row) []row {
	for _, e := range c.Match.Paths[0].Elements() {
		if _, values := in.eval(e.Properties, scope{row: r}).Entries(); slices.ContainsFunc(values, value.Value.IsNull) {
			in.fail(status.New(status.Semantic, "MERGE with null"))
		}
	}
	rows, changes := in.match(c.Match, r), c.OnMatch
	if len(rows) == 0 {
		rows, changes = []row{in.create(c.Match.Paths, r)}, c.OnCreate
	}
	for _, r := range rows {
		in.change(changes, r)
	}
	return rows
}

// change makes changes for a row. The values of consecutive properties of one variable are computed first.
func (in *interpreter) change(changes []*syntax.Change, r row) {
	for n := 0; len(changes) > 0; changes = changes[n:] {
		first, s := changes[0], scope{row: r}
		target := in.eval(first.Target, s)
		var names []string
		var values []value.Value
		for n = 0; n < len(changes) && changes[n].Op == syntax.SetProperty && syntax.Same(changes[n].Target, first.Target); n++ {
			names, values = append(names, in.eval(changes[n].Key, s).Str()), append(values, in.eval(changes[n].Value, s))
		}
		if n == 0 {
			n = 1
			names, values = function.PropertiesOf(in.eval(first.Value, s)).Entries()
		}
		if !target.IsNull() {
			in.graph.update(target, first, names, values)
		}
	}
}

// update makes a change, which sets some properties.
func (g *Graph) update(target value.Value, c *syntax.Change, keys []string, values []value.Value) {
	oldKeys, old := target.Properties().Entries()
	if c.Op != syntax.ReplaceProperties {
		keys, values = slices.Concat(oldKeys, keys), slices.Concat(old, values)
	}
	properties := withoutNulls(value.OfMap(keys, values))
	g.isUpdated = true
	if target.Kind() == value.Relationship {
		if i := g.indexOf(target); i >= 0 {
			g.Relationships[i] = target.WithProperties(properties)
		}
		return
	}
	named := c.Labels.AppendRequired(nil)
	labels := slices.DeleteFunc(slices.Clone(target.Labels()), func(label string) bool { return slices.Contains(named, label) })
	if c.Op == syntax.AddLabels {
		labels = slices.Sorted(slices.Values(append(labels, named...)))
	}
	g.Nodes[target.UID()-g.FirstUID] = value.OfResolvedNode(target.UID(), labels, properties)
}

func (in *interpreter) delete(c *syntax.Delete, r row) {
	g := in.graph
	for _, target := range in.evalAll(c.Targets, scope{row: r}) {
		for _, v := range append([]value.Value{target}, target.List()...) {
			if v.Kind() == value.Node {
				g.deleted = append(g.deleted, v.UID())
			}
			g.Relationships = slices.DeleteFunc(g.Relationships, func(other value.Value) bool {
				start, end := other.Ends()
				isDetached := c.Detaches && v.Kind() == value.Node && (start == v.UID() || end == v.UID())
				return isDetached || v.Kind() == value.Relationship && value.SameRelationship(v, other)
			})
		}
	}
}

// checkDeleted returns an error if a deleted node has a relationship.
func (g *Graph) checkDeleted() error {
	for _, r := range g.Relationships {
		if start, end := r.Ends(); slices.Contains(g.deleted, start) || slices.Contains(g.deleted, end) {
			return status.New(status.Constraint, "a deleted node has a relationship")
		}
	}
	return nil
}
