package exec

import (
	"cmp"
	"math"
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// eval returns the values of a checked expression for all rows of a batch, which must not be empty. Their memory is borrowed.
func (x *Execution) eval(b *batch, e *syntax.Expr) (column, error) {
	c, err := x.dispatch(b, e)
	if err != nil {
		return nil, status.Near(e.Pos, err)
	}
	return c, nil
}

func (x *Execution) dispatch(b *batch, e *syntax.Expr) (column, error) {
	switch e.Op {
	case syntax.Literal:
		return column{e.Value}, nil
	case syntax.Parameter:
		v, _ := x.Parameters.Get(e.Name)
		return column{v}, nil
	case syntax.Variable:
		return x.column(b, columnName{slot: e.Slot})
	case syntax.Property:
		return x.property(b, e.Args[0], e.Name)
	case syntax.HasLabels:
		return x.hasLabels(b, e)
	case syntax.And, syntax.Or:
		return x.junction(b, e)
	case syntax.Case:
		return x.cases(b, e)
	case syntax.Let:
		subject, err := x.eval(b, e.Args[0])
		if err != nil {
			return nil, err
		}
		inner := b.view()
		inner.set(e.Locals[0].Slot, subject)
		return x.eval(inner, e.Args[1])
	case syntax.Comprehension:
		return x.comprehension(b, e)
	case syntax.Quantifier:
		return x.quantifier(b, e)
	case syntax.Reduce:
		return x.reduce(b, e)
	case syntax.Exists, syntax.Count, syntax.Collect:
		return x.subquery(b, e)
	case syntax.Function:
		if e.Name == "coalesce" {
			return x.coalesce(b, e)
		}
	}
	args, err := x.evalAll(b, e.Args)
	if err != nil {
		return nil, err
	}
	return x.combine(b, e, args)
}

func (x *Execution) evalAll(b *batch, list []*syntax.Expr) (columns []column, err error) {
	columns = make([]column, len(list))
	for i, e := range list {
		if columns[i], err = x.eval(b, e); err != nil {
			return nil, err
		}
	}
	return columns, nil
}

// combine returns the values of an expression that needs the values of all its operands.
func (x *Execution) combine(b *batch, e *syntax.Expr, args []column) (column, error) {
	type values = []value.Value
	switch e.Op {
	case syntax.Function:
		return x.call(b, e.Binding.(*function.Function), args)
	case syntax.List:
		return x.eachRow(args, func(v values) (value.Value, error) {
			return value.OfList(slices.Clone(v)), x.meter.Borrow(value.Size * len(v))
		})
	case syntax.Map:
		return x.eachRow(args, func(v values) (value.Value, error) {
			return value.OfMap(e.Keys, v), x.meter.Borrow(entryBytes * len(v))
		})
	case syntax.MapProjection:
		return x.mapProjection(e, args)
	case syntax.Index:
		x.noteKeys(args[0], args[1])
		if err := x.resolve(store.Everything&^store.Nested, args[:1]); err != nil {
			return nil, err
		}
		return x.eachRow(args, func(v values) (value.Value, error) { return function.Index(v[0], v[1]) })
	case syntax.Slice:
		return x.eachRow(args, func(v values) (value.Value, error) {
			part, err := function.Slice(v[0], v[1], v[2])
			return part, cmp.Or(err, x.meter.Borrow(value.Size*len(part.List())))
		})
	case syntax.Not:
		return x.eachRow(args, func(v values) (value.Value, error) { return function.Not(v[0]) })
	case syntax.Negate:
		return x.eachRow(args, func(v values) (value.Value, error) { return function.Negate(v[0]) })
	case syntax.IsNull:
		return x.eachRow(args, func(v values) (value.Value, error) { return value.OfBool(v[0].IsNull()), nil })
	case syntax.IsType:
		return x.eachRow(args, func(v values) (value.Value, error) { return value.OfBool(e.Type.Has(v[0])), nil })
	case syntax.In:
		return x.eachRow(args, (&listSearch{meter: x.meter}).contains)
	}
	return x.eachRow(args, func(v values) (value.Value, error) { return function.Binary(&x.Functions, e.Op, v[0], v[1]) })
}

// entryBytes is the approximate size of an entry of a map.
const entryBytes = 2 * value.Size

func (x *Execution) newColumn(n int) (column, error) {
	if err := x.meter.Borrow(value.Size * n); err != nil {
		return nil, err
	}
	return make(column, n), nil
}

// eachRow calls compute with the values of each row. If all columns have a single value, it calls compute only once.
func (x *Execution) eachRow(args []column, compute func([]value.Value) (value.Value, error)) (column, error) {
	n := 1
	for _, c := range args {
		n = max(n, len(c))
	}
	return x.eachOf(n, args, compute)
}

func (x *Execution) eachOf(n int, args []column, compute func([]value.Value) (value.Value, error)) (column, error) {
	if err := x.meter.Borrow(value.Size * n); err != nil {
		return nil, err
	}
	memory := make(column, n+len(args))
	result, row := memory[:n:n], memory[n:]
	for i := range result {
		for j, c := range args {
			row[j] = c.at(i)
		}
		v, err := compute(row)
		if err == nil && v.Depth() > 0 {
			err = x.checkValue(v)
		}
		if err == nil {
			err = x.ctx.Err()
		}
		if err != nil {
			return nil, err
		}
		result[i] = v
	}
	return result, nil
}

func (x *Execution) call(b *batch, f *function.Function, args []column) (_ column, err error) {
	switch f.Needs {
	case function.Labels:
		x.Graph.NoteLabels()
		err = x.resolve(store.NodeLabels, args)
	case function.Properties:
		if len(args) == 2 { // as in apoc.any.property(n, key)
			x.noteKeys(args[0], args[1])
		}
		err = x.resolve(store.Everything&^store.Nested, args)
	}
	if err != nil {
		return nil, err
	}
	apply := func(v []value.Value) (value.Value, error) { return f.Apply(&x.Functions, v) }
	if f.IsVolatile {
		return x.eachOf(b.n, args, apply)
	}
	return x.eachRow(args, apply)
}

// noteKeys tells the graph the keys that an expression looks up in nodes; see store.Graph.CheckNames.
func (x *Execution) noteKeys(holders, keys column) {
	for row := 0; row < max(len(holders), len(keys)) && min(len(holders), len(keys)) > 0; row++ {
		if key := keys.at(row); key.Kind() == value.String && holders.at(row).Kind() == value.Node {
			x.Graph.NoteKey(key.Str())
		}
	}
}

// resolve replaces each column by one whose nodes and relationships are resolved.
func (x *Execution) resolve(detail store.Detail, columns []column) error {
	plain := make([][]value.Value, len(columns))
	for i, c := range columns {
		plain[i] = c
	}
	resolved, err := x.Graph.Present(detail, plain...)
	for i, c := range resolved {
		columns[i] = c
	}
	return err
}

func (x *Execution) mapProjection(e *syntax.Expr, args []column) (column, error) {
	if e.Flag {
		if err := x.resolve(store.Everything&^store.Nested, args[:1]); err != nil {
			return nil, err
		}
	}
	return x.eachRow(args, func(v []value.Value) (value.Value, error) {
		const keyed = value.Maps | value.Entities
		switch {
		case v[0].IsNull():
			return v[0], nil
		case !keyed.Has(v[0].Kind()):
			return v[0], function.Mismatch("a map projection", keyed, v[0])
		case !e.Flag:
			return value.OfMap(e.Keys, v[1:]), x.meter.Borrow(entryBytes * len(v))
		}
		keys, values := function.PropertiesOf(v[0]).Entries()
		return value.OfMap(slices.Concat(keys, e.Keys), slices.Concat(values, v[1:])), x.meter.Borrow(entryBytes * (len(keys) + len(v)))
	})
}

// listSearch implements IN. If consecutive rows have the same long list, it puts the list into a table.
type listSearch struct {
	meter   *store.Meter
	list    value.Value
	repeats int
	table   value.Table
	hasNull bool
}

func (s *listSearch) contains(args []value.Value) (value.Value, error) {
	const longList, manyRepeats = 8, 8
	v, list := args[0], args[1]
	if list != s.list {
		*s = listSearch{meter: s.meter, list: list}
	}
	s.repeats++
	isPlain := !v.IsNull() && v.Depth() == 0 && (v.Kind() != value.Float || !math.IsNaN(v.Float())) // only then = is the same as equivalence
	if !isPlain || len(list.List()) < longList || list.Kind() != value.List || s.repeats < manyRepeats {
		return function.Binary(nil, syntax.In, v, list)
	}
	if s.table.Len() == 0 {
		if err := s.meter.CheckSize(4 * value.Size * len(list.List())); err != nil {
			return value.Value{}, err
		}
		for _, element := range list.List() {
			s.table.Add(element)
			s.hasNull = s.hasNull || element.IsNull()
		}
	}
	if _, ok := s.table.Find(v); ok || !s.hasNull {
		return value.OfBool(ok), nil
	}
	return value.Value{}, nil
}
