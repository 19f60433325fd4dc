package state

import (
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/zero/oracle"
)

// clusterState is Zero's replicated state. Only apply changes it. Its parts decide what concerns only them; clusterState joins them,
// and informs the groups of their changes.
type clusterState struct {
	applied   uint64
	clusterID string
	txnSecret []byte
	tsBound   uint64 // end of the timestamp lease, exclusive
	decided   uint64 // every commit timestamp up to it is decided
	// oldestSnapshot is the timestamp below which Alphas no longer serve snapshots.
	oldestSnapshot uint64
	trackedBelow   uint64 // see pb.ZeroState

	oracle    *oracle.Oracle
	uids      uidLeases
	members   memberList
	tablets   tabletMap
	followers followerList
	alters    completedAlters
	types     map[graph.Predicate]*pb.TypeChange
	streams   map[graph.GroupID]*stream

	policy *pb.RebalancePolicy // nil for the default policy
	access *pb.Access          // nil until access control is enabled for the first time; immutable
	site   *pb.OwnSite         // nil if the cluster exchanges no changes with other ones; immutable
}

// stream contains the unacknowledged events of a group. Events in it are immutable.
type stream struct {
	next   uint64 // number of the next event
	events []*pb.Event
}

func newCluster(p *pb.ZeroState, limits oracle.Limits) *clusterState {
	c := &clusterState{
		applied: p.GetApplied(), clusterID: p.GetClusterId(), txnSecret: p.GetTxnSecret(),
		tsBound: max(p.GetTsBound(), 1), decided: p.GetDecided(), oldestSnapshot: p.GetOldestSnapshot(), trackedBelow: p.GetTrackedBelow(),
		uids:    uidLeases{next: max(p.GetUidBound(), 1), lowest: p.GetMinUid(), used: p.GetUidBounds()},
		members: newMemberList(p), tablets: newTabletMap(p), followers: p.GetFollowers(), alters: p.GetCompletedAlters(),
		types: map[graph.Predicate]*pb.TypeChange{}, streams: map[graph.GroupID]*stream{},
		policy: p.GetPolicy(), access: p.GetAccess(), site: p.GetSite(),
	}
	for _, t := range p.GetTypes() {
		c.types[typeOf(t)] = t
	}
	for _, s := range p.GetStreams() {
		c.streams[graph.GroupID(s.Group)] = &stream{next: s.NextSeq, events: s.Events}
	}
	o := p.GetOracle()
	c.oracle = oracle.Load(limits, graph.Timestamp(o.GetFloor()), o.GetKeys(), o.GetKeyTs(), o.GetStartTs(), o.GetCommitTs())
	return c
}

func (c *clusterState) apply(e *pb.ZeroEntry) any {
	switch {
	case e.Bootstrap != nil:
		c.applyBootstrap(e.Bootstrap)
	case e.Term != nil:
		// Earlier leaders may have allocated timestamps that no entry uses. These timestamps count as decided from now on, and no
		// transaction commits at one of them.
		c.decided = max(c.decided, c.tsBound-1)
		c.tsBound = max(c.tsBound, e.Term.TsBound)
	case e.Lease != nil:
		c.tsBound, c.trackedBelow = max(c.tsBound, e.Lease.TsBound), max(c.trackedBelow, e.Lease.TrackedBelow)
		return c.uids.lease(e.Lease.UidCount)
	case e.Commits != nil:
		return c.applyCommits(e.Commits)
	case e.Alter != nil:
		if e.Format < fsm.UIDRangeFormat {
			e.Alter.UidBounds = nil // an older leader does not know this field; see fsm.LogFormat
		}
		return c.applyAlter(e.Alter)
	case e.Join != nil:
		return c.applyJoin(e.Join)
	case e.Remove != nil:
		if e.Format >= fsm.RecheckFormat {
			return c.applyCheckedRemove(e.Remove)
		}
		return c.applyRemove(e.Remove)
	case e.Move != nil:
		if e.Format < fsm.SplitFormat {
			e.Move.SplitAt = 0 // an older leader does not know this field; see fsm.LogFormat
			if e.Move.Kind == pb.MoveKind_MOVE_BEGIN {
				e.Move.OldestSnapshot = 0 // older versions do not use it here
			}
		}
		if e.Format < fsm.JoinFormat && e.Move.Kind > pb.MoveKind_MOVE_ABORT {
			e.Move.Kind = pb.MoveKind_MOVE_NONE // an older leader does not know this kind
		}
		if e.Format >= fsm.JoinFormat && c.isLateCutover(e.Move) {
			return fault.New(fault.Conflict, "the timestamp for the cutover of predicate %s has passed; try again", e.Move.Predicate)
		}
		if e.Format >= fsm.RecheckFormat {
			return c.applyCheckedMove(e.Move)
		}
		return c.applyMove(e.Move)
	case e.Drain != nil:
		return c.applyDrain(e.Drain)
	case e.JoinZero != nil:
		return c.applyJoinZero(e.JoinZero)
	case e.Policy != nil:
		c.policy = e.Policy
	case e.Follower != nil:
		return c.followers.apply(e.Follower, c.decided)
	}
	return nil
}

