package site

import (
	"context"
	"slices"

	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/posting"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// restoreDisplaced writes the new edges of this site again that have lost against a stand-in (decision 29). A stand-in is no relationship,
// so it must not replace one that its site did not know. That site has seen the commits of this one up to seenTs. restoreDisplaced returns
// the writes that stay lost.
func (l *link) restoreDisplaced(ctx context.Context, lost []posting.LostWrite, seenTs graph.Timestamp) []posting.LostWrite {
	now := l.cfg.Shard.State().Schema()
	return slices.DeleteFunc(lost, func(w posting.LostWrite) bool {
		e := w.Edge
		from, _ := schema.Companions(e.Predicate)
		if e.Op != graph.Set || e.Object == 0 || !now.Has(from.Name) {
			return false
		}
		if schema.IsStandIn(e.Facets) {
			return true // it has no data
		}
		if e.Stamp.Site != l.id {
			return false
		}
		isRestored, err := l.restore(ctx, e, seenTs)
		if err != nil && ctx.Err() == nil {
			l.lg.Warn("an edge that a stand-in has replaced was not restored", "predicate", e.Predicate.Name, "uid", e.Subject, "err", err)
		}
		return isRestored && err == nil
	})
}

// restore writes e again if a stand-in has its place, and reports whether it has done so. If the edge existed at seenTs, the other site has
// deleted its relationship, and that later write wins.
func (l *link) restore(ctx context.Context, e graph.Edge, seenTs graph.Timestamp) (isRestored bool, err error) {
	e.Stamp = graph.Stamp{}
	build := func(ctx context.Context, ts graph.Timestamp, snapshot task.Runner) ([]graph.Edge, error) {
		isRestored = false
		_, isStandIn, err := readEdge(ctx, ts, snapshot, &e)
		if err != nil || !isStandIn {
			return nil, err
		}
		// If that history is no longer kept, the edge is restored, which loses no data.
		if existed, wasStandIn, err := readEdge(ctx, seenTs, snapshot, &e); err == nil && existed && !wasStandIn {
			return nil, nil
		}
		isRestored = true
		return []graph.Edge{e}, nil
	}
	policy := retry.Policy{
		Delay: mergeDelay, MaxDelay: maxMergeDelay, Attempts: minMergeAttempts, Timeout: mergeTimeout,
		If: retry.Classes(fault.Aborted, fault.Unknown),
	}
	err = policy.Do(ctx, func(a *retry.Attempt) error {
		_, err := l.cfg.Txns.Merge(ctx, txn.MergeOptions{Claim: a.Failures > 0}, build)
		return err
	})
	return isRestored, err
}

// readEdge reports whether the edge that e sets exists at a timestamp, and whether it is a stand-in.
func readEdge(ctx context.Context, ts graph.Timestamp, r task.Runner, e *graph.Edge) (exists, isStandIn bool, err error) {
	res, err := r.Run(ctx, ts, []task.Task{{
		Kind: task.Edges, Predicate: e.Predicate, Frontier: []graph.UID{e.Subject}, Within: uidset.OfSlice([]graph.UID{e.Object}),
		Facets: &task.Facets{Keys: []string{schema.StandInFacet}},
	}})
	if err != nil || len(res[0].Targets) == 0 {
		return false, false, err
	}
	return true, res[0].Facets != nil && schema.IsStandIn(res[0].Facets[0]), nil
}
