package txn

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/internal/dqlquery"
	"dragg/alpha/internal/transaction"
	"dragg/dql"
	"dragg/query"
	"dragg/query/output"
)

// request is a request of the client API during its execution. It implements transaction.Request.
type request struct {
	exec      *Executor
	req       *api.Request
	opts      Options
	startTime time.Time
	isSystem  bool // the node itself has made the request
	isForeign bool // another Alpha has forwarded the request

	// Set by Prepare.
	query dqlquery.Query   // its Document is nil without a query
	quads []parsedMutation // statements of the mutations
	resp  *reply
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

func (e *Executor) newRequest(req *api.Request, opts Options, isSystem bool) *request {
	r := requestPool.Get().(*request)
	r.exec, r.req, r.opts, r.startTime, r.isSystem = e, req, opts, time.Now(), isSystem
	return r
}

// release returns a successful request to the pool.
func (r *request) release() {
	*r = request{}
	requestPool.Put(r)
}

// Prepare implements transaction.Request.
func (r *request) Prepare(t *transaction.Txn) error {
	if err := t.Memory().GrowFor(r.req); err != nil {
		return err
	}
	r.query = dqlquery.Query{PasswordHashes: r.opts.PasswordHashes, Explain: r.opts.Explain, Profile: r.opts.Profile}
	r.quads, r.resp = nil, new(reply)
	r.resp.Latency, r.resp.Txn = &r.resp.latency, &r.resp.txn
	if err := r.parse(t.Limits()); err != nil {
		return err
	}
	if len(r.quads) > 0 {
		r.query.FindsChanges, r.query.KeepsVariables = true, true
	}
	if !r.isForeign {
		r.resp.Latency.ParsingNs = uint64(time.Since(r.startTime))
	}
	return nil
}

// Run implements transaction.Request. It runs the query, and then the mutations.
func (r *request) Run(ctx context.Context, t *transaction.Txn) error {
	err := r.run(ctx, t)
	if warnings := t.Warnings(); len(warnings) > 0 && !t.IsForwarded() {
		r.addHeader(WarningsKey, warnings...)
	}
	return err
}

func (r *request) run(ctx context.Context, t *transaction.Txn) error {
	defer r.query.Release()
	if r.query.Document != nil {
		if err := r.query.Run(ctx, t, forwardable{r}); err != nil || t.IsForwarded() {
			return err
		}
		if err := r.respondToQuery(); err != nil {
			return err
		}
	}
	if len(r.quads) == 0 {
		return nil
	}
	m, err := r.mutations()
	if err != nil {
		return err
	}
	written, err := t.Write(ctx, m)
	if err != nil {
		return err
	}
	r.respondToWrite(&written)
	return nil
}

// encode implements dqlquery.Encode.
func (r *request) encode(result *query.Result, maxBytes int, reserve func(bytes int) error) (err error) {
	opts := output.Options{Debug: r.opts.Debug, FloatFacets: r.opts.FloatFacets, MaxBytes: maxBytes, ReserveBytes: reserve}
	if r.req.RespFormat == api.Request_RDF {
		r.resp.Rdf, err = result.Output.AppendRDF(nil, opts)
	} else {
		r.resp.Json, err = result.Output.AppendJSON(nil, opts)
	}
	if r.isForeign && len(r.resp.Json)+len(r.resp.Rdf) > transaction.MaxForwardedResponse { // the last object can exceed maxBytes
		return errors.New("the client's Alpha must encode this response")
	}
	return err
}

// respondToQuery adds the warnings, the plan and the costs of the query to the response.
func (r *request) respondToQuery() error {
	q := &r.query
	if len(q.Unknown) > 0 {
		r.addHeader(UnknownPredicatesKey, q.Unknown[:min(len(q.Unknown), maxUnknownPredicates)]...)
	}
	if q.Explain {
		return r.addPlan(ExplainWord, q.Explained)
	}
	r.resp.Latency.ProcessingNs, r.resp.Latency.EncodingNs = uint64(q.Processing), uint64(q.Encoding)
	r.resp.Metrics = &r.resp.metrics
	r.resp.Metrics.NumUids = q.Result.NumUIDs
	if q.Profile {
		return r.addPlan(ProfileWord, q.Result.Profile)
	}
	return nil
}

// mutations returns the mutations of the request, divided by their @if conditions.
func (r *request) mutations() (transaction.Mutations, error) {
	m := transaction.Mutations{IsLast: true}
	if r.query.Result != nil {
		m.Vars = variables{r.query.Result}
	}
	for _, q := range r.quads {
		holds, err := r.holds(q.cond)
		if err != nil {
			return m, err
		}
		if holds {
			q.DeletesExposed = r.opts.DeletesExposed
			m.Steps = append(m.Steps, q.Step)
		} else {
			m.Skipped = append(m.Skipped, q.Step)
		}
	}
	return m, nil
}

func (r *request) holds(c *dql.Cond) (bool, error) {
	if c.Filter == nil {
		return true, nil
	}
	if r.query.Result == nil {
		return false, errors.New("a condition needs a query that defines its variables")
	}
	return query.Holds(c, r.query.Result.Vars)
}

// respondToWrite adds the new uids and the changes of the transaction to the response.
func (r *request) respondToWrite(w *transaction.Written) {
	r.resp.Uids = make(map[string]string, len(w.UIDs))
	for name, uid := range w.UIDs {
		r.resp.Uids[name] = uid.String()
	}
	if r.resp.Metrics == nil {
		r.resp.Metrics = &r.resp.metrics
		r.resp.Metrics.NumUids = map[string]uint64{}
	}
	r.resp.Metrics.NumUids["mutation_cost"] = uint64(w.Edges)
	if !r.req.CommitNow || r.opts.ReturnPredicates {
		r.resp.Txn.Preds = predsToWire(r.exec.replica.Shard.State(), w.Steps)
	}
	if !r.req.CommitNow {
		r.resp.Txn.Keys = keysToWire(w.Keys)
	}
}
