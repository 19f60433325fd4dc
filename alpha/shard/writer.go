package shard

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// Proposer replicates a command to the group and returns the result of Apply. raftgroup.Group implements it.
type Proposer interface {
	// ProposeWithContinuation proposes cmd. Unless continuation is nil, the applying goroutine calls it with the result of Apply.
	// If continuation returns true, the proposal completes later, with the value that is passed to complete.
	ProposeWithContinuation(ctx context.Context, cmd []byte, continuation func(result any, complete func(result any)) bool) (any, error)
}

// lazyProposer is a Proposer that needs fewer messages for a command that followers do not need soon.
type lazyProposer interface {
	ProposeLazy(ctx context.Context, cmd []byte, continuation func(result any, complete func(result any)) bool) (any, error)
}

// repeatableProposer is a Proposer that need not sync a command which Zero sends again after a crash.
type repeatableProposer interface {
	ProposeRepeatable(ctx context.Context, cmd []byte) (any, error)
}

// hasOnlyDecisions reports whether an entry has decisions and a watermark from Zero, and nothing else. Zero has synced them, and keeps them
// until the group confirms them.
func hasOnlyDecisions(e *pb.GroupEntry) bool {
	return e.Stream != nil && !slices.ContainsFunc(e.Stream.Events, func(e *pb.Event) bool { return e.Decision == nil })
}

// Writer is a shard together with the Raft group that replicates its writes. The group applies its log to the shard, so the shard exists
// first. A Writer has no state of its own.
type Writer struct {
	*Shard
	proposer Proposer
}

// Writer returns a Writer that proposes to g.
func (s *Shard) Writer(g Proposer) *Writer { return &Writer{s, g} }

// propose replicates an entry and returns the result of Apply. If Apply refuses the entry, propose returns an error.
func (s *Writer) propose(ctx context.Context, e *pb.GroupEntry) (any, error) {
	return s.proposeWithContinuation(ctx, e, nil)
}

func (s *Writer) proposeWithContinuation(
	ctx context.Context, e *pb.GroupEntry, continuation func(result any, complete func(result any)) bool,
) (any, error) {
	cmd, err := proto.Marshal(e)
	if err != nil {
		return nil, err
	}
	propose := s.proposer.ProposeWithContinuation
	if p, ok := s.proposer.(lazyProposer); ok && e.Prewrite != nil { // a follower needs it only with the decision, or after ReadIndex
		propose = p.ProposeLazy
	}
	var res any
	if p, ok := s.proposer.(repeatableProposer); ok && s.cfg.FlushLog != nil && hasOnlyDecisions(e) {
		res, err = p.ProposeRepeatable(ctx, cmd)
	} else {
		res, err = propose(ctx, cmd, continuation)
	}
	if err != nil {
		return nil, err
	}
	if refused, ok := res.(error); ok {
		return nil, refused
	}
	return res, nil
}

// Barrier waits until this replica has applied every earlier entry of the group's log.
func (s *Writer) Barrier(ctx context.Context) error {
	_, err := s.propose(ctx, &pb.GroupEntry{Barrier: true})
	return err
}

// ProposeEvents replicates events of Zero's event stream to the group.
func (s *Writer) ProposeEvents(ctx context.Context, b *pb.StreamBatch) error {
	e := &pb.GroupEntry{Stream: b}
	for _, event := range b.Events {
		e.Format = max(e.Format, fsm.AccessFormatOf(event.Access))
		if event.Site != nil {
			e.Format = max(e.Format, fsm.SiteFormat)
		}
		if fsm.IsSplit(event.TabletSet.GetTablet()) {
			e.Format = max(e.Format, fsm.SplitFormat)
		}
		if fsm.IsJoined(event.TabletSet.GetTablet()) {
			e.Format = max(e.Format, fsm.JoinFormat)
		}
		if fsm.HasPreciseIndex(event.TabletSet.GetTablet().GetSchema()) {
			e.Format = max(e.Format, fsm.PreciseIndexFormat)
		}
		if fsm.HasOwns(event.TabletSet.GetTablet().GetSchema()) || fsm.HasUniqueRule(event.TypeChange) {
			e.Format = max(e.Format, fsm.IntegrityFormat)
		}
		if fsm.IsCypherTablet(event.TabletSet.GetTablet()) || fsm.IsCypherType(event.TypeChange) {
			e.Format = max(e.Format, fsm.CypherFormat)
		}
	}
	_, err := s.propose(ctx, e)
	return err
}

// CloseTxn refuses further prewrites of a transaction, even if another replica becomes the leader. Otherwise later changes
// would be committed without a conflict check. Call it before the commit request, unless the last Prewrite had Final set.
// CloseTxn first waits until every commit up to minTs is applied. It returns the pending write set, and false if nothing is
// pending.
func (s *Writer) CloseTxn(ctx context.Context, startTs, minTs graph.Timestamp) (WriteSet, bool, error) {
	if err := s.WaitTimestamp(ctx, minTs); err != nil {
		return WriteSet{}, false, err
	}
	res, err := s.propose(ctx, &pb.GroupEntry{CloseTxn: uint64(startTs)})
	w, ok := res.(WriteSet)
	w.Shares = s.pending.sharesOf(startTs)
	return s.State().withMarks(w), ok, err
}
