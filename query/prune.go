package query

import (
	"iter"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
)

// pruneBlock applies @cascade. From the leaves up, it removes graph nodes without a required field, and then applies first and
// offset, which count only the remaining graph nodes (docs/dql-facts.md, facts 51 to 53). Rows lose elements, but frontiers stay
// unchanged, so that the columns below remain valid. It then defines the variables that have waited for this.
func (r *execution) pruneBlock(b *blockExecution) error {
	if b.root != nil && b.Fn != nil {
		b.root.prune(&r.limiter)
		if err := r.markShown(b); err != nil {
			return err
		}
	}
	b.isPruned = true
	for _, define := range b.delayed {
		if err := define(); err != nil {
			return err
		}
	}
	return nil
}

// afterPruning calls define as soon as it is known which graph nodes of l remain.
func (l *level) afterPruning(define func() error) error {
	if l.block.isPruned || !l.mayBePruned() {
		return define()
	}
	l.block.delayed = append(l.block.delayed, define)
	return nil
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
		if !l.Cascade.Selects(c.Node) && c.Kind != dql.ExpandField {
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

// mayBePruned reports whether the response may lack graph nodes that are still in the frontier, because of @cascade at l or above, or
// because of @ignorereflex.
func (l *level) mayBePruned() bool {
	for up := l; up != nil; up = up.parent {
		if up.Cascade != nil {
			return true
		}
	}
	return l.block.Document.IgnoreReflex
}

// reached reports, for each graph node of the frontier, whether it can still be reached from the root. The caller must not change the
// result.
func (l *level) reached() []bool {
	if l.Kind == dql.ExpandField {
		return l.edgeAbove().reached()
	}
	if l.isReached == nil {
		l.isReached = make([]bool, len(l.rows.uids))
		for i := range l.remainingEdges() {
			l.isReached[l.rows.index[i]] = true
		}
	}
	return l.isReached
}

// remainingEdges returns the indexes of the elements of l.rows that can still be reached from the root.
func (l *level) remainingEdges() iter.Seq[int] {
	return func(yield func(int) bool) {
		var rows []bool // nil for all
		if up := l.edgeAbove(); up != nil && l.block.isPruned && up.mayBePruned() {
			rows = up.reached()
		}
		for row := range l.rows.len() {
			if rows != nil && !rows[row] {
				continue
			}
			for i, to := l.rows.row(row); i < to; i++ {
				if l.shows(i) && !yield(i) {
					return
				}
			}
		}
	}
}

// keepRemaining returns v without the graph nodes of l that were pruned. v must have only graph nodes of l.
func (l *level) keepRemaining(v *Var) *Var {
	if !l.mayBePruned() {
		return v
	}
	out, reached, at := &Var{Values: []types.Value{}, names: v.names}, l.reached(), 0
	for i, u := range v.UIDs {
		for l.rows.uids[at] < u {
			at++
		}
		if reached[at] {
			out.UIDs, out.Values = append(out.UIDs, u), append(out.Values, v.Values[i])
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
