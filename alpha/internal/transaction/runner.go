package transaction

import (
	"context"
	"errors"
	"fmt"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/commit"
	"dragg/alpha/internal/gate"
	"dragg/alpha/internal/replica"
	"dragg/alpha/internal/sampling"
	"dragg/alpha/internal/shapes"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/query"
)

// Config has the dependencies and limits of a Runner.
type Config struct {
	Replica     *replica.Replica
	Staleness   *replica.Staleness
	Gate        *gate.Gate
	Commits     *commit.Committer
	Running     *admission.RunningQueries
	Limits      Limits
	MemoryBytes int64         // memory limit of the process; requests and queries may each use a quarter of it
	AbortAfter  time.Duration // time after which an idle transaction is aborted
	Secret      []byte        // signs transaction tokens; all Alphas have the same secret
}

// Runner executes the requests of transactions.
type Runner struct {
	replica   *replica.Replica
	staleness *replica.Staleness
	gate      *gate.Gate
	commits   *commit.Committer
	limits    Limits

	memory      *admission.RequestMemory
	queryMemory *query.Budget // memory of running queries
	usage       *admission.Usage
	running     *admission.RunningQueries
	tokens      txnTokens
	uids        uidPool
	sampler     sampling.Sampler
	shapes      shapes.Table
	counts      counts
}

// NewRunner returns a Runner.
func NewRunner(c Config) *Runner {
	return &Runner{
		replica: c.Replica, staleness: c.Staleness, gate: c.Gate, commits: c.Commits, limits: c.Limits, running: c.Running,
		memory: admission.NewRequestMemory(c.MemoryBytes / 4), queryMemory: query.NewBudget(c.MemoryBytes / 4),
		usage:  admission.NewUsage(c.Limits.InFlight, c.AbortAfter),
		tokens: txnTokens{secret: c.Secret, owners: txnOwners{lifetime: c.AbortAfter}},
		uids:   uidPool{allocator: c.Replica.Zero, minUID: func() graph.UID { return c.Replica.Shard.State().MinUID() }},
	}
}

// Options describe a request.
type Options struct {
	// StartTs is the start timestamp of the transaction that the request continues, and Token is its token. StartTs is 0 if the request
	// begins a transaction.
	StartTs graph.Timestamp
	Token   string
	// Snapshot is the snapshot of the transaction that the request begins; nil for a new one.
	Snapshot *Snapshot
	// AsOf is the timestamp of the past snapshot that the request reads; 0 for the newest one.
	AsOf graph.Timestamp
	// Isolation is the isolation level of the transaction that the request begins.
	Isolation Isolation

	Writes     bool // the request may call Txn.Write
	Commits    bool // the transaction ends with the request, and commits if Writes is set
	ReadOnly   bool // the transaction never writes
	BestEffort bool // the request accepts stale data; it must be ReadOnly
	Strict     bool // warnings are errors; see Txn.Warn
	// Digest is a hash of the content of a request that continues a transaction and commits it, or 0. It shows whether the client repeats
	// the request.
	Digest uint64
	// HasSteps permits Txn.RestartTimeout.
	HasSteps bool
	// IsNested reports that the node makes the request as a part of another one, which the gate has admitted.
	IsNested bool
	// Outer is the running transaction of that other request, or nil. Both then count as one request for the limits of their user, and
	// share their entry in the audit log.
	Outer *Txn

	// Limits are the limits that the client has set. They cannot exceed the server's limits.
	Limits QueryLimits
	// Memory is the memory that is reserved for the request. It may be nil.
	Memory *admission.Reservation
}

// A Request is the part of a request that depends on its language. Do calls its methods once for each attempt.
type Request interface {
	// Prepare reports the errors that do not depend on data. The Txn has no timestamps yet, and offers only its limits and its memory.
	Prepare(t *Txn) error
	// Run reads and writes. The results of its reads are valid until it returns.
	Run(ctx context.Context, t *Txn) error
}

// Func is a Request that needs no preparation.
type Func func(ctx context.Context, t *Txn) error

// Prepare implements Request.
func (Func) Prepare(*Txn) error { return nil }

// Run implements Request.
func (f Func) Run(ctx context.Context, t *Txn) error { return f(ctx, t) }

// Outcome is the state of a transaction after a successful request.
type Outcome struct {
	StartTs      graph.Timestamp
	CommitTs     graph.Timestamp // 0 unless the request has committed
	Token        string          // for the next request; may be ""
	StartLatency time.Duration   // time to obtain the timestamps and the user
}

// Do executes a request of a transaction. If the request fails after it has written, Do aborts the transaction. After an earlier failure,
// the transaction can continue.
func (r *Runner) Do(ctx context.Context, sender access.Identity, opts Options, req Request) (Outcome, error) {
	c := call{opts: opts, startTime: time.Now()}
	if opts.Outer != nil {
		c.predicates = opts.Outer.predicates
	}
	if opts.IsNested {
		return r.retry(ctx, sender, &c, req)
	}
	c.predicates = r.gate.Audit.NewPredicateSet()
	out, err := r.admit(ctx, sender, &c, req)
	kind := gate.Query
	if opts.Writes || c.writes {
		kind = gate.Mutate
	}
	r.gate.Finish(sender, kind, c.startTime, c.predicates, err)
	return out, err
}

// call contains the facts about a request that all its attempts share.
type call struct {
	opts       Options
	writes     bool // the last attempt or its steps were allowed to write; see Txn.Options
	startTime  time.Time
	session    access.Session
	predicates *gate.PredicateSet // nil unless the audit log contains all requests
}

// admit executes a request if the node has the capacity for it.
func (r *Runner) admit(ctx context.Context, sender access.Identity, c *call, req Request) (Outcome, error) {
	if err := r.gate.CheckDraining(sender); err != nil {
		return Outcome{}, err
	}
	if err := r.gate.AcquireSlot(); err != nil {
		return Outcome{}, err
	}
	defer r.gate.ReleaseSlot()
	return r.retry(ctx, sender, c, req)
}

// If a predicate of a request moves or changes while the request runs, the request is repeated for up to retryTimeout.
const (
	retryTimeout  = 5 * time.Second
	retryInterval = 5 * time.Millisecond
)

// retry checks the access token of a request, and makes attempts until no move or schema change interferes.
func (r *Runner) retry(ctx context.Context, sender access.Identity, c *call, req Request) (_ Outcome, err error) {
	if c.session, err = r.gate.Access.Begin(ctx, sender); err != nil {
		return Outcome{}, err
	}
	if c.opts.Memory == nil {
		c.opts.Memory = r.memory.NewReservation(sender.Host())
	}
	for {
		t := r.newTxn(c)
		err := t.attempt(ctx, req)
		c.writes = t.opts.Writes || t.opts.HasSteps
		if err == nil {
			out := t.outcome
			t.release()
			return out, nil
		}
		if !t.isRetryable || time.Since(c.startTime) >= retryTimeout || sleep.For(ctx, retryInterval) != nil {
			return Outcome{}, classify(ctx, err)
		}
	}
}

// classify gives the error of a request its class. An error without one is the fault of the request, unless the request was canceled.
func classify(ctx context.Context, err error) error {
	if timeout, ok := errors.AsType[*timeoutError](err); ok {
		return timeout
	}
	switch {
	case errors.Is(err, admission.ErrCanceled):
		return err
	case ctx.Err() == nil || fault.ClassOf(err) != fault.Internal:
		return fault.Wrap(fault.Invalid, err)
	case errors.Is(err, ctx.Err()):
		return err
	}
	return fmt.Errorf("%w: %w", ctx.Err(), err)
}
