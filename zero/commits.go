package zero

import (
	"context"
	"sync"
	"sync/atomic"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/groupcommit"
	"dragg/internal/turn"
	"dragg/protos/pb"
	"dragg/zero/validate"
)

// maxCommitBatch is the maximum number of commit requests in a log entry, and maxCommitBytes the size of their conflict keys at
// which the entry is full.
const (
	maxCommitBatch = 1024
	maxCommitBytes = 4 << 20
	// maxCommitKeys is the maximum number of conflict keys of a transaction. It keeps the log entry far below the limit for
	// messages between nodes.
	maxCommitKeys = 4 << 20
)

// invalidEpoch is the epoch of no tablet. Every version of Zero refuses a commit with it.
const invalidEpoch = 0

// pendingCommit is a commit request without a decision.
type pendingCommit struct {
	request  *pb.CommitRequest
	callback func(*pb.CommitReply, error) // receives the decision or an error; called once; must not block
}

// commitQueue proposes all entries that have commit timestamps: batches of commit requests, and changes.
//
// It keeps two invariants:
//
//  1. Entries reach the log in the order of their commit timestamps. The state machine counts every timestamp below an applied one as
//     decided, and the groups let readers proceed on that basis. So it must abort a commit that arrives after a higher timestamp.
//  2. A request is validated against every commit with a lower timestamp, including those in its own entry. Otherwise a serializable
//     transaction could miss a change of the data that it has read.
//
// The simple design lets each caller allocate a timestamp and propose its own entry. Concurrent callers would then overtake one another
// between the two steps, and break both invariants. A lock around both steps would keep them, but every commit would wait for a sync of its
// own. So one goroutine, run, takes these steps for all requests that have collected during the previous sync:
//
//  1. Allocate consecutive commit timestamps.
//  2. Validate the reads and seals, and check the turns and the leases of homes. These checks use only the memory of the leader.
//  3. Propose one entry. A refused request stays in it, with invalidEpoch. The state machine thus records its abort, or returns the outcome
//     of an earlier copy, although followers know nothing of step 2.
//  4. Wait until the entry is applied. The state machine compares the conflict keys and epochs, and makes the decisions.
//  5. Record the committed writes for later validations, and respond. If the decisions are unknown, all writes count as committed: that can
//     abort a later transaction needlessly, but never lets one pass.
//
// Only one entry is in flight, because step 2 of the next one needs step 5 of this one. A change takes the place of a batch in this order.
type commitQueue struct {
	*replica
	timestamps  *timestampAllocator
	requests    chan pendingCommit
	changes     chan change
	stopped     chan struct{} // closed by stop
	instruments instruments

	// leasesFrom is the lowest start timestamp with which a transaction can commit under the lease of a home. An older one may have been
	// authorized under an earlier topology, which other sites no longer wait for.
	leasesFrom atomic.Uint64

	turns turn.Table

	validator    *validate.Validator
	trackMu      sync.Mutex    // held while trackedBelow changes
	trackedBelow atomic.Uint64 // the replicated tracking bound, as far as this leader has seen it

	mu     sync.RWMutex // commitAsync holds it for reading while it adds a request
	closed bool         // whether requests are rejected; guarded by mu
}

func newCommitQueue(r *replica, timestamps *timestampAllocator) *commitQueue {
	return &commitQueue{
		replica: r, timestamps: timestamps, validator: validate.New(validate.DefaultLimits),
		requests: make(chan pendingCommit, maxCommitBatch), changes: make(chan change), stopped: make(chan struct{}),
	}
}

// Commit implements cluster.CommitOracle.
func (s *Server) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	return s.commits.commit(ctx, r)
}

// CommitAsync implements cluster.AsyncCommitter.
func (s *Server) CommitAsync(r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
	return s.commits.commitAsync(r, callback)
}

// commit queues a request and waits for its decision.
func (q *commitQueue) commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	if r.StartTs == 0 {
		return nil, fault.New(fault.Invalid, "cannot commit a transaction without a start timestamp")
	}
	if term := q.timestamps.termInUse(); !q.timestamps.mayHaveAllocated(r.StartTs) {
		if err := q.confirmLeadership(ctx, term); err != nil { // a newer leader may have allocated the start timestamp
			return nil, err
		}
		return nil, fault.New(fault.Invalid, "no transaction has started at %d: begin one with a query or a mutation", r.StartTs)
	}
	if len(r.Keys) > maxCommitKeys && !r.Abort {
		return nil, fault.New(fault.Invalid, "transaction %d has %d conflict keys, but the limit is %d; split it",
			r.StartTs, len(r.Keys), maxCommitKeys)
	}
	if len(r.Reads.GetSeals()) > 0 { // so that only this request fails if Zeros lack the format
		if err := q.track(ctx, graph.Timestamp(r.StartTs)); err != nil {
			return nil, err
		}
	}
	select {
	case <-q.stopped: // the queue may still have space, but no goroutine would process the request
		return nil, errNoLeader
	default:
	}
	type decision struct {
		reply *pb.CommitReply
		err   error
	}
	decided := make(chan decision, 1)
	c := pendingCommit{request: r, callback: func(reply *pb.CommitReply, err error) { decided <- decision{reply, err} }}
	select {
	case q.requests <- c:
	case <-q.stopped:
		return nil, errNoLeader
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	select {
	case v := <-decided:
		return v.reply, v.err
	case <-q.stopped:
		return nil, fault.New(fault.Unknown, "this Zero stopped before transaction %d was decided", r.StartTs)
	case <-ctx.Done():
		return nil, fault.New(fault.Unknown, "the request ended before transaction %d was decided: %w", r.StartTs, ctx.Err())
	}
}

