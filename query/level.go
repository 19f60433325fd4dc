package query

import (
	"math"
	"strings"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/plan"
	"dragg/query/task"
)

// level is the execution of one plan node for all graph nodes of the parent's frontier.
type level struct {
	*plan.Node
	block    *blockExecution
	parent   *level // nil for the root
	children []*level
	depth    int // 1 for the root
	// rows contains the graph nodes of a root, or the edges that a field follows.
	rows rows
	// values contains the values of a value field, a computed field or checkpwd.
	values values
	// counts contains the counts of a count field. For a root that is only counted, it has one element, and rows is empty.
	counts []int64
	groups groups
	// fetched reports whether the field was requested. Fields of unknown predicates never are.
	fetched bool
	// hidden reports that the level was fetched only for a variable.
	hidden bool
	// isShown is parallel to rows.targets if markShown has run. isReached caches the result of reached.
	isShown, isReached []bool
}

// values contains the values of one field. Row i belongs to the i-th uid of the parent's frontier.
type values struct {
	offsets []uint32
	values  []types.Value
	langs   []string
	facets  [][]graph.Facet
}

// path returns the names of the fields from the root to this one, separated by dots. The root has no name.
func (l *level) path() string {
	if l.parent == nil {
		return ""
	}
	if up := l.parent.path(); up != "" {
		return up + "." + l.Key
	}
	return l.Key
}

// startBlock finds the root graph nodes of a block.
func (r *execution) startBlock(b *blockExecution) error {
	l := &b.top
	*l = level{Node: b.Block.Root, block: b, depth: 1}
	b.root = l
	if b.Document.Path != nil {
		return r.startPath(b)
	}
	if b.Fn == nil {
		r.addChildren(l)
		return nil
	}
	if b.Document.Recurse != nil {
		b.recursion = newRecursion(b)
	}
	if b.Fn.Kind == plan.RunsAlgorithm {
		return r.startAlgorithm(l)
	}
	if b.Fn.Kind == plan.FusesRankings {
		return r.startFuse(l)
	}
	if b.Fn.Kind != plan.EvaluatedByTablet {
		uids, ascending, err := r.localRoot(b.Fn)
		if err != nil {
			return err
		}
		return r.localRootFound(l, uids, ascending)
	}
	if b.Fn.Src.SearchesVectors() || b.Fn.Name == dql.Search {
		return r.startSearch(l)
	}
	texts, ok, err := r.functionTexts(b.Fn)
	if err != nil {
		return err
	}
	if !ok {
		return r.rootFound(l, nil, true, false)
	}
	t := task.Task{
		Kind: task.Match, Root: true, Predicate: b.Fn.Pred, Reverse: b.Fn.Reverse, Langs: b.Fn.Langs,
		Func: b.Fn.TaskFunc(texts, nil),
	}
	if b.CountsOnly() {
		return r.countRoot(l, t)
	}
	if g, ok := r.topGoal(b); ok {
		return r.selectTop(l, g, nodeSource{tasks: []task.Task{t}})
	}
	paged := l.Filter == nil && len(l.Order) == 0 && l.Cascade == nil
	if paged {
		t.Page, t.Next = l.Page, r.nextLevel(l.Node, b.Block)
	}
	if t.TopN = l.topNFor(&r.limiter, b.Fn); !paged && t.TopN.N == 0 {
		if g := r.goalOf(l); r.selectsRoot(l, g) {
			return r.selectRoot(l, g, t)
		}
	}
	return r.rounds.enqueue(l, []task.Task{t}, func(l *level, res []task.Result) error {
		return r.rootFound(l, res[0].Set.Slice(), true, paged)
	})
}

// topNFor returns the TopN for the task of a root function. It is zero, so that the task returns all results, unless the results
// are ordered by the predicate of the function and then paginated.
func (l *level) topNFor(lim *limiter, fn *plan.Function) task.TopN {
	if l.Filter != nil || l.Cascade != nil || len(l.Order) == 0 || l.Page.After != 0 || l.Cursor() != nil || fn.Count || fn.Reverse {
		return task.TopN{}
	}
	k := l.Order[0]
	if k.VarName != "" || k.Pred != fn.Pred || len(k.Langs) > 0 || len(fn.Langs) > 0 {
		return task.TopN{}
	}
	return task.TopN{N: l.pageEnd(lim), Desc: k.Desc, ByUID: len(l.Order) == 1}
}

