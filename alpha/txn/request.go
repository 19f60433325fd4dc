package txn

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/lookup"
	"dragg/alpha/peers"
	"dragg/cluster"
	"dragg/dql"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/internal/telemetry"
	"dragg/query"
	"dragg/query/output"
	"dragg/query/plan"
	"dragg/query/task"
)

// Options are the parameters that a transport adds to a request.
type Options struct {
	// Debug adds the uid to every object.
	Debug bool
	// FloatFacets makes float facets differ from ints in a JSON response: 1.0 instead of 1. Exports need it to keep the types of facets.
	FloatFacets bool
	// Explain returns the plan of a query without running it. Profile runs the query and returns the plan with the cost of each
	// step. See PlanHeader for the place of the plan in the response.
	Explain, Profile bool
	// AsOf is the timestamp of the past snapshot that a query reads; 0 for the newest one.
	AsOf graph.Timestamp
	// Limits are the limits that the client has set. They cannot exceed the server's limits.
	Limits QueryLimits
	// ReturnPredicates adds the written predicates to the response of a commit.
	ReturnPredicates bool
	// Document is the text from which the request was parsed, to locate errors in it. It may be nil.
	Document Document
	// Program contains the query and the mutations if the request has no texts. It may be nil.
	Program *Program
	// Memory is the memory that is reserved for the request. It may be nil.
	Memory *Reservation
	// session is the sender of the request, whose token was checked.
	session access.Session
	// predicates receives the predicates that the request reads and writes. It is nil unless the audit log contains all requests.
	predicates *predicateSet
}

// FloatFacetsWord is the name of the gRPC metadata for Options.FloatFacets.
const FloatFacetsWord = "float-facets"

// AsOfWord is the name of the request parameter for Options.AsOf.
const AsOfWord = "as-of"

// ReadAsOf reads the request parameter for Options.AsOf.
func ReadAsOf(param func(name string) string) (graph.Timestamp, error) {
	text := param(AsOfWord)
	if text == "" {
		return 0, nil
	}
	ts, err := graph.ParseTimestamp(text, time.Now())
	if err != nil {
		return 0, fmt.Errorf("%s=%w", AsOfWord, err)
	}
	return ts, nil
}

// Execute executes one request of the client API: a query, mutations, or an upsert (both).
func (e *Executor) Execute(ctx context.Context, identity access.Identity, req *api.Request, opts Options) (*api.Response, error) {
	startTime := time.Now()
	if e.audit.logsAll {
		opts.predicates = &predicateSet{names: map[string]bool{}}
	}
	resp, err := e.do(ctx, identity, req, opts, startTime)
	e.instruments.observe(kindOf(req, opts.Program), startTime, err)
	e.audit.recordRequest(identity, kindOf(req, opts.Program).String(), opts.predicates, err)
	return resp, err
}

func (e *Executor) do(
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
	return e.doAdmitted(ctx, req, opts, startTime)
}

