package query

import (
	"slices"

	"dragg/dql"
	"dragg/graph/types"
	"dragg/query/arith"
	"dragg/query/plan"
)

// edgeValues computes variables for each edge of a level instead of each target. A variable of a facet has the sum of all edges to a
// target, also of those from other graph nodes. An aggregate of one graph node must cover only the facets of its own edges.
type edgeValues struct {
	run  *execution
	edge *level
	// columns contains the result of column for each variable, because formulas can use a variable several times.
	columns map[string]*valueColumn
}

// column returns the values of a variable for the elements of the rows. It returns nil unless the variable is a facet of the edges, or
// a formula at their targets that uses one.
func (e *edgeValues) column(name string) *valueColumn {
	c, isKnown := e.columns[name]
	if isKnown || len(e.edge.FacetVars) == 0 {
		return c
	}
	if i := slices.IndexFunc(e.edge.FacetVars, func(k dql.FacetKey) bool { return k.Var == name }); i >= 0 {
		c = e.build(func(element int) (types.Value, bool) {
			return facetOf(e.edge.rows.facets, element, e.edge.FacetVars[i].Key)
		})
	} else if i := slices.IndexFunc(e.edge.children, func(l *level) bool { return l.VarName == name }); i >= 0 {
		c = e.compute(e.edge.children[i])
	}
	if e.columns == nil {
		e.columns = map[string]*valueColumn{}
	}
	e.columns[name] = c
	return c
}

// compute is like column, for the variable of a field at the targets.
func (e *edgeValues) compute(field *level) *valueColumn {
	if field.Kind == dql.ValField {
		return e.column(field.Field.ValVar)
	}
	if field.Kind != dql.MathField {
		return nil
	}
	usesFacet := false
	plan.VisitVars(field.Field.Math, func(name string) { usesFacet = usesFacet || e.column(name) != nil })
	if !usesFacet {
		return nil
	}
	m := formula{run: e.run, columns: map[string]valueColumn{}}
	plan.VisitVars(field.Field.Math, func(name string) {
		if c := e.column(name); c != nil {
			m.columns[name] = *c
			return
		}
		m.columns[name] = e.operand(field, name)
	})
	expr := m.bind(field.Field.Math)
	return e.build(func(element int) (types.Value, bool) {
		x, state := m.eval(expr, element)
		return arith.Finite(x), state == constant || state == present
	})
}

// operand returns the values of a variable that uses no facet, for a formula at the targets. A variable from a level above has the value of
// the graph node at which the edge begins.
func (e *edgeValues) operand(field *level, name string) valueColumn {
	x := &e.edge.rows
	_, local := e.run.findVariable(field.block, name)
	for up := e.edge.edgeAbove(); up != nil && local != nil && !local.v.IsConstant; up = up.edgeAbove() {
		if up == local.level && e.edge.parent == e.edge.edgeAbove() {
			c, row := e.edge.mathOperand(e.run, name), 0
			return *e.build(func(element int) (types.Value, bool) {
				for int(x.offsets[row+1]) <= element {
					row++
				}
				return c.at(row)
			})
		}
	}
	c := field.mathOperand(e.run, name)
	if c.constant {
		return c
	}
	return *e.build(func(element int) (types.Value, bool) { return c.at(int(x.index[element])) })
}

func (e *edgeValues) build(valueAt func(element int) (types.Value, bool)) *valueColumn {
	n := len(e.edge.rows.targets)
	c := &valueColumn{values: make([]types.Value, n), exists: make([]bool, n)}
	for i := 0; i < n && !e.run.isCanceled(); i++ {
		c.values[i], c.exists[i] = valueAt(i)
	}
	return c
}
