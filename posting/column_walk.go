package posting

import (
	"context"
	"errors"

	"dragg/graph"
	"dragg/posting/cache"
	"dragg/posting/keys"
)

// EachRow visits the graph nodes above after whose list is not empty, in ascending order. It stops at the first error of visit, and returns
// it. It uses stripes where the graph nodes are dense, and reads ahead, so Scan is cheaper for a few of them.
func (v *View) EachRow(c Column, after graph.UID, visit func(graph.UID, List) error) error {
	return (&columnWalk{stripeCursor: stripeCursor{v: v, column: c}, after: after, visit: visit}).run()
}

// EachNode is like EachRow, but faster, because it passes only the uids.
func (v *View) EachNode(c Column, after graph.UID, visit func(graph.UID) error) error {
	return (&columnWalk{stripeCursor: stripeCursor{v: v, column: c}, after: after, visitNode: visit}).run()
}

// CountNodes returns the number of graph nodes whose list is not empty. It returns soon after ctx ends.
func (v *View) CountNodes(ctx context.Context, c Column) (n int, err error) {
	count := func(nodes int) error {
		n += nodes
		return ctx.Err()
	}
	w := &columnWalk{stripeCursor: stripeCursor{v: v, column: c}, count: count, visitNode: func(graph.UID) error { return count(1) }}
	err = w.run()
	return n, err
}

// columnWalk is a call of EachRow, EachNode or CountNodes.
type columnWalk struct {
	stripeCursor
	after graph.UID // the graph nodes up to this one are done
	// One of these functions is nil.
	visit     func(graph.UID, List) error
	visitNode func(graph.UID) error
	// count, if set, replaces the calls of visitNode for several graph nodes.
	count func(nodes int) error
}

func (w *columnWalk) run() error {
	if err := w.v.await(); err != nil {
		return err
	}
	for {
		more, err := w.visitSparse()
		if err == nil && more {
			more, err = w.visitDense()
		}
		if err != nil || !more {
			return err
		}
	}
}

// visitSparse visits graph nodes with an iterator, until it reaches a stripe that is in memory or has many of them. more is false at the
// end of the column.
func (w *columnWalk) visitSparse() (more bool, err error) {
	it := w.v.ScanPresent(append(w.column.appendKey(nil, w.after), 0), w.column.end())
	defer func() { err = errors.Join(err, it.Close()) }()
	for inStripe := 0; it.Next(); inStripe++ {
		uid := keys.UID(it.Key())
		if stripeStart(uid) != stripeStart(w.after) {
			inStripe = 0
		}
		if w.v.s.cache.Enabled() && (inStripe == minStripeNodes || inStripe == 0 && w.enter(stripeStart(uid))) {
			w.after = uid - 1
			return true, nil
		}
		var l List
		if w.after = uid; w.visit == nil {
			err = w.visitNode(uid)
		} else if l, err = it.List(); err == nil {
			err = w.visit(uid, l)
		}
		if err != nil {
			return false, err
		}
	}
	return false, nil
}

// visitDense visits graph nodes from stripes, until a stripe with few of them is followed by one that is not in memory.
func (w *columnWalk) visitDense() (more bool, err error) {
	for isDense := true; w.after != ^graph.UID(0); {
		first := stripeStart(w.after + 1)
		if !w.enter(first) {
			if !isDense {
				return true, nil
			}
			if err := w.load(w.missingFrom(first)); err != nil {
				return false, err
			}
		}
		rows := w.current.lists.Rows()
		for i := range rows {
			rows[i] |= w.elsewhere[i]
		}
		if err := w.visitRows(first, &rows); err != nil {
			return false, err
		}
		w.after, isDense = first+cache.StripeRows-1, rows.Len() >= minStripeNodes
	}
	return false, nil
}

// missingFrom returns the next window: the stripe at first, and those soon after it that are not in memory.
func (w *columnWalk) missingFrom(first graph.UID) []graph.UID {
	starts := []graph.UID{first}
	for i := 1; i < w.windowSize(); i++ {
		if next := first + graph.UID(i)*cache.StripeRows; next > first && w.isMissing(next) {
			starts = append(starts, next)
		}
	}
	return starts
}

func (w *columnWalk) visitRows(first graph.UID, rows *cache.RowSet) error {
	if w.count != nil && w.after < first {
		if err := w.count(rows.Len() - w.elsewhere.Len()); err != nil {
			return err
		}
		rows = &w.elsewhere
	}
	for row := range rows.All() {
		uid := first + graph.UID(row)
		var err error
		switch {
		case uid <= w.after:
		case w.visit == nil && !w.elsewhere.Has(row):
			err = w.visitNode(uid)
		default:
			err = w.visitList(uid)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// visitList visits a graph node of the current stripe, unless its list is empty.
func (w *columnWalk) visitList(uid graph.UID) error {
	switch l, err := w.list(uid); {
	case err != nil || l.IsEmpty():
		return err
	case w.visit == nil:
		return w.visitNode(uid)
	default:
		return w.visit(uid, l)
	}
}
