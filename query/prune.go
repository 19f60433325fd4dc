package query

import (
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
)

// pruneBlock applies @cascade. From the leaves up, it removes graph nodes without a required field, and then applies first and
// offset, which count only the remaining graph nodes (docs/dql-facts.md, facts 51 to 53). Rows lose elements, but frontiers stay
// unchanged, so that the columns below remain valid. If the query was canceled, the result is invalid.
func (r *execution) pruneBlock(b *blockExecution) {
	if b.root == nil || b.Fn == nil {
		return
	}
	b.root.prune(&r.limiter)
}

func (l *level) prune(lim *limiter) {
	for _, c := range l.children {
		if c.Kind == dql.PredicateField && c.Edges || c.Kind == dql.ExpandField {
			c.prune(lim)
		}
	}
	if l.Cascade == nil || l.Kind == dql.ExpandField || !l.fetched || len(l.GroupBy) > 0 {
		return
	}
	alive := make([]bool, len(l.rows.uids))
	for i := range alive {
		alive[i] = !lim.isCanceled() && l.complete(l, i)
	}
	l.rows.keep(func(i int) bool { return alive[l.rows.index[i]] })
	l.applyPage(lim)
}

// complete reports whether graph node i of l has every field that @cascade requires. It checks the fields below the given level,
// which is l itself or an expand below it.
func (l *level) complete(fields *level, i int) bool {
	for _, c := range fields.children {
		if l.Cascade.Names != nil && !l.Cascade.Names[c.Attr.Key()] && c.Kind != dql.ExpandField {
			continue
		}
		switch {
		case c.Kind == dql.ExpandField:
			if !l.complete(c, i) {
				return false
			}
		case c.Kind != dql.PredicateField:
		case c.Edges && (l.block.recursion != nil || len(c.GroupBy) > 0):
		case c.Edges:
			if !c.fetched || c.rows.offsets[i] == c.rows.offsets[i+1] {
				return false
			}
		case !c.fetched || c.values.offsets[i] == c.values.offsets[i+1]:
			return false
		}
	}
	return true
}

// recount sets the variables of count(uid) to the number of graph nodes that remain after @cascade. In @recurse, several levels
// define the same variable, and the first one counts.
func (b *blockExecution) recount() {
	for _, l := range slices.Backward(b.computed) {
		if l.Kind == dql.CountUIDField && l.mayBePruned() {
			b.locals[l.VarName].v = &Var{Constant: types.OfInt(int64(len(l.parent.reachedUIDs()))), IsConstant: true}
		}
	}
}

// reachedUIDs returns the graph nodes of a level that remain after @cascade, in ascending order. For the field uid, these are the
// graph nodes of its parent.
func (l *level) reachedUIDs() []graph.UID {
	if l.Kind == dql.UIDField {
		return l.parent.reachedUIDs()
	}
	if !l.mayBePruned() {
		return l.rows.uids
	}
	reached := l.reached()
	var out []graph.UID
	for i, u := range l.rows.uids {
		if reached[i] {
			out = append(out, u)
		}
	}
	return out
}

// mayBePruned reports whether @cascade at l or above may have removed graph nodes that are still in the frontier.
func (l *level) mayBePruned() bool {
	for up := l; up != nil; up = up.parent {
		if up.Cascade != nil {
			return true
		}
	}
	return false
}

// reached reports, for each graph node of the frontier, whether it can still be reached from the root.
func (l *level) reached() []bool {
	out := make([]bool, len(l.rows.uids))
	var rows []bool // nil for all
	if up := l.edgeAbove(); up != nil {
		rows = up.reached()
	}
	for i := range l.rows.len() {
		if rows != nil && !rows[i] {
			continue
		}
		from, to := l.rows.row(i)
		for _, at := range l.rows.index[from:to] {
			out[at] = true
		}
	}
	return out
}

// edgeAbove returns the level whose graph nodes have the edges or values of l. It skips expands, and returns nil for the root.
func (l *level) edgeAbove() *level {
	up := l.parent
	for up != nil && up.Kind == dql.ExpandField {
		up = up.parent
	}
	return up
}
