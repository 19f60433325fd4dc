package admin

import (
	"cmp"
	"slices"

	"dragg/protos/pb"
)

// Cluster is the response of GET /v1/cluster.
type Cluster struct {
	ID               string `json:"id"`
	Leader           uint64 `json:"leader"` // leader of the Zeros; 0 if unknown
	Replicas         uint32 `json:"replicas"`
	Zeros            int    `json:"zeros"`
	Alphas           int    `json:"alphas"`
	Groups           int    `json:"groups"`
	Tablets          int    `json:"tablets"`
	LeasedUIDs       uint64 `json:"leased_uids"`
	LeasedTimestamps uint64 `json:"leased_timestamps"`
}

// Node is a node in the response of GET /v1/nodes. Zeros and Alphas have separate ids.
type Node struct {
	ID      uint64 `json:"id"`
	Kind    string `json:"kind"` // zero or alpha
	Group   uint32 `json:"group"`
	Address string `json:"address"`
	Leader  bool   `json:"leader"`
	Learner bool   `json:"learner"`
	// Unresponsive reports whether the node does not respond to the leader of its group or, if the group has none, to a Zero.
	Unresponsive bool `json:"unresponsive"`
	// Draining reports whether leaderships and tablets are being moved off the node.
	Draining bool `json:"draining"`
	// Joining reports whether the node is a learner only until it has received the data of its group.
	Joining bool `json:"joining"`
	// Version is that of the node's last report. It is missing if the Zeros have none; version 0.1.0-a988e687 sends none.
	Version string `json:"version,omitempty"`
}

// Nodes is the response of GET /v1/nodes.
type Nodes struct {
	Nodes   []Node `json:"nodes"`
	Removed []Node `json:"removed"`
}

// GroupInfo is a group in the response of GET /v1/groups. Group 0 is the Zeros.
type GroupInfo struct {
	ID       uint32   `json:"id"`
	Leader   uint64   `json:"leader"` // 0 if unknown
	Voters   []uint64 `json:"voters"`
	Learners []uint64 `json:"learners"`
	Tablets  int      `json:"tablets"`
	Bytes    int64    `json:"bytes"` // approximate size on disk of the tablets whose size is known
	Busy     float64  `json:"busy"`  // the part of its processors that the leader of a group of Alphas uses, from 0 to 1
	// UnknownSizes is the number of tablets that Bytes omits, because the group has not reported their size recently.
	UnknownSizes int `json:"unknown_sizes,omitempty"`
}

// Groups is the response of GET /v1/groups.
type Groups struct {
	Groups []GroupInfo `json:"groups"`
}

// TabletInfo is a tablet in the response of GET /v1/tablets.
type TabletInfo struct {
	Namespace   uint64 `json:"namespace"`
	Predicate   string `json:"predicate"`
	Group       uint32 `json:"group"`
	Incarnation uint64 `json:"incarnation"`
	Epoch       uint64 `json:"epoch"`
	Bytes       *int64 `json:"bytes"` // approximate size on disk; null until the group reported it
	// Load is the recent number of reads and writes per second; null until the group reported twice.
	Load     *float64 `json:"load"`
	MovingTo uint32   `json:"moving_to"` // destination group; 0 if the tablet is not moving
	PinnedTo uint32   `json:"pinned_to"` // the group to which the tablet is pinned; 0 if there is none
}

// Tablets is the response of GET /v1/tablets.
type Tablets struct {
	Tablets []TabletInfo `json:"tablets"`
}

func clusterOf(s *pb.ZeroState) Cluster {
	c := Cluster{
		ID: s.ClusterId, Leader: s.Leaders[0], Replicas: s.Replicas, Tablets: len(s.Tablets),
		LeasedUIDs: s.UidBound - 1, LeasedTimestamps: s.TsBound - 1,
	}
	for _, g := range groupsOf(s).Groups {
		if g.ID == 0 {
			c.Zeros = len(g.Voters) + len(g.Learners)
			continue
		}
		c.Groups++
		c.Alphas += len(g.Voters) + len(g.Learners)
	}
	return c
}

