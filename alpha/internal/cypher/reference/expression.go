package reference

import (
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// scope is the input of an expression.
type scope struct {
	row   row
	group []row // the rows that aggregates read
}

func (in *interpreter) define(s scope, variable *syntax.Expr, v value.Value) scope {
	return scope{in.with(s.row, variable.Name, v), s.group}
}

// holds reports whether a condition is true, or nil.
func (in *interpreter) holds(condition *syntax.Expr, s scope) bool {
	return condition == nil || in.truth(condition, s).IsTrue()
}

func (in *interpreter) truth(condition *syntax.Expr, s scope) value.Value {
	v := in.eval(condition, s)
	return in.check(v, function.CheckCondition(v))
}

func (in *interpreter) evalAll(list []*syntax.Expr, s scope) (values []value.Value) {
	for _, e := range list {
		values = append(values, in.eval(e, s))
	}
	return values
}

func (in *interpreter) parameter(name string) value.Value {
	v, ok := in.Parameters.Get(name)
	if !ok {
		in.fail(status.New(status.ParameterMissing, "missing parameter %s", name))
	}
	return v
}

// eval returns the value of an expression, or null for nil.
func (in *interpreter) eval(e *syntax.Expr, s scope) value.Value {
	if e == nil || in.err != nil {
		return value.Value{}
	}
	switch e.Op {
	case syntax.Literal:
		return e.Value
	case syntax.Parameter:
		return in.parameter(e.Name)
	case syntax.Variable:
		v, ok := s.row[e.Name]
		if !ok {
			in.fail(status.New(status.Syntax, "unknown variable %s", e.Name))
		}
		return in.graph.present(v)
	case syntax.And, syntax.Or:
		return in.junction(e, s)
	case syntax.Case:
		i := 0
		for i+1 < len(e.Args) && !in.holds(e.Args[i], s) {
			i += 2
		}
		return in.eval(e.Args[min(i+1, len(e.Args)-1)], s)
	case syntax.Let:
		return in.eval(e.Args[1], in.define(s, e.Locals[0], in.eval(e.Args[0], s)))
	case syntax.Comprehension, syntax.Quantifier, syntax.Reduce:
		return in.iterate(e, s)
	case syntax.Exists, syntax.Count, syntax.Collect:
		return in.subqueryValue(e, s.row)
	case syntax.Function:
		if f := function.LookupAggregate(e.Name); f != nil {
			return in.aggregate(f, e, s.group)
		}
	}
	args := in.evalAll(e.Args, s)
	if e.Op == syntax.HasLabels && !args[0].IsNull() {
		return value.OfBool(in.hasLabels(args[0], e.Labels, s))
	}
	return in.check(in.apply(e, args))
}

// apply returns the result of an operation that needs only the values of its operands.
func (in *interpreter) apply(e *syntax.Expr, args []value.Value) (value.Value, error) {
	switch e.Op {
	case syntax.Property:
		return function.Field(args[0], e.Name)
	case syntax.Index:
		return function.Index(args[0], args[1])
	case syntax.Slice:
		return function.Slice(args[0], args[1], args[2])
	case syntax.List:
		return value.OfList(args), nil
	case syntax.Map:
		return value.OfMap(e.Keys, args), nil
	case syntax.MapProjection, syntax.HasLabels:
		if args[0].IsNull() {
			return args[0], nil
		}
		keys, values := function.PropertiesOf(args[0]).Entries()
		if !e.Flag {
			keys, values = nil, nil
		}
		return value.OfMap(slices.Concat(keys, e.Keys), slices.Concat(values, args[1:])), nil
	case syntax.Not:
		return function.Not(args[0])
	case syntax.Negate:
		return function.Negate(args[0])
	case syntax.IsNull:
		return value.OfBool(args[0].IsNull()), nil
	case syntax.IsType:
		return value.OfBool(e.Type.Has(args[0])), nil
	case syntax.Function:
		f := function.Lookup(e.Name)
		if f == nil {
			return value.Value{}, status.New(status.Syntax, "unknown function %s", e.Name)
		}
		v, err := f.Apply(in.functions, args)
		if v.Kind() == value.Node { // startNode and endNode return only the identity
			v = in.graph.node(v.UID())
		}
		return v, err
	}
	return function.Binary(in.functions, e.Op, args[0], args[1])
}

func (in *interpreter) junction(e *syntax.Expr, s scope) value.Value {
	result, decisive := value.OfBool(e.Op == syntax.And), value.OfBool(e.Op == syntax.Or)
	for _, arg := range e.Args {
		if v := in.truth(arg, s); v == decisive {
			return v
		} else if v.IsNull() {
			result = v
		}
	}
	return result
}

func (in *interpreter) iterate(e *syntax.Expr, s scope) value.Value {
	list := in.eval(e.Args[0], s)
	if list.IsNull() {
		return list
	}
	if e.Op == syntax.Reduce {
		result := in.eval(e.Args[1], s)
		for _, v := range function.Elements(list) {
			result = in.eval(e.Args[2], in.define(in.define(s, e.Locals[1], result), e.Locals[0], v))
		}
		return result
	}
	var results []value.Value
	var trues, falses, nulls int
	for _, v := range function.Elements(list) {
		inner := in.define(s, e.Locals[0], v)
		switch truth := in.truth(e.Args[1], inner); {
		case truth.IsNull():
			nulls++
		case truth.IsFalse():
			falses++
		case e.Op == syntax.Comprehension:
			results = append(results, in.eval(e.Args[2], inner))
		default:
			trues++
		}
	}
	switch {
	case e.Op == syntax.Comprehension:
		return value.OfList(results)
	case e.Name == "all" && falses > 0, e.Name == "none" && trues > 0, e.Name == "single" && trues > 1:
		return value.OfBool(false)
	case e.Name == "any" && trues > 0:
		return value.OfBool(true)
	case nulls > 0:
		return value.Value{}
	}
	return value.OfBool(e.Name == "all" || e.Name == "none" || e.Name == "single" && trues == 1)
}

func (in *interpreter) subqueryValue(e *syntax.Expr, outer row) value.Value {
	t := in.query(e.Query, table{rows: []row{outer}}, outer)
	switch e.Op {
	case syntax.Exists:
		return value.OfBool(len(t.rows) > 0)
	case syntax.Count:
		return value.OfInt(int64(len(t.rows)))
	}
	var list []value.Value
	for _, r := range t.rows {
		list = append(list, r[t.names[0]])
	}
	return value.OfList(list)
}

// hasLabels reports whether the labels of a node or the type of a relationship satisfy l, which may be nil.
func (in *interpreter) hasLabels(v value.Value, l *syntax.Labels, s scope) bool {
	var names []string
	switch {
	case l == nil:
		return true
	case v.Kind() == value.Node:
		names = v.Labels()
	case v.Kind() == value.Relationship:
		names = []string{v.Type()}
	default:
		in.fail(function.Mismatch("a label", value.Entities, v))
	}
	found, wanted := 0, len(l.Args)
	for _, arg := range l.Args {
		if in.hasLabels(v, arg, s) {
			found++
		}
	}
	for _, name := range function.Elements(in.eval(l.List, s)) {
		wanted++
		if slices.Contains(names, name.Str()) {
			found++
		}
	}
	switch l.Op {
	case syntax.LabelName:
		return slices.Contains(names, l.Name)
	case syntax.LabelWildcard:
		return len(names) > 0
	case syntax.LabelNot:
		return found == 0
	case syntax.LabelOr, syntax.LabelAnyOf:
		return found > 0
	}
	return found == wanted
}
