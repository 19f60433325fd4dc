package peers

import (
	"context"
	"slices"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/query/task"
)

// A group that has run a task reads ahead: it also runs the tasks of the next levels, if it has their tablets. The Reader keeps these
// results until the query asks for them. So the query, and the runners that check permissions, see only the usual rounds.

// Limits of reading ahead in one request. Beyond them, a further round trip costs little compared with the work.
const (
	maxAheadTasks = 64
	maxAheadNodes = 1024 // in a frontier
	maxAheadBytes = 1 << 20
)

// aheadTask is a task of a next level.
type aheadTask struct {
	task.Task
	// parent is the index of the task whose result is the frontier. The tasks of the batch come first, and then those of next levels.
	parent int
}

// planAhead returns the tasks of the levels after batch for which serves is true, each after its parent.
func planAhead(batch []task.Task, serves func(graph.Predicate) bool) (ahead []aheadTask) {
	for i := 0; i < len(batch)+len(ahead); i++ {
		var t *task.Task
		if i < len(batch) {
			t = &batch[i]
		} else {
			t = &ahead[i-len(batch)].Task
		}
		if t.Next == nil || t.IsPart {
			continue
		}
		for next := range t.Next.Tasks() {
			if len(ahead) < maxAheadTasks && serves(next.Predicate) {
				ahead = append(ahead, aheadTask{next, i})
			}
		}
	}
	return ahead
}

func encodeAhead(r *pb.TaskRequest, ahead []aheadTask) {
	tasks := make([]task.Task, len(ahead))
	for i := range ahead {
		tasks[i], r.Parents = ahead[i].Task, append(r.Parents, uint32(ahead[i].parent))
	}
	r.Ahead = wire.EncodeTasks(tasks)
}

// readAhead appends the results of the tasks of r.Ahead to those of r.Tasks. It stops at a limit, and at an error, which the query will get
// when it sends that task itself.
func readAhead(ctx context.Context, runner task.Runner, r *pb.TaskRequest, results []task.Result) []task.Result {
	ahead, err := wire.DecodeTasks(r.Ahead)
	if err != nil || len(ahead) != len(r.Parents) {
		return results
	}
	results, used := slices.Clip(results), 0
	for from, to := 0, 0; from < len(ahead) && int(r.Parents[from]) < len(results); from = to {
		frontier, ok := nodesOf(&results[r.Parents[from]])
		if !ok {
			break
		}
		for ; to < len(ahead) && r.Parents[to] == r.Parents[from]; to++ {
			ahead[to].Frontier, ahead[to].Limits = frontier, task.Limits{Bytes: task.Quota{Limit: maxAheadBytes, Used: used}}
		}
		found := make([]task.Result, to-from)
		if len(frontier) > 0 {
			if found, err = runner.Run(ctx, graph.Timestamp(r.ReadTs), ahead[from:to]); err != nil {
				break
			}
		}
		for i := range found {
			used += found[i].Bytes()
		}
		results = append(results, found...)
	}
	return results
}

// nodesOf returns the graph nodes that a Match or Edges task has found, as a frontier. ok is false if they are too many to read ahead.
func nodesOf(r *task.Result) (frontier []graph.UID, ok bool) {
	switch {
	case r.Set.Len()+len(r.Targets) > maxAheadNodes:
		return nil, false
	case r.Set.Len() > 0:
		return r.Set.Slice(), true
	case len(r.Offsets) <= 2: // a single row is in order
		return r.Targets, true
	}
	frontier = slices.Clone(r.Targets)
	slices.Sort(frontier)
	return slices.Compact(frontier), true
}

// earlyResult is the result of a task that the query has not asked for yet.
type earlyResult struct {
	readTs graph.Timestamp
	task   *task.Task
	result *task.Result
}

// resultsAhead returns the tasks that a group has read ahead, with their frontiers. results begins with the n results of the batch.
func resultsAhead(readTs graph.Timestamp, ahead []aheadTask, results []task.Result, n int) []earlyResult {
	early := make([]earlyResult, 0, len(results)-n)
	for i := range results[n:] {
		if t := &ahead[i]; i > 0 && t.parent == ahead[i-1].parent {
			t.Frontier = ahead[i-1].Frontier
		} else {
			t.Frontier, _ = nodesOf(&results[t.parent])
		}
		if len(ahead[i].Frontier) > 0 {
			early = append(early, earlyResult{readTs, &ahead[i].Task, &results[n+i]})
		}
	}
	return early
}

// earlyResults contains the newest results that groups have read ahead. nil has none.
type earlyResults []earlyResult

// with adds results, and forgets the oldest ones beyond the limit.
func (e *earlyResults) with(results []earlyResult) *earlyResults {
	if len(results) == 0 {
		return e
	}
	if e != nil {
		results = append(*e, results...)
	}
	return new(earlyResults(results[max(0, len(results)-maxAheadTasks):]))
}

// take removes and returns the result of t, or returns nil if no group has read it ahead.
func (e *earlyResults) take(readTs graph.Timestamp, t *task.Task) *task.Result {
	if e == nil {
		return nil
	}
	for i, early := range *e {
		if early.readTs == readTs && task.SameField(early.task, t) {
			*e = slices.Delete(*e, i, i+1)
			return early.result
		}
	}
	return nil
}
