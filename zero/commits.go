package zero

import (
	"context"

	"dragg/internal/fault"
	"dragg/internal/groupcommit"
	"dragg/protos/pb"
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

// Commit implements cluster.CommitOracle.
func (s *Server) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	if r.StartTs == 0 {
		return nil, fault.New(fault.Invalid, "cannot commit a transaction without a start timestamp")
	}
	if term := s.timestamps.termInUse(); !s.timestamps.mayHaveAllocated(r.StartTs) {
		if err := s.confirmLeadership(ctx, term); err != nil { // a newer leader may have allocated the start timestamp
			return nil, err
		}
		return nil, fault.New(fault.Invalid, "no transaction has started at %d: begin one with a query or a mutation", r.StartTs)
	}
	if len(r.Keys) > maxCommitKeys && !r.Abort {
		return nil, fault.New(fault.Invalid, "transaction %d has %d conflict keys, but the limit is %d; split it",
			r.StartTs, len(r.Keys), maxCommitKeys)
	}
	select {
	case <-s.stopped: // the queue may still have space, but no goroutine would process the request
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
	case s.commits <- c:
	case <-s.stopped:
		return nil, errNoLeader
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	select {
	case v := <-decided:
		return v.reply, v.err
	case <-s.stopped:
		return nil, fault.New(fault.Unknown, "this Zero stopped before transaction %d was decided", r.StartTs)
	case <-ctx.Done():
		return nil, fault.New(fault.Unknown, "the request ended before transaction %d was decided: %w", r.StartTs, ctx.Err())
	}
}

// CommitAsync implements cluster.AsyncCommitter.
func (s *Server) CommitAsync(r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
	if r.StartTs == 0 || len(r.Keys) > maxCommitKeys || !s.timestamps.mayHaveAllocated(r.StartTs) {
		return false
	}
	s.asyncMu.RLock()
	defer s.asyncMu.RUnlock()
	if s.commitsClosed {
		return false
	}
	select {
	case s.commits <- pendingCommit{r, callback}:
		return true
	default: // the queue is full; the caller uses Commit, which waits
		return false
	}
}

// rejectCommits completes the queued commit requests with an error and refuses new ones.
func (s *Server) rejectCommits() {
	s.asyncMu.Lock()
	s.commitsClosed = true
	s.asyncMu.Unlock()
	for {
		select {
		case c := <-s.commits:
			c.callback(nil, errNoLeader)
		default:
			return
		}
	}
}

// collectCommits batches commit requests into log entries. While one entry is written, the requests of the next one collect in
// the queue. It also proposes changes, because only this goroutine may allocate commit timestamps; see change.
func (s *Server) collectCommits(ctx context.Context) error {
	g := groupcommit.New(s.commits, maxCommitBatch)
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case c := <-s.changes:
			s.makeChange(ctx, c)
		case c := <-s.commits:
			bytes := 0
			s.commitBatch(ctx, g.Collect(c, func(c pendingCommit) bool {
				bytes += 8 * len(c.request.Keys)
				return bytes >= maxCommitBytes
			}))
		}
	}
}

// commitBatch allocates a commit timestamp for each request, proposes them in one log entry and returns the decisions to the
// callers.
func (s *Server) commitBatch(ctx context.Context, batch []pendingCommit) {
	fail := func(err error) {
		for _, c := range batch {
			c.callback(nil, err)
		}
	}
	first, _, err := s.allocateTimestamps(ctx, uint64(len(batch)), true)
	if err != nil {
		fail(fault.Wrap(fault.Unavailable, err))
		return
	}
	requests, copies := make([]*pb.CommitRequest, len(batch)), make([]pb.CommitRequest, len(batch))
	for i, c := range batch {
		r := &copies[i] // a copy, because the caller's message must not be changed
		r.StartTs, r.CommitTs = c.request.StartTs, uint64(first)+uint64(i)
		r.Keys, r.Epochs, r.Groups, r.Abort = c.request.Keys, c.request.Epochs, c.request.Groups, c.request.Abort
		if end := c.request.LeaseEnd; end != 0 && r.CommitTs > end {
			r.Epochs = []uint64{invalidEpoch} // unlike an abort, this keeps the response to a repeated request
		}
		requests[i] = r
	}
	res, err := s.propose(ctx, &pb.ZeroEntry{Commits: &pb.CommitBatch{Requests: requests}})
	if err != nil {
		fail(err)
		return
	}
	for i, reply := range res.([]*pb.CommitReply) {
		s.instruments.countDecision(reply)
		batch[i].callback(reply, nil)
	}
}
