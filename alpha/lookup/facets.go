package lookup

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema/tok"
)

// facetSelection is a compiled task.Facets: the facets to return and the filter for elements.
type facetSelection struct {
	all    bool
	keys   []string
	filter facetTest
}

// facetTest reports whether an edge or value with these facets passes the filter.
type facetTest func([]graph.Facet) (bool, error)

// newSelection compiles f. If f is nil, the selection is empty.
func newSelection(f *task.Facets) (facetSelection, error) {
	if f == nil {
		return facetSelection{}, nil
	}
	s := facetSelection{all: f.All, keys: f.Keys}
	if f.Filter != nil {
		test, err := newFacetTest(f.Filter, 0)
		if err != nil {
			return facetSelection{}, err
		}
		s.filter = test
	}
	return s, nil
}

// isEmpty reports whether the task neither returns facets nor filters by facets.
func (s facetSelection) isEmpty() bool { return !s.returnsFacets() && s.filter == nil }

// returnsFacets reports whether the result contains facets.
func (s facetSelection) returnsFacets() bool { return s.all || len(s.keys) > 0 }

func (s facetSelection) accepts(facets []graph.Facet) (bool, error) {
	if s.filter == nil {
		return true, nil
	}
	return s.filter(facets)
}

// pick returns the requested facets in the order of their keys. It reuses the memory of facets.
func (s facetSelection) pick(facets []graph.Facet) []graph.Facet {
	if s.all || len(facets) == 0 {
		return facets
	}
	picked := facets[:0]
	for _, f := range facets {
		if slices.Contains(s.keys, f.Key) {
			picked = append(picked, f)
		}
	}
	if len(picked) == 0 {
		return nil
	}
	return picked
}

// appendEdges appends the edges of l that lead to one of the targets, pass the filter and are on the page to res, as one row.
func (s facetSelection) appendEdges(
	ctx context.Context, tick *ticks, res *task.Result, l posting.List, targets uidset.Set, pg graph.Page,
) error {
	start, need := len(res.Targets), pageEnd(pg)
	for uid := range targets.After(pg.After) {
		if len(res.Targets)-start == need {
			break
		}
		if err := tick.check(ctx); err != nil {
			return err
		}
		facets, err := l.FacetsOf(uid)
		if err != nil {
			return err
		}
		keep, err := s.accepts(facets)
		if err != nil {
			return err
		}
		if !keep {
			continue
		}
		res.Targets = append(res.Targets, uid)
		if s.returnsFacets() {
			res.Facets = append(res.Facets, s.pick(facets))
		}
	}
	if pg == (graph.Page{}) {
		return nil
	}
	end := applyPage(pg, start, len(res.Targets), 0, func(to, from int) {
		res.Targets[to] = res.Targets[from]
		if s.returnsFacets() {
			res.Facets[to] = res.Facets[from]
		}
	})
	res.Targets = res.Targets[:end]
	if s.returnsFacets() {
		res.Facets = res.Facets[:end]
	}
	return nil
}

// count returns the number of edges or values in l that pass the filter.
func (s facetSelection) count(ctx context.Context, tick *ticks, l posting.List, edges bool) (n int64, err error) {
	if !edges {
		for v, err := range l.Postings() {
			if err != nil {
				return 0, err
			}
			keep, err := s.accepts(v.Facets)
			if err != nil {
				return 0, err
			}
			if keep {
				n++
			}
		}
		return n, nil
	}
	for uid := range l.UIDs().All() {
		if err := tick.check(ctx); err != nil {
			return 0, err
		}
		facets, err := l.FacetsOf(uid)
		if err != nil {
			return 0, err
		}
		keep, err := s.accepts(facets)
		if err != nil {
			return 0, err
		}
		if keep {
			n++
		}
	}
	return n, nil
}

// maxFacetDepth limits the nesting of a facet filter.
const maxFacetDepth = 100

