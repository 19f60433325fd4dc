package lookup

import (
	"context"
	"errors"
	"fmt"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// errTooMany reports a result that does not fit the 32-bit offsets of task.Result.
var errTooMany = errors.New("a level of the query returns more than 2^32 edges or values")

// readEdges executes task.Edges.
func (r *runner) readEdges(ctx context.Context, t *task.Task, p Tablet) (task.Result, error) {
	res := task.Result{Offsets: r.scratch.takeOffsets(len(t.Frontier) + 1)[:1]}
	if len(t.Frontier) > 1 { // the list of a single graph node is copied at its exact size
		res.Targets = make([]graph.UID, 0, len(t.Frontier))
	}
	sel, err := newSelection(t.Facets)
	if err != nil {
		return task.Result{}, err
	}
	bytes := 0 // size of the facets
	wanted, selects := t.Within, !t.Within.IsEmpty()
	if t.Func.Name == task.UIDIn {
		wanted, selects = uidset.FromSorted(t.Func.UIDs), true
	}
	rows := r.rowsOf(t, p)
	for i := 0; i < len(t.Frontier); i = len(res.Offsets) - 1 {
		if err := r.tick.check(ctx); err != nil {
			return task.Result{}, err
		}
		shown := len(res.Facets)
		l, err := rows.list(i)
		if err != nil {
			return task.Result{}, err
		}
		var targets uidset.Set
		switch {
		case selects:
			targets = uidset.And(l.UIDs(), wanted)
		case sel.filter == nil:
			targets = neededFor(t.Page, l)
		default:
			targets = l.UIDs()
		}
		if sel.isEmpty() {
			res.Targets = appendPage(res.Targets, targets, t.Page)
		} else if err := sel.appendEdges(ctx, &r.tick, &res, l, targets, t.Page); err != nil {
			return task.Result{}, fmt.Errorf("facets of %s of %s: %w", p.Name, t.Frontier[i], err)
		}
		for _, f := range res.Facets[shown:] {
			bytes += task.FacetBytes(f)
		}
		res.Offsets = append(res.Offsets, uint32(len(res.Targets)))
		if rows.dense != nil && sel.isEmpty() && t.Page == (graph.Page{}) && !selects {
			r.tick.countMany()
			rows.dense.EachUIDs(i+1, func(targets []graph.UID) {
				res.Targets = append(res.Targets, targets...)
				res.Offsets = append(res.Offsets, uint32(len(res.Targets)))
			})
		}
		if err := r.checkLimits(t, &res, bytes); err != nil {
			return task.Result{}, err
		}
	}
	return res, nil
}

// readDistinctTargets executes task.Edges when the caller needs only the set of targets. Many edges of a large frontier lead to the same
// graph nodes, so it stores each target once.
func (r *runner) readDistinctTargets(ctx context.Context, t *task.Task, p Tablet) (task.Result, error) {
	var found uidUnion
	rows := r.rowsOf(t, p)
	for i := 0; i < len(t.Frontier); i++ {
		if err := r.tick.check(ctx); err != nil {
			return task.Result{}, err
		}
		l, err := rows.list(i)
		if err != nil {
			return task.Result{}, err
		}
		found.add(l.UIDs())
		if rows.dense != nil {
			r.tick.countMany()
			i += rows.dense.EachUIDs(i+1, found.addSlice)
		}
		if err := t.Limits.Edges.Check(r.returnedEdges+found.added, task.QuotaEdges); err != nil {
			return task.Result{}, err
		}
		if err := t.Limits.Bytes.Check(r.returnedBytes+found.bytes(), task.QuotaBytes); err != nil {
			return task.Result{}, err
		}
	}
	return task.Result{Targets: found.uids(), Counts: []int64{int64(found.added)}}, nil
}

// readValues executes task.Values.
func (r *runner) readValues(ctx context.Context, t *task.Task, p Tablet) (task.Result, error) {
	first, ok, err := r.topCandidates(ctx, t, p)
	switch {
	case err != nil:
		return task.Result{}, err
	case !ok:
		return r.valuesOf(ctx, t, p, t.Frontier)
	}
	res, err := r.valuesOf(ctx, t, p, first)
	if err == nil {
		res.Offsets = task.Spread(res.Offsets, first, t.Frontier)
	}
	return res, err
}

// valuesOf executes task.Values for the given graph nodes, which are a part of the frontier.
func (r *runner) valuesOf(ctx context.Context, t *task.Task, p Tablet, nodes []graph.UID) (task.Result, error) {
	sel, err := newSelection(t.Facets)
	if err != nil {
		return task.Result{}, err
	}
	w := valueRows{p: p, page: t.Page, pick: preference(t.Langs), sel: sel, scratch: r.vals}
	w.untaggedOnly = !p.List && len(t.Langs) == 0 && sel.isEmpty() && t.Page == (graph.Page{})
	w.res = task.Result{Offsets: r.scratch.takeOffsets(len(nodes) + 1)[:1], Values: r.scratch.takeValues(len(nodes))[:0]}
	if w.pick.all {
		w.res.Langs = make([]string, 0, len(nodes))
	}
	rows := r.rows(p, false, nodes)
	for i := 0; i < len(nodes); i = len(w.res.Offsets) - 1 {
		if err := r.tick.check(ctx); err != nil {
			return task.Result{}, err
		}
		l, err := rows.list(i)
		if err != nil {
			return task.Result{}, err
		}
		if err := w.addRow(l); err != nil {
			return task.Result{}, fmt.Errorf("%s of %s: %w", p.Name, nodes[i], err)
		}
		w.res.Offsets = append(w.res.Offsets, uint32(len(w.res.Values)))
		if rows.dense != nil && w.untaggedOnly {
			r.tick.countMany()
			w.addPlain(rows.dense, i+1)
		}
		if err := r.checkLimits(t, &w.res, w.bytes); err != nil {
			return task.Result{}, err
		}
	}
	r.vals = w.scratch
	return w.res, nil
}

// valueRows collects the rows of task.Values.
type valueRows struct {
	res          task.Result
	p            Tablet
	page         graph.Page
	pick         langPreference
	sel          facetSelection
	untaggedOnly bool // each row has only the untagged value of a graph node, without facets or other options
	scratch      []record.Posting
	bytes        int // size of the texts and facets
}

// addRow adds the values of one graph node.
func (w *valueRows) addRow(l posting.List) error {
	if w.untaggedOnly {
		return w.addUntagged(l)
	}
	bytesBefore := w.bytes
	if !w.p.List && !w.pick.all {
		v, ok, err := w.pick.pick(l)
		if err != nil || !ok {
			return err
		}
		if err := w.add(v); err != nil {
			return err
		}
	} else {
		var err error
		if w.scratch, err = l.AppendValues(w.scratch[:0]); err != nil {
			return err
		}
		if w.p.List {
			posting.SortValues(w.p.Predicate, w.scratch)
		}
		for _, v := range w.scratch {
			if err := w.add(v); err != nil {
				return err
			}
		}
	}
	if w.page.First != 0 || w.page.Offset != 0 {
		w.applyPage(bytesBefore)
	}
	return nil
}

// addPlain adds the rows from i on, as far as the shortcut of dense reaches.
func (w *valueRows) addPlain(dense *posting.Rows, i int) {
	before := len(w.res.Values)
	w.res.Values, w.res.Offsets = dense.AppendValues(i, w.p.Type, w.res.Values, w.res.Offsets)
	if w.p.Type == types.Int || w.p.Type == types.Float { // they refer to no other memory
		return
	}
	for j := before; j < len(w.res.Values); j++ {
		w.bytes += w.res.Values[j].HeapBytes()
	}
}

// addUntagged adds the untagged value of a graph node.
func (w *valueRows) addUntagged(l posting.List) error {
	v, ok, err := l.Value("")
	if err != nil || !ok {
		return err
	}
	if v.Type() != w.p.Type {
		if v, err = w.p.convertStored(v); err != nil {
			return err
		}
	}
	w.res.Values = append(w.res.Values, v)
	w.bytes += v.HeapBytes()
	return nil
}

func (w *valueRows) add(v record.Posting) error {
	value, err := w.p.convertStored(v.Value)
	if err != nil {
		return err
	}
	if w.sel.filter != nil {
		if keep, err := w.sel.filter(v.Facets); err != nil || !keep {
			return err
		}
	}
	w.res.Values = append(w.res.Values, value)
	w.bytes += value.HeapBytes()
	if w.pick.all {
		w.res.Langs = append(w.res.Langs, v.Lang)
	}
	if w.sel.returnsFacets() {
		facets := w.sel.pick(v.Facets)
		w.res.Facets = append(w.res.Facets, facets)
		w.bytes += task.FacetBytes(facets)
	}
	return nil
}

// applyPage removes the values of the last row that are not on the page. bytesBefore is the size of the earlier rows.
func (w *valueRows) applyPage(bytesBefore int) {
	res := &w.res
	start := int(res.Offsets[len(res.Offsets)-1])
	end := applyPage(w.page, start, len(res.Values), 0, func(to, from int) {
		res.Values[to] = res.Values[from]
		if res.Langs != nil {
			res.Langs[to] = res.Langs[from]
		}
		if res.Facets != nil {
			res.Facets[to] = res.Facets[from]
		}
	})
	res.Values = res.Values[:end]
	if res.Langs != nil {
		res.Langs = res.Langs[:end]
	}
	if res.Facets != nil {
		res.Facets = res.Facets[:end]
	}
	w.bytes = bytesBefore
	for i := start; i < end; i++ {
		w.bytes += res.Values[i].HeapBytes()
		if res.Facets != nil {
			w.bytes += task.FacetBytes(res.Facets[i])
		}
	}
}

// convertStored converts a stored value to the type in the schema. The stored type differs if the value was written before the
// type of the predicate changed. The type can only change if all values can be converted, so a conversion fails only in snapshots
// from before the change.
func (p Tablet) convertStored(v types.Value) (types.Value, error) {
	if v.Type() == p.Type || p.Type == types.Any && v.Type() != types.Default {
		return v, nil
	}
	converted, err := types.Convert(v, p.Type)
	if err != nil {
		return v, fault.New(fault.Aborted, "the type has changed to %s since the transaction began: %w. Please retry", p.Type, err)
	}
	return converted, nil
}

// readCounts executes task.Counts. Without languages, it counts the values of every language.
func (r *runner) readCounts(ctx context.Context, t *task.Task, p Tablet) (task.Result, error) {
	res := task.Result{Counts: make([]int64, len(t.Frontier))}
	sel, err := newSelection(t.Facets)
	if err != nil {
		return task.Result{}, err
	}
	tags, err := functionTags(t.Langs)
	if err != nil {
		return task.Result{}, err
	}
	rows := r.rowsOf(t, p)
	for i, uid := range t.Frontier {
		if err := r.tick.check(ctx); err != nil {
			return task.Result{}, err
		}
		l, err := rows.list(i)
		if err != nil {
			return task.Result{}, err
		}
		switch {
		case sel.filter != nil:
			res.Counts[i], err = sel.count(ctx, &r.tick, l, p.IsUID())
		case len(t.Langs) > 0 && !tags.anyTag:
			res.Counts[i] = int64(tags.count(l))
		default:
			res.Counts[i] = int64(l.Len())
		}
		if err != nil {
			return task.Result{}, fmt.Errorf("count %s of %s: %w", p.Name, uid, err)
		}
	}
	return res, nil
}

// checkPasswords executes task.Values with checkpwd. Each row is one Bool, which is false if no password is set.
func (r *runner) checkPasswords(ctx context.Context, t *task.Task, p Tablet) (task.Result, error) {
	if p.Type != types.Password {
		return task.Result{}, fmt.Errorf("checkpwd fn can only be used on attr: [%s] with schema type password. "+
			"Got type: %s", p.Name, p.Type)
	}
	if len(t.Func.Args) != 1 {
		return task.Result{}, fmt.Errorf("function 'checkpwd' requires 2 arguments, but got %d", len(t.Func.Args)+1)
	}
	if !p.Exists {
		return emptyResult(t), nil
	}
	res := task.Result{Offsets: make([]uint32, 1, len(t.Frontier)+1)}
	for i, uid := range t.Frontier {
		// Comparing a password with its hash is slow by design, so the loop tests for cancellation before each one.
		if err := ctx.Err(); err != nil {
			return task.Result{}, err
		}
		l, err := r.row(p, false, uid)
		if err != nil {
			return task.Result{}, err
		}
		v, ok, err := l.Value("")
		if err != nil {
			return task.Result{}, fmt.Errorf("%s of %s: %w", p.Name, uid, err)
		}
		res.Values = append(res.Values, types.OfBool(ok && types.CheckPassword(v, t.Func.Args[0])))
		res.Offsets = append(res.Offsets, uint32(i+1))
	}
	return res, nil
}
