package state

import (
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/protos/pb"
)

// applyAlter atomically changes predicates and types and informs the groups. If the request is repeated, applyAlter returns the
// first reply and changes nothing. Otherwise it could drop data that was written after the first request.
func (c *clusterState) applyAlter(a *pb.AlterRequest) *pb.AlterReply {
	c.decided = max(c.decided, a.Ts)
	if reply := c.alters.reply(a.RequestId); reply != nil {
		return reply
	}
	reply := c.alter(a)
	c.alters.add(a, reply)
	return reply
}

func (c *clusterState) alter(a *pb.AlterRequest) *pb.AlterReply {
	if stale := c.tablets.stalePredicate(a); stale != "" {
		return &pb.AlterReply{Stale: true, StalePredicate: stale, Seqs: c.seqs()}
	}
	leased := c.uids.next
	if !c.changeSite(a.Site) || !c.changeAccess(a) {
		return &pb.AlterReply{Stale: true, Seqs: c.seqs()}
	}
	c.uids.skipTo(min(a.MinUid, uint64(graph.MaxUID)))
	if a.Site != nil && len(a.UidBounds) > 0 { // the cluster has left its range, and may have leased more since the request was made
		c.uids.reserve(leased)
	}
	c.uids.reserve(a.UidBounds...)
	if a.DropAll {
		c.dropAll(a.AtMs)
	}
	if a.DropData {
		for _, p := range c.tablets.sorted() {
			if p.Namespace != graph.Namespace(a.Namespace) {
				continue
			}
			c.abortJoin(p, "all data was dropped", a.AtMs)
			c.tablets.ended.add(c.tablets.all[p], pb.MoveOutcome_ENDED_SCHEMA_CHANGED, "all data was dropped", a.AtMs)
			c.tablets.recordDrop(c.tablets.all[p], c.decided)
			c.setTablet(withNewIncarnation(c.tablets.all[p], c.tablets.newID()))
		}
	}
	reply := &pb.AlterReply{}
	pins := map[graph.Predicate]uint32{}
	for _, ch := range a.Predicates {
		if pin := c.tablets.all[predicateOf(ch)].GetPin(); pin != 0 {
			pins[predicateOf(ch)] = pin
		}
	}
	for _, ch := range a.Predicates {
		t := c.changePredicate(ch, a.AtMs)
		if t == nil {
			continue
		}
		if pin := pins[nameOf(t)]; pin != t.Pin { // a change between edges and values drops the predicate and creates it again
			t = c.tablets.update(t, func(t *pb.Tablet) { t.Pin = pin })
		}
		reply.Tablets = append(reply.Tablets, t)
	}
	for _, t := range a.Types {
		c.changeType(t)
	}
	reply.Seqs = c.seqs()
	return reply
}

// seqs returns the number of the last event of each group's stream.
func (c *clusterState) seqs() map[uint32]uint64 {
	m := make(map[uint32]uint64, len(c.streams))
	for g, s := range c.streams {
		m[uint32(g)] = s.next - 1
	}
	return m
}

func (c *clusterState) changePredicate(ch *pb.PredicateChange, atMs int64) *pb.Tablet {
	p := predicateOf(ch)
	c.abortJoin(p, "the predicate was redefined or dropped", atMs)
	old := c.tablets.all[p]
	switch {
	case len(ch.Schema) == 0 && old == nil:
		return nil
	case len(ch.Schema) == 0:
		c.tablets.ended.add(old, pb.MoveOutcome_ENDED_SCHEMA_CHANGED, "the predicate was dropped", atMs)
		c.tablets.recordDrop(old, c.decided)
		c.tablets.remove(p)
		removed := &pb.TabletDrop{Namespace: old.Namespace, Predicate: old.Predicate, Incarnation: old.Incarnation, Ts: c.decided}
		c.emitToAll(func() *pb.Event { return &pb.Event{TabletDrop: removed} })
		for _, part := range c.tablets.partsOf(p) {
			c.changePredicate(&pb.PredicateChange{Namespace: ch.Namespace, Predicate: part.Name}, atMs)
		}
		return nil
	case old == nil:
		t := &pb.Tablet{
			Namespace: ch.Namespace, Predicate: ch.Predicate, Group: c.chooseGroup(ch),
			Incarnation: c.tablets.newID(), Epoch: c.tablets.newID(), Schema: ch.Schema,
		}
		return c.setTablet(t)
	}
	c.tablets.ended.add(old, pb.MoveOutcome_ENDED_SCHEMA_CHANGED, "the predicate was redefined", atMs)
	t := c.tablets.withoutMove(old) // end the move, because the data that it has copied has the old definition
	t.Schema = ch.Schema
	if !ch.KeepEpoch {
		t.Epoch, t.Fence = c.tablets.newID(), 0
	}
	if ch.Fence {
		t.Fence = c.decided
	}
	return c.setTablet(t)
}

