package query

import (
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
	return r.markRow(b.root, 0, nil)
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

// markRow marks the edges of one row, and those below them. ancestors is the path from the root.
func (r *execution) markRow(l *level, row int, ancestors []graph.UID) error {
	if row >= l.rows.len() {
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
			if err := r.markRow(c, int(l.rows.index[from+i]), append(ancestors, l.rows.targets[from+i])); err != nil {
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
