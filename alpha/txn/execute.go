package txn

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/sampling"
	"dragg/alpha/internal/shapes"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/query"
)

// Execute executes one request of the client API: a query, mutations, or an upsert (both).
func (e *Executor) Execute(ctx context.Context, identity access.Identity, req *api.Request, opts Options) (*api.Response, error) {
	startTime := time.Now()
	if e.audit.logsAll {
		opts.predicates = &predicateSet{names: map[string]bool{}}
	}
	resp, err := e.admit(ctx, identity, req, opts, startTime)
	e.instruments.observe(kindOf(req, opts.Program), startTime, err)
	e.audit.recordRequest(identity, kindOf(req, opts.Program).String(), opts.predicates, err)
	return resp, err
}

// QueryForExport is like Execute, but its response keeps the types of facets. If maxBytes is not 0, it limits the size of the response.
// withPasswords is Options.PasswordHashes.
func (e *Executor) QueryForExport(
	ctx context.Context, identity access.Identity, req *api.Request, maxBytes int, withPasswords bool,
) (*api.Response, error) {
	opts := Options{FloatFacets: true, PasswordHashes: withPasswords, Limits: QueryLimits{ResponseBytes: maxBytes}}
	return e.Execute(ctx, identity, req, opts)
}

// admit executes a request if the node has the capacity for it, and its token is valid.
func (e *Executor) admit(
	ctx context.Context, identity access.Identity, req *api.Request, opts Options, startTime time.Time,
) (*api.Response, error) {
	if err := e.checkDraining(identity); err != nil {
		return nil, err
	}
	if err := e.AcquireSlot(); err != nil {
		return nil, err
	}
	defer e.ReleaseSlot()
	session, err := e.access.Begin(ctx, identity)
	if err != nil {
		return nil, err
	}
	opts.session = session
	return e.requests.retry(ctx, req, opts, startTime)
}

// CommitOrAbort commits a transaction, or aborts it if t.Aborted is set (docs/dql-facts.md, facts 126 to 128).
func (e *Executor) CommitOrAbort(ctx context.Context, identity access.Identity, t *api.TxnContext) (*api.TxnContext, error) {
	startTime := time.Now()
	out, err := e.commitOrAbort(ctx, identity, t)
	e.instruments.observe(kindCommit, startTime, err)
	e.audit.recordRequest(identity, kindCommit.String(), nil, err)
	return out, err
}

func (e *Executor) commitOrAbort(ctx context.Context, identity access.Identity, t *api.TxnContext) (*api.TxnContext, error) {
	if err := e.AcquireSlot(); err != nil {
		return nil, err
	}
	defer e.ReleaseSlot()
	user, err := e.authenticate(ctx, identity)
	if err != nil {
		return nil, err
	}
	if t.StartTs == 0 {
		return nil, fault.New(fault.Invalid, "StartTs cannot be zero while committing a transaction")
	}
	startTs := graph.Timestamp(t.StartTs)
	if err := e.commits.checkStartTs(ctx, startTs); err != nil {
		return nil, err
	}
	if _, err := e.requests.tokens.verify(user, startTs, t.Hash); err != nil {
		return nil, err
	}
	defer e.requests.usage.EndTxn(user, startTs)
	if t.Aborted {
		return &api.TxnContext{StartTs: t.StartTs, Aborted: true}, e.commits.abort(ctx, startTs)
	}
	commit, err := e.commits.commit(ctx, user, t)
	if err != nil {
		return nil, err
	}
	return &api.TxnContext{StartTs: t.StartTs, CommitTs: commit}, nil
}

// requestRunner executes admitted queries and mutations.
type requestRunner struct {
	*admitter
	commits   *committer
	staleness *staleness
	limits    Limits

	memory      *admission.RequestMemory
	queryMemory *query.Budget // memory of running queries
	usage       *admission.Usage
	running     *admission.RunningQueries
	tokens      txnTokens
	uids        uidPool
	blanks      blankNamer
	sampler     sampling.Sampler
	shapes      shapes.Table
}

// retry executes a request that was admitted by AcquireSlot and whose token was checked. It makes further attempts if necessary.
func (x *requestRunner) retry(ctx context.Context, req *api.Request, opts Options, startTime time.Time) (*api.Response, error) {
	if opts.Memory == nil {
		opts.Memory = x.memory.NewReservation(opts.session.Sender().Host())
	}
	memory := opts.Memory
	defer memory.ShrinkTo(memory.Bytes())
	if err := memory.GrowFor(req); err != nil {
		return nil, err
	}
	decodedBytes := memory.Bytes()
	r, err := x.attempt(ctx, req, opts, startTime)
	for err != nil && r.retryable && time.Since(startTime) < retryTimeout && sleep.For(ctx, retryInterval) == nil {
		memory.ShrinkTo(decodedBytes)
		r, err = x.attempt(ctx, req, opts, startTime)
	}
	if err != nil {
		if timeout, ok := errors.AsType[*timeoutError](err); ok {
			return nil, timeout
		}
		if errors.Is(err, admission.ErrCanceled) {
			return nil, err
		}
		if ctx.Err() != nil && fault.ClassOf(err) == fault.Internal {
			if errors.Is(err, ctx.Err()) {
				return nil, err
			}
			return nil, fmt.Errorf("%w: %w", ctx.Err(), err)
		}
		return nil, fault.Wrap(fault.Invalid, err)
	}
	resp := &r.resp.Response
	resp.Latency.TotalNs = uint64(time.Since(r.startTime))
	r.release()
	return resp, nil
}

// If a predicate of a request moves or changes while the request runs, the request is repeated for up to retryTimeout.
const (
	retryTimeout  = 5 * time.Second
	retryInterval = 5 * time.Millisecond
)

// attempt executes a request once.
func (x *requestRunner) attempt(ctx context.Context, req *api.Request, opts Options, startTime time.Time) (*request, error) {
	r := newRequest()
	r.exec, r.req, r.opts, r.limits, r.startTime = x, req, opts, x.limits.Query.cappedBy(opts.Limits), startTime
	r.resp = new(reply)
	r.resp.Latency = &r.resp.latency
	r.opts.sample = x.sampler.Begin()
	err := r.run(ctx)
	r.opts.sample.End()
	if r.result != nil {
		r.result.Release()
	}
	return r, err
}

// executeAdmitted executes a request that the node itself makes, as a part of a client's request that was already admitted by
// AcquireSlot.
func (x *requestRunner) executeAdmitted(ctx context.Context, ns graph.Namespace, req *api.Request) (*api.Response, error) {
	session, err := x.access.Begin(ctx, access.System(ns))
	if err != nil {
		return nil, err
	}
	return x.retry(ctx, req, Options{session: session, Isolation: SnapshotIsolation}, time.Now())
}
