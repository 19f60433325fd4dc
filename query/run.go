package query

import (
	"context"
	"errors"
	"time"

	"dragg/graph"
	"dragg/query/plan"
	"dragg/query/task"
)

// execution is one execution of a plan. It starts and finishes the blocks, and fetches the fields of their levels. A level filters,
// orders and computes its own rows.
type execution struct {
	limiter
	rounds scheduler
	plan   *plan.Plan
	blocks []blockExecution
	memory executionMemory
	now    time.Time // time for since(), which currentTime sets
	// expansions caches the fields of expands, which are the same at every level of a @recurse.
	expansions map[expansion]*plan.Node
	// neighbors contains the results of similar_to in filters.
	neighbors map[*plan.Function]*neighborSet
	// targets contains the results of searches for the targets of dql.LeadsTo.
	targets map[*plan.Function]targetSet
}

// blockExecution is the execution of one block.
type blockExecution struct {
	*plan.Block
	pendingJobs int // jobs without results
	doneNeeds   int // number of blocks at the beginning of Needs that are known to be done
	started     bool
	done        bool
	root        *level // nil before the start
	top         level  // memory to which root points
	// locals contains the value variables of the block by name.
	locals map[string]*localVar
	// uidVars contains the levels whose frontiers are uid variables.
	uidVars []uidVarSource
	// computed contains the fields to compute after the data of the block is fetched.
	computed []*level
	// delayed contains the definitions of variables that wait for pruneBlock, which sets isPruned.
	delayed  []func() error
	isPruned bool

	recursion *recursion  // set for @recurse
	search    *pathSearch // set for shortest
	// rankValues contains the results of distance() or score(); nil unless the root function is similar_to or ranks graph nodes.
	rankValues *Var
}

// uidVarSource is a level whose targets belong to a uid variable.
type uidVarSource struct {
	name  string
	level *level
}

// Execute executes a plan on the snapshot at readTs. If it fails, the result is nil, and the error is one of these: an error of the
// runner, with the path of the field; a *fault.LimitError; the cause of a cancellation; or a message that the query is not possible
// with the stored data.
func Execute(
	ctx context.Context, plan *plan.Plan, runner task.Runner, readTs graph.Timestamp, opts Options,
) (*Result, error) {
	result := newResult(opts.Budget)
	if plan.SchemaQuery != nil {
		result.Output.Schema = schemaOutput(plan.Schema, plan.SchemaQuery)
		return result, nil
	}
	r := newExecution()
	r.plan, r.limiter = plan, limiter{ctx: ctx, opts: opts.withDefaults(), result: result}
	r.rounds.limiter, r.rounds.runner, r.rounds.readTs = &r.limiter, runner, readTs
	if opts.Profile {
		r.rounds.profile = newProfile(plan)
	}
	r.blocks = r.memory.blocks.Alloc(len(plan.Blocks))
	for i, b := range plan.Blocks {
		r.blocks[i].Block = b
	}
	if err := r.runRounds(); err != nil {
		result.Release()
		return nil, r.explainLimit(err)
	}
	for i := range r.blocks {
		r.addToOutput(&r.blocks[i])
	}
	if opts.Profile {
		result.Profile = plan.Steps(r.rounds.profile)
	}
	total := uint64(0)
	for _, n := range result.NumUIDs {
		total += n
	}
	result.NumUIDs["_total"] = total
	r.release()
	return result, nil
}

// currentTime returns the time for since(), which is the same for the whole execution.
func (r *execution) currentTime() time.Time {
	if r.now.IsZero() {
		r.now = time.Now()
	}
	return r.now
}

// runRounds executes rounds until all blocks are done.
func (r *execution) runRounds() error {
	for {
		progress, done, err := r.runBlocks()
		if err != nil || done {
			return err
		}
		if r.rounds.hasJobs() {
			if err := r.rounds.runRound(); err != nil {
				return err
			}
			continue
		}
		if !progress {
			return errors.New("query: blocks depend on one another") // excluded by plan.Build
		}
	}
}

// runBlocks starts the blocks that can run, and finishes those without pending jobs.
func (r *execution) runBlocks() (progress, done bool, err error) {
	done = true
	for i := range r.blocks {
		b := &r.blocks[i]
		if !b.started && r.isReady(b) {
			b.started, progress = true, true
			if err := r.startBlock(b); err != nil {
				return false, false, err
			}
		}
		if b.started && !b.done && b.pendingJobs == 0 {
			b.done, progress = true, true
			if err := r.finishBlock(b); err != nil {
				return false, false, err
			}
		}
		done = done && b.done
	}
	return progress, done, nil
}

func (r *execution) isReady(b *blockExecution) bool {
	for b.doneNeeds < len(b.Needs) && r.blocks[b.Needs[b.doneNeeds]].done {
		b.doneNeeds++
	}
	return b.doneNeeds == len(b.Needs)
}

// finishBlock applies @cascade and @ignorereflex, computes the values of a block and makes its variables visible to other blocks.
func (r *execution) finishBlock(b *blockExecution) error {
	if err := r.pruneBlock(b); err != nil {
		return err
	}
	if err := r.computeFields(b); err != nil {
		return err
	}
	if err := r.canceledError(); err != nil {
		return err
	}
	b.Defines(func(name string) {
		if l := b.locals[name]; l != nil {
			r.result.set(name, l.v)
		} else {
			r.result.set(name, &Var{})
		}
	})
	for _, u := range b.uidVars {
		v := r.result.Vars[u.name]
		v.UIDs = merge(v.UIDs, u.level.reachedUIDs())
	}
	if b.search != nil && b.Document.Var != "" {
		r.result.set(b.Document.Var, b.search.variable())
	}
	if b.Document.Var != "" && b.Fn != nil {
		b.setRanking(r.result.Vars[b.Document.Var])
	}
	return nil
}
