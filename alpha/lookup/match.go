package lookup

import (
	"context"
	"fmt"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// condition is a compiled function of the query language, such as eq(name, "x"), for one predicate.
type condition struct {
	// test reports whether a graph node with these values matches. It is not called for nodes without values.
	test func(vals []record.Posting) (bool, error)
	// search uses an index to find matching graph nodes; nil if no index supports the function. Instead of reading more than
	// budget lists, it may stop and return ok=false.
	search func(ctx context.Context, budget int) (f candidates, ok bool, err error)
	// maxTested is the maximum size of a frontier for which testing all its graph nodes is cheaper than a search.
	maxTested int
	// scan reports that the search may miss matching graph nodes. At the root, all graph nodes are then tested.
	scan bool
	// isRange reports that the search reads a list for each value in a range, and respects its budget.
	isRange bool
	// limit is the maximum number of candidates of a search at the root that may have to be tested; 0 for no limit.
	limit int
}

// candidates are the result of a search: the graph nodes that match, and the graph nodes that may match and must be tested.
type candidates struct{ matches, unverified uidset.Set }

// maxCandidates limits the candidates of regexp and match, because a search by trigrams may exclude almost no graph node.
const maxCandidates = 1_000_000

// testsPerKey is the number of graph nodes that can be tested in the time that it takes to read one index key. A search in a filter stops
// when it has taken about as long as testing the frontier would take.
const testsPerKey = 16

// unlimited is the budget of a search at the root.
const unlimited = 1 << 62

// match executes task.Match.
func (r *runner) match(ctx context.Context, t *task.Task, p Tablet) (uidset.Set, error) {
	switch {
	case t.Func.Count:
		return r.matchCount(ctx, t, p)
	case t.Func.Name == task.Has:
		return r.matchHas(ctx, t, p)
	case t.Func.Name == task.UIDIn:
		return r.matchUIDIn(ctx, t, p)
	}
	if set, ok, err := r.searchSingleValue(t, p); ok || err != nil {
		return set, err
	}
	tags, err := functionTags(t.Langs)
	if err != nil {
		return uidset.Set{}, err
	}
	if t.Func.Name == task.SearchText {
		return r.matchSearch(ctx, t, p, tags)
	}
	c, err := r.compile(t, p, tags)
	if err != nil || !p.Exists {
		return uidset.Set{}, err
	}
	if !t.Root {
		return r.filter(ctx, t.Frontier, p, tags, c)
	}
	set, err := r.root(ctx, p, tags, c, t.Page)
	if err != nil {
		return uidset.Set{}, err
	}
	return page(set, t.Page), nil
}

// compile compiles the function of a task, or returns an error if the predicate does not support it.
func (r *runner) compile(t *task.Task, p Tablet, tags tagSet) (condition, error) {
	if p.IsUID() {
		return condition{}, fmt.Errorf("attribute %s is not valid scalar type", p.Name)
	}
	b := builder{r: r, p: p, tags: tags, fn: t.Func, root: t.Root && !t.Optional, topN: t.TopN}
	if t.Root && t.TopN.N == 0 && !isGeo(t.Func.Name) { // a search for shapes tests all that it finds
		b.page = t.Page
	}
	if p.Type == types.Any {
		return b.compileAny()
	}
	return b.compileFunc()
}

func (b *builder) compileFunc() (condition, error) {
	switch b.fn.Name {
	case task.Eq:
		return b.compileEq()
	case task.Le, task.Lt, task.Ge, task.Gt, task.Between:
		return b.compileInequality()
	case task.AnyOfTerms, task.AllOfTerms, task.AnyOfText, task.AllOfText:
		return b.compileTerms()
	case task.Ngram:
		return b.compileNgram()
	case task.Regexp:
		return b.compileRegexp()
	case task.Fuzzy:
		return b.compileMatch()
	case task.Near, task.Within, task.Contains, task.Intersects:
		return b.compileGeo()
	default:
		return condition{}, fmt.Errorf("function %s is not valid here", b.fn.Name)
	}
}

// builder compiles the function of one task.
type builder struct {
	r    *runner
	p    Tablet
	tags tagSet
	fn   task.Func
	root bool
	topN task.TopN
	// page permits a search to omit matches that are not needed for it. Candidates that must be tested are never omitted.
	page graph.Page
}

// pageIf returns b.page for a search whose results need no test, and otherwise the page of all graph nodes.
func (b *builder) pageIf(isExact bool) graph.Page {
	if isExact {
		return b.page
	}
	return graph.Page{}
}

// filter returns the graph nodes of the frontier src that match c.
func (r *runner) filter(
	ctx context.Context, src []graph.UID, p Tablet, tags tagSet, c condition,
) (uidset.Set, error) {
	if c.search != nil && !c.scan && len(src) > c.maxTested {
		f, ok, err := c.search(ctx, len(src)/testsPerKey)
		if err != nil {
			return uidset.Set{}, err
		}
		if ok {
			frontier := uidset.FromSorted(src)
			f.matches, f.unverified = uidset.And(frontier, f.matches), uidset.And(frontier, f.unverified)
			c.limit = 0 // the frontier already limits the number of candidates
			return r.verify(ctx, f, p, tags, c, graph.Page{})
		}
	}
	matches, err := r.test(ctx, src, p, tags, c.test)
	return uidset.FromSorted(matches), err
}

// test returns the graph nodes whose values pass the test.
func (r *runner) test(
	ctx context.Context, uids []graph.UID, p Tablet, tags tagSet, test func([]record.Posting) (bool, error),
) ([]graph.UID, error) {
	var matches []graph.UID
	rows := r.rows(p, false, uids)
	for i, uid := range uids {
		if err := r.tick.check(ctx); err != nil {
			return nil, err
		}
		l, err := rows.list(i)
		if err != nil {
			return nil, err
		}
		ok, err := r.testRow(l, p, tags, test)
		if err != nil {
			return nil, fmt.Errorf("%s of %s: %w", p.Name, uid, err)
		}
		if ok {
			matches = append(matches, uid)
		}
	}
	return matches, nil
}

// testRow tests the values of one graph node in the selected languages.
func (r *runner) testRow(
	l posting.List, p Tablet, tags tagSet, test func([]record.Posting) (bool, error),
) (bool, error) {
	vals, err := r.selected(l, p, tags)
	if err != nil || len(vals) == 0 {
		return false, err
	}
	return test(vals)
}

// selected returns the values of one graph node in the selected languages. They are valid until the next call.
func (r *runner) selected(l posting.List, p Tablet, tags tagSet) (vals []record.Posting, err error) {
	vals = r.vals[:0]
	if p.List || tags.anyTag {
		vals, err = l.AppendValues(vals)
	} else {
		vals, err = tags.appendValues(vals, l)
	}
	r.vals = vals
	if err != nil {
		return nil, err
	}
	for i := range vals {
		if vals[i].Value, err = p.convertStored(vals[i].Value); err != nil {
			return nil, err
		}
	}
	return vals, nil
}

// anyValue returns a test that passes if matches returns true for at least one of the values.
func anyValue(matches func(types.Value) (bool, error)) func([]record.Posting) (bool, error) {
	return func(vals []record.Posting) (bool, error) {
		for _, v := range vals {
			if ok, err := matches(v.Value); ok || err != nil {
				return ok, err
			}
		}
		return false, nil
	}
}
