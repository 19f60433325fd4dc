package noderule

import (
	"dragg/dql"
	"dragg/internal/storedname"
	"dragg/schema"
)

// withSuffixes returns a filter in which a negated has also tests the predicates in which Cypher stores the other use of its name. So
// "not has(secret)" hides a graph node with that property, also if secret is a type of relationships. Other tests stay as they are,
// because a further predicate would show more graph nodes. withSuffixes does not change f.
func withSuffixes(f *dql.Filter, s schema.Snapshot, isNegated bool) *dql.Filter {
	if f == nil {
		return nil
	}
	if f.Func == nil {
		out := &dql.Filter{Op: f.Op, Children: make([]*dql.Filter, len(f.Children))}
		for i, c := range f.Children {
			out.Children[i] = withSuffixes(c, s, isNegated != (f.Op == dql.FilterNot))
		}
		return out
	}
	if !isNegated || f.Func.Name != "has" {
		return f
	}
	for _, suffix := range []string{storedname.ValueSuffix, storedname.EdgeSuffix} {
		if name := f.Func.Attr.Name + suffix; s.Has(s.Resolve(name)) {
			other := *f.Func
			other.Attr.Name = name
			return &dql.Filter{Op: dql.FilterOr, Children: []*dql.Filter{f, {Op: dql.FilterFunc, Func: &other}}}
		}
	}
	return f
}
