package lookup

import (
	"context"
	"fmt"
	"math"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/query/task"
	"dragg/schema"
)

// Tablet is the predicate of a task, as of a snapshot.
type Tablet struct {
	*schema.Predicate
	Incarnation graph.Incarnation
	// Exists reports whether this replica has a copy of the tablet. If not, Run checks the task against the definition and
	// returns no data.
	Exists bool
}

// Tablets provides the tablets as of a snapshot.
type Tablets interface {
	// Tablet returns the tablet of a predicate. For an unknown predicate it returns the zero Tablet, which has no data
	// (docs/dql-facts.md, fact 138). An error fails the batch.
	Tablet(name graph.Predicate) (Tablet, error)
}

// Run executes a batch of tasks on a view; results[i] is the result of batch[i]. The first error fails the batch. The results
// are valid until m is reset, also after the view is closed. They may share memory with the store's cache, so the caller must
// not modify them. Run returns soon after ctx ends.
func Run(ctx context.Context, m *Scratch, view *posting.View, tablets Tablets, batch []task.Task) ([]task.Result, error) {
	r := m.newRunner(view)
	results := m.results.Alloc(len(batch))
	for i := range batch {
		t := &batch[i]
		p, err := tablets.Tablet(t.Predicate)
		if err != nil {
			return nil, err
		}
		if p.Predicate == nil {
			results[i] = emptyResult(t)
			continue
		}
		if t.IsPart { // errors name the predicate, not its part
			whole := *p.Predicate
			whole.Name.Name, p.Predicate = schema.PredicateOf(whole.Name.Name), &whole
		}
		lists, hits := view.Lists(), view.CacheHits()
		res, err := r.run(ctx, t, p)
		if err != nil {
			return nil, err
		}
		res.Lists, res.CacheHits = res.Lists+view.Lists()-lists, res.CacheHits+view.CacheHits()-hits
		r.countResult(t, &res)
		results[i] = res
	}
	return results, nil
}

// runner is the state that the tasks of one batch share.
type runner struct {
	view    *posting.View
	scratch *Scratch
	tick    ticks
	key     []byte           // buffer for a key; posting lists do not refer to it
	vals    []record.Posting // buffer for the values of one graph node
	// returnedEdges and returnedBytes are the total sizes of the results of the previous tasks in the batch.
	returnedEdges, returnedBytes int
}

// countResult adds the size of a result to returnedEdges and returnedBytes.
func (r *runner) countResult(t *task.Task, res *task.Result) {
	if t.Kind == task.Edges {
		r.returnedEdges += res.EdgeCount()
	}
	if t.Limits.Bytes.Limit > 0 {
		r.returnedBytes += res.Bytes()
	}
}

// checkLimits returns an error if the partial result of a task exceeds a limit. bytes is the size of its facets and texts.
func (r *runner) checkLimits(t *task.Task, res *task.Result, bytes int) error {
	if uint64(max(len(res.Targets), len(res.Values))) > math.MaxUint32 {
		return errTooMany
	}
	bytes += task.TargetBytes*len(res.Targets) + task.ValueBytes*len(res.Values)
	if err := t.Limits.Edges.Check(r.returnedEdges+len(res.Targets), task.QuotaEdges); err != nil {
		return err
	}
	return t.Limits.Bytes.Check(r.returnedBytes+bytes, task.QuotaBytes)
}

func (r *runner) run(ctx context.Context, t *task.Task, p Tablet) (task.Result, error) {
	if t.Summary != 0 {
		return r.summarize(ctx, t, p)
	}
	if t.Reverse {
		if err := p.checkReverse(); err != nil {
			if t.Optional {
				err = nil
			}
			return task.Result{}, err
		}
	}
	if len(t.Langs) > 0 && !p.Lang {
		return task.Result{}, fmt.Errorf(
			"language tags can only be used with predicates of string type having @lang "+
				"directive in schema. Got: [%s]",
			p.Name,
		)
	}
	switch t.Kind {
	case task.Edges:
		if !p.Exists || !p.IsUID() {
			return emptyResult(t), nil
		}
		if t.Distinct && len(t.Frontier) > maxScratchNodes && t.Facets == nil && t.Page == (graph.Page{}) {
			return r.readDistinctTargets(ctx, t, p)
		}
		return r.readEdges(ctx, t, p)
	case task.Values:
		if t.Func.Name == task.CheckPwd {
			return r.checkPasswords(ctx, t, p)
		}
		if !p.Exists || p.IsUID() || p.Type == types.Password && t.Func.Name != task.PasswordHash {
			return emptyResult(t), nil
		}
		return r.readValues(ctx, t, p)
	case task.Counts:
		if !p.Exists {
			return emptyResult(t), nil
		}
		return r.readCounts(ctx, t, p)
	case task.Match:
		if err := ctx.Err(); err != nil { // a function reads few posting lists, but long ones, so check ctx for each task
			return task.Result{}, err
		}
		if set, ok, err := r.indexPrefix(ctx, t, p); ok || err != nil {
			return task.Result{Set: set, Counts: []int64{1}}, err
		}
		set, err := r.match(ctx, t, p)
		return task.Result{Set: set}, err
	case task.Nearest:
		return r.nearest(ctx, t, p)
	case task.Search:
		return r.search(ctx, t, p)
	default:
		return task.Result{}, fmt.Errorf("unknown kind of task %d", t.Kind)
	}
}

func (p Tablet) checkReverse() error {
	if !p.Reverse {
		return fmt.Errorf("Predicate %s doesn't have reverse edge", p.Name)
	}
	if !p.IndexReady(schema.BuildingReverse) {
		return fmt.Errorf("Predicate %s doesn't have reverse edge yet: it is being built", p.Name)
	}
	return nil
}

// emptyResult returns the result for a predicate without data.
func emptyResult(t *task.Task) task.Result {
	switch t.Kind {
	case task.Edges, task.Values:
		return task.Result{Offsets: make([]uint32, len(t.Frontier)+1)}
	case task.Counts:
		return task.Result{Counts: make([]int64, len(t.Frontier))}
	default:
		return task.Result{}
	}
}

// row returns the posting list of a graph node: its values or edges, or with reverse the edges that lead to it.
func (r *runner) row(p Tablet, reverse bool, uid graph.UID) (posting.List, error) {
	if reverse {
		r.key = keys.AppendReverse(r.key[:0], p.Incarnation, uid)
	} else {
		r.key = keys.AppendData(r.key[:0], p.Incarnation, uid)
	}
	l, err := r.view.List(r.key)
	if err != nil {
		return posting.List{}, fmt.Errorf("read %s of %s: %w", p.Name, uid, err)
	}
	return l, nil
}

// ticks counts the steps of long loops. Its check method looks at the context only every tickInterval steps, because looking at it is
// expensive.
type ticks uint32

// tickInterval is the number of steps between two checks of the context.
const tickInterval = 256

func (t *ticks) check(ctx context.Context) error {
	if *t++; *t%tickInterval == 0 {
		return ctx.Err()
	}
	return nil
}

// countMany counts many steps, so that the next check looks at the context.
func (t *ticks) countMany() { *t = tickInterval - 1 }
