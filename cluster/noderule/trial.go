package noderule

import (
	"context"
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// TaskChecker checks tasks without data. lookup.Checker implements it.
type TaskChecker interface {
	// CheckTask returns the error with which a task fails on every tablet that has the definition def.
	CheckTask(ctx context.Context, def *schema.Predicate, t *task.Task) error
}

// onlyNode is the graph node of a trial.
const onlyNode graph.UID = 1

// firstSample is the first value of a trial. Its text is valid as a number and as a date.
const firstSample = 2001

// trial is a task.Runner for an invented graph in which a query reaches all of its fields. The graph has one graph node, which has every
// predicate and satisfies every condition. All edges lead back to it.
type trial struct {
	schema  schema.Snapshot
	checker TaskChecker
	samples int // number of invented values; they differ, so that a query can divide by their difference
}

// Run implements task.Runner.
func (r *trial) Run(ctx context.Context, _ graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	results := make([]task.Result, len(batch))
	for i, t := range batch {
		def, exists := r.schema.Predicate(t.Predicate)
		if exists {
			complete := *def
			complete.Building, t.Summary = nil, 0 // a build ends by itself
			if err := r.checker.CheckTask(ctx, &complete, &t); err != nil {
				return nil, err
			}
		}
		results[i] = r.result(&t, def)
	}
	return results, nil
}

// result returns the result of a valid task. def is nil for an unknown predicate.
func (r *trial) result(t *task.Task, def *schema.Predicate) (out task.Result) {
	switch t.Kind {
	case task.Edges, task.Values:
		return r.rows(t, def)
	case task.Counts:
		out.Counts = slices.Repeat([]int64{1}, len(t.Frontier))
	case task.Match:
		if !t.Root {
			out.Set = uidset.FromSorted(slices.Clone(t.Frontier))
		} else if t.Page.After < onlyNode {
			out.Set = uidset.FromSorted([]graph.UID{onlyNode})
		}
	case task.Nearest, task.Search:
		out.Targets, out.Values = []graph.UID{onlyNode}, []types.Value{types.OfFloat(1)}
	}
	return out
}

// rows returns one edge or value for each graph node of the frontier.
func (r *trial) rows(t *task.Task, def *schema.Predicate) task.Result {
	out := task.Result{Offsets: make([]uint32, len(t.Frontier)+1)}
	if def == nil || def.IsUID() != (t.Kind == task.Edges) {
		return out
	}
	if def.IsUID() {
		out.Targets = slices.Repeat([]graph.UID{onlyNode}, len(t.Frontier))
	} else if v, ok := r.sample(t, def); ok {
		out.Values = slices.Repeat([]types.Value{v}, len(t.Frontier))
	} else {
		return out
	}
	for i := range out.Offsets {
		out.Offsets[i] = uint32(i)
	}
	if t.Facets != nil {
		out.Facets = make([][]graph.Facet, len(t.Frontier))
	}
	if slices.Contains(t.Langs, "*") {
		out.Langs = make([]string, len(t.Frontier))
	}
	return out
}

// sample invents a value for a task. It returns false for a type that queries cannot read.
func (r *trial) sample(t *task.Task, def *schema.Predicate) (types.Value, bool) {
	text := strconv.Itoa(firstSample + r.samples%1000)
	r.samples++
	switch {
	case t.Func.Name == task.CheckPwd || def.Type == types.Bool:
		return types.OfBool(true), true
	case def.Type == types.Password:
		return types.Value{}, false
	case def.Type == types.Vector:
		text = "[" + text + "]"
	case def.Type == types.Geo:
		text = `{"type":"Point","coordinates":[1,1]}`
	}
	v, err := types.Parse(text, def.Type)
	return v, err == nil
}