// rootFound processes the result of the root function. ascending reports that the uids are in ascending order, and paged that
// they are already paginated.
func (r *execution) rootFound(l *level, uids []graph.UID, ascending, paged bool) error {
	if fn := l.block.Fn; fn.Kind == plan.EvaluatesUIDs && len(fn.UIDs) > 0 {
		r.result.NumUIDs[""] += uint64(len(fn.UIDs))
	}
	l.rows = oneRow(uids, ascending)
	l.fetched = true
	if err := r.reserveMemory(task.TargetBytes * len(uids)); err != nil {
		return err
	}
	return r.filterAndOrder(l, paged, (*execution).descend)
}

// filterAndOrder filters, orders and paginates the rows of a level, and then calls continuation. The uids and the
// index of the rows must be set.
func (r *execution) filterAndOrder(l *level, paged bool, continuation func(*execution, *level) error) error {
	if l.Filter == nil && len(l.Order) == 0 && len(l.FacetOrder) == 0 {
		return r.cutAndDescend(l, paged, continuation)
	}
	return l.filter(r, func() error {
		return l.order(r, func() error { return r.cutAndDescend(l, paged, continuation) })
	})
}

// cutAndDescend paginates the rows of a level after filter and order, and then calls continuation.
func (r *execution) cutAndDescend(l *level, paged bool, continuation func(*execution, *level) error) error {
	switch {
	case paged:
		return continuation(r, l)
	case l.Cascade == nil || len(l.GroupBy) > 0: // @cascade does not prune groups
		l.applyPage(&r.limiter)
	case l.Page.After > 0:
		l.rows.page(0, 0, l.Page.After) // first and offset are applied after @cascade (docs/dql-facts.md, fact 53)
	}
	l.rows.compact()
	if l.Cascade == nil {
		return continuation(r, l)
	}
	return l.pruneEarly(r, func() error { return continuation(r, l) })
}

// applyPage paginates a level (docs/dql-facts.md, facts 41 and 43). The caller must call rows.compact afterwards.
func (l *level) applyPage(lim *limiter) {
	p := l.Page
	if len(l.Order) > 0 && l.Order[0].VarName == "" && p.First == 0 {
		p.First = l.maxSorted(lim)
		for i := range l.rows.len() {
			if from, to := l.rows.row(i); to-from-p.Offset > p.First {
				lim.result.cut(strings.TrimSuffix(l.block.Root.Key+"."+l.path(), "."), lim.opts.MaxSortedRows)
				break
			}
		}
	}
	if p == (dql.Page{}) {
		return
	}
	l.rows.page(p.First, p.Offset, p.After)
}

// maxSorted returns the maximum length of a list that has an order by a predicate, but not the argument first.
func (l *level) maxSorted(lim *limiter) int {
	if l.Order[0].KeepsAll {
		return math.MaxInt32
	}
	return lim.opts.MaxSortedRows + l.shownPage().Offset // with @ignorereflex, the response skips the offset
}

// filter removes the targets that do not satisfy the filter of the level.
func (l *level) filter(r *execution, continuation func() error) error {
	if l.Filter == nil && l.Cursor() == nil {
		return continuation()
	}
	return l.filterForPage(r, func(passed []graph.UID) error {
		l.rows.keepUIDs(passed)
		return continuation()
	})
}

// descend fetches the fields below a root or an edge.
func (r *execution) descend(l *level) error {
	if l.VarName != "" || l.parent == nil && l.block.Document.Var != "" {
		name := l.VarName
		if l.parent == nil {
			name = l.block.Document.Var
		}
		l.block.uidVars = append(l.block.uidVars, uidVarSource{name, l})
		r.result.set(name, &Var{UIDs: l.rows.uids}) // preliminary value for the filters below; finishBlock sets the final one
	}
	if err := r.facetVariables(l); err != nil {
		return err
	}
	switch {
	case len(l.GroupBy) > 0:
		return r.fetchGroups(l)
	case l.block.recursion != nil:
		return l.block.recursion.descend(r, l)
	}
	r.addChildren(l)
	r.rounds.grow(len(l.children))
	for _, c := range l.children {
		if err := r.fetch(c); err != nil {
			return err
		}
	}
	return nil
}

// addChildren creates the levels below l.
func (r *execution) addChildren(l *level) {
	levels := r.memory.levels.Alloc(len(l.Node.Children))
	l.children = r.memory.children.Alloc(len(levels))[:0]
	for i, n := range l.Node.Children {
		l.initLevel(&levels[i], n)
	}
}

