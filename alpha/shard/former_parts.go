package shard

import (
	"slices"

	"dragg/graph"
	"dragg/protos/pb"
)

// formerParts contains the parts that were joined into others; see pb.Tablet.FormerParts. Snapshots from before the join read their
// moved copies. Several of them, and a present part, can have the same name at different times.
type formerParts struct {
	byPredicate map[graph.Predicate][]*pb.Tablet // replaced as a whole
	lastJoinTs  graph.Timestamp
	// unreadableTs is a timestamp below which this replica has no readers. Unlike the other fields, it differs between replicas.
	unreadableTs graph.Timestamp
}

// refresh collects the former parts of the tablets.
func (f *formerParts) refresh(all ...map[graph.Predicate]*tablet) {
	f.byPredicate, f.lastJoinTs = map[graph.Predicate][]*pb.Tablet{}, 0
	for _, tablets := range all {
		for name, t := range tablets {
			for _, part := range t.source.Tablet.FormerParts {
				f.byPredicate[wholeOf(name)] = append(f.byPredicate[wholeOf(name)], part)
				f.lastJoinTs = max(f.lastJoinTs, graph.Timestamp(lastCopy(part).CutoverTs))
			}
		}
	}
}

// find returns the part that had a name at ts, or nil.
func (f *formerParts) find(name graph.Predicate, ts graph.Timestamp) *pb.Tablet {
	for _, part := range f.byPredicate[wholeOf(name)] {
		if part.Predicate == name.Name && existsAt(part, ts) {
			return part
		}
	}
	return nil
}

// has reports whether a part had this name at any time.
func (f *formerParts) has(name graph.Predicate) bool {
	return slices.ContainsFunc(f.byPredicate[wholeOf(name)], func(part *pb.Tablet) bool { return part.Predicate == name.Name })
}

// hadCopy reports whether a copy belonged to a former part of the same predicate.
func (f *formerParts) hadCopy(t *tablet) bool {
	return slices.ContainsFunc(f.byPredicate[wholeOf(t.def.Name)], func(part *pb.Tablet) bool { return cutoverOf(part, t) != 0 })
}

// existsAt reports whether ts is between the split and the join of a former part.
func existsAt(part *pb.Tablet, ts graph.Timestamp) bool {
	return graph.Timestamp(part.Since) <= ts && ts < graph.Timestamp(lastCopy(part).CutoverTs)
}

// lastCopy returns the copy that a former part had at its join.
func lastCopy(part *pb.Tablet) *pb.PreviousCopy {
	return part.PreviousCopies[len(part.PreviousCopies)-1]
}

// cutoverOf returns the timestamp at which another copy of t has replaced old, or 0 if old is no previous copy of t.
func cutoverOf(t *pb.Tablet, old *tablet) graph.Timestamp {
	for _, p := range t.PreviousCopies {
		if graph.Incarnation(p.Incarnation) == old.incarnation() {
			return graph.Timestamp(p.CutoverTs)
		}
	}
	return 0
}

// removeJoinedParts removes the tablets that have just been joined into t.
func (b *applyBatch) removeJoinedParts(t *tablet) {
	for _, part := range t.source.Tablet.FormerParts {
		name := nameOf(part.Namespace, part.Predicate)
		old := b.next.tablet(name)
		if old == nil || cutoverOf(part, old) == 0 {
			continue
		}
		b.predicates[name] = true
		b.removeRemote(name)
		if b.next.tablets[name] != nil {
			b.copyTablets()
			b.next.removeTablet(name)
			b.keepMovedCopy(old, cutoverOf(part, old))
		}
	}
}

// expireFormerParts ends the cost of former parts for queries, when no snapshot from before the last join can be read.
func (s *Shard) expireFormerParts() {
	f := s.State().former
	if f.lastJoinTs <= f.unreadableTs || s.horizon.active(s.horizon.oldestReadable()) < f.lastJoinTs {
		return
	}
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	next := *s.State()
	next.former.unreadableTs = f.lastJoinTs
	s.state.publish(&next)
}