func nodeOf(s *pb.ZeroState, m *pb.Member) Node {
	n := Node{
		ID: m.Id, Kind: "alpha", Group: m.Group, Address: m.Address, Leader: s.Leaders[m.Group] == m.Id, Learner: m.Learner,
		Draining: m.Draining, Unresponsive: IsUnresponsive(s, m), Joining: IsJoining(s, m),
	}
	n.Learner = n.Learner || n.Joining
	if m.Group == 0 {
		n.Kind = "zero"
	}
	return n
}

// IsUnresponsive reports whether a node does not respond to the leader of its group or, if the group has none, to a Zero.
func IsUnresponsive(s *pb.ZeroState, m *pb.Member) bool {
	return slices.ContainsFunc(s.Unresponsive, func(o *pb.Member) bool { return o.Id == m.Id && o.Group == m.Group })
}

// IsJoining reports whether a node will be a voter, but does not have the data of its group yet.
func IsJoining(s *pb.ZeroState, m *pb.Member) bool {
	return slices.ContainsFunc(s.Joining, func(o *pb.Member) bool { return o.Id == m.Id && o.Group == m.Group })
}

func nodesOf(s *pb.ZeroState) Nodes {
	out := Nodes{Nodes: []Node{}, Removed: []Node{}}
	for _, m := range members(s) {
		out.Nodes = append(out.Nodes, nodeOf(s, m))
	}
	for _, m := range s.Removed {
		n := nodeOf(s, m)
		n.Leader, n.Draining = false, false
		out.Removed = append(out.Removed, n)
	}
	return out
}

// members returns the nodes, sorted by group and id.
func members(s *pb.ZeroState) []*pb.Member {
	all := slices.Clone(s.Members)
	slices.SortFunc(all, func(a, b *pb.Member) int {
		if a.Group != b.Group {
			return int(a.Group) - int(b.Group)
		}
		return int(a.Id) - int(b.Id)
	})
	return all
}

func groupsOf(s *pb.ZeroState) Groups {
	bytes, by := Sizes(s), map[uint32]*GroupInfo{}
	group := func(id uint32) *GroupInfo {
		if by[id] == nil {
			by[id] = &GroupInfo{ID: id, Leader: s.Leaders[id], Voters: []uint64{}, Learners: []uint64{}, Busy: s.Busy[id]}
		}
		return by[id]
	}
	for _, m := range members(s) {
		g := group(m.Group)
		if m.Learner || IsJoining(s, m) {
			g.Learners = append(g.Learners, m.Id)
		} else {
			g.Voters = append(g.Voters, m.Id)
		}
	}
	for _, t := range s.Tablets {
		g := group(t.Group)
		g.Tablets++
		size, isKnown := bytes[t.Incarnation]
		g.Bytes += size
		if !isKnown {
			g.UnknownSizes++
		}
	}
	out := Groups{Groups: []GroupInfo{}}
	for _, g := range by {
		out.Groups = append(out.Groups, *g)
	}
	slices.SortFunc(out.Groups, func(a, b GroupInfo) int { return int(a.ID) - int(b.ID) })
	return out
}

// Sizes returns the reported bytes on disk by incarnation.
func Sizes(s *pb.ZeroState) map[uint64]int64 {
	out := make(map[uint64]int64, len(s.Loads))
	for _, l := range s.Loads {
		out[l.Incarnation] = l.Bytes
	}
	return out
}

func tabletsOf(s *pb.ZeroState) Tablets {
	loads, out := map[uint64]*pb.TabletLoad{}, Tablets{Tablets: []TabletInfo{}}
	for _, l := range s.Loads {
		loads[l.Incarnation] = l
	}
	for _, t := range s.Tablets {
		one := TabletInfo{
			Namespace: t.Namespace, Predicate: t.Predicate, Group: t.Group, Incarnation: t.Incarnation, Epoch: t.Epoch,
			MovingTo: t.GetMove().GetTo(), PinnedTo: t.Pin,
		}
		if l := loads[t.Incarnation]; l != nil {
			one.Bytes = &l.Bytes
			if l.Reports > 0 {
				one.Load = &l.Rate
			}
		}
		out.Tablets = append(out.Tablets, one)
	}
	slices.SortFunc(out.Tablets, func(a, b TabletInfo) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Predicate, b.Predicate))
	})
	return out
}
