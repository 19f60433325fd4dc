package transaction

import (
	"context"
	"sync"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/commit"
	"dragg/alpha/internal/sampling"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Txn is a transaction during one attempt of a request.
type Txn struct {
	runner *Runner
	call
	limits Limits
	sample *sampling.Sample // collects the predicates for placement; nil for most requests

	// Set by begin.
	start   cluster.StartTimestamp // start of the transaction
	newest  cluster.StartTimestamp // newest timestamp when the request began; start may be older
	user    *access.User
	earlier writtenGroups // content of the client's token
	turn    *commit.Turn  // nil if the request only reads, or begins the transaction

	view    view
	reads   trackedReads
	writes  writes
	running admission.Query
	timeout *time.Timer // of the running query, if Options.HasSteps is set

	// origin and reply are set if another Alpha has forwarded the request to this one.
	origin *pb.ForwardedRequest
	reply  *pb.ForwardedReply
	// forwarded is set if another Alpha has executed the request for this one.
	forwarded *pb.ForwardedReply

	warnings []string
	outcome  Outcome
	// isRetryable reports that the request failed because of a concurrent change, such as the move of a tablet, and that the whole request
	// can be repeated. This is possible if the request began its transaction, because the client does not know the transaction yet.
	isRetryable bool
}

// txnPool reuses the memory of finished requests.
var txnPool = sync.Pool{New: func() any { return new(Txn) }}

func (r *Runner) newTxn(c *call) *Txn {
	t := txnPool.Get().(*Txn)
	t.runner, t.call, t.limits = r, *c, r.limits
	t.limits.Query = r.limits.Query.cappedBy(c.opts.Limits)
	return t
}

// release returns a Txn to the pool after a successful request. That of a failed request is not reused, because goroutines that still run
// its tasks may read it.
func (t *Txn) release() {
	t.view.memory.Reset()
	*t = Txn{view: view{memory: t.view.memory}}
	txnPool.Put(t)
}

// Limits returns the limits of the request.
func (t *Txn) Limits() *Limits { return &t.limits }

// Memory returns the memory that is reserved for the request. Do releases all that an attempt adds.
func (t *Txn) Memory() *admission.Reservation { return t.opts.Memory }

// StartTs returns the start timestamp of the transaction.
func (t *Txn) StartTs() graph.Timestamp { return t.start.Ts }

// attempt executes the request once.
func (t *Txn) attempt(ctx context.Context, req Request) error {
	defer t.opts.Memory.ShrinkTo(t.opts.Memory.Bytes())
	t.sample = t.runner.sampler.Begin()
	defer t.sample.End()
	if err := req.Prepare(t); err != nil {
		return err
	}
	if err := t.begin(ctx); err != nil {
		return err
	}
	if t.user != nil && t.opts.Outer == nil {
		end, err := t.runner.usage.Begin(t.user)
		if err != nil {
			return err
		}
		defer end()
	}
	if t.user != nil {
		t.limits.Query = t.limits.Query.cappedBy(QueryLimits{Timeout: t.user.Limits.QueryTimeout, Edges: t.user.Limits.QueryEdges})
	}
	err := t.awaitEarlierWrites(ctx)
	if err == nil {
		err = t.finish(ctx, req.Run(ctx, t))
	}
	if err != nil && t.writes.mustAbort {
		err = t.abort(ctx, err)
	}
	_ = t.runner.commits.EndTurn(t.turn, nil) // a request that still holds the turn has written nothing
	t.auditUsers(err)
	return err
}

// finish commits the transaction, or leaves it ready for its next request. failure is the error of the request so far.
func (t *Txn) finish(ctx context.Context, failure error) error {
	if failure == nil && t.opts.Writes && t.opts.Commits {
		return t.commit(ctx)
	}
	if err := t.keepLastReads(ctx, failure); err != nil {
		return err
	}
	if err := t.endTurn(); err != nil {
		return t.asClientsExpect(err)
	}
	t.issueToken()
	return nil
}

// commit commits the transaction.
func (t *Txn) commit(ctx context.Context) error {
	defer t.runner.usage.EndTxn(t.user, t.start.Ts)
	w := &t.writes
	w.mustAbort = true // the client learns that the request has failed, so a later commit must not include it
	reads, err := t.readSet()
	if err != nil {
		return err
	}
	result, err := t.runner.commits.Commit(ctx, &commit.Request{
		StartTs: t.start.Ts, User: t.user, Turn: t.turn, Closed: w.closed, Open: w.open, Listed: t.earlier.groups,
		LeaseEnd: w.leaseEnd, Reads: reads,
	})
	t.turn.GiveUp() // if the decision is unknown, no other request may continue the transaction
	w.mustAbort, t.isRetryable = !result.MayBeDecided, result.IsRepeatable && t.allocatesStartTs()
	t.outcome.CommitTs = result.CommitTs
	if result.MayBeDecided && t.opts.StartTs != 0 && fault.ClassOf(err) == fault.Unavailable {
		return t.notRepeatable(err)
	}
	return err
}

// endTurn tells Zero the groups that the request has written to, and lets the next request write. The writes must not be acknowledged
// before it has succeeded.
func (t *Txn) endTurn() error {
	if t.opts.StartTs == 0 {
		return t.runner.commits.RecordFirstWrite(t.start.Ts, t.writes.open)
	}
	err := t.runner.commits.EndTurn(t.turn, t.writes.open)
	t.writes.mustAbort = t.writes.mustAbort || err != nil
	return err
}

// abort aborts the transaction after its request has failed, and returns the error for the client.
func (t *Txn) abort(ctx context.Context, failure error) error {
	t.turn.GiveUp() // so this leader of the Zeros refuses the commit even if the abort fails
	t.runner.usage.EndTxn(t.user, t.start.Ts)
	isAborted := t.runner.commits.AbortAfterFailure(t.start.Ts)
	switch class := fault.ClassOf(failure); {
	case isAborted && class == fault.Unknown && ctx.Err() == nil: // the abort has settled the outcome
		return t.notRepeatable(failure)
	case !isAborted && class == fault.Unavailable && t.opts.StartTs != 0:
		return t.notRepeatable(failure)
	}
	return failure
}

// notRepeatable returns an error that makes the client begin a new transaction. If the client repeated only the request, a new leader of
// the Zeros would let it write a second time on top of its pending changes.
func (t *Txn) notRepeatable(failure error) error {
	return t.asClientsExpect(fault.New(fault.Aborted, "%w (%s)", commit.ErrAborted, failure.Error()))
}

// asClientsExpect returns the error for a write to an aborted transaction. Unless they commit, clients expect a failed precondition.
func (t *Txn) asClientsExpect(aborted error) error {
	if t.opts.Commits || fault.ClassOf(aborted) != fault.Aborted {
		return aborted
	}
	return fault.New(fault.Conflict, "%w", aborted)
}

// issueToken sets the token for the next request, unless the transaction ends or the client has sent no token with its start timestamp.
func (t *Txn) issueToken() {
	if !t.earlier.isKnown || t.opts.Commits {
		return
	}
	groups := t.earlier.groups
	if t.turn != nil {
		groups = mergeGroups(groups, t.turn.Groups())
	}
	t.outcome.Token = t.runner.tokens.token(t.user, t.start.Ts, mergeGroups(groups, t.writes.open), t.reads.isolation != pb.Isolation_UNSTATED)
	if t.opts.StartTs == 0 {
		t.runner.tokens.owners.add(t.user, t.start.Ts, t.startTime)
	}
}
