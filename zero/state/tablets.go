package state

import (
	"bytes"
	"maps"
	"slices"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

// tabletMap contains the tablets of the cluster and their moves. It also indexes them, because a large cluster has 100,000.
type tabletMap struct {
	all       map[graph.Predicate]*pb.Tablet
	unsettled map[graph.Predicate]*pb.Tablet // tablets with a move or a fence
	parts     map[graph.Predicate]*pb.Tablet // parts of split predicates, except for the first ones
	names     []graph.Predicate              // result of sorted; nil if a tablet was added or removed since
	epochs    map[uint64]*pb.Tablet          // tablets by epoch, if it is valid; see set
	nextID    uint64                         // next incarnation, epoch or move id; they share a counter, so that no number is used twice
	ended     moveHistory
	// lastDrops contains, for each group, the newest commit that may have changed data that was dropped since. Only the group has
	// these changes.
	lastDrops map[uint32]uint64
}

func newTabletMap(p *pb.ZeroState) tabletMap {
	m := tabletMap{
		all: map[graph.Predicate]*pb.Tablet{}, unsettled: map[graph.Predicate]*pb.Tablet{}, parts: map[graph.Predicate]*pb.Tablet{},
		epochs: map[uint64]*pb.Tablet{}, nextID: max(p.GetNextIncarnation(), 1), ended: newMoveHistory(p), lastDrops: map[uint32]uint64{},
	}
	maps.Copy(m.lastDrops, p.GetLastDrops())
	for _, t := range p.GetTablets() {
		m.set(t)
	}
	return m
}

func (m *tabletMap) save(p *pb.ZeroState) {
	p.NextIncarnation, p.LastDrops = m.nextID, maps.Clone(m.lastDrops)
	m.ended.save(p)
	for _, name := range m.sorted() {
		p.Tablets = append(p.Tablets, m.all[name])
	}
}

// newID returns a number for an incarnation, an epoch or a move.
func (m *tabletMap) newID() uint64 {
	m.nextID++
	return m.nextID - 1
}

// set stores t. If the tablet is fenced, its epoch is not valid, so that no transaction can commit on it.
func (m *tabletMap) set(t *pb.Tablet) {
	name := nameOf(t)
	if old := m.all[name]; old != nil {
		delete(m.epochs, old.Epoch)
	} else {
		m.names = nil
	}
	if t.Move.GetFence() == 0 && t.Fence == 0 {
		m.epochs[t.Epoch] = t
	}
	m.all[name] = t
	if t.Move != nil || t.Fence != 0 {
		m.unsettled[name] = t
	} else {
		delete(m.unsettled, name)
	}
	if schema.PredicateOf(name.Name) != name.Name {
		m.parts[name] = t
	}
}

func (m *tabletMap) remove(name graph.Predicate) {
	delete(m.epochs, m.all[name].Epoch)
	delete(m.all, name)
	delete(m.unsettled, name)
	delete(m.parts, name)
	m.names = nil
}

// sorted returns the names of the tablets. The caller must not change the slice.
func (m *tabletMap) sorted() []graph.Predicate {
	if m.names == nil {
		m.names = slices.SortedFunc(maps.Keys(m.all), graph.Predicate.Compare)
	}
	return m.names
}

// partsOf returns the names of the parts of a predicate, except for the first one.
func (m *tabletMap) partsOf(name graph.Predicate) (parts []graph.Predicate) {
	for other := range m.parts {
		if other != name && other.Namespace == name.Namespace && schema.PredicateOf(other.Name) == name.Name {
			parts = append(parts, other)
		}
	}
	slices.SortFunc(parts, graph.Predicate.Compare)
	return parts
}

// anyIn reports whether a group has a tablet.
func (m *tabletMap) anyIn(group uint32) bool {
	for _, t := range m.all {
		if t.Group == group {
			return true
		}
	}
	return false
}

// epochsValid reports whether all epochs are still valid.
func (m *tabletMap) epochsValid(epochs []uint64) bool {
	for _, e := range epochs {
		if m.epochs[e] == nil {
			return false
		}
	}
	return true
}

// changesAccess reports whether one of the epochs belongs to a tablet that stores users, user groups or permissions.
func (m *tabletMap) changesAccess(epochs []uint64) bool {
	return slices.ContainsFunc(epochs, func(e uint64) bool { return schema.IsAccessControl(m.epochs[e].GetPredicate()) })
}

// stalePredicate returns the name of the first predicate that has changed since the request was prepared, or "" if there is
// none.
func (m *tabletMap) stalePredicate(a *pb.AlterRequest) string {
	for _, ch := range a.Predicates {
		t := m.all[predicateOf(ch)]
		if !ch.Force && (t.GetEpoch() != ch.IfEpoch || len(ch.IfSchema) > 0 && !bytes.Equal(t.GetSchema(), ch.IfSchema)) {
			return ch.Predicate
		}
	}
	return ""
}

// recordDrop updates lastDrops before the data of t is dropped.
func (m *tabletMap) recordDrop(t *pb.Tablet, decided uint64) {
	m.lastDrops[t.Group] = decided
	for _, p := range placement.PreviousCopies(t) {
		m.lastDrops[p.Group] = max(m.lastDrops[p.Group], p.CutoverTs)
	}
}

// hasData reports whether clients have created predicates.
func (m *tabletMap) hasData() bool {
	for name := range m.all {
		if !schema.IsReserved(name.Name) {
			return true
		}
	}
	return false
}
