package query

import (
	"fmt"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/arith"
)

// localVar is a value variable within the block that defines it.
type localVar struct {
	v *Var
	// level is the level whose frontier has the values; nil if there are several, as in @recurse.
	level *level
}

// define sets a value variable. If another level has already defined it, define adds the new values. A uid with two values
// keeps the first one, unless add combines them.
func (b *blockExecution) define(
	name string, l *level, v *Var, add func(a, b types.Value) (types.Value, error),
) error {
	have := b.locals[name]
	if b.locals == nil {
		b.locals = map[string]*localVar{}
	}
	if have == nil {
		b.locals[name] = &localVar{v: v, level: l}
		return nil
	}
	out := &Var{
		UIDs: merge(have.v.UIDs, v.UIDs), Constant: have.v.Constant, IsConstant: have.v.IsConstant || v.IsConstant,
		names: slices.Concat(have.v.names, v.names),
	}
	out.Values = make([]types.Value, len(out.UIDs))
	for i, u := range out.UIDs {
		x, inOld := have.v.at(u)
		y, inNew := v.at(u)
		switch {
		case inOld && inNew && add != nil:
			sum, err := add(x, y)
			if err != nil {
				return fmt.Errorf("variable %s: %w", name, err)
			}
			x = sum
		case !inOld:
			x = y
		}
		out.Values[i] = x
	}
	b.locals[name] = &localVar{v: out}
	return nil
}

// at returns the value of u, ignoring Constant.
func (v *Var) at(u graph.UID) (types.Value, bool) {
	if i, ok := slices.BinarySearch(v.UIDs, u); ok && v.Values != nil {
		return v.Values[i], true
	}
	return types.Value{}, false
}

// valueVariable defines the variable of a value or count field.
func (l *level) valueVariable() error {
	if l.VarName == "" {
		return nil
	}
	return l.parent.afterPruning(func() error {
		v, err := l.toVariable()
		if err != nil {
			return err
		}
		return l.block.define(l.VarName, l.parent, l.parent.keepRemaining(v), nil)
	})
}

// toVariable returns the values or counts of a field, by graph node.
func (l *level) toVariable() (*Var, error) {
	v := &Var{}
	src := l.parent.rows.uids
	if l.counts != nil {
		v.UIDs = src
		v.Values = make([]types.Value, len(l.counts))
		for i, n := range l.counts {
			v.Values[i] = types.OfInt(n)
		}
		return v, nil
	}
	offsets := l.values.offsets
	if len(l.values.values) == len(src) && !slices.ContainsFunc(offsets[1:], isNotSingle(offsets)) {
		v.UIDs, v.Values = src, l.values.values
		return v, nil
	}
	v.Values = []types.Value{}
	for i, u := range src {
		switch n := offsets[i+1] - offsets[i]; {
		case n > 1 && l.HasSeveralValues:
			v.names = append(v.names, l.values.values[offsets[i]:offsets[i+1]]...)
		case n > 1:
			return nil, fmt.Errorf("Value variables not supported for predicate with list type. Got: %s", l.Attr.Name)
		case n == 1:
			v.UIDs = append(v.UIDs, u)
			v.Values = append(v.Values, l.values.values[offsets[i]])
		}
	}
	return v, nil
}

// isNotSingle returns a function that reports whether a row has no value or several values. It must be called with the end
// offset of each row, in order.
func isNotSingle(offsets []uint32) func(end uint32) bool {
	i := 0
	return func(end uint32) bool {
		n := end - offsets[i]
		i++
		return n != 1
	}
}

// facetVariables defines the facet variables of an edge. If several edges lead to the same target, their facets are added
// (docs/dql-facts.md, fact 64).
func (r *execution) facetVariables(l *level) error {
	for _, k := range l.FacetVars {
		v, err := r.facetVariable(l, k)
		if err != nil {
			return err
		}
		r.result.set(k.Var, v) // preliminary value for the filters below; finishBlock sets the final one
		err = l.afterPruning(func() (err error) {
			if l.block.isPruned {
				if v, err = r.facetVariable(l, k); err != nil {
					return err
				}
			}
			return l.block.define(k.Var, l, v, addFacets)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (r *execution) facetVariable(l *level, k dql.FacetKey) (*Var, error) {
	values := make([]types.Value, len(l.rows.uids))
	exists := make([]bool, len(l.rows.uids))
	for i := range l.remainingEdges() {
		if r.isCanceled() {
			return nil, r.canceledError()
		}
		x, ok := facetOf(l.rows.facets, i, k.Key)
		if !ok {
			continue
		}
		at := l.rows.index[i]
		if exists[at] {
			sum, err := addFacets(values[at], x)
			if err != nil {
				return nil, fmt.Errorf("facet variable %s: %w", k.Var, err)
			}
			x = sum
		}
		values[at], exists[at] = x, true
	}
	return newVar(l.rows.uids, values, exists), nil
}

func addFacets(a, b types.Value) (types.Value, error) {
	sum, err := arith.Binary("+", a, b)
	if err != nil {
		return sum, fmt.Errorf("cannot add the facets of several edges to one graph node: %w", err)
	}
	return sum, nil
}

func facetOf(facets [][]graph.Facet, i int, key string) (types.Value, bool) {
	if facets == nil {
		return types.Value{}, false
	}
	for _, f := range facets[i] {
		if f.Key == key {
			return f.Value, true
		}
	}
	return types.Value{}, false
}

// newVar returns a variable with the uids that have a value.
func newVar(uids []graph.UID, values []types.Value, exists []bool) *Var {
	v := &Var{Values: []types.Value{}}
	for i, u := range uids {
		if exists[i] {
			v.UIDs = append(v.UIDs, u)
			v.Values = append(v.Values, values[i])
		}
	}
	return v
}

// valueColumn contains the values of a variable for a frontier.
type valueColumn struct {
	values []types.Value
	exists []bool // nil if all have a value
	// constant reports that values[0] is the value of every graph node.
	constant bool
}

// maxSkipped is the number of uids from which on a binary search is faster than passing them one by one.
const maxSkipped = 128

// column returns the values of the variable for uids, which must be in ascending order.
func (v *Var) column(uids []graph.UID) valueColumn {
	if v.IsConstant {
		return valueColumn{values: []types.Value{v.Constant}, constant: true}
	}
	if v.Values != nil && len(v.UIDs) == len(uids) && (len(uids) == 0 || &v.UIDs[0] == &uids[0]) {
		return valueColumn{values: v.Values}
	}
	c := valueColumn{values: make([]types.Value, len(uids)), exists: make([]bool, len(uids))}
	if v.Values == nil {
		return c
	}
	j := 0
	for i, u := range uids {
		if far := j + maxSkipped; far < len(v.UIDs) && v.UIDs[far] < u {
			skipped, _ := slices.BinarySearch(v.UIDs[far:], u)
			j = far + skipped
		}
		for j < len(v.UIDs) && v.UIDs[j] < u {
			j++
		}
		if j < len(v.UIDs) && v.UIDs[j] == u {
			c.values[i], c.exists[i] = v.Values[j], true
		}
	}
	return c
}

// at returns the value of row i.
func (c *valueColumn) at(i int) (types.Value, bool) {
	switch {
	case c.constant:
		return c.values[0], true
	case c.exists != nil && !c.exists[i]:
		return types.Value{}, false
	}
	return c.values[i], true
}
