package query

import (
	"iter"
	"slices"

	"dragg/dql"
	"dragg/graph/types"
	"dragg/query/plan"
	"dragg/query/task"
)

// In a cluster, each round costs a call of each group that it needs. Two things save such calls: tasks name the level after them, so that
// a group can read ahead; and values, on which no task depends, wait for the last round of their block.

// fieldsBelow is the level below a plan node. It implements task.Level.
type fieldsBelow struct {
	node  *plan.Node
	block *plan.Block
}

// nextLevel returns the level whose frontier is the result of n's task, or nil if there is none or the query changes this result first.
func (r *execution) nextLevel(n *plan.Node, b *plan.Block) task.Level {
	if !r.opts.Distributed {
		return nil
	}
	return levelBelow(n, b)
}

func levelBelow(n *plan.Node, b *plan.Block) task.Level {
	if !pagesInTablet(n) || len(n.GroupBy) > 0 || b.Document.Recurse != nil || !slices.ContainsFunc(n.Children, readsTablet) {
		return nil
	}
	return &fieldsBelow{n, b}
}

// pagesInTablet reports whether the tablet can paginate the graph nodes of n, because nothing filters or orders them.
func pagesInTablet(n *plan.Node) bool {
	return n.Filter == nil && len(n.Order) == 0 && len(n.FacetOrder) == 0 && n.Cascade == nil && n.Kind != dql.CountField
}

func readsTablet(n *plan.Node) bool {
	return n.Def != nil && (n.Kind == dql.PredicateField && (n.Shown || n.VarName != "") || n.Kind == dql.CountField)
}

// Tasks implements task.Level.
func (f *fieldsBelow) Tasks() iter.Seq[task.Task] {
	return func(yield func(task.Task) bool) {
		for _, n := range f.node.Children {
			var t task.Task
			switch {
			case !readsTablet(n) || n.Def.Type == types.Password:
				continue
			case n.Kind == dql.CountField && (countsEdges(n) || countsValues(n)):
				continue
			case n.Kind == dql.CountField:
				t = countsTask(n)
			case n.Edges:
				t = edgesTask(n, f.block, pagesInTablet(n))
				if t.Next = levelBelow(n, f.block); !pagesInTablet(n) {
					t.Page = firstEdges(n)
				}
			default:
				t = valuesTask(n)
			}
			if !yield(t) {
				return
			}
		}
	}
}

// isLeaf reports whether no task depends on the results of l.
func (l *level) isLeaf() bool {
	return (l.Kind == dql.PredicateField && !l.Edges || l.Kind == dql.CountField) && l.VarName == "" && len(l.FacetVars) == 0
}

// postponeLeaves moves the jobs of leaves to the next round if their block needs that round anyway. It returns the other jobs and tasks.
func (s *scheduler) postponeLeaves(jobs []job, tasks []task.Task) ([]job, []task.Task) {
	var continuing []*blockExecution
	at := 0
	for _, j := range jobs {
		if tasks[at].Next != nil && !slices.Contains(continuing, j.level.block) {
			continuing = append(continuing, j.level.block)
		}
		at += j.tasks
	}
	if len(continuing) == 0 {
		return jobs, tasks
	}
	keptJobs, keptTasks := jobs[:0], tasks[:0]
	for _, j := range jobs {
		own := tasks[:j.tasks]
		if tasks = tasks[j.tasks:]; j.level.isLeaf() && slices.Contains(continuing, j.level.block) {
			s.jobs, s.tasks = append(s.jobs, j), append(s.tasks, own...)
		} else {
			keptJobs, keptTasks = append(keptJobs, j), append(keptTasks, own...)
		}
	}
	return keptJobs, keptTasks
}
