package peers

import (
	"log/slog"
	"slices"
	"sync/atomic"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/raftgroup"
	"dragg/raftgroup/raftlog"
)

// Peers calls the other members of the local group and the other groups, and serves their requests.
//
// A write goes to the leader of the group that serves the predicate, a read to any member of that group.
type Peers struct {
	id             raftlog.Identity
	group          graph.GroupID
	shard          *shard.Writer
	raft           *raftgroup.Group
	pool           *rpc.Pool    // nil for a node without peers
	initialMembers []*pb.Member // the members of the cluster when the node started
	lg             *slog.Logger

	olderGroups olderGroups
	peerPickers groupPickers  // for each other group, which member to call
	leaderTerm  atomic.Uint64 // the term in which this member performs the leader's duties, or 0
	serving     atomic.Bool   // the node serves requests
}

// New returns the peers of the replica s.
func New(id raftlog.Identity, s *shard.Shard, raft *raftgroup.Group, pool *rpc.Pool, initial []*pb.Member, lg *slog.Logger) *Peers {
	return &Peers{id: id, group: graph.GroupID(id.Group), shard: s.Writer(raft), raft: raft, pool: pool, initialMembers: initial, lg: lg}
}

// Address returns the address of another member of the group.
func (p *Peers) Address(id uint64) (string, bool) {
	return AddressIn(p.group, id, p.shard.State().Members(), p.initialMembers)
}

// AddressIn returns the address of a member of a group. Before the event stream has delivered the current members, it uses the initial
// ones.
func AddressIn(group graph.GroupID, id uint64, current, initial []*pb.Member) (string, bool) {
	for _, list := range [][]*pb.Member{current, initial} {
		for _, m := range list {
			if m.Group == uint32(group) && m.Id == id {
				return m.Address, true
			}
		}
	}
	return "", false
}

// MembersOf returns the members of a group, sorted by id.
func (p *Peers) MembersOf(group graph.GroupID) []*pb.Member {
	var in []*pb.Member
	for _, m := range p.shard.State().Members() {
		if m.Group == uint32(group) {
			in = append(in, m)
		}
	}
	slices.SortFunc(in, func(a, b *pb.Member) int { return int(a.Id) - int(b.Id) })
	return in
}

// AllGroups returns every group of the cluster, the local one first.
func (p *Peers) AllGroups() []uint32 {
	groups := []uint32{uint32(p.group)}
	for _, m := range p.shard.State().Members() {
		if m.Group != 0 && !slices.Contains(groups, m.Group) {
			groups = append(groups, m.Group)
		}
	}
	return groups
}

// IsSoleMember reports whether the group has no other members.
func (p *Peers) IsSoleMember() bool {
	m := p.raft.Status().Members
	return len(m.GetVoters()) == 1 && len(m.GetVotersOutgoing())+len(m.GetLearners()) == 0
}

// WasRemoved reports whether Zero has removed this node from its group while other members remain.
func (p *Peers) WasRemoved() bool {
	in := p.MembersOf(p.group)
	return len(in) > 0 && !p.IsSoleMember() && !slices.ContainsFunc(in, func(m *pb.Member) bool { return m.Id == p.id.Node })
}

// IsLeader reports whether this member leads its group and performs the leader's duties.
func (p *Peers) IsLeader() bool { return p.leaderTerm.Load() != 0 }

// SetLeaderTerm records the term in which this member performs the leader's duties, or 0 if it does not.
func (p *Peers) SetLeaderTerm(term uint64) { p.leaderTerm.Store(term) }

// Ready reports whether the node serves requests.
func (p *Peers) Ready() bool { return p.serving.Load() }

// SetReady makes Ready return ready.
func (p *Peers) SetReady(ready bool) { p.serving.Store(ready) }

// ErrNotReady reports that the node does not serve requests yet or is stopping.
var ErrNotReady = fault.New(fault.Unavailable, "this Alpha is not ready yet: it is catching up with its log and with Zero. Please retry")

// errNotLeading is the response to a request that only the leader can serve.
var errNotLeading = fault.New(fault.Unavailable, "this Alpha does not lead its group")
