// Package readset derives the marks of the data on which the results of tasks depend (decision 25).
//
// The marks follow from the meaning of a task, and not from the lists that were read for it. So they do not depend on caches, on the
// choice of an index, or on the group that has executed the task.
package readset

import (
	"context"
	"slices"
	"sync"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/query/task"
	"dragg/schema"
	"dragg/schema/tok"
)

// Recorder collects marks. It is safe for concurrent use, and its zero value is empty.
type Recorder struct {
	mu    sync.Mutex
	marks mark.Set // guarded by mu
}

// Marks returns the marks as a compact set.
func (r *Recorder) Marks() mark.Set {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.marks.Compact()
	return slices.Clone(r.marks)
}

// Reset removes all marks.
func (r *Recorder) Reset() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.marks = nil
}

// Add adds a mark.
func (r *Recorder) Add(m mark.Mark) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.marks.Add(m)
}

// AddMiss implements schema.MissRecorder.
func (r *Recorder) AddMiss(p graph.Predicate) { r.Add(mark.Of(p)) }

// AddNodes adds a part of a predicate for each graph node. part is mark.Mark.Node or mark.Mark.Reverse.
func (r *Recorder) AddNodes(predicate mark.Mark, part func(mark.Mark, graph.UID) mark.Mark, nodes []graph.UID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(nodes) > mark.MaxSet {
		r.marks.Add(predicate)
		return
	}
	for _, u := range nodes {
		r.marks.Add(part(predicate, u))
	}
}

// AddTask adds the marks of a task. s must contain all schema changes of the task's snapshot.
func (r *Recorder) AddTask(s schema.Snapshot, t *task.Task) {
	whole := mark.Of(t.Predicate)
	def, ok := s.Predicate(t.Predicate)
	switch {
	case !ok, t.IsRanking(), t.Func.Name == task.SearchText: // a ranking compares with other graph nodes
		r.Add(whole)
	case t.Root:
		tokens, ok := tokensOf(def, t)
		if !ok {
			r.Add(whole)
		}
		for _, token := range tokens {
			r.Add(whole.Token(token))
		}
	case !t.Reverse:
		r.AddNodes(whole, mark.Mark.Node, t.Frontier)
	case def.Reverse && !def.NoConflict:
		r.AddNodes(whole, mark.Mark.Reverse, t.Frontier)
	default:
		r.Add(whole)
	}
}

// tokensOf returns the index tokens whose lists contain exactly the result of a search. It returns false if there are none.
//
// A write derives the changes of an index from the value in its snapshot. With @noconflict, that may not be the value that it replaces.
func tokensOf(def *schema.Predicate, t *task.Task) (tokens []string, ok bool) {
	i := slices.IndexFunc(def.Index, func(k tok.Tokenizer) bool { return !k.Lossy() })
	if i < 0 || t.Kind != task.Match || t.Func.Name != task.Eq || t.Func.Count || len(t.Langs) > 0 || def.NoConflict {
		return nil, false
	}
	for _, arg := range t.Func.Args {
		if key, isTyped := tok.KeyOfArgument(arg); isTyped && def.Type == types.Any {
			tokens = append(tokens, tok.TokenOfKey(key))
			continue
		}
		v, err := types.Parse(arg, def.Type)
		if err != nil || def.Type == types.Any { // a text may mean values of several types
			return nil, false
		}
		own, err := def.Index[i].AppendTokens(nil, v, "")
		if err != nil || len(own) != 1 || len(own[0]) > posting.MaxTokenBytes {
			return nil, false
		}
		tokens = append(tokens, own[0])
	}
	return tokens, true
}

// AddDeletions adds the reads of the edges whose effect depends on the stored values.
func (r *Recorder) AddDeletions(s schema.Snapshot, steps [][]graph.Edge) {
	for _, edges := range steps {
		for i := range edges {
			e := &edges[i]
			if e.Op == graph.Set {
				continue
			}
			if def, ok := s.Predicate(e.Predicate); !ok || !def.List || e.Op == graph.DeleteAll {
				r.Add(mark.Of(e.Predicate).Node(e.Subject))
			}
		}
	}
}

// Runner is a task.Runner that records the marks of its tasks.
type Runner struct {
	Runner   task.Runner
	Recorder *Recorder
	// Schema returns the current schema, which includes the snapshot after Runner has read it.
	Schema func() schema.Snapshot
}

// Run implements task.Runner.
func (r *Runner) Run(ctx context.Context, readTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	results, err := r.Runner.Run(ctx, readTs, batch)
	s := r.Schema()
	for i := range batch {
		r.Recorder.AddTask(s, &batch[i])
	}
	return results, err
}