func (c *clusterState) applyCommits(b *pb.CommitBatch) []*pb.CommitReply {
	for _, a := range b.Acks {
		if s := c.streams[graph.GroupID(a.Group)]; s != nil && a.Seq < s.next { // ignore acknowledgements of events that do not exist
			s.truncate(a.Seq)
		}
	}
	c.oracle.DiscardBelow(graph.Timestamp(b.DiscardBelow))
	c.oldestSnapshot = max(c.oldestSnapshot, b.DiscardBelow)
	replies, memory := make([]*pb.CommitReply, len(b.Requests)), make([]pb.CommitReply, len(b.Requests))
	for i, r := range b.Requests {
		replies[i] = &memory[i]
		c.decide(r, replies[i])
	}
	return replies
}

// decide decides a transaction, sets the reply and informs the groups to which the transaction wrote. A repeated request gets
// the same decision.
func (c *clusterState) decide(r *pb.CommitRequest, reply *pb.CommitReply) {
	startTs, commitTs := graph.Timestamp(r.StartTs), graph.Timestamp(r.CommitTs)
	if known, ok := c.oracle.Outcome(startTs); ok {
		c.decided = max(c.decided, r.CommitTs)
		if known == 0 || r.Abort {
			// A group may have received changes of the transaction after the first decision. So the groups receive an abort, which
			// deletes these changes. It does not affect committed changes.
			c.emitDecision(r, 0)
		}
		reply.CommitTs, reply.Repeated = uint64(known), known != 0
		if known == 0 {
			reply.Reason = pb.AbortReason_DISCARDED
		}
		return
	}
	if startTs >= commitTs { // startTs was allocated after commitTs, so no such transaction exists
		c.decided = max(c.decided, r.CommitTs)
		reply.Reason = pb.AbortReason_DISCARDED
		return
	}
	switch {
	case r.Abort:
		c.oracle.RecordOutcome(startTs, 0)
		reply.Reason = pb.AbortReason_DISCARDED
	case r.CommitTs <= c.decided || !c.tablets.epochsValid(r.Epochs):
		c.oracle.RecordOutcome(startTs, 0)
		reply.Reason = pb.AbortReason_STALE_TABLET
	default:
		switch c.oracle.Decide(startTs, commitTs, r.Keys) {
		case oracle.Committed:
			reply.CommitTs = r.CommitTs
		case oracle.Conflict:
			reply.Reason = pb.AbortReason_CONFLICT
		case oracle.TooOld:
			reply.Reason = pb.AbortReason_TOO_OLD
		}
	}
	c.decided = max(c.decided, r.CommitTs)
	if c.access != nil && reply.CommitTs != 0 && c.tablets.changesAccess(r.Epochs) {
		c.setAccess(proto.CloneOf(c.access)) // emitted before the decision, so that a replica learns of the change before the commit
	}
	c.emitDecision(r, reply.CommitTs)
}

// decisionEvent contains an event together with its decision, which saves an allocation.
type decisionEvent struct {
	pb.Event
	decision pb.Decision
}

// emitDecision adds the decision to the event stream of every group to which the transaction wrote. It ignores groups that do
// not exist, because r.Groups may come from a client.
func (c *clusterState) emitDecision(r *pb.CommitRequest, commitTs uint64) {
	for i, g := range r.Groups {
		if !slices.Contains(r.Groups[:i], g) && c.streams[graph.GroupID(g)] != nil {
			e := new(decisionEvent)
			e.decision.StartTs, e.decision.CommitTs = r.StartTs, commitTs
			e.Decision = &e.decision
			c.emit(g, &e.Event)
		}
	}
}

// emit appends an event to the stream of the group and sets its number.
func (c *clusterState) emit(group uint32, e *pb.Event) {
	s := c.stream(graph.GroupID(group))
	e.Seq = s.next
	s.next++
	s.events = append(s.events, e)
}

// stream returns the event stream of the group. A new stream begins with the current members, tablets and types, the state of access
// control, and the sites.
func (c *clusterState) stream(g graph.GroupID) *stream {
	s := c.streams[g]
	if s == nil {
		s = &stream{next: 1}
		c.streams[g] = s
		for _, m := range c.members.all {
			c.emit(uint32(g), &pb.Event{Member: m, Ts: c.decided})
		}
		for _, name := range c.tablets.sorted() {
			c.emit(uint32(g), &pb.Event{TabletSet: &pb.TabletSet{Tablet: c.tablets.all[name], Ts: c.decided}})
		}
		for _, name := range c.sortedTypes() {
			c.emit(uint32(g), &pb.Event{TypeChange: c.types[name], Ts: c.decided})
		}
		if c.access != nil {
			c.emit(uint32(g), &pb.Event{Access: c.access, Ts: c.decided})
		}
		if c.site != nil {
			c.emit(uint32(g), &pb.Event{Site: c.site, Ts: c.decided})
		}
	}
	return s
}

// emitToAll adds an event to the streams of all groups. If group 1 has no stream yet, emitToAll creates the stream, so that the
// event is not lost.
func (c *clusterState) emitToAll(e func() *pb.Event) {
	if !c.members.isDissolved(1) {
		c.stream(1)
	}
	for _, g := range slices.Sorted(maps.Keys(c.streams)) {
		c.emit(uint32(g), e())
	}
}

// truncate deletes the events up to seq. It copies the remaining ones, because readers may still use the old slice.
func (s *stream) truncate(seq uint64) {
	first := s.next - uint64(len(s.events))
	if seq < first {
		return
	}
	n := min(seq-first+1, uint64(len(s.events)))
	s.events = slices.Clone(s.events[n:])
}

func nameOf(t *pb.Tablet) graph.Predicate {
	return graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: t.Predicate}
}
