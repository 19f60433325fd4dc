package plan

import (
	"slices"

	"dragg/dql"
)

// SplitByCost splits the operands of an "and" into cheap and expensive ones. A part without operands is nil. For other filters,
// both parts are nil.
func (f *Filter) SplitByCost() (cheap, costly *Filter) {
	if f.Op != dql.FilterAnd {
		return nil, nil
	}
	part := func(want bool) *Filter {
		p := &Filter{Op: dql.FilterAnd}
		for _, c := range f.Children {
			if c.isCheap() == want {
				p.Children = append(p.Children, c)
			}
		}
		if p.Children == nil {
			return nil
		}
		return p
	}
	return part(true), part(false)
}

// isCheap reports whether the cost of a filter does not depend on the number of candidates: it needs no tablet, or only a few
// lists of an index.
func (f *Filter) isCheap() bool {
	if f.Op != dql.FilterFunc {
		return !slices.ContainsFunc(f.Children, func(c *Filter) bool { return !c.isCheap() })
	}
	if f.Fn.Kind != EvaluatedByTablet {
		return f.Fn.Kind != FollowsEdges
	}
	switch f.Fn.Name {
	case "eq":
		return !f.Fn.Count && f.Fn.indexed
	case "anyofterms", "allofterms", "anyoftext", "alloftext", "ngram":
		return true
	}
	return false
}
