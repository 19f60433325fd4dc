package txn

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/peers"
	"dragg/internal/telemetry"
	"dragg/query"
	"dragg/query/output"
	"dragg/query/plan"
)

func (r *request) query(ctx context.Context) error {
	startTime, timed, q := time.Now(), ctx, &r.running
	if r.limits.Timeout > 0 {
		timed, q.Cancel = context.WithTimeoutCause(ctx, r.limits.Timeout, &timeoutError{r.limits.Timeout})
	} else {
		timed, q.Cancel = context.WithCancel(ctx)
	}
	group, forwarding := r.destination(), timed
	if group != 0 && len(r.quads) > 0 { // the timeout does not limit the prewrite
		cancelQuery := q.Cancel
		var cancel context.CancelFunc
		forwarding, cancel = context.WithCancel(ctx)
		q.Cancel = func() { cancel(); cancelQuery() }
	}
	defer q.Cancel()
	q.Sender, q.Start, q.Text, q.Memory = r.opts.session.Sender(), r.startTime, r, r.exec.queryMemory.Part()
	r.exec.running.Add(q)
	defer r.exec.running.Remove(q)
	var err error
	if group != 0 {
		if err = r.forward(forwarding, group); err != nil {
			timed = forwarding // the error of a prewrite is no timeout of the query
		}
	}
	if err == nil && r.forwarded == nil {
		err = r.queryHere(timed, startTime)
	}
	took := time.Since(startTime)
	r.countShape(startTime, took, err)
	if limit := r.exec.limits.SlowQuery; limit > 0 && took >= limit {
		r.logSlow(ctx, took, err)
	}
	if err == nil {
		return nil
	}
	if q.IsCanceled() {
		return admission.ErrCanceled
	}
	if timeout, ok := errors.AsType[*timeoutError](context.Cause(timed)); ok {
		return timeout // return the timeout, and not the error that it caused
	}
	return err
}

// queryHere executes the query on this node, and encodes its result.
func (r *request) queryHere(ctx context.Context, startTime time.Time) error {
	if err := r.runQuery(ctx, startTime); err != nil || r.result == nil {
		return err
	}
	return r.encode(ctx)
}

const maxLoggedPlan = 8 << 10 // bytes

// loggedPlan returns the steps of the query with their costs, or "" if they are unknown.
func (r *request) loggedPlan() string {
	if r.result == nil {
		return r.forwarded.GetPlan()
	}
	steps, err := json.Marshal(r.result.Profile)
	if err != nil {
		return ""
	}
	return shorten(string(steps), maxLoggedPlan)
}

// logSlow logs a query that took long, with the costs of its steps.
func (r *request) logSlow(ctx context.Context, took time.Duration, err error) {
	attributes := []any{"duration", took.Round(time.Millisecond), "query", r.String(), "start", r.start.Ts}
	if steps := r.loggedPlan(); steps != "" {
		attributes = append(attributes, "plan", steps)
	}
	if err != nil {
		attributes = append(attributes, "err", shorten(err.Error(), maxShownText))
	}
	if id := telemetry.TraceID(ctx); id != "" {
		attributes = append(attributes, "trace", id)
	}
	r.exec.lg.Warn("slow query", attributes...)
}

