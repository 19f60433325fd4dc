package shard

import (
	"cmp"
	"slices"

	"dragg/graph"
	"dragg/query/task"
	"dragg/schema"
)

// Part is a part of a split predicate. It contains the graph nodes from First on, up to the next part.
type Part struct {
	Name  graph.Predicate // name of the tablet; see schema.PartName
	First graph.UID
	since graph.Timestamp // timestamp of the split
}

// partIndex contains the parts of the split predicates.
type partIndex struct {
	later  map[graph.Predicate][]Part // the parts of each predicate, except for the first one, in the order of their uids
	former formerParts
}

// laterParts returns the parts of all split predicates, except for the first ones.
func laterParts(all ...map[graph.Predicate]*tablet) map[graph.Predicate][]Part {
	var out map[graph.Predicate][]Part
	for _, tablets := range all {
		for name, t := range tablets {
			first := schema.FirstUID(name.Name)
			if first == 0 {
				continue
			}
			if out == nil {
				out = map[graph.Predicate][]Part{}
			}
			whole := wholeOf(name)
			out[whole] = append(out[whole], Part{name, first, graph.Timestamp(t.source.Tablet.Since)})
		}
	}
	for _, parts := range out {
		slices.SortFunc(parts, func(a, b Part) int { return cmp.Compare(a.First, b.First) })
	}
	return out
}

// HasParts reports whether any predicate is split, now or in a snapshot that can still be read.
func (st *State) HasParts() bool {
	return len(st.later) > 0 || st.former.lastJoinTs > st.former.unreadableTs
}

// Parts returns the parts of a predicate as seen by readers at ts, in the order of their uids. It returns nil if the predicate was not
// split then.
func (st *State) Parts(p graph.Predicate, ts graph.Timestamp) []Part {
	out := []Part{{Name: p}}
	for _, part := range st.later[p] {
		if part.since <= ts {
			out = append(out, part)
		}
	}
	for _, t := range st.former.byPredicate[p] {
		if existsAt(t, ts) {
			out = append(out, Part{nameOf(t.Namespace, t.Predicate), schema.FirstUID(t.Predicate), graph.Timestamp(t.Since)})
			slices.SortFunc(out, func(a, b Part) int { return cmp.Compare(a.First, b.First) })
		}
	}
	if len(out) == 1 {
		return nil
	}
	return out
}

// moving returns the tablet whose move brings the copy called name to this group, and the id of the copy. It returns nil if there is none.
func (st *State) moving(name graph.Predicate) (t *tablet, copyID uint64) {
	if t := st.tablet(name); t != nil && t.source.Tablet.Move != nil {
		return t, t.source.Tablet.Move.Id
	}
	for _, t := range st.remote {
		if m := t.source.Tablet.Move; m.GetSplitAt() != 0 && upperPart(t) == name {
			return t, m.Id + 1
		}
	}
	return nil, 0
}

// upperPart returns the name of the upper part of a tablet that is being split.
func upperPart(t *tablet) graph.Predicate { return partAt(t, t.source.Tablet.Move.SplitAt) }

// partAt returns the name of the part of t's predicate that begins with a uid.
func partAt(t *tablet, first uint64) graph.Predicate {
	return graph.Predicate{Namespace: t.def.Name.Namespace, Name: schema.PartName(t.def.Name.Name, graph.UID(first))}
}

// checkParts returns an error if a task reads only the first part of a split predicate, because its sender does not know of the split yet.
// It also refuses a task on a part that was joined into another one, which would appear to be empty.
func (st *State) checkParts(batch []task.Task, ts graph.Timestamp) error {
	if !st.HasParts() {
		return nil
	}
	for i := range batch {
		t := &batch[i]
		if !t.IsPart && st.Parts(t.Predicate, ts) != nil || t.IsPart && st.former.has(t.Predicate) && st.copyAt(t.Predicate, ts) == nil {
			return errServedElsewhere(t.Predicate)
		}
	}
	return nil
}

// partOf returns the name of the tablet that contains a graph node's data of a predicate, as seen by writers.
func (st *State) partOf(p graph.Predicate, node graph.UID) graph.Predicate {
	whole := wholeOf(p)
	found := whole
	for _, part := range st.later[whole] {
		if part.First <= node {
			found = part.Name
		}
	}
	return found
}

// Locate returns the steps with the predicate of each edge replaced by the part that contains the subject of the edge.
func (st *State) Locate(steps [][]graph.Edge) [][]graph.Edge {
	if len(st.later) == 0 {
		return steps
	}
	out := make([][]graph.Edge, len(steps))
	for i, edges := range steps {
		out[i] = slices.Clone(edges)
		for j := range out[i] {
			out[i][j].Predicate = st.partOf(out[i][j].Predicate, out[i][j].Subject)
		}
	}
	return out
}

// wholeOf returns the name of the predicate to which a part belongs.
func wholeOf(part graph.Predicate) graph.Predicate {
	return graph.Predicate{Namespace: part.Namespace, Name: schema.PredicateOf(part.Name)}
}
