package txn

import (
	"context"

	"go.opentelemetry.io/otel/attribute"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/access"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/telemetry"
	"dragg/mutation/nquad"
	"dragg/protos/pb"
	"dragg/schema"
)

// If one other group has all tablets of a request with a query, the request is forwarded to that group, which runs the query and the stages
// of a mutation up to the prewrite. The client's Alpha keeps the rest: admission, the start timestamp, the token and the commit. So it can
// still tell the client the outcome if the other Alpha fails.
//
// The other Alpha declines a request that fails before its prewrite. The client's Alpha then executes the request itself, so that errors,
// limits and audit entries do not depend on where tablets are.

// Limits of a forwarded request. No memory budget covers its messages.
const (
	maxForwardedRequest  = 1 << 20
	maxForwardedResponse = 16 << 20
)

// destination returns the group to which the request should be forwarded, or 0.
func (r *request) destination() graph.GroupID {
	state := r.exec.shard.State()
	if state.ServesAll(r.start.Ts) || !r.isForwardable() {
		return 0
	}
	names := r.user.View(state.Schema(), access.Read)
	var group graph.GroupID
	isSpread := false
	add := func(name string) {
		p := names.Resolve(name)
		if g, exists := state.Route(p, r.start.Ts); exists {
			isSpread = isSpread || group != 0 && g != group || state.HasParts() && state.Parts(p, r.start.Ts) != nil
			group = g
		}
	}
	r.doc.EachPredicate(add)
	for _, m := range r.quads {
		for _, quads := range [][]nquad.Quad{m.Set, m.Delete} {
			for i := range quads {
				if add(quads[i].Predicate); quads[i].StarPredicate {
					add(schema.TypePredicate)
				}
			}
		}
	}
	if isSpread || group == r.exec.group || proto.Size(r.req) > maxForwardedRequest {
		return 0
	}
	return group
}

// isForwardable reports whether another Alpha can do for the request all that this one would.
func (r *request) isForwardable() bool {
	o := &r.opts
	limitsPending := len(r.quads) > 0 && !r.req.CommitNow && r.user != nil && r.user.Limits.PendingBytes != 0
	return r.reads.all == nil && o.Program == nil && o.predicates == nil && !o.PasswordHashes && !o.Explain &&
		!o.session.IsSystem() && !limitsPending && (r.turn == nil || !r.turn.IsInherited)
}

// forward lets another group execute the request, and sets r.forwarded unless that group declines.
func (r *request) forward(ctx context.Context, group graph.GroupID) (err error) {
	ctx, end := telemetry.Span(ctx, "forward", attribute.Int("group", int(group)))
	defer func() { end(err) }()
	m, ok := r.encodeForwarded(group)
	if !ok {
		return nil
	}
	writes := len(r.quads) > 0
	reply, err := r.exec.peers.Forward(ctx, m, writes)
	switch {
	case err != nil && writes:
		r.abort()
		return err
	case err != nil:
		return err
	case reply.Declined:
		r.exec.instruments.declined.Add(1)
		return nil
	}
	r.exec.instruments.forwarded.Add(1)
	if reply.Failure != "" { // the other Alpha has aborted the transaction
		r.turn.giveUp()
		r.exec.usage.EndTxn(r.user, r.start.Ts)
		r.retryable = reply.Retryable && r.allocatesStartTs()
		return fault.New(fault.Class(reply.FailureClass), "%s", reply.Failure)
	}
	r.forwarded = reply
	r.doc.Release()
	return proto.UnmarshalOptions{Merge: true}.Unmarshal(reply.Response, &r.resp.Response)
}

// encodeForwarded returns the message for another group. It returns false if the query is not valid UTF-8, which HTTP permits.
func (r *request) encodeForwarded(group graph.GroupID) (*pb.ForwardedRequest, bool) {
	req, err := proto.Marshal(r.req)
	l := r.limits
	return &pb.ForwardedRequest{
		Group: uint32(group), Request: req, Sender: r.opts.session.Sender().Encode(),
		StartTs: uint64(r.start.Ts), MaxCommitTs: uint64(r.start.MaxCommitTs),
		NewestTs: uint64(r.newest.Ts), NewestMaxCommitTs: uint64(r.newest.MaxCommitTs),
		Debug: r.opts.Debug, FloatFacets: r.opts.FloatFacets, Profile: r.opts.Profile, ReturnPredicates: r.opts.ReturnPredicates,
		TimeoutNs: int64(l.Timeout), SlowQueryNs: int64(r.exec.limits.SlowQuery), Edges: int64(l.Edges), MemoryBytes: int64(l.MemoryBytes),
		ResponseBytes: int64(l.ResponseBytes), RecurseDepth: int64(l.RecurseDepth),
		MutationEdges: int64(r.exec.limits.MutationEdges), MutationBytes: int64(r.exec.limits.MutationBytes),
	}, err == nil
}

// commitForwarded is the rest of mutate, after another group has made the prewrite.
func (r *request) commitForwarded(ctx context.Context) error {
	m := r.forwarded
	w := write{request: r, leaseEnd: graph.Timestamp(m.LeaseEnd), written: peers.WriteSet{
		WriteSet: shard.WriteSet{Epochs: m.Epochs, Keys: m.Keys, KnownGroups: m.KnownGroups, Marks: peers.DecodeMarks(m)}, Groups: m.Groups,
	}}
	if err := w.commit(ctx); err != nil {
		return err
	}
	w.setToken(mergeGroups(w.earlier.groups, w.written.Groups))
	return nil
}
