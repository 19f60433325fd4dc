package txn

import (
	"context"
	"sync"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/lookup"
	"dragg/alpha/peers"
	"dragg/cluster"
	"dragg/dql"
	"dragg/protos/pb"
	"dragg/query"
)

// request is the state of one request during its execution.
type request struct {
	exec      *requestRunner
	req       *api.Request
	opts      Options
	limits    QueryLimits
	startTime time.Time
	resp      *reply

	doc   *dql.Document    // nil without a query
	quads []parsedMutation // statements of the mutations
	timestamps
	user   *access.User
	reader peers.Reader
	nodes  *access.Nodes // limits the snapshot to the graph nodes that the user may see; nil if there is no limit
	result *query.Result // nil without a query

	// textWithoutPassword is the beginning of the query in its canonical form if the client's text may contain a password; otherwise "".
	textWithoutPassword string

	running   admission.Query
	forwarded *pb.ForwardedReply // set if another group has executed the query and the prewrite

	reads trackedReads
	others
	memory lookup.Scratch // memory for the results of the local group
	// retryable reports that the request failed because of a concurrent change, such as the move of a tablet, and that the whole request
	// can be repeated. This is possible if the request began its transaction, because the client does not know the transaction yet.
	retryable bool
}

// others is the knowledge of a request about the other requests of its transaction.
type others struct {
	earlier writtenGroups // groups to which earlier requests have written
	turn    *heldTurn     // nil if the request only reads, or begins the transaction
}

// timestamps are the timestamps of a request.
type timestamps struct {
	start  cluster.StartTimestamp // start of the transaction
	newest cluster.StartTimestamp // newest timestamp when the request began; start may be older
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
	if f := r.opts.forwarded; f != nil {
		return r.runForwarded(ctx, f)
	}
	if err := r.parse(); err != nil {
		return err
	}
	r.resp.Latency.ParsingNs = uint64(time.Since(r.startTime))
	if err := r.assignStartTs(ctx); err != nil {
		return err
	}
	if r.user != nil {
		end, err := r.exec.usage.Begin(r.user)
		if err != nil {
			return err
		}
		defer end()
		r.limits = r.limits.cappedBy(QueryLimits{Timeout: r.user.Limits.QueryTimeout, Edges: r.user.Limits.QueryEdges})
	}
	if r.req.StartTs != 0 && !r.req.ReadOnly {
		defer func() { _ = r.exec.commits.endTurn(r.turn, nil) }() // the request has written nothing if it still holds the turn
		if err := r.awaitEarlierWrites(ctx); err != nil {
			return err
		}
	}
	return r.keepLastReads(ctx, r.execute(ctx))
}

// awaitEarlierWrites waits until this replica has the earlier writes of the transaction. A request with mutations first takes the turn.
func (r *request) awaitEarlierWrites(ctx context.Context) (err error) {
	if len(r.quads) > 0 {
		if r.turn, err = r.exec.commits.takeTurn(ctx, r.start.Ts); err != nil {
			return err
		}
		if err := r.turn.checkWritable(); err != nil {
			return r.asClientsExpect(err)
		}
		r.earlier.groups = mergeGroups(r.earlier.groups, r.turn.Groups)
	}
	return r.exec.peers.WaitReadIndex(ctx)
}

// execute runs the query, and then the mutations.
func (r *request) execute(ctx context.Context) error {
	if r.doc != nil {
		if err := r.query(ctx); err != nil {
			return err
		}
	}
	switch {
	case len(r.quads) == 0:
		return nil
	case r.forwarded != nil:
		return r.commitForwarded(ctx)
	}
	return r.mutate(ctx)
}
