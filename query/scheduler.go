package query

import (
	"errors"
	"slices"

	"dragg/graph"
	"dragg/query/task"
)

// scheduler collects the tasks of all levels, and sends them to the runner in one batch per round.
type scheduler struct {
	*limiter
	runner  task.Runner
	readTs  graph.Timestamp
	profile profile

	jobs      []job
	tasks     []task.Task // tasks of jobs, in order
	nextRound roundMemory // memory for the next round
}

// job describes tasks of one level: their number, and the continuation that processes their results.
type job struct {
	level *level
	tasks int
	then  func(*level, []task.Result) error
}

// errRunner reports that a runner violated its contract.
var errRunner = errors.New("query: result of a tablet does not match its task")

// grow makes room for n more jobs with one task each.
func (s *scheduler) grow(n int) { s.jobs, s.tasks = slices.Grow(s.jobs, n), slices.Grow(s.tasks, n) }

// hasJobs reports whether there is work for another round.
func (s *scheduler) hasJobs() bool { return len(s.jobs) > 0 }

// emptied returns a scheduler that has only the memory of s.
func (s *scheduler) emptied() scheduler {
	return scheduler{jobs: s.jobs[:0], tasks: s.tasks[:0], nextRound: s.nextRound}
}

// enqueue adds tasks to the next round. Without tasks, it calls the continuation immediately.
func (s *scheduler) enqueue(l *level, tasks []task.Task, continuation func(*level, []task.Result) error) error {
	if len(tasks) == 0 {
		return continuation(l, nil)
	}
	l.block.pendingJobs++
	s.tasks = append(s.tasks, tasks...)
	s.jobs = append(s.jobs, job{level: l, tasks: len(tasks), then: continuation})
	return nil
}

// runRound sends all pending tasks in one batch and passes the results to their jobs.
func (s *scheduler) runRound() error {
	jobs, tasks := s.jobs, s.tasks
	s.jobs, s.tasks = s.nextRound.jobs, s.nextRound.tasks
	if s.opts.Distributed {
		jobs, tasks = s.postponeLeaves(jobs, tasks)
	}
	start := s.profile.clock()
	results, err := s.runBatch(s.batch(tasks), jobs)
	if err != nil {
		return err
	}
	elapsed := s.profile.clock().Sub(start)
	left := tasks
	for _, j := range jobs {
		own, err := s.takeResults(left[:j.tasks], &results)
		if err != nil {
			return err
		}
		left = left[j.tasks:]
		j.level.block.pendingJobs--
		s.profile.addRound(j.level, own, elapsed)
		thinking := s.profile.clock()
		if err := j.then(j.level, own); err != nil {
			return err
		}
		s.profile.addTime(j.level, thinking)
	}
	s.nextRound.reuse(jobs, tasks)
	return nil
}

// batch returns the tasks for the runner. It omits tasks with an empty frontier.
func (s *scheduler) batch(tasks []task.Task) []task.Task {
	limits, all := s.limits(), true
	for i := range tasks {
		t := &tasks[i]
		t.Limits = limits
		all = all && needed(t)
		if !t.Root {
			s.result.NumUIDs[t.Predicate.Name] += uint64(len(t.Frontier))
		}
	}
	if all {
		return tasks
	}
	return slices.DeleteFunc(slices.Clone(tasks), func(t task.Task) bool { return !needed(&t) })
}

func needed(t *task.Task) bool { return t.Root || len(t.Frontier) > 0 }

// takeResults removes the results of a job's tasks from the front of results.
func (s *scheduler) takeResults(tasks []task.Task, results *[]task.Result) ([]task.Result, error) {
	all := true
	for i := range tasks {
		all = all && needed(&tasks[i])
	}
	n := len(tasks)
	var own []task.Result
	if all {
		own, *results = (*results)[:n:n], (*results)[n:]
	} else {
		own = make([]task.Result, n)
	}
	for i := range tasks {
		t := &tasks[i]
		if !needed(t) {
			own[i].Offsets = []uint32{0}
			continue
		}
		if !all {
			own[i], *results = (*results)[0], (*results)[1:]
		}
		if err := s.checkResult(t, &own[i]); err != nil {
			return nil, err
		}
	}
	return own, nil
}

// PathError is an error of a task.
type PathError struct {
	// Path contains the keys from the root to the field of the task, separated by dots. It is empty for the root of a block, and if
	// the batch had tasks of several fields.
	Path string
	Err  error
}

// Error returns the path, if there is one, and the message.
func (e *PathError) Error() string {
	if e.Path == "" {
		return e.Err.Error()
	}
	return e.Path + ": " + e.Err.Error()
}

// Unwrap returns the error without the path.
func (e *PathError) Unwrap() error { return e.Err }

func (s *scheduler) runBatch(batch []task.Task, jobs []job) ([]task.Result, error) {
	if err := s.canceledError(); err != nil {
		return nil, err
	}
	if len(batch) == 0 {
		return nil, nil
	}
	results, err := s.runner.Run(s.ctx, s.readTs, batch)
	if err != nil {
		path := ""
		if len(jobs) == 1 {
			path = jobs[0].level.path()
		}
		return nil, &PathError{path, err}
	}
	if len(results) != len(batch) {
		return nil, errRunner
	}
	s.result.Rounds++
	for i := range results {
		s.result.Lists += results[i].Lists
	}
	return results, nil
}

// checkResult checks that a result matches its task, and reserves its memory.
func (s *scheduler) checkResult(t *task.Task, res *task.Result) error {
	elements := 0
	switch t.Kind {
	case task.Edges, task.Values:
		if res.Offsets == nil && (t.Optional || t.Distinct && len(res.Counts) == 1 || res.IsSummaryOf(t)) {
			break
		}
		elements = max(len(res.Targets), len(res.Values))
		if len(res.Offsets) != len(t.Frontier)+1 || res.Offsets[0] != 0 || int(res.Offsets[len(t.Frontier)]) != elements {
			return errRunner
		}
		if res.Facets != nil && len(res.Facets) != elements || res.Langs != nil && len(res.Langs) != elements {
			return errRunner
		}
	case task.Counts:
		if len(res.Counts) != len(t.Frontier) {
			return errRunner
		}
	case task.Nearest, task.Search:
		if len(res.Targets) != len(res.Values) {
			return errRunner
		}
	}
	if t.Kind == task.Edges {
		if err := s.countEdges(res.EdgeCount()); err != nil {
			return err
		}
	}
	return s.reserveMemory(res.Bytes())
}

// roundMemory holds the slices of a finished round for reuse.
type roundMemory struct {
	jobs  []job
	tasks []task.Task
}

// keptTasks is the maximum number of tasks of a round whose memory is reused.
const keptTasks = 128

// reuse keeps the slices of a finished round.
func (a *roundMemory) reuse(jobs []job, tasks []task.Task) {
	if len(tasks) > keptTasks {
		*a = roundMemory{}
		return
	}
	clear(jobs)
	clear(tasks)
	*a = roundMemory{jobs[:0], tasks[:0]}
}
