package txn

import (
	"context"
	"errors"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/access"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// ExecuteForwarded executes a request that another Alpha has forwarded; see forward.go.
func (e *Executor) ExecuteForwarded(ctx context.Context, m *pb.ForwardedRequest) *pb.ForwardedReply {
	f := &forwardedRequest{ForwardedRequest: m, reply: &pb.ForwardedReply{}}
	err := e.withSlot(func() error { return e.requests.executeForwarded(ctx, f) })
	switch {
	case err == nil:
		return f.reply
	case f.mayHaveWritten:
		return &pb.ForwardedReply{Failure: fault.Truncate(err.Error()), FailureClass: uint32(fault.ClassOf(err)), Retryable: f.retryable}
	}
	return &pb.ForwardedReply{Declined: true}
}

// forwardedRequest is the request of a client of another Alpha.
type forwardedRequest struct {
	*pb.ForwardedRequest
	reply                     *pb.ForwardedReply
	mayHaveWritten, retryable bool
}

func (x *requestRunner) executeForwarded(ctx context.Context, f *forwardedRequest) error {
	req, sender := &api.Request{}, access.DecodeIdentity(f.Sender)
	if err := proto.Unmarshal(f.Request, req); err != nil {
		return err
	}
	opts := Options{
		Debug: f.Debug, FloatFacets: f.FloatFacets, Profile: f.Profile, ReturnPredicates: f.ReturnPredicates, forwarded: f,
		Memory: x.memory.NewReservation(sender.Host()),
	}
	defer opts.Memory.ShrinkTo(0)
	if err := opts.Memory.GrowFor(req); err != nil {
		return err
	}
	r, err := x.attempt(ctx, req, opts, time.Now())
	if f.retryable = r.retryable; err != nil {
		return err
	}
	r.resp.Latency.ParsingNs = 0 // keeps the time of the client's Alpha
	f.reply.Response, err = proto.Marshal(&r.resp.Response)
	r.release()
	return err
}

// runForwarded is like run, for a request that another Alpha has admitted and given a start timestamp. The limits of that Alpha apply.
func (r *request) runForwarded(ctx context.Context, f *forwardedRequest) error {
	r.limits = QueryLimits{
		Edges: int(f.Edges), MemoryBytes: int(f.MemoryBytes), ResponseBytes: access.Lowest(int(f.ResponseBytes), maxForwardedResponse),
		RecurseDepth: int(f.RecurseDepth), Depth: r.limits.Depth, TextBytes: r.limits.TextBytes,
	}
	r.start = cluster.StartTimestamp{Ts: graph.Timestamp(f.StartTs), MaxCommitTs: graph.Timestamp(f.MaxCommitTs)}
	r.newest = cluster.StartTimestamp{Ts: graph.Timestamp(f.NewestTs), MaxCommitTs: graph.Timestamp(f.NewestMaxCommitTs)}
	r.resp.Txn = &r.resp.txn
	if err := r.queryForwarded(ctx, f); err != nil || len(r.quads) == 0 {
		return err
	}
	w := write{request: r}
	if err := w.build(ctx); err != nil {
		return err
	}
	if err := w.authorize(ctx); err != nil {
		return err
	}
	if w.changedUsers != "" || int64(w.built.Edges) > f.MutationEdges || int64(w.built.Bytes) > f.MutationBytes {
		return errors.New("the client's Alpha must audit or refuse this mutation")
	}
	if len(r.reads.seals.Marks()) > 0 {
		return errors.New("the client's Alpha must send the seals of this mutation to Zero")
	}
	if err := w.expand(ctx); err != nil {
		return err
	}
	f.mayHaveWritten = true
	if err := w.prewrite(ctx); err != nil {
		return err
	}
	w.respond()
	m, written := f.reply, &w.written
	m.Epochs, m.Keys, m.Groups, m.KnownGroups = written.Epochs, written.Keys, written.Groups, written.KnownGroups
	m.LeaseEnd, m.Marks, m.HasMarks = uint64(w.leaseEnd), written.Marks, true
	return nil
}

// queryForwarded parses a forwarded request, finds its user, and runs its query.
func (r *request) queryForwarded(ctx context.Context, f *forwardedRequest) (err error) {
	if f.TimeoutNs > 0 && len(r.req.Mutations) > 0 { // without mutations, the timeout is that of the call
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, time.Duration(f.TimeoutNs))
		defer cancel()
	}
	if err := r.exec.shard.WaitTimestamp(ctx, r.newest.MaxCommitTs); err != nil { // for the state of access control
		return err
	}
	if r.opts.session, err = r.exec.access.Begin(ctx, access.DecodeIdentity(f.Sender)); err != nil {
		return err
	}
	if r.user, err = r.exec.access.User(ctx, r.opts.session, r.newest); err != nil {
		return err
	}
	if err := r.parse(); err != nil {
		return err
	}
	if r.doc == nil {
		return ErrEmpty
	}
	readOwnWrites := r.req.StartTs != 0 && !r.req.ReadOnly
	if readOwnWrites {
		if err := r.exec.peers.WaitReadIndex(ctx); err != nil {
			return err
		}
	}
	r.reader = r.exec.peers.NewReader(r.start.MaxCommitTs, readOwnWrites, &r.memory)
	r.running.Memory = r.exec.queryMemory
	if err := r.queryHere(ctx, time.Now()); err != nil {
		return err
	}
	if len(r.resp.Json)+len(r.resp.Rdf) > maxForwardedResponse { // the last object can exceed the limit of the encoder
		return errors.New("the client's Alpha must encode this response")
	}
	if f.SlowQueryNs > 0 && time.Since(r.startTime) >= time.Duration(f.SlowQueryNs) {
		f.reply.Plan = r.loggedPlan()
	}
	return nil
}
