package query

import (
	"dragg/graph"
	"dragg/query/plan"
	"dragg/query/task"
)

// topGoal returns the goal of the root of a block with a plan.Top. ok is false if the block must find all graph nodes.
func (r *execution) topGoal(b *blockExecution) (g goal, ok bool) {
	if b.Top == nil || !r.opts.OnlyOutput {
		return goal{}, false
	}
	g = goal{need: endOf(b.Top.Page), isOrdered: true}
	return g, g.need != needsAll
}

// selectTop finds those root graph nodes of a block that its plan.Top needs. list has the result of the root function, or its task.
func (r *execution) selectTop(l *level, g goal, list nodeSource) error {
	s := r.newRootSelection(l, g, list)
	s.order = []plan.OrderKey{l.block.Top.Key}
	switch {
	case len(list.tasks) == 0 && len(list.uids) <= s.size:
		return r.rootFound(l, list.uids, true, false)
	case len(list.tasks) == 0:
		return s.startInOrder()
	case r.selectsRoot(l, g):
		return s.startAtRoot()
	}
	return r.rounds.enqueue(l, list.tasks, func(l *level, res []task.Result) error {
		return r.selectTop(l, g, nodeSource{uids: res[0].Set.Slice()})
	})
}

// localRootFound is like rootFound for a root function that needs no tablet.
func (r *execution) localRootFound(l *level, uids []graph.UID, ascending bool) error {
	if g, ok := r.topGoal(l.block); ok && ascending && len(l.block.Fn.UIDs) == 0 {
		return r.selectTop(l, g, nodeSource{uids: uids})
	}
	return r.rootFound(l, uids, ascending, false)
}
