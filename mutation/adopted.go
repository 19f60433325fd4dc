package mutation

import (
	"slices"

	"dragg/graph"
	"dragg/query/task"
)

// adopted returns the graph nodes to which the present step or a later one sets an owning edge. They keep their data, although their
// former owner is deleted.
func (e *expansion) adopted() map[graph.UID]bool {
	var uids []graph.UID
	for _, s := range e.remaining {
		for i := range s.Set {
			if q := &s.Set[i]; e.owningPredicate(e.schema.Resolve(q.Predicate)) != nil {
				uids = e.b.appendNamed(uids, q.Object)
			}
		}
	}
	set := make(map[graph.UID]bool, len(uids))
	for _, u := range uids {
		set[u] = true
	}
	return set
}

// earlierOwners contains the owning edges that earlier steps of the request have set. Their targets stay as long as such an owner does.
// A deleted owner leads to its targets again, so a graph node is deleted when its last new owner is.
type earlierOwners struct {
	byTarget  map[graph.UID][]graph.UID
	isDeleted map[graph.UID]bool
}

// newEarlierOwners returns the owners in changed, except those whose fields the tasks in cleared delete. roots are being deleted.
func newEarlierOwners(e *expansion, changed overlay, cleared []task.Task, roots []graph.UID) earlierOwners {
	o := earlierOwners{byTarget: map[graph.UID][]graph.UID{}, isDeleted: map[graph.UID]bool{}}
	for f := range changed.byNode {
		if slices.ContainsFunc(cleared, func(t task.Task) bool { return t.Predicate == f.predicate && contains(t.Frontier, f.uid) }) {
			continue
		}
		for _, v := range changed.apply(f, e.owningPredicate(f.predicate).List, nil) {
			o.byTarget[graph.UID(v.UID())] = append(o.byTarget[graph.UID(v.UID())], f.uid)
		}
	}
	o.markDeleted(roots)
	return o
}

// deleted returns those targets of deleted owners that have no remaining owner from an earlier step. It modifies targets.
func (o earlierOwners) deleted(targets []graph.UID) []graph.UID {
	targets = slices.DeleteFunc(targets, func(u graph.UID) bool {
		return slices.ContainsFunc(o.byTarget[u], func(owner graph.UID) bool { return !o.isDeleted[owner] })
	})
	o.markDeleted(targets)
	return targets
}

func (o earlierOwners) markDeleted(uids []graph.UID) {
	if len(o.byTarget) == 0 {
		return
	}
	for _, u := range uids {
		o.isDeleted[u] = true
	}
}
