package dql

import "slices"

// typePredicate is the predicate that type and expand read.
const typePredicate = "dgraph.type"

// EachPredicate calls visit with the name of each predicate that the document reads, possibly several times. It cannot name those that
// expand finds.
func (d *Document) EachPredicate(visit func(name string)) {
	v := predicateVisitor(func(name string) {
		if name != "" {
			visit(name)
		}
	})
	for _, b := range d.Blocks {
		v.function(b.Func)
		v.level(b.Filter, b.Order, b.GroupBy, b.Fields)
	}
}

type predicateVisitor func(name string)

func (v predicateVisitor) level(filter *Filter, order []Order, groupBy []GroupKey, fields []*Field) {
	v.filter(filter)
	for i := range order {
		v(order[i].Attr.Name)
	}
	for i := range groupBy {
		v(groupBy[i].Attr.Name)
	}
	if slices.ContainsFunc(fields, func(f *Field) bool { return f.Kind == ExpandField }) {
		v(typePredicate)
	}
	for _, f := range fields {
		v(f.Attr.Name)
		v.level(f.Filter, f.Order, f.GroupBy, f.Fields)
	}
}

func (v predicateVisitor) filter(f *Filter) {
	if f == nil {
		return
	}
	v.function(f.Func)
	for _, c := range f.Children {
		v.filter(c)
	}
}

func (v predicateVisitor) function(f *Func) {
	switch {
	case f == nil:
	case f.Name == "type":
		v(typePredicate)
	case f.Algorithm != nil:
		for _, attr := range f.Algorithm.Edges {
			v(attr.Name)
		}
		v.function(f.Algorithm.Nodes)
	default:
		v(f.Attr.Name)
		v.filter(f.Where)
	}
}
