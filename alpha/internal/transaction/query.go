package transaction

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/shapes"
	"dragg/internal/telemetry"
	"dragg/query"
)

// A Query is the part of a request that reads, in any language.
type Query interface {
	// String returns the beginning of the query, without passwords, for operators. Other goroutines call it while the query runs.
	String() string
	// Shape returns the text of the query without its values, or "".
	Shape() string
	// Execute executes the query with Txn.Reader, and encodes its result.
	Execute(ctx context.Context, t *Txn) error
	// Edges returns the number of edges that the query has traversed.
	Edges() int64
	// Plan returns the steps of the query with their costs, or "" if they are unknown.
	Plan() string
}

// MaxShownText is the maximum length in bytes of Query.String.
const MaxShownText = 1 << 10

// maxLoggedPlan is the maximum length in bytes of a plan in the log.
const maxLoggedPlan = 8 << 10

// Shorten returns the first maxBytes bytes of a text, without a partial character.
func Shorten(text string, maxBytes int) string {
	if len(text) > maxBytes {
		return strings.ToValidUTF8(text[:maxBytes], "")
	}
	return text
}

// Query executes a query within its timeout. Operators can see and cancel it, and it counts in the sums of its shape. If q is Forwardable,
// another Alpha may execute the whole request instead; see IsForwarded.
func (t *Txn) Query(ctx context.Context, q Query) error {
	if t.origin != nil {
		return t.queryForOrigin(ctx, q)
	}
	startTime, timed, running := time.Now(), ctx, &t.running
	if limit := t.limits.Query.Timeout; limit > 0 && t.opts.HasSteps {
		timed, running.Cancel = t.withRestartableTimeout(ctx, limit)
	} else if limit > 0 {
		timed, running.Cancel = context.WithTimeoutCause(ctx, limit, &timeoutError{limit})
	} else {
		timed, running.Cancel = context.WithCancel(ctx)
	}
	group, forwarding := t.destination(q), timed
	if group != 0 && t.opts.Writes { // the timeout does not limit the prewrite
		cancelQuery := running.Cancel
		var cancel context.CancelFunc
		forwarding, cancel = context.WithCancel(ctx)
		running.Cancel = func() { cancel(); cancelQuery() }
	}
	defer running.Cancel()
	running.Sender, running.Start, running.Text, running.Memory = t.session.Sender(), t.startTime, q, t.runner.queryMemory.Part()
	t.runner.running.Add(running)
	defer t.runner.running.Remove(running)
	var err error
	if group != 0 {
		if err = t.forward(forwarding, group, q.(Forwardable)); err != nil {
			timed = forwarding // the error of a prewrite is no timeout of the query
		}
	}
	if err == nil && !t.IsForwarded() {
		err = t.execute(timed, q)
	}
	t.recordQuery(ctx, q, startTime, err)
	if err == nil {
		return nil
	}
	if running.IsCanceled() {
		return admission.ErrCanceled
	}
	if timeout, ok := errors.AsType[*timeoutError](context.Cause(timed)); ok {
		return timeout // return the timeout, and not the error that it caused
	}
	return err
}

// execute executes a query on this node.
func (t *Txn) execute(ctx context.Context, q Query) error {
	err := q.Execute(ctx, t)
	t.runner.counts.edges.Add(q.Edges())
	return err
}

// QueryOptions returns the limits of the running query, and the options that depend on the cluster.
func (t *Txn) QueryOptions() query.Options {
	o := t.limits.Query.queryOptions(t.running.Memory)
	o.Profile = t.limits.SlowQuery > 0
	o.Distributed = t.origin == nil && !t.runner.replica.Shard.State().ServesAll(t.start.Ts)
	return o
}

// recordQuery adds a query that has ended to the sums of its shape, and logs it if it was slow. A forwarded query counts on the node that
// the client called.
func (t *Txn) recordQuery(ctx context.Context, q Query, startTime time.Time, err error) {
	took := time.Since(startTime)
	if limit := t.limits.SlowQuery; limit > 0 && took >= limit {
		t.logSlow(ctx, q, took, err)
	}
	if t.session.IsSystem() {
		return
	}
	weight := t.runner.shapes.Weigh(startTime.Add(took), took)
	if weight == 0 {
		return
	}
	if shape := q.Shape(); shape != "" {
		t.runner.shapes.Add(shapes.Query{Shape: shape, Start: startTime, Duration: took, Edges: q.Edges(), Failed: err != nil}, weight)
	}
}

// logSlow logs a query that took long, with the costs of its steps.
func (t *Txn) logSlow(ctx context.Context, q Query, took time.Duration, err error) {
	attributes := []any{"duration", took.Round(time.Millisecond), "query", q.String(), "start", t.start.Ts}
	if steps := cmp.Or(t.forwarded.GetPlan(), q.Plan()); steps != "" {
		attributes = append(attributes, "plan", Shorten(steps, maxLoggedPlan))
	}
	if err != nil {
		attributes = append(attributes, "err", Shorten(err.Error(), MaxShownText))
	}
	if id := telemetry.TraceID(ctx); id != "" {
		attributes = append(attributes, "trace", id)
	}
	t.runner.replica.Logger.Warn("slow query", attributes...)
}