// doAdmitted executes a request that was admitted by AcquireSlot and whose token was checked.
func (e *Executor) doAdmitted(ctx context.Context, req *api.Request, opts Options, startTime time.Time) (*api.Response, error) {
	if opts.Memory == nil {
		opts.Memory = e.memory.NewReservation(opts.session.Sender().Host())
	}
	memory := opts.Memory
	defer memory.shrinkTo(memory.Bytes())
	if err := memory.growFor(req); err != nil {
		return nil, err
	}
	decodedBytes := memory.Bytes()
	r, err := e.tryRequest(ctx, req, opts, startTime)
	for err != nil && r.retryable && time.Since(startTime) < retryTimeout && sleep.For(ctx, retryInterval) == nil {
		memory.shrinkTo(decodedBytes)
		r, err = e.tryRequest(ctx, req, opts, startTime)
	}
	if err != nil {
		if timeout, ok := errors.AsType[*timeoutError](err); ok {
			return nil, timeout
		}
		if errors.Is(err, errCanceled) {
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
	resp := r.resp
	resp.Latency.TotalNs = uint64(time.Since(r.startTime))
	r.release()
	return resp, nil
}

// If a predicate of a request moves or changes while the request runs, the request is repeated for up to retryTimeout.
const (
	retryTimeout  = 5 * time.Second
	retryInterval = 5 * time.Millisecond
)

// tryRequest makes one attempt to execute a request.
func (e *Executor) tryRequest(ctx context.Context, req *api.Request, opts Options, startTime time.Time) (*request, error) {
	r := newRequest()
	r.exec, r.req, r.opts, r.limits, r.startTime = e, req, opts, e.limits.Query.cappedBy(opts.Limits), startTime
	r.reply = new(reply)
	r.resp, r.reply.Latency = &r.reply.Response, &r.reply.latency
	err := r.run(ctx)
	if r.result != nil {
		r.result.Release()
	}
	return r, err
}

// request is the state of one request during its execution.
type request struct {
	exec      *Executor
	req       *api.Request
	opts      Options
	limits    QueryLimits
	startTime time.Time
	resp      *api.Response // part of reply
	reply     *reply

	doc    *dql.Document    // nil without a query
	conds  []*dql.Cond      // conditions of the mutations
	quads  []parsedMutation // statements of the mutations
	start  cluster.StartTimestamp
	newest cluster.StartTimestamp // newest timestamp when the request began; start belongs to the transaction, and may be older
	user   *access.User
	reader peers.Reader
	nodes  *access.Nodes // limits the snapshot to the graph nodes that the user may see; nil if there is no limit
	result *query.Result // nil without a query

	// textWithoutPassword is the beginning of the query in its canonical form if the client's text may contain a password; otherwise "".
	textWithoutPassword string

	queryMemory *query.Budget // the query's part of the budget
	cancelQuery context.CancelFunc
	canceled    atomic.Bool // whether an operator has canceled the query

	// earlierGroups are the groups to which earlier requests of the transaction have written. If earlierGroupsKnown is false, they are
	// unknown.
	earlierGroups      []uint32
	earlierGroupsKnown bool
	memory             lookup.Scratch // memory for the results of the local group
	// leaseEnd is the last timestamp at which the transaction may commit, because it writes as a home; 0 if there is no limit.
	leaseEnd graph.Timestamp
	// retryable reports that the request failed because of a concurrent change, such as the move of a tablet, and that the whole request
	// can be repeated. This is possible if the request began its transaction, because the client does not know the transaction yet.
	retryable bool
}

// reply is a response and its parts in one allocation. It outlives the request.
type reply struct {
	api.Response
	latency api.Latency
	txn     api.TxnContext
	metrics api.Metrics
}

// requestPool reuses the memory of finished requests.
var requestPool = sync.Pool{New: func() any { return new(request) }}

func newRequest() *request { return requestPool.Get().(*request) }

// release returns a successful request to the pool. A failed request is not reused, because goroutines that still run its tasks
// may read it.
func (r *request) release() {
	r.memory.Reset()
	*r = request{memory: r.memory}
	requestPool.Put(r)
}

func (r *request) run(ctx context.Context) error {
	if err := r.parse(); err != nil {
		return err
	}
	r.resp.Latency.ParsingNs = uint64(time.Since(r.startTime))
	if err := r.assignStartTs(ctx); err != nil {
		return err
	}
	if r.user != nil {
		end, err := r.exec.usage.begin(r.user)
		if err != nil {
			return err
		}
		defer end()
		r.limits = r.limits.cappedBy(QueryLimits{Timeout: r.user.Limits.QueryTimeout, Edges: r.user.Limits.QueryEdges})
	}
	if r.doc != nil {
		if err := r.query(ctx); err != nil {
			return err
		}
	}
	if len(r.quads) == 0 {
		return nil
	}
	return r.mutate(ctx)
}

// parse parses the request and reports all errors that do not depend on data.
func (r *request) parse() error {
	if r.opts.Program != nil {
		r.opts.Program.use(r)
		return nil
	}
	if strings.TrimSpace(r.req.Query) == "" && len(r.req.Mutations) == 0 {
		return ErrEmpty
	}
	if r.opts.Explain && len(r.req.Mutations) > 0 {
		return errors.New("explain is for queries: it cannot be combined with mutations")
	}
	if r.opts.AsOf != 0 && (len(r.req.Mutations) > 0 || r.req.StartTs != 0 || r.req.BestEffort) {
		return fmt.Errorf("%s is for queries that are not part of a transaction", AsOfWord)
	}
	if r.req.BestEffort && !r.req.ReadOnly {
		return errors.New("a best effort query must be read-only")
	}
	if r.req.ReadOnly && len(r.req.Mutations) > 0 {
		return errors.New("a read-only request cannot contain mutations")
	}
	var uses []string
	for i, m := range r.req.Mutations {
		cond, err := dql.ParseCond(m.Cond)
		if err != nil {
			return r.origins(i).cond.Locate(err)
		}
		q, err := r.readMutation(i)
		if err != nil {
			return err
		}
		r.conds, r.quads = append(r.conds, cond), append(r.quads, q)
		uses = append(append(uses, cond.Uses...), q.variables()...)
	}
	if strings.TrimSpace(r.req.Query) == "" {
		if len(uses) > 0 {
			return fmt.Errorf("variables %v not defined", uniqueSorted(uses))
		}
		return nil
	}
	doc, err := dql.ParseWithOptions(r.req.Query, r.req.Vars, uniqueSorted(uses), r.limits.parseOptions())
	if err != nil && r.opts.Document != nil {
		err = r.opts.Document.queryOrigin().Locate(err)
	}
	if r.doc = doc; err == nil && doc.HasPassword {
		r.textWithoutPassword = shorten(doc.String(), maxShownText)
	}
	return err
}

// origins returns the positions of the parts of a mutation in the document from which the request was parsed.
func (r *request) origins(mutation int) (o origins) {
	if r.opts.Document != nil {
		o = r.opts.Document.mutationOrigins(mutation)
	}
	return o
}

// assignStartTs sets the start timestamp of the request and then the fields that depend on it: the user, the reader and the
// transaction token.
func (r *request) assignStartTs(ctx context.Context) error {
	startTime := time.Now()
	defer func() { r.resp.Latency.AssignTimestampNs = uint64(time.Since(startTime)) }()
	watermark := r.exec.shard.State().Watermark()
	switch ts := graph.Timestamp(r.req.StartTs); {
	case r.req.BestEffort && ts <= watermark: // otherwise, the replica lags behind the transaction, and the read waits like a strong one
		if err := r.exec.staleness.check(); err != nil {
			return err
		}
		// The snapshot contains the commits that this replica has applied. Other groups may lag behind, so reads from them wait
		// until they have applied the same commits.
		r.newest = cluster.StartTimestamp{Ts: watermark, MaxCommitTs: watermark}
		r.start = r.newest
		if ts != 0 {
			r.start = cluster.StartTimestamp{Ts: ts, MaxCommitTs: ts}
		}
	case r.opts.AsOf != 0:
		newest, err := r.exec.timestamps.Next(ctx)
		if err != nil {
			return fmt.Errorf("allocating a timestamp: %w", err)
		}
		if r.opts.AsOf > newest.Ts {
			return fault.New(fault.Invalid, "%s=%s is in the future", AsOfWord, r.opts.AsOf.Time().Format(time.RFC3339))
		}
		r.start, r.newest = cluster.StartTimestamp{Ts: r.opts.AsOf, MaxCommitTs: min(newest.MaxCommitTs, r.opts.AsOf)}, newest
	case ts == 0 && !r.allocatesStartTs():
		r.start = r.opts.Program.Start.start
		r.newest = r.start
	case ts == 0:
		start, err := r.exec.timestamps.Next(ctx)
		if err != nil {
			return fmt.Errorf("allocating a timestamp: %w", err)
		}
		r.start, r.newest = start, start
	default:
		// The transaction must see the commits up to its start timestamp that were acknowledged before. Zero reported the highest
		// of them when it allocated the timestamp, but the client does not send this value back. So the request waits for all
		// commits up to now.
		start, err := r.exec.timestamps.Next(ctx)
		if err != nil {
			return fmt.Errorf("allocating a timestamp: %w", err)
		}
		if ts > start.Ts {
			return fault.New(fault.Invalid, "start timestamp %d was never allocated: the newest is %d", ts, start.Ts)
		}
		r.start, r.newest = cluster.StartTimestamp{Ts: ts, MaxCommitTs: min(start.MaxCommitTs, ts)}, start
		if !r.req.ReadOnly {
			if err := r.exec.peers.WaitReadIndex(ctx); err != nil {
				return err
			}
		}
	}
	var err error
	if r.user, err = r.exec.access.User(ctx, r.opts.session, r.newest); err != nil {
		return err
	}
	r.reader = r.exec.peers.NewReader(r.start.MaxCommitTs, r.req.StartTs != 0 && !r.req.ReadOnly, &r.memory)
	r.resp.Txn = &r.reply.txn
	r.resp.Txn.StartTs = uint64(r.start.Ts)
	if r.req.ReadOnly || r.opts.AsOf != 0 || r.req.CommitNow && r.req.StartTs == 0 { // a single request needs no token
		return nil
	}
	r.earlierGroupsKnown = true
	if r.req.StartTs != 0 {
		if r.earlierGroups, r.earlierGroupsKnown, err = r.exec.writtenGroups(r.user, r.start.Ts, r.req.Hash); err != nil {
			return err
		}
	}
	r.setToken(r.earlierGroups)
	return nil
}

// allocatesStartTs reports whether the request begins a transaction with a new timestamp. Otherwise, it cannot be repeated after the
// transaction was aborted.
func (r *request) allocatesStartTs() bool {
	return r.req.StartTs == 0 && (r.opts.Program == nil || r.opts.Program.Start.start.Ts == 0)
}

// setToken adds the transaction token to the response, unless the transaction ends with this request or the groups of earlier requests
// are unknown. groups are all groups to which the transaction has written.
func (r *request) setToken(groups []uint32) {
	if r.earlierGroupsKnown && !r.req.CommitNow {
		r.resp.Txn.Hash = r.exec.txnToken(r.user, r.start.Ts, groups)
		if r.req.StartTs == 0 {
			r.exec.owners.add(r.user, r.start.Ts, r.startTime)
		}
	}
}

func (r *request) query(ctx context.Context) error {
	startTime, timed := time.Now(), ctx
	if r.limits.Timeout > 0 {
		timed, r.cancelQuery = context.WithTimeoutCause(ctx, r.limits.Timeout, &timeoutError{r.limits.Timeout})
	} else {
		timed, r.cancelQuery = context.WithCancel(ctx)
	}
	defer r.cancelQuery()
	r.queryMemory = r.exec.queryMemory.Part()
	id := r.exec.Running.add(r)
	defer r.exec.Running.remove(id)
	err := r.runQuery(timed, startTime)
	if err == nil && r.result != nil {
		err = r.encode(timed)
	}
	if limit := r.exec.limits.SlowQuery; limit > 0 && time.Since(startTime) >= limit {
		r.logSlow(ctx, time.Since(startTime), err)
	}
	if err == nil {
		return nil
	}
	if r.canceled.Load() {
		return errCanceled
	}
	if timeout, ok := errors.AsType[*timeoutError](context.Cause(timed)); ok {
		return timeout // return the timeout, and not the error that it caused
	}
	return err
}

const maxLoggedPlan = 8 << 10 // bytes

// logSlow logs a query that took long, with the costs of its steps.
func (r *request) logSlow(ctx context.Context, took time.Duration, err error) {
	attributes := []any{"duration", took.Round(time.Millisecond), "query", shownText(r), "start", r.start.Ts}
	if r.result != nil {
		if steps, err := json.Marshal(r.result.Profile); err == nil {
			attributes = append(attributes, "plan", shorten(string(steps), maxLoggedPlan))
		}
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
	visible := r.user.View(r.exec.shard.State().Schema(), access.Read)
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
	}
	if r.opts.Explain {
		return r.addPlan(ExplainWord, plan.Explain())
	}
	opts := r.limits.queryOptions(r.queryMemory)
	opts.Profile = r.opts.Profile || r.exec.limits.SlowQuery > 0
	if r.opts.Program != nil {
		opts.MaxSortedRows = unlimitedRows
	}
	var runner task.Runner = &r.reader
	if r.nodes = r.visibleNodes(&r.reader); r.nodes != nil {
		runner = r.nodes
	}
	if r.user != nil {
		runner = &access.Guard{User: r.user, Schema: visible, Runner: runner, Logger: r.exec.lg}
	}
	if r.opts.predicates != nil {
		runner = &auditedReads{runner, r.opts.predicates}
	}
	r.result, err = query.Execute(ctx, plan, runner, r.start.Ts, opts)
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
	r.resp.Metrics = &r.reply.metrics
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
		Runner: reader, Present: present, Schema: r.exec.shard.State().Schema(),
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
