package transaction

import (
	"context"

	"go.opentelemetry.io/otel/attribute"

	"dragg/alpha/access"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/telemetry"
	"dragg/protos/pb"
)

// If one other group has all tablets of a request with a query, the request is forwarded to that group, which runs the query and the stages
// of a write. The client's Alpha keeps the rest: admission, the start timestamp, the turn, the token and the commit. So it can still tell
// the client the outcome if the other Alpha fails.
//
// The other Alpha declines a request that fails before its prewrite. The client's Alpha then executes the request itself, so that errors,
// limits and audit entries do not depend on where tablets are.

// Forwardable is a Query whose whole request another Alpha can execute, with Runner.DoForwarded.
type Forwardable interface {
	Query
	// EachPredicate calls fn for the name of each predicate that the request reads or writes. It does nothing if the request must stay.
	EachPredicate(fn func(name string))
	// Encode returns a message with the request in its language, or nil if the request must stay.
	Encode() *pb.ForwardedRequest
	// Decode receives the response of the other Alpha.
	Decode(response []byte) error
}

// IsForwarded reports whether another Alpha has executed the request, including its writes. Request.Run must then return.
func (t *Txn) IsForwarded() bool { return t.forwarded != nil }

// destination returns the group to which the request should be forwarded, or 0.
func (t *Txn) destination(q Query) graph.GroupID {
	state := t.runner.replica.Shard.State()
	if state.ServesAll(t.start.Ts) || !t.isForwardable() {
		return 0
	}
	request, ok := q.(Forwardable)
	if !ok {
		return 0
	}
	names := t.user.View(state.Schema(), access.Read)
	var group graph.GroupID
	isSpread := false
	request.EachPredicate(func(name string) {
		p := names.Resolve(name)
		if g, exists := state.Route(p, t.start.Ts); exists {
			isSpread = isSpread || group != 0 && g != group || state.HasParts() && state.Parts(p, t.start.Ts) != nil
			group = g
		}
	})
	if isSpread || group == t.runner.replica.Group {
		return 0
	}
	return group
}

// isForwardable reports whether the request can do without the state that only this Alpha has.
func (t *Txn) isForwardable() bool {
	switch {
	case t.reads.all != nil, t.predicates != nil: // the read set, and the predicates for the audit log
		return false
	case t.opts.Strict, t.limits.Strict: // the other Alpha would only warn
		return false
	case t.session.IsSystem(), t.turn.IsInherited(), t.writes.mustAbort:
		return false
	}
	return !t.opts.Writes || t.opts.Commits || t.user == nil || t.user.Limits.PendingBytes == 0 // the pending bytes of the user
}

// forward lets another group execute the request, and sets t.forwarded unless that group declines.
func (t *Txn) forward(ctx context.Context, group graph.GroupID, request Forwardable) (err error) {
	m := request.Encode()
	if m == nil {
		return nil
	}
	ctx, end := telemetry.Span(ctx, "forward", attribute.Int("group", int(group)))
	defer func() { end(err) }()
	t.describe(m, group)
	t.writes.mustAbort = t.opts.Writes
	reply, err := t.runner.replica.Peers.Forward(ctx, m, t.opts.Writes)
	if err != nil {
		return err
	}
	if reply.Declined {
		t.writes.mustAbort = false
		t.runner.counts.declined.Add(1)
		return nil
	}
	t.runner.counts.forwarded.Add(1)
	if reply.Failure != "" {
		t.isRetryable = reply.Retryable && t.allocatesStartTs()
		return fault.New(fault.Class(reply.FailureClass), "%s", reply.Failure)
	}
	t.forwarded, t.writes.isFinal, t.writes.leaseEnd = reply, true, graph.Timestamp(reply.LeaseEnd)
	t.writes.add(peers.WriteSet{
		WriteSet: shard.WriteSet{Epochs: reply.Epochs, Keys: reply.Keys, KnownGroups: reply.KnownGroups, Marks: peers.DecodeMarks(reply)},
		Groups:   reply.Groups,
	}, t.opts.Commits)
	return request.Decode(reply.Response)
}

// describe adds the sender, the timestamps and the limits of the request to a message.
func (t *Txn) describe(m *pb.ForwardedRequest, group graph.GroupID) {
	l, q := &t.limits, &t.limits.Query
	m.Group, m.Sender = uint32(group), t.session.Sender().Encode()
	m.StartTs, m.MaxCommitTs = uint64(t.start.Ts), uint64(t.start.MaxCommitTs)
	m.NewestTs, m.NewestMaxCommitTs = uint64(t.newest.Ts), uint64(t.schemaTs())
	m.TimeoutNs, m.SlowQueryNs, m.Edges, m.MemoryBytes = int64(q.Timeout), int64(l.SlowQuery), int64(q.Edges), int64(q.MemoryBytes)
	m.ResponseBytes, m.RecurseDepth = int64(q.ResponseBytes), int64(q.RecurseDepth)
	m.MutationEdges, m.MutationBytes = int64(l.MutationEdges), int64(l.MutationBytes)
}