// addChild creates the level of n below l.
func (l *level) addChild(n *plan.Node) *level {
	c := new(level)
	l.initLevel(c, n)
	return c
}

// initLevel initializes c as the level of n below l.
func (l *level) initLevel(c *level, n *plan.Node) {
	c.Node, c.block, c.parent, c.depth = n, l.block, l, l.depth+1
	l.children = append(l.children, c)
	switch n.Kind {
	case dql.ValField, dql.AggregateField, dql.MathField:
		l.block.computed = append(l.block.computed, c)
	case dql.UIDField:
		if n.VarName != "" {
			l.block.uidVars = append(l.block.uidVars, uidVarSource{n.VarName, c})
		}
	case dql.CountUIDField:
		if n.VarName != "" {
			l.block.computed = append(l.block.computed, c)
		}
	}
}

// fetch requests one field for the parent's frontier.
func (r *execution) fetch(c *level) error {
	src := c.parent.rows.uids
	switch c.Kind {
	case dql.ExpandField:
		return r.expand(c)
	case dql.PredicateField:
		switch {
		case c.Def == nil:
			return nil
		case c.Edges && (c.Shown || c.VarName != "" || len(c.FacetVars) > 0 || c.parent.Cascade != nil):
			return r.fetchEdges(c, src, true, (*execution).descend)
		case c.Edges, c.Def.Type == types.Password && !c.ShowsHash():
			return nil
		}
		return r.fetchValues(c, src)
	case dql.CountField:
		if c.Def == nil {
			return nil
		}
		return r.fetchCounts(c, src)
	case dql.CursorField:
		return r.fetchCursors(c, src)
	case dql.CheckPwdField, dql.HighlightField:
		if c.Def == nil {
			return nil
		}
		return r.fetchValues(c, src)
	}
	return nil
}

// fetchEdges requests the edges of src. If push is set, it also filters, orders and paginates them; the tablet paginates if
// possible.
func (r *execution) fetchEdges(c *level, src []graph.UID, push bool, continuation func(*execution, *level) error) error {
	paged := push && pagesInTablet(c.Node)
	t := edgesTask(c.Node, c.block.Block, paged)
	if t.Frontier = src; paged {
		t.Next = r.nextLevel(c.Node, c.block.Block)
	} else if first := firstEdges(c.Node); push && first.First > 0 {
		t.Page = first
		return r.selectEdges(c, t, continuation)
	} else if push {
		t.Within = listedUIDs(c.Filter)
	}
	return r.rounds.enqueue(c, []task.Task{t}, func(c *level, res []task.Result) error {
		c.takeEdges(&res[0])
		if !push {
			return continuation(r, c)
		}
		return r.filterAndOrder(c, paged, continuation)
	})
}

// listedUIDs returns the uids of a filter such as uid(0x1, 0x2), and the empty set for other filters. With them, the tablet need not
// return the other edges of a hub, or read their facets.
func listedUIDs(f *plan.Filter) uidset.Set {
	if f == nil || f.Op != dql.FilterFunc || f.Fn.Kind != plan.EvaluatesUIDs || len(f.Fn.Vars) > 0 {
		return uidset.Set{}
	}
	return uidset.FromSorted(f.Fn.UIDs)
}

// edgesTask returns the task for the edges of a field, without its frontier.
func edgesTask(n *plan.Node, b *plan.Block, paged bool) task.Task {
	t := task.Task{Kind: task.Edges, Predicate: n.Pred, Reverse: n.Attr.Reverse, Facets: n.Facets, Distinct: b.ReachOnly}
	if paged {
		t.Page = n.Page
	}
	return t
}

// takeEdges sets the rows from a result.
func (c *level) takeEdges(res *task.Result) {
	c.fetched = true
	c.rows = rows{offsets: res.Offsets, targets: res.Targets, facets: res.Facets, shared: true}
	if res.Offsets == nil { // distinct targets form a single row
		c.rows = oneRow(res.Targets, true)
		return
	}
	if len(res.Offsets) == 2 {
		c.rows.uids, c.rows.index = res.Targets, ascending(len(res.Targets))
		return
	}
	c.rows.distinct()
}

