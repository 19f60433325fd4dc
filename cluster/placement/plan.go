package placement

import (
	"dragg/graph"
	"dragg/protos/pb"
)

// Cluster contains everything that a plan depends on.
type Cluster struct {
	Groups
	// Reachable contains the groups that can receive tablets on the request of an operator: the active ones, and those with fewer replicas.
	Reachable    []graph.GroupID
	Tablets      []Tablet
	Policy       Policy
	UsedTogether []*pb.PredicateSet        // the most frequent set first
	Busy         map[graph.GroupID]float64 // the part of its processors that the leader of each group uses, from 0 to 1
}

// Tablet describes a tablet for planning its move.
type Tablet struct {
	Predicate graph.Predicate
	Group     graph.GroupID
	Bytes     int64
	Load      float64   // recent reads and writes per second
	Pinned    bool      // whether the tablet must not be moved now
	Middle    graph.UID // graph node at which the tablet can be split; 0 if it cannot

	Pin       graph.GroupID // the group to which an operator has pinned it; 0 if there is none, or if that group is draining
	WantsJoin bool          // it is a part of a predicate whose parts are to be joined

	// A recent move, or its failure, prevents moves of these causes.
	HasMoved  bool // Balance
	IsSettled bool // Balance and Gather
	IsDelayed bool // those that are required
}

// Policy contains the thresholds below which a move is not worthwhile.
type Policy struct {
	// MinGain is the minimum by which a move must reduce the weight of the heavier of its two groups, in thousandths of the weight of two
	// average groups. The weight of a group is its share of all data and load. A smaller move is also made if several small moves
	// together can reach the minimum.
	MinGain int
	// MinBytes is the minimum difference in size between two groups, in bytes.
	MinBytes int64
	// Apart ignores which predicates are used or declared together.
	Apart bool
}

// DefaultPolicy avoids moves with little effect.
var DefaultPolicy = Policy{MinGain: 30, MinBytes: 64 << 20}

// Move is a planned move.
type Move struct {
	Predicate graph.Predicate
	From, To  graph.GroupID
	Bytes     int64
	// SplitAt is the first graph node of the upper half if the move splits the tablet; otherwise 0.
	SplitAt graph.UID
	// Gain is the decrease in weight of the heavier of the two groups, in thousandths of the total weight.
	Gain int
	// Share is the ratio of the gain to the minimum of the policy, at most 1. Many small moves together have the effect of a large one.
	Share  float64
	Reason string
	Cause  Cause
	// WithPrevious is set if the tablet is used together with that of the previous move, so that both moves must begin together.
	WithPrevious bool
}

// Cause is the purpose of a move.
type Cause uint8

// The causes of moves.
const (
	Balance Cause = iota // equalizes the weights of two groups
	Gather               // brings together predicates that requests use together
	Drain                // empties a draining group
	Pin                  // brings a tablet to the group to which it is pinned
	Join                 // brings a part to the group of the first one or, if From equals To, joins it and the next part
)

// IsRequired reports whether an operator has asked for moves of this cause, so that the policy does not apply to them.
func (c Cause) IsRequired() bool { return c >= Drain }

// String returns the name of the cause in responses.
func (c Cause) String() string { return [...]string{"balance", "gather", "drain", "pin", "join"}[c] }

// Groups contains the groups that can receive tablets, and the draining ones, from which all tablets are moved.
type Groups struct {
	Active   []graph.GroupID
	Draining []graph.GroupID
}

// weights contains the totals of all tablets. The weight of a tablet is its share of them.
type weights struct {
	bytes int64
	load  float64 // 0 if it is below minTotalLoad
}

// minTotalLoad is the number of reads and writes per second, over all tablets, below which the load is ignored. Otherwise a few
// queries on an idle cluster could cause moves of gigabytes.
const minTotalLoad = 20

func weigh(tablets []Tablet) (w weights) {
	for _, t := range tablets {
		w.bytes += t.Bytes
		w.load += t.Load
	}
	if w.load < minTotalLoad {
		w.load = 0
	}
	return w
}

// weightOf returns the weight of a tablet in thousandths of the total weight.
func (w weights) weightOf(t Tablet) float64 {
	switch {
	case w.bytes == 0 && w.load == 0:
		return 0
	case w.load == 0:
		return 1000 * float64(t.Bytes) / float64(w.bytes)
	case w.bytes == 0:
		return 1000 * t.Load / w.load
	}
	return 500*float64(t.Bytes)/float64(w.bytes) + 500*t.Load/w.load
}

// MaxPlanMoves is the number of moves that the rebalancer and operators look ahead.
const MaxPlanMoves = 100

// Plan returns the moves that would follow one another if sizes and load did not change. It plans no further ones when it has limit
// moves. notes explains the moves that it omits; it is not empty if moves is. Plan is deterministic.
func (c Cluster) Plan(limit int) (moves []Move, notes []string) {
	p := newPlanner(c, limit)
	var bundles []*bundle
	if !c.Policy.Apart {
		bundles = p.formBundles()
	}
	p.followPins()
	p.drain()
	p.joinParts()
	for _, b := range bundles {
		p.gather(b)
	}
	for !p.isFull() {
		if obstacle := p.balance(); obstacle != "" {
			if len(p.moves) == 0 {
				p.notes = append([]string{obstacle}, p.notes...)
			}
			break
		}
	}
	return p.moves, p.notes
}

// NextMove returns the first move of Plan, or false if none is worthwhile.
func NextMove(groups Groups, tablets []Tablet, policy Policy) (Move, bool) {
	if moves := Plan(groups, tablets, policy, 1); len(moves) > 0 {
		return moves[0], true
	}
	return Move{}, false
}

// Plan is like Cluster.Plan, for a cluster of which only sizes and load are known.
func Plan(groups Groups, tablets []Tablet, policy Policy, limit int) (moves []Move) {
	moves, _ = Cluster{Groups: groups, Reachable: groups.Active, Tablets: tablets, Policy: policy}.Plan(limit)
	return moves
}
