package query

import (
	"context"

	"dragg/query/task"
)

// limiter ends an execution that exceeds its limits or is canceled. It records the usage in the result.
type limiter struct {
	ctx      context.Context // an execution does not outlive the call of Execute
	opts     Options
	result   *Result
	edges    int // number of followed edges
	steps    int // steps of long loops; see isCanceled
	canceled bool
}

// stepsPerCheck is the number of steps of a long loop between two checks of the context.
const stepsPerCheck = 1024

// isCanceled reports whether the query was canceled. It checks the context once per stepsPerCheck calls, so that every step of
// a long loop may call it. After it has returned true, the loop may finish quickly with a wrong result, because its caller
// checks canceledError.
func (lim *limiter) isCanceled() bool {
	if lim.steps++; lim.steps%stepsPerCheck == 0 {
		lim.canceled = lim.canceled || lim.ctx.Err() != nil
	}
	return lim.canceled
}

// canceledError returns the cause if the query was canceled, otherwise nil.
func (lim *limiter) canceledError() error {
	if lim.ctx.Err() == nil {
		return nil
	}
	return context.Cause(lim.ctx)
}

// limits returns the limits for the next batch.
func (lim *limiter) limits() task.Limits {
	return task.Limits{
		Edges: task.Quota{Limit: lim.opts.MaxEdges, Used: lim.edges},
		Bytes: task.Quota{Limit: lim.opts.MemoryBytes, Used: lim.result.dataBytes},
	}
}

// reserveMemory reserves memory of this query and of the shared budget.
func (lim *limiter) reserveMemory(bytes int) error {
	if err := lim.limits().Bytes.Check(bytes, task.QuotaBytes); err != nil {
		return err
	}
	if !lim.opts.Budget.reserve(bytes) {
		return lim.opts.Budget.exhaustedError()
	}
	lim.result.dataBytes += bytes
	return nil
}

// releaseMemory releases reserved memory before the query ends.
func (lim *limiter) releaseMemory(bytes int) {
	lim.opts.Budget.release(bytes)
	lim.result.dataBytes -= bytes
}

// countEdges records that n more edges were followed.
func (lim *limiter) countEdges(n int) error {
	if err := lim.limits().Edges.Check(n, task.QuotaEdges); err != nil {
		return err
	}
	lim.edges += n
	return nil
}

// discard releases the memory and the edges of results that were only read to select graph nodes.
func (lim *limiter) discard(results ...task.Result) {
	for i := range results {
		bytes := results[i].Bytes()
		lim.opts.Budget.release(bytes)
		lim.result.dataBytes -= bytes
		lim.edges -= len(results[i].Targets)
	}
}
