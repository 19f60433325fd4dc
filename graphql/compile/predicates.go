package compile

import (
	"maps"
	"slices"

	"dragg/dql"
	"dragg/schema"
)

// Predicates returns the predicates on which the result of the program depends, in ascending order.
func (p *Program) Predicates() []string {
	used := map[string]bool{}
	for _, b := range p.Document.Blocks {
		addFunction(used, b.Func)
		addLevel(used, b.Filter, b.Order, b.Fields)
	}
	return slices.Sorted(maps.Keys(used))
}

func addLevel(used map[string]bool, f *dql.Filter, order []dql.Order, fields []*dql.Field) {
	addFilter(used, f)
	for _, o := range order {
		used[o.Attr.Name] = true
	}
	for _, field := range fields {
		if field.Attr.Name != "" {
			used[field.Attr.Name] = true
		}
		addLevel(used, field.Filter, field.Order, field.Fields)
	}
}

func addFilter(used map[string]bool, f *dql.Filter) {
	if f == nil {
		return
	}
	addFunction(used, f.Func)
	for _, c := range f.Children {
		addFilter(used, c)
	}
}

func addFunction(used map[string]bool, f *dql.Func) {
	switch {
	case f == nil:
	case f.Name == "type":
		used[schema.TypePredicate] = true
	case f.Attr.Name != "":
		used[f.Attr.Name] = true
		addFilter(used, f.Where)
	}
}
