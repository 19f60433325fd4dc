package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// memberList contains the nodes of the cluster. Each member is immutable.
type memberList struct {
	all      []*pb.Member
	removed  []*pb.Member
	nextNode uint64
	replicas uint32 // desired number of voters in a group
}

func newMemberList(p *pb.ZeroState) memberList {
	return memberList{all: p.GetMembers(), removed: p.GetRemoved(), nextNode: max(p.GetNextNode(), 1), replicas: max(p.GetReplicas(), 1)}
}

func (l *memberList) save(p *pb.ZeroState) {
	p.Members, p.Removed, p.NextNode, p.Replicas = slices.Clone(l.all), slices.Clone(l.removed), l.nextNode, l.replicas
}

// index returns the position of a node in l.all, or -1.
func (l *memberList) index(group uint32, id uint64) int {
	return slices.IndexFunc(l.all, func(m *pb.Member) bool { return m.Id == id && m.Group == group })
}

// set stores m, and reports whether the groups must learn of it.
func (l *memberList) set(m *pb.Member) bool {
	i := l.index(m.Group, m.Id)
	if i < 0 {
		l.all = append(l.all, m)
		return true
	}
	old := l.all[i]
	l.all[i] = m
	return !proto.Equal(old, m) && (old.Started == m.Started || old.Address != m.Address) // the groups only need the address of a Zero
}

// newAlpha returns a member with the next id for an Alpha that joins. The caller stores it.
func (l *memberList) newAlpha(j *pb.JoinRequest) (*pb.Member, error) {
	group, err := l.groupFor(j)
	if err != nil {
		return nil, err
	}
	m := &pb.Member{
		Id: l.nextNode, Group: group, Address: j.Address, Learner: j.Learner, Nonce: j.Nonce, FoundedGroup: len(l.inGroup(group)) == 0,
	}
	l.nextNode++
	return m, nil
}

// remove permanently removes a node. It rejects the removal of the last voter of a group if the cluster still needs the group.
func (l *memberList) remove(r *pb.RemoveNodeRequest, hasTablets bool) (*pb.Member, error) {
	i := l.index(r.Group, r.Id)
	if i < 0 {
		return nil, fault.New(fault.NotFound, "no node %d in group %d", r.Id, r.Group)
	}
	removed := l.all[i]
	last := !removed.Learner && len(l.voters(r.Group)) == 1
	if last && (r.Group == zeroGroup || hasTablets || !l.hasOtherVoters(r.Group)) {
		return nil, fault.New(fault.Invalid, "node %d is the last replica of group %d, whose data would be lost", r.Id, r.Group)
	}
	if last && len(l.inGroup(r.Group)) > 1 {
		return nil, fault.New(fault.Invalid, "node %d is the last voter of group %d, which has learners; remove those first", r.Id, r.Group)
	}
	l.all = slices.Delete(slices.Clone(l.all), i, i+1)
	l.removed = append(l.removed, removed)
	return removed, nil
}

// zero returns the Zero with that id, or nil if it is not a member.
func (l *memberList) zero(id uint64) *pb.Member {
	for _, m := range l.inGroup(zeroGroup) {
		if m.Id == id {
			return m
		}
	}
	return nil
}

// findJoined returns the member that sent the request, or nil if the Alpha is new.
func (l *memberList) findJoined(j *pb.JoinRequest) *pb.Member {
	for _, m := range l.all {
		if m.Group != zeroGroup && (j.NodeId != 0 && m.Id == j.NodeId || j.NodeId == 0 && j.Nonce != 0 && m.Nonce == j.Nonce) {
			return m
		}
	}
	return nil
}

// groupFor returns the group for a new Alpha: the requested one, the first that is not full, or a new one.
func (l *memberList) groupFor(j *pb.JoinRequest) (uint32, error) {
	if j.Group > graph.MaxGroups {
		return 0, fault.New(fault.Invalid, "cannot create group %d; groups are numbered from 1 to %d", j.Group, graph.MaxGroups)
	}
	last := uint32(1)
	for _, m := range slices.Concat(l.all, l.removed) {
		last = max(last, m.Group)
	}
	if j.Group != 0 {
		if l.isDissolved(j.Group) {
			return 0, fault.New(fault.Invalid,
				"group %d no longer exists, and its number cannot be reused; the next new group is %d", j.Group, last+1)
		}
		if voters := l.voters(j.Group); !j.Learner && len(voters) >= int(l.replicas) {
			return 0, fault.New(fault.Invalid, "group %d is full: it has %d of %d replicas, including node %d at %s",
				j.Group, len(voters), l.replicas, voters[0].Id, voters[0].Address)
		}
		if j.Group > last+1 {
			return 0, fault.New(fault.Invalid, "cannot create group %d, because the last group is %d", j.Group, last)
		}
		if j.Learner && len(l.voters(j.Group)) == 0 {
			return 0, fault.New(fault.Invalid, "group %d has no voter yet from which a learner could copy", j.Group)
		}
		return j.Group, nil
	}
	for g := uint32(1); g <= last; g++ {
		voters := len(l.voters(g))
		if j.Learner && voters > 0 || !j.Learner && voters < int(l.replicas) && !l.isDissolved(g) {
			return g, nil
		}
	}
	if j.Learner {
		return 0, fault.New(fault.Invalid, "there is no group yet from which a learner could copy")
	}
	if last == graph.MaxGroups {
		return 0, fault.New(fault.Invalid, "all %d groups are full", graph.MaxGroups)
	}
	return last + 1, nil
}

// isDissolved reports whether all members of a group were removed. The number of such a group is never reused, because its
// event stream was deleted, and open transactions may still refer to the old group.
func (l *memberList) isDissolved(group uint32) bool {
	wasMember := func(m *pb.Member) bool { return m.Group == group }
	return group != zeroGroup && !slices.ContainsFunc(l.all, wasMember) && slices.ContainsFunc(l.removed, wasMember)
}

// isDraining reports whether all voters of the group are draining.
func (l *memberList) isDraining(group uint32) bool {
	voters := l.voters(group)
	return len(voters) > 0 && !slices.ContainsFunc(voters, func(m *pb.Member) bool { return !m.Draining })
}

func (l *memberList) inGroup(group uint32) (members []*pb.Member) {
	for _, m := range l.all {
		if m.Group == group {
			members = append(members, m)
		}
	}
	return members
}

func (l *memberList) voters(group uint32) []*pb.Member {
	return slices.DeleteFunc(l.inGroup(group), func(m *pb.Member) bool { return m.Learner })
}

// hasOtherVoters reports whether a group of Alphas other than the given one has voters.
func (l *memberList) hasOtherVoters(group uint32) bool {
	return slices.ContainsFunc(l.all, func(m *pb.Member) bool { return m.Group != zeroGroup && m.Group != group && !m.Learner })
}

func (l *memberList) wasRemoved(group uint32, id uint64) bool {
	return slices.ContainsFunc(l.removed, func(m *pb.Member) bool {
		return m.Id == id && (m.Group == zeroGroup) == (group == zeroGroup)
	})
}
