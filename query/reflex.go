package query

import (
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/query/output"
)

// markShown finds the edges that the response shows in spite of @ignorereflex, so that variables and aggregates cover only these. An edge
// counts if one path from the root shows it.
func (r *execution) markShown(b *blockExecution) error {
	hasVariables := false
	b.Defines(func(string) { hasVariables = true })
	if !b.Document.IgnoreReflex || !hasVariables || b.search != nil || len(b.root.GroupBy) > 0 {
		return nil
	}
	b.root.clearShown()
	m := pathMarker{run: r, visits: map[levelRow][][]graph.UID{}}
	return m.markRow(b.root, 0, nil)
}

// edgesBelow returns the levels of the edges that lead from the graph nodes of l to objects.
func (l *level) edgesBelow() (edges []*level) {
	for _, c := range l.children {
		switch {
		case c.Kind == dql.ExpandField:
			edges = append(edges, c.edgesBelow()...)
		case c.Kind == dql.PredicateField && c.Edges && c.fetched && len(c.GroupBy) == 0:
			edges = append(edges, c)
		}
	}
	return edges
}

func (l *level) clearShown() {
	l.isShown = make([]bool, len(l.rows.targets))
	for _, c := range l.edgesBelow() {
		c.clearShown()
	}
}

// pathMarker walks the paths of a block. Their number is exponential in the depth, so it skips those that cannot show a further edge.
type pathMarker struct {
	run *execution
	// visits contains the paths on which each row was marked.
	visits map[levelRow][][]graph.UID
}

type levelRow struct {
	level *level
	row   int
}

// isCovered reports whether each continuation of a path through a row is also possible after an earlier path to the row. It records the
// path otherwise.
func (m *pathMarker) isCovered(l *level, row int, path []graph.UID) bool {
	depth, hasPage := l.depthBelow()
	if hasPage { // an ancestor shifts the page, so a path may show edges that a shorter one does not
		return false
	}
	earlier := m.visits[levelRow{l, row}]
	if !m.canBlock(earlier, path, nil, depth) {
		return true
	}
	m.visits[levelRow{l, row}] = append(earlier, slices.Clone(path))
	return false
}

// canBlock reports whether chosen and n further graph nodes, none of which is on path, can include a graph node of each earlier path. Only
// a continuation with such graph nodes needs path. It also returns true if the query was canceled.
func (m *pathMarker) canBlock(earlier [][]graph.UID, path, chosen []graph.UID, n int) bool {
	isChosen := func(u graph.UID) bool { return slices.Contains(chosen, u) }
	open := slices.IndexFunc(earlier, func(p []graph.UID) bool { return !slices.ContainsFunc(p, isChosen) })
	if open < 0 || m.run.isCanceled() {
		return true
	}
	return n > 0 && slices.ContainsFunc(earlier[open], func(u graph.UID) bool {
		return !slices.Contains(path, u) && m.canBlock(earlier[open+1:], path, append(chosen, u), n-1)
	})
}

// depthBelow returns the number of edges on the longest path that begins with an edge of l, and whether one of the levels has a page.
func (l *level) depthBelow() (depth int, hasPage bool) {
	p := l.shownPage()
	hasPage = p.First != 0 || p.Offset != 0
	for _, c := range l.edgesBelow() {
		below, isPaged := c.depthBelow()
		depth, hasPage = max(depth, below), hasPage || isPaged
	}
	return depth + 1, hasPage
}

// markRow marks the edges of one row, and those below them. ancestors is the path from the root.
func (m *pathMarker) markRow(l *level, row int, ancestors []graph.UID) error {
	r := m.run
	if row >= l.rows.len() || m.isCovered(l, row, ancestors) {
		return nil
	}
	from, to := l.rows.row(row)
	if err := r.countEdges(to - from); err != nil {
		return err
	}
	below := l.edgesBelow()
	for _, i := range output.WithoutAncestors(l.rows.targets[from:to], ancestors, l.shownPage()) {
		l.isShown[from+i] = true
		for _, c := range below {
			if err := m.markRow(c, int(l.rows.index[from+i]), append(ancestors, l.rows.targets[from+i])); err != nil {
				return err
			}
		}
	}
	return r.canceledError()
}

// shownPage returns the page of the query if plan.Node.WidenPages has replaced it, and otherwise no page.
func (l *level) shownPage() dql.Page {
	switch {
	case l.parent == nil || !l.block.Document.IgnoreReflex || l.block.recursion != nil:
		return dql.Page{}
	case l.parent.Kind == dql.ExpandField:
		return l.parent.Field.Page
	}
	return l.Field.Page
}

// shows reports whether @ignorereflex keeps element i of the rows.
func (l *level) shows(i int) bool { return l.isShown == nil || l.isShown[i] }