// newFacetTest compiles a facet filter. depth is the nesting of f in the whole filter.
func newFacetTest(f *task.FacetFilter, depth int) (facetTest, error) {
	if depth > maxFacetDepth {
		return nil, fmt.Errorf("facet filter is nested more than %d deep", maxFacetDepth)
	}
	if f.Op == task.Leaf {
		return newFacetLeaf(f)
	}
	subs := make([]facetTest, 0, len(f.Children))
	for _, c := range f.Children {
		sub, err := newFacetTest(c, depth+1)
		if err != nil {
			return nil, err
		}
		subs = append(subs, sub)
	}
	switch f.Op {
	case task.And, task.Or:
		or := f.Op == task.Or
		return func(facets []graph.Facet) (bool, error) {
			for _, sub := range subs {
				if ok, err := sub(facets); err != nil || ok == or {
					return ok, err
				}
			}
			return !or, nil
		}, nil
	case task.Not:
		if len(subs) != 1 {
			return nil, fmt.Errorf("not in a facet filter takes one operand, got %d", len(subs))
		}
		return func(facets []graph.Facet) (bool, error) {
			ok, err := subs[0](facets)
			return !ok, err
		}, nil
	default:
		return nil, fmt.Errorf("unknown operator %d in a facet filter", f.Op)
	}
}

// newFacetLeaf compiles one function of a filter. A missing facet does not match, and neither does a facet for whose type the
// argument is not valid.
func newFacetLeaf(f *task.FacetFilter) (facetTest, error) {
	var matches func(types.Value) (bool, error)
	switch f.Func {
	case task.Eq, task.Le, task.Lt, task.Ge, task.Gt:
		matches = func(v types.Value) (bool, error) { return compareFacet(v, f.Func, f.Arg), nil }
	case task.AllOfTerms, task.AnyOfTerms:
		term, _ := tok.Lookup(tok.Term)
		want, err := term.AppendTokens(nil, types.OfString(f.Arg), "")
		if err != nil {
			return nil, fmt.Errorf("%s(%s): %w", f.Func, f.Key, err)
		}
		matches = func(v types.Value) (bool, error) {
			if v.Type() != types.String && v.Type() != types.Default {
				return false, nil
			}
			has, err := term.AppendTokens(nil, v, "")
			return len(want) > 0 && containsWords(term, has, want, f.Func == task.AllOfTerms), err
		}
	default:
		return nil, fmt.Errorf("fn %s not supported in facets filtering", f.Func)
	}
	return func(facets []graph.Facet) (bool, error) {
		i, ok := slices.BinarySearchFunc(facets, f.Key, func(g graph.Facet, key string) int {
			return strings.Compare(g.Key, key)
		})
		if !ok {
			return false, nil
		}
		return matches(facets[i].Value)
	}, nil
}

// compareFacet compares a facet with an argument of the facet's type. An integer facet may also be compared with a float.
func compareFacet(v types.Value, fn task.FuncName, arg string) bool {
	want, err := types.Parse(arg, v.Type())
	if err != nil && v.Type() == types.Int {
		if want, err = types.Parse(arg, types.Float); err == nil {
			v, err = types.Convert(v, types.Float)
		}
	}
	if err != nil {
		return false
	}
	if fn == task.Eq && !v.Type().NeedsAny() {
		return types.Equal(v, want)
	}
	c, err := types.Compare(v, want)
	return err == nil && ordered(fn, c)
}

// ordered reports whether an inequality holds for two values with the comparison result c.
func ordered(fn task.FuncName, c int) bool {
	switch fn {
	case task.Lt:
		return c < 0
	case task.Le:
		return c <= 0
	case task.Gt:
		return c > 0
	case task.Ge:
		return c >= 0
	default:
		return c == 0
	}
}

// containsTokens reports whether tokens contains all required tokens or, if all is false, at least one. Both lists are sorted.
func containsTokens(tokens, required []string, all bool) bool {
	i := 0
	for _, w := range required {
		for i < len(tokens) && tokens[i] < w {
			i++
		}
		found := i < len(tokens) && tokens[i] == w
		if found != all {
			return found
		}
	}
	return all
}