// runQuery executes the query. startTime is the start of the query for the latency in the response.
func (r *request) runQuery(ctx context.Context, startTime time.Time) error {
	if err := r.exec.shard.WaitTimestamp(ctx, r.start.MaxCommitTs); err != nil {
		return err
	}
	// Access control may have been enabled before the request began, although this replica had not applied the change at that time.
	if r.user == nil && r.exec.shard.State().Access() != nil {
		var err error
		if r.user, err = r.exec.access.User(ctx, r.opts.session, r.newest); err != nil {
			return err
		}
	}
	all := r.exec.shard.State().Schema()
	visible := r.user.View(all, access.Read)
	plan, err := plan.Build(r.doc, visible)
	if err != nil {
		return err
	}
	if unknown := plan.UnknownPredicates(); len(unknown) > 0 {
		if len(r.quads) > 0 || r.opts.Program != nil && r.opts.Program.FindsChanges {
			if err := r.user.CheckUpsert(unknown); err != nil {
				return err
			}
		}
		r.addHeader(UnknownPredicatesKey, unknown...)
		r.recordMissing(all, visible, unknown)
	}
	if r.opts.PasswordHashes && len(r.quads) == 0 && (r.opts.session.IsSystem() || r.user.RequireSecrets() == nil) {
		if err := r.exec.audit.recordHashes(r.opts.session.Sender(), plan.ShowPasswordHashes()); err != nil {
			return err
		}
	}
	if r.opts.Explain {
		return r.addPlan(ExplainWord, plan.Explain())
	}
	opts := r.limits.queryOptions(r.running.Memory)
	opts.Profile = r.opts.Profile || r.exec.limits.SlowQuery > 0 || r.opts.forwarded != nil && r.opts.forwarded.SlowQueryNs > 0
	opts.OnlyOutput = len(r.quads) == 0
	opts.Distributed = !r.exec.shard.State().ServesAll(r.start.Ts) && r.opts.forwarded == nil
	if r.opts.Program != nil {
		opts.MaxSortedRows = unlimitedRows
	}
	runner := r.recording(&r.reader)
	if r.nodes = r.visibleNodes(&r.reader); r.nodes != nil {
		runner = r.nodes
	}
	if r.user != nil {
		runner = &access.Guard{User: r.user, Schema: visible, Runner: runner, Logger: r.exec.lg}
	}
	if r.opts.predicates != nil {
		runner = &auditedReads{runner, r.opts.predicates}
	}
	r.result, err = query.Execute(ctx, plan, r.opts.sample.Watch(runner), r.start.Ts, opts)
	if err != nil {
		return err
	}
	plan.Release()
	r.doc.Release()
	if r.opts.Profile {
		if err := r.addPlan(ProfileWord, r.result.Profile); err != nil {
			return err
		}
	}
	r.resp.Latency.ProcessingNs = uint64(time.Since(startTime))
	r.resp.Metrics = &r.resp.metrics
	r.resp.Metrics.NumUids = r.result.NumUIDs
	r.exec.instruments.edges.Add(int64(r.result.NumUIDs["_total"]))
	return nil
}

// visibleNodes returns a runner for the graph nodes that the user may see in the snapshot of reader, or nil if the user may see
// all of them.
func (r *request) visibleNodes(reader *peers.Reader) *access.Nodes {
	var present *access.Present
	if r.user.HasNodeRules() && r.newest.MaxCommitTs > r.start.Ts {
		now := r.exec.peers.NewReader(r.newest.MaxCommitTs, false, &r.memory)
		past := r.exec.peers.NewReader(r.start.MaxCommitTs, false, &r.memory)
		present = &access.Present{Runner: &now, Ts: r.newest.Ts, Past: &past}
	}
	return r.user.Nodes(access.NodesConfig{
		Runner: r.recording(reader), Present: present, Schema: r.exec.shard.State().Schema(),
		Options: r.exec.limits.Query.queryOptions(r.exec.queryMemory), Logger: r.exec.lg,
	})
}

// encode encodes the result of the query.
func (r *request) encode(ctx context.Context) (err error) {
	startTime := time.Now()
	if r.opts.Program != nil {
		return r.opts.Program.encode(ctx, r)
	}
	opts := output.Options{
		Debug: r.opts.Debug, FloatFacets: r.opts.FloatFacets, MaxBytes: r.limits.ResponseBytes, ReserveBytes: func(bytes int) error {
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			return r.result.ReserveText(bytes)
		},
	}
	if r.req.RespFormat == api.Request_RDF {
		r.resp.Rdf, err = r.result.Output.AppendRDF(nil, opts)
	} else {
		r.resp.Json, err = r.result.Output.AppendJSON(nil, opts)
	}
	r.resp.Latency.EncodingNs = uint64(time.Since(startTime))
	return err
}

// String returns the beginning of a request's query, without passwords.
func (r *request) String() string {
	if p := r.opts.Program; p != nil && p.Document != nil {
		return shorten(p.Document.String(), maxShownText)
	}
	return cmp.Or(r.textWithoutPassword, shorten(r.req.Query, maxShownText))
}

func shorten(text string, maxBytes int) string {
	if len(text) > maxBytes {
		return strings.ToValidUTF8(text[:maxBytes], "")
	}
	return text
}

// maxShownText is the maximum length of a query in a RunningQuery and in the log.
const maxShownText = 1 << 10
