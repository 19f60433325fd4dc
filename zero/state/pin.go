package state

import (
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// pin pins a tablet to a group, or unpins it if group is 0. The rebalancer moves it there.
func (c *clusterState) pin(t *pb.Tablet, group uint32) (*pb.Tablet, error) {
	isLaterPart := schema.FirstUID(t.Predicate) != 0
	switch {
	case group == 0:
	case len(c.members.voters(group)) == 0:
		return nil, fault.New(fault.Invalid, "there is no group %d with voters to which predicate %s could be pinned", group, nameOf(t))
	case isLaterPart && (c.tablets.all[wholeOf(t)].GetWantsJoin() || t.Move.GetJoinAt() != 0):
		return nil, fault.New(fault.Conflict, "the parts of predicate %s are being joined; pin the predicate instead", wholeOf(t))
	}
	return c.tablets.update(t, func(t *pb.Tablet) { t.Pin = group }), nil
}

// unpinAll removes the pins to a group.
func (m *tabletMap) unpinAll(group uint32) {
	for _, name := range m.sorted() {
		if t := m.all[name]; t.Pin == group {
			m.update(t, func(t *pb.Tablet) { t.Pin = 0 })
		}
	}
}
