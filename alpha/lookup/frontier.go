package lookup

import (
	"context"
	"errors"
	"fmt"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// Posting lists are read together in batches. The first batch has only firstBatch lists, because the caller may need no more.
const firstBatch = 32

// largeFrontier is the number of graph nodes from which on the task itself may load stripes.
const largeFrontier = 1024

// frontier reads the posting lists of graph nodes in order and in batches. A runner may use only one frontier at a time.
type frontier struct {
	r      *runner
	p      Tablet
	column posting.Column
	nodes  []graph.UID
	dense  *posting.Rows // nil for a small frontier
	batch  *posting.Batch
	from   int // index of the batch's first graph node in the frontier
	to     int // index after the batch's last graph node in the frontier
}

// rows returns a frontier that reads the posting lists of graph nodes: their values or edges, or with reverse the edges that lead to
// them.
func (r *runner) rows(p Tablet, reverse bool, nodes []graph.UID) frontier {
	return r.rowsIn(posting.Column{Incarnation: p.Incarnation, Reverse: reverse}, p, nodes)
}

// rowsOf returns the frontier of a task. Its lists lack their facets, or even their elements, unless the task needs them.
func (r *runner) rowsOf(t *task.Task, p Tablet) frontier {
	return r.rowsIn(columnOf(t, p), p, t.Frontier)
}

func columnOf(t *task.Task, p Tablet) posting.Column {
	counts := t.Kind == task.Counts || t.Kind == task.Match && (t.Func.Count || t.Func.Name == task.Has)
	return posting.Column{
		Incarnation: p.Incarnation, Reverse: t.Reverse, OnlyUIDs: p.IsUID() && t.Facets == nil,
		OnlyLengths: counts && t.Facets == nil && !p.Lang && len(t.Langs) == 0,
	}
}

func (r *runner) rowsIn(c posting.Column, p Tablet, nodes []graph.UID) frontier {
	f := frontier{r: r, p: p, column: c, nodes: nodes}
	if len(nodes) >= largeFrontier && p.Type != types.Vector { // vectors are too large to read those that are not wanted
		f.dense = r.view.Rows(c, nodes)
	}
	return f
}

// list returns the posting list of the i-th graph node. i must not decrease between calls.
func (f *frontier) list(i int) (posting.List, error) {
	if f.dense != nil {
		if l, ok, err := f.dense.List(i); err != nil {
			return posting.List{}, f.failed(i, err)
		} else if ok {
			return l, nil
		}
	}
	if i >= f.to {
		if err := f.loadBatch(i); err != nil {
			return posting.List{}, f.failed(i, err)
		}
	}
	l, err := f.batch.List(i - f.from)
	if err != nil {
		return posting.List{}, f.failed(i, err)
	}
	return l, nil
}

func (f *frontier) failed(i int, err error) error {
	return fmt.Errorf("read %s of %s: %w", f.p.Name, f.nodes[i], err)
}

// loadBatch looks up the posting lists of the batch that begins with the i-th graph node.
func (f *frontier) loadBatch(i int) (err error) {
	most := posting.MaxBatchLists
	if f.to == 0 {
		most = firstBatch
	}
	f.from, f.to = i, min(i+most, len(f.nodes))
	f.batch, err = f.r.view.RowBatch(f.column, f.nodes[f.from:f.to])
	return err
}

// eachRow calls visit for every graph node above after that has the predicate, in ascending order.
func (r *runner) eachRow(ctx context.Context, p Tablet, after graph.UID, visit func(graph.UID, posting.List) error) error {
	var visitErr error
	err := r.view.EachRow(posting.Column{Incarnation: p.Incarnation}, after, func(uid graph.UID, l posting.List) error {
		if visitErr = r.tick.check(ctx); visitErr == nil {
			visitErr = visit(uid, l)
		}
		return visitErr
	})
	if visitErr != nil || err == nil {
		return visitErr
	}
	return fmt.Errorf("scan %s: %w", p.Name, err)
}

// allNodes returns the graph nodes above t.Page.After that have a value or an edge, up to the end of the page.
func (r *runner) allNodes(ctx context.Context, t *task.Task, p Tablet) (uidset.Set, error) {
	var all uidset.Builder
	left := pageEnd(t.Page)
	err := r.view.EachNode(columnOf(t, p), t.Page.After, func(uid graph.UID) error {
		all.Add(uid)
		if left--; left == 0 {
			return errEnough
		}
		return r.tick.check(ctx)
	})
	if err != nil && !errors.Is(err, errEnough) {
		return uidset.Set{}, fmt.Errorf("scan %s: %w", p.Name, err)
	}
	return all.Set(), nil
}