// chooseGroup returns the group for a new predicate: the requested one, or the one with the fewest tablets.
func (c *clusterState) chooseGroup(ch *pb.PredicateChange) uint32 {
	if ch.Group != 0 && !c.members.isDissolved(ch.Group) {
		return ch.Group
	}
	copies := map[uint32]int{}
	if !c.members.isDissolved(1) {
		copies[1] = 0 // group 1 can be chosen even if it has no members yet
	}
	for _, m := range c.members.all {
		copies[m.Group] += 0
	}
	delete(copies, zeroGroup)
	for _, t := range c.tablets.all {
		copies[t.Group]++
	}
	serving := maps.Clone(copies)
	maps.DeleteFunc(serving, func(g uint32, _ int) bool { return c.members.isDraining(g) })
	if len(serving) > 0 {
		copies = serving
	}
	return slices.MinFunc(slices.Sorted(maps.Keys(copies)), func(a, b uint32) int { return copies[a] - copies[b] })
}

// setTablet stores t, which must not be changed afterwards, and informs all groups: one serves the tablet, and the others route
// requests to it.
func (c *clusterState) setTablet(t *pb.Tablet) *pb.Tablet {
	c.stream(graph.GroupID(t.Group))
	c.tablets.set(t)
	set := &pb.TabletSet{Tablet: t, Ts: c.decided}
	c.emitToAll(func() *pb.Event { return &pb.Event{TabletSet: set} })
	return t
}

// withNewIncarnation returns a tablet with the same definition but without data. id is its new incarnation and epoch.
func withNewIncarnation(t *pb.Tablet, id uint64) *pb.Tablet {
	t = proto.CloneOf(t)
	t.Incarnation, t.Epoch = id, id
	t.Move, t.PreviousCopies, t.FormerParts, t.Base, t.Fence = nil, nil, nil, 0, 0
	return t
}

func (c *clusterState) changeType(t *pb.TypeChange) {
	if len(t.Definition) == 0 {
		if c.types[typeOf(t)] == nil {
			return
		}
		delete(c.types, typeOf(t))
	} else {
		c.types[typeOf(t)] = t
	}
	c.emitToAll(func() *pb.Event { return &pb.Event{TypeChange: t, Ts: c.decided} })
}

func (c *clusterState) dropAll(atMs int64) {
	for _, p := range c.tablets.sorted() {
		c.changePredicate(&pb.PredicateChange{Namespace: uint64(p.Namespace), Predicate: p.Name}, atMs)
	}
	for _, t := range c.sortedTypes() {
		c.changeType(&pb.TypeChange{Namespace: uint64(t.Namespace), Name: t.Name})
	}
}

func (c *clusterState) sortedTypes() []graph.Predicate {
	return slices.SortedFunc(maps.Keys(c.types), graph.Predicate.Compare)
}

func typeOf(t *pb.TypeChange) graph.Predicate {
	return graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: t.Name}
}

func predicateOf(ch *pb.PredicateChange) graph.Predicate {
	return graph.Predicate{Namespace: graph.Namespace(ch.Namespace), Name: ch.Predicate}
}
