package reference

import (
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// projected is a row after WITH or RETURN.
type projected struct {
	columns row
	// visible is the scope of ORDER BY and WHERE. It also has the earlier variables.
	visible scope
}

func (in *interpreter) project(c *syntax.Projection, t table, outer row) (out table) {
	var items []*syntax.Item
	if c.HasStar {
		for _, name := range slices.Sorted(slices.Values(t.names)) {
			variable := &syntax.Expr{Op: syntax.Variable, Name: name}
			items = append(items, &syntax.Item{Expr: variable, Variable: variable})
		}
	}
	items = append(items, c.Items...)
	for _, item := range items {
		out.names = append(out.names, item.Variable.Name)
	}
	var rows []projected
	for _, s := range in.scopesOf(items, t.rows, outer) {
		columns := row{}
		for _, item := range items {
			columns[item.Variable.Name] = in.eval(item.Expr, s)
		}
		rows = append(rows, projected{columns, scope{merged(s.row, columns), s.group}})
	}
	if c.IsDistinct {
		rows = firstOfEach(rows, func(p projected) []value.Value { return p.columns.values(out.names) })
	}
	slices.SortStableFunc(rows, func(a, b projected) int { return in.compare(c.Order, a.visible, b.visible) })
	count := func(e *syntax.Expr) int { return int(min(max(in.eval(e, scope{}).Int(), 0), int64(len(rows)))) }
	rows = rows[count(c.Skip):]
	if c.Limit != nil {
		rows = rows[:count(c.Limit)]
	}
	for _, p := range rows {
		if in.holds(c.Where, p.visible) {
			out.rows = append(out.rows, merged(outer, p.columns))
		}
	}
	return out
}

func (in *interpreter) compare(keys []syntax.SortKey, a, b scope) int {
	for _, key := range keys {
		if c := value.Order(in.eval(key.Expr, a), in.eval(key.Expr, b)); c != 0 && key.IsDescending {
			return -c
		} else if c != 0 {
			return c
		}
	}
	return 0
}

// scopesOf returns a scope for each row, or for each group of rows if an item has an aggregate.
func (in *interpreter) scopesOf(items []*syntax.Item, rows []row, outer row) (scopes []scope) {
	var keys []*syntax.Expr
	for _, item := range items {
		if !hasAggregate(item.Expr) {
			keys = append(keys, item.Expr)
		}
	}
	switch {
	case len(keys) == len(items):
		for _, r := range rows {
			scopes = append(scopes, scope{row: r})
		}
	case len(keys) == 0:
		scopes = []scope{{outer, rows}}
	default:
		for _, group := range groupsOf(rows, func(r row) []value.Value { return in.evalAll(keys, scope{row: r}) }) {
			scopes = append(scopes, scope{group[0], group})
		}
	}
	return scopes
}

func hasAggregate(e *syntax.Expr) (found bool) {
	e.Walk(func(part *syntax.Expr) bool {
		found = found || part.Op == syntax.Function && function.LookupAggregate(part.Name) != nil
		return true
	})
	return found
}

func (in *interpreter) aggregate(f *function.Aggregate, call *syntax.Expr, group []row) value.Value {
	var inputs [][]value.Value
	for _, r := range group {
		// The further values stand for the * of count, and for the second argument.
		inputs = append(inputs, append(in.evalAll(call.Args, scope{row: r}), value.OfInt(1), value.OfInt(1)))
	}
	if call.Flag {
		inputs = firstOfEach(inputs, func(args []value.Value) []value.Value { return args[:1] })
	}
	var a function.Accumulator
	for _, args := range inputs {
		in.fail(f.Add(&a, args[0], args[1]))
	}
	return in.check(f.Finish(&a))
}

// groupsOf divides a list into the groups with equivalent keys, in the order of their first elements.
func groupsOf[T any](list []T, keyOf func(T) []value.Value) (groups [][]T) {
	var keys [][]value.Value
	for _, element := range list {
		key := keyOf(element)
		i := slices.IndexFunc(keys, func(other []value.Value) bool { return slices.EqualFunc(key, other, value.Equivalent) })
		if i < 0 {
			i, keys, groups = len(keys), append(keys, key), append(groups, nil)
		}
		groups[i] = append(groups[i], element)
	}
	return groups
}

func firstOfEach[T any](list []T, keyOf func(T) []value.Value) (firsts []T) {
	for _, group := range groupsOf(list, keyOf) {
		firsts = append(firsts, group[0])
	}
	return firsts
}