// valuesTask returns the task for the values of a field, without its frontier.
func valuesTask(n *plan.Node) task.Task {
	t := task.Task{Kind: task.Values, Predicate: n.Pred, Langs: n.Attr.Langs, Facets: n.Facets}
	if n.Kind == dql.CheckPwdField {
		t.Func = task.Func{Name: task.CheckPwd, Args: []string{n.Field.Password}}
	} else if n.ShowsHash() {
		t.Func.Name = task.PasswordHash
	}
	if n.List {
		t.Page = dql.Page{First: n.Page.First, Offset: n.Page.Offset}
	}
	return t
}

func (r *execution) fetchValues(c *level, src []graph.UID) error {
	t := valuesTask(c.Node)
	if t.Frontier = src; c.VarName != "" && r.opts.OnlyOutput {
		if t.Summary = r.plan.TotalsOf(c.VarName); t.Summary != 0 {
			return r.fetchTotals(c, t)
		}
	}
	if c.Kind == dql.HighlightField {
		return r.rounds.enqueue(c, []task.Task{t}, func(c *level, res []task.Result) error {
			c.takeValues(res[0])
			if err := r.highlight(c); err != nil {
				return err
			}
			return c.valueVariable()
		})
	}
	// This function captures no variable, so that an ordinary field needs no allocation.
	return r.rounds.enqueue(c, []task.Task{t}, func(c *level, res []task.Result) error {
		c.takeValues(res[0])
		return c.valueVariable()
	})
}

// takeValues stores the result of the task for the values of a field.
func (l *level) takeValues(res task.Result) {
	l.fetched = true
	l.values = values{offsets: res.Offsets, values: res.Values, langs: res.Langs, facets: res.Facets}
	if l.ShowsHash() { // as texts, because responses omit passwords
		l.values.values = make([]types.Value, len(res.Values))
		for i, v := range res.Values {
			l.values.values[i] = types.OfString(v.Text())
		}
	}
}

// fetchCounts requests the number of edges or values. With a filter or the argument after, it must read the edges
// (docs/dql-facts.md, facts 17 and 54).
func (r *execution) fetchCounts(c *level, src []graph.UID) error {
	switch {
	case countsEdges(c.Node):
		return r.fetchEdges(c, src, false, func(r *execution, c *level) error {
			return c.filter(r, func() error {
				p := c.Page
				if c.Filter == nil {
					p = dql.Page{After: p.After} // without a filter, first and offset do not affect a count
				}
				if p != (dql.Page{}) {
					c.rows.page(p.First, p.Offset, p.After)
				}
				c.takeCounts(c.rows.offsets)
				return c.valueVariable()
			})
		})
	case countsValues(c.Node):
		return r.fetchValueCounts(c, src)
	}
	t := countsTask(c.Node)
	t.Frontier = src
	return r.rounds.enqueue(c, []task.Task{t}, func(c *level, res []task.Result) error {
		c.fetched, c.counts = true, res[0].Counts
		if c.counts == nil {
			c.counts = []int64{}
		}
		return c.valueVariable()
	})
}

// countsEdges and countsValues report whether a count must read the edges or values.
func countsEdges(n *plan.Node) bool {
	return n.Edges && (n.Filter != nil || n.Facets != nil || n.Page.After > 0)
}
func countsValues(n *plan.Node) bool { return n.Def.Lang || n.Facets != nil }

// countsTask returns the task for the stored counts of a field, without its frontier.
func countsTask(n *plan.Node) task.Task {
	return task.Task{Kind: task.Counts, Predicate: n.Pred, Reverse: n.Attr.Reverse}
}

func (r *execution) fetchValueCounts(c *level, src []graph.UID) error {
	t := task.Task{Kind: task.Values, Predicate: c.Pred, Frontier: src, Langs: c.Attr.Langs, Facets: c.Facets}
	return r.rounds.enqueue(c, []task.Task{t}, func(c *level, res []task.Result) error {
		c.fetched = true
		c.takeCounts(res[0].Offsets)
		return c.valueVariable()
	})
}

func (c *level) takeCounts(offsets []uint32) {
	c.counts = make([]int64, len(offsets)-1)
	for i := range c.counts {
		c.counts[i] = int64(offsets[i+1] - offsets[i])
	}
}

// merge returns the union of two slices in ascending order. If one is empty, it returns the other without a copy.
func merge(a, b []graph.UID) []graph.UID {
	switch {
	case len(a) == 0:
		return b
	case len(b) == 0:
		return a
	}
	return uidset.Union(nil, a, b)
}