// commitAsync queues a request if that is possible without waiting.
func (q *commitQueue) commitAsync(r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
	if r.StartTs == 0 || len(r.Keys) > maxCommitKeys || len(r.Reads.GetSeals()) > 0 || !q.timestamps.mayHaveAllocated(r.StartTs) {
		return false
	}
	q.mu.RLock()
	defer q.mu.RUnlock()
	if q.closed {
		return false
	}
	select {
	case q.requests <- pendingCommit{r, callback}:
		return true
	default: // the queue is full; the caller uses Commit, which waits
		return false
	}
}

// stop completes the queued commit requests with an error and refuses new ones.
func (q *commitQueue) stop() {
	defer close(q.stopped)
	q.mu.Lock()
	q.closed = true
	q.mu.Unlock()
	for {
		select {
		case c := <-q.requests:
			c.callback(nil, errNoLeader)
		default:
			return
		}
	}
}

// run batches commit requests into log entries. While one entry is written, the requests of the next one collect in
// the queue. It also proposes changes, because only this goroutine may allocate commit timestamps; see change.
func (q *commitQueue) run(ctx context.Context) error {
	g := groupcommit.New(q.requests, maxCommitBatch)
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case c := <-q.changes:
			q.makeChange(ctx, c)
		case c := <-q.requests:
			bytes := 0
			q.commitBatch(ctx, g.Collect(c, func(c pendingCommit) bool {
				bytes += 8 * len(c.request.Keys)
				return bytes >= maxCommitBytes
			}))
		}
	}
}

// commitBatch allocates a commit timestamp for each request, proposes them in one log entry and returns the decisions to the
// callers.
func (q *commitQueue) commitBatch(ctx context.Context, batch []pendingCommit) {
	fail := func(err error) {
		for _, c := range batch {
			c.callback(nil, err)
		}
	}
	first, _, err := q.timestamps.allocate(ctx, uint64(len(batch)), true)
	if err != nil {
		fail(fault.Wrap(fault.Unavailable, err))
		return
	}
	received := make([]*pb.CommitRequest, len(batch))
	for i, c := range batch {
		received[i] = c.request
	}
	results, err := q.validate(ctx, received, first)
	if err != nil {
		fail(err)
		return
	}
	requests, copies := make([]*pb.CommitRequest, len(batch)), make([]pb.CommitRequest, len(batch))
	for i, c := range batch {
		r := &copies[i] // a copy, because the caller's message must not be changed
		r.StartTs, r.CommitTs = c.request.StartTs, uint64(first)+uint64(i)
		r.Keys, r.Epochs, r.Groups, r.Abort = c.request.Keys, validate.Epochs(c.request), c.request.Groups, c.request.Abort
		if end := c.request.LeaseEnd; end != 0 && (r.CommitTs > end || r.StartTs < q.leasesFrom.Load()) {
			r.Epochs = []uint64{invalidEpoch} // unlike an abort, this keeps the response to a repeated request
		}
		if !r.Abort && !q.turns.Close(graph.Timestamp(r.StartTs), c.request.Turn, r.Groups) {
			results[i].Refusal = pb.AbortReason_UNTRACKED
			r.Groups = q.withAlphaGroups(r.Groups) // another request may have written to any group
		}
		if results[i].Refusal != pb.AbortReason_NOT_ABORTED {
			r.Keys, r.Epochs = nil, []uint64{invalidEpoch}
		}
		requests[i] = r
	}
	res, err := q.propose(ctx, &pb.ZeroEntry{Commits: &pb.CommitBatch{Requests: requests}})
	replies, _ := res.([]*pb.CommitReply)
	q.validator.Record(received, results, first, replies)
	if err != nil {
		fail(err)
		return
	}
	for i, reply := range replies {
		q.turns.Remove(graph.Timestamp(received[i].StartTs))
		q.instruments.countDecision(reply)
		batch[i].callback(reply, nil)
	}
}
