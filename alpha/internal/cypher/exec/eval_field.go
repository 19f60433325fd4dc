package exec

import (
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// Fetch is a list of properties and labels of variables, which an operator reads in one round before it evaluates its expressions.
type Fetch struct{ names []columnName }

// FetchFor returns the fields that some expressions use, apart from those in subqueries and those of their own variables.
func FetchFor(list ...*syntax.Expr) (f Fetch) {
	add := func(subject *syntax.Expr, field store.Field) {
		if name := fieldOf(subject.Slot, field); subject.Op == syntax.Variable && !slices.Contains(f.names, name) {
			f.names = append(f.names, name)
		}
	}
	var visit func(e *syntax.Expr) bool
	visit = func(e *syntax.Expr) bool {
		switch e.Op {
		case syntax.Property:
			add(e.Args[0], store.Field{Name: e.Name})
		case syntax.HasLabels:
			names, _ := labelNames(e.Labels, nil)
			for _, name := range names {
				add(e.Args[0], store.Field{Name: name, IsLabel: true})
			}
		case syntax.Comprehension, syntax.Quantifier, syntax.Reduce:
			e.Args[0].Walk(visit)
			return false
		}
		return true
	}
	for _, e := range list {
		e.Walk(visit)
	}
	return f
}

func fieldOf(slot int, field store.Field) columnName {
	return columnName{slot: slot, isField: true, field: field}
}

// fetch adds the columns of fields to a batch, in one round. It skips the variables that contain other values than nodes and null.
func (x *Execution) fetch(b *batch, names []columnName) error {
	var reads []store.Read
	var wanted []columnName
	for i, name := range names {
		if b.has(name) || !b.has(columnName{slot: name.slot}) {
			continue
		}
		if c, err := x.column(b, columnName{slot: name.slot}); err != nil {
			return err
		} else if !c[0].IsNull() && c[0].Kind() != value.Node {
			continue
		}
		if nodes := b.nodes(name.slot); nodes.other.IsNull() {
			if reads == nil {
				reads, wanted = make([]store.Read, 0, len(names)-i), make([]columnName, 0, len(names)-i)
			}
			reads, wanted = append(reads, store.Read{Field: name.field, Nodes: nodes.uids}), append(wanted, name)
		}
	}
	if len(reads) == 0 {
		return nil
	}
	if err := x.meter.Borrow(value.Size * b.n * len(reads)); err != nil {
		return err
	}
	if err := x.Graph.ReadFields(reads); err != nil {
		return err
	}
	for i, name := range wanted {
		b.add(name, gather(reads[i].Values, b.nodes(name.slot).positions))
	}
	return nil
}

// subjectSlot is the slot of a value that is not in a variable, in a batch of its own.
const subjectSlot = -1

// asVariable returns a batch with the same rows as b, and its slot that contains the values of an expression.
func (x *Execution) asVariable(b *batch, e *syntax.Expr) (*batch, int, error) {
	if e.Op == syntax.Variable {
		return b, e.Slot, nil
	}
	c, err := x.eval(b, e)
	own := &batch{n: b.n} // without a parent, whose columns for subjectSlot would belong to other values
	own.set(subjectSlot, c)
	return own, subjectSlot, err
}

func (x *Execution) property(b *batch, subject *syntax.Expr, key string) (column, error) {
	b, slot, err := x.asVariable(b, subject)
	if err != nil {
		return nil, err
	}
	name := fieldOf(slot, store.Field{Name: key})
	if b.has(name) {
		return x.column(b, name)
	}
	if err := x.meter.Borrow(value.Size * b.n); err != nil {
		return nil, err
	}
	nodes := b.nodes(slot)
	reads := []store.Read{{Field: name.field, Nodes: nodes.uids}}
	if err := x.Graph.ReadFields(reads); err != nil {
		return nil, err
	}
	values := gather(reads[0].Values, nodes.positions)
	if !nodes.other.IsNull() {
		args := []column{b.column(slot), values}
		if err := x.resolve(store.RelationshipProperties, args[:1]); err != nil {
			return nil, err
		}
		values, err = x.eachRow(args, func(v []value.Value) (value.Value, error) {
			if v[0].Kind() == value.Node {
				return v[1], nil
			}
			return function.Field(v[0], key)
		})
		if err != nil {
			return nil, err
		}
	}
	b.add(name, values)
	return values, nil
}

// labelNames appends the labels that an expression names. ok is false if it needs all labels of a node.
func labelNames(l *syntax.Labels, names []string) (_ []string, ok bool) {
	switch l.Op {
	case syntax.LabelName:
		return append(names, l.Name), true
	case syntax.LabelAnd, syntax.LabelOr, syntax.LabelNot:
		for _, arg := range l.Args {
			if names, ok = labelNames(arg, names); !ok {
				return nil, false
			}
		}
		return names, true
	}
	return nil, false
}

func (x *Execution) hasLabels(b *batch, e *syntax.Expr) (column, error) {
	own, slot, err := x.asVariable(b, e.Args[0])
	if err != nil {
		return nil, err
	}
	names, ok := labelNames(e.Labels, nil)
	if !ok || !own.nodes(slot).other.IsNull() {
		return x.matchAllLabels(b, own.column(slot), e.Labels)
	}
	fields := make([]columnName, len(names))
	for i, name := range names {
		fields[i] = fieldOf(slot, store.Field{Name: name, IsLabel: true})
	}
	if err := x.fetch(own, fields); err != nil {
		return nil, err
	}
	tests := make([]column, len(fields))
	for i, field := range fields {
		if tests[i], err = x.column(own, field); err != nil {
			return nil, err
		}
	}
	if e.Labels.Op == syntax.LabelName {
		return tests[0], nil
	}
	var labels []string
	return x.eachRow(tests, func(has []value.Value) (value.Value, error) {
		if has[0].IsNull() {
			return has[0], nil
		}
		labels = labels[:0]
		for i, name := range names {
			if has[i].IsTrue() {
				labels = append(labels, name)
			}
		}
		return value.OfBool(satisfies(e.Labels, labels, nil)), nil
	})
}

// matchAllLabels evaluates a label expression with all labels of each node, or with the type of each relationship.
func (x *Execution) matchAllLabels(b *batch, subjects column, l *syntax.Labels) (column, error) {
	var lists []*syntax.Expr
	l.EachExpr(func(e **syntax.Expr) { lists = append(lists, *e) })
	args, err := x.evalAll(b, lists)
	if err != nil {
		return nil, err
	}
	args = append(args, subjects)
	if err := x.resolve(store.NodeLabels, args[len(lists):]); err != nil {
		return nil, err
	}
	return x.eachRow(args, func(v []value.Value) (value.Value, error) {
		for _, list := range v[:len(lists)] {
			isOther := func(name value.Value) bool { return name.Kind() != value.String }
			if list.IsNull() || slices.ContainsFunc(function.Elements(list), isOther) {
				return list, function.Mismatch("a label or type from data", value.Strings, list)
			}
		}
		namesOf := func(e *syntax.Expr) []value.Value { return function.Elements(v[slices.Index(lists, e)]) }
		switch subject := v[len(lists)]; subject.Kind() {
		case value.Null:
			return subject, nil
		case value.Node:
			if !x.Graph.ListsLabels() {
				return subject, status.New(status.Forbidden, "%% and labels from data need the permission to read dgraph.type: name the labels")
			}
			return value.OfBool(satisfies(l, subject.Labels(), namesOf)), nil
		case value.Relationship:
			return value.OfBool(satisfies(l, []string{subject.Type()}, namesOf)), nil
		default:
			return subject, function.Mismatch("a label", value.Entities, subject)
		}
	})
}

// satisfies reports whether some labels satisfy an expression. namesOf returns the labels that come from data.
func satisfies(l *syntax.Labels, labels []string, namesOf func(*syntax.Expr) []value.Value) bool {
	isAny := l.Op == syntax.LabelOr || l.Op == syntax.LabelAnyOf
	switch l.Op {
	case syntax.LabelName:
		return slices.Contains(labels, l.Name)
	case syntax.LabelWildcard:
		return len(labels) > 0
	case syntax.LabelNot:
		return !satisfies(l.Args[0], labels, namesOf)
	case syntax.LabelAllOf, syntax.LabelAnyOf:
		return isAny == slices.ContainsFunc(namesOf(l.List), func(name value.Value) bool { return slices.Contains(labels, name.Str()) == isAny })
	}
	return isAny == slices.ContainsFunc(l.Args, func(arg *syntax.Labels) bool { return satisfies(arg, labels, namesOf) == isAny })
}
