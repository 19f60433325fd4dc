package placement

import (
	"cmp"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/schema"
)

// Tablet describes a tablet for planning its move.
type Tablet struct {
	Predicate graph.Predicate
	Group     graph.GroupID
	Bytes     int64
	Load      float64   // recent reads and writes per second
	Pinned    bool      // whether the tablet must not be moved now
	Middle    graph.UID // graph node at which the tablet can be split; 0 if it cannot
}

// Policy contains the thresholds below which a move is not worthwhile.
type Policy struct {
	// MinGain is the minimum by which a move must reduce the weight of the heavier of its two groups, in thousandths of the weight of two
	// average groups. The weight of a group is its share of all data and load. A smaller move is also made if several small moves
	// together can reach the minimum.
	MinGain int
	// MinBytes is the minimum difference in size between two groups, in bytes.
	MinBytes int64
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
}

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

// groupWeight is a group with its weight.
type groupWeight struct {
	group  graph.GroupID
	weight float64
	bytes  int64
	count  int
}

// NextMove returns the next move, or false if none is worthwhile. It is deterministic.
func NextMove(groups Groups, tablets []Tablet, policy Policy) (Move, bool) {
	tablets = slices.SortedFunc(slices.Values(tablets), func(a, b Tablet) int { return a.Predicate.Compare(b.Predicate) })
	w := weigh(tablets)
	weights := groupWeights(groups.Active, tablets, w)
	if len(weights) == 0 {
		return Move{}, false
	}
	lightest := weights[0]
	for _, t := range tablets {
		if slices.Contains(groups.Draining, t.Group) && !t.Pinned {
			return Move{
				Predicate: t.Predicate, From: t.Group, To: lightest.group, Bytes: t.Bytes, Gain: int(w.weightOf(t)),
				Reason: fmt.Sprintf("group %d is draining", t.Group),
			}, true
		}
	}
	heaviest := weights[len(weights)-1]
	gap := heaviest.weight - lightest.weight
	if heaviest.bytes-lightest.bytes < policy.MinBytes {
		return Move{}, false
	}
	minGain := float64(max(policy.MinGain, 1)) * 2 / float64(len(weights))
	// If no move of a whole tablet is worthwhile, a tablet may be too heavy to move. It is then split, and later moves spread the halves.
	for _, parts := range []float64{1, 2} {
		var best Tablet
		bestGain, small := 0.0, 0.0 // small is the total weight of the tablets that are light enough to move several
		for _, t := range tablets {
			if t.Group != heaviest.group || t.Pinned || parts > 1 && t.Middle == 0 {
				continue
			}
			x := w.weightOf(t) / parts
			if gain := min(x, gap-x); gain > bestGain {
				best, bestGain = t, gain
			}
			if parts == 1 && x <= gap/2 {
				small += x
			}
		}
		if bestGain == 0 || max(bestGain, min(small, gap/2)) < minGain {
			continue
		}
		m := Move{
			Predicate: best.Predicate, From: heaviest.group, To: lightest.group, Bytes: best.Bytes,
			Gain: int(bestGain), Share: min(bestGain/minGain, 1),
			Reason: fmt.Sprintf("group %d has %.1f %% of the total weight, group %d %.1f %%",
				heaviest.group, heaviest.weight/10, lightest.group, lightest.weight/10),
		}
		if parts > 1 {
			m.SplitAt = best.Middle
		}
		return m, true
	}
	return Move{}, false
}

// groupWeights returns the groups with their weights, the lightest first. Groups of equal weight are sorted by their number of
// tablets.
func groupWeights(groups []graph.GroupID, tablets []Tablet, w weights) []groupWeight {
	weights, index := make([]groupWeight, len(groups)), make(map[graph.GroupID]int, len(groups))
	for i, g := range groups {
		weights[i].group, index[g] = g, i
	}
	for _, t := range tablets {
		if i, ok := index[t.Group]; ok {
			weights[i].weight += w.weightOf(t)
			weights[i].bytes += t.Bytes
			weights[i].count += countOf(t.Predicate)
		}
	}
	slices.SortFunc(weights, func(a, b groupWeight) int {
		return cmp.Or(cmp.Compare(a.weight, b.weight), cmp.Compare(a.count, b.count), cmp.Compare(a.group, b.group))
	})
	return weights
}

// Plan returns the moves that repeated calls of NextMove would return if sizes and load did not change, but at most limit
// moves.
func Plan(groups Groups, tablets []Tablet, policy Policy, limit int) (moves []Move) {
	tablets = slices.Clone(tablets)
	for len(moves) < limit {
		m, ok := NextMove(groups, tablets, policy)
		if !ok {
			break
		}
		moves = append(moves, m)
		i := slices.IndexFunc(tablets, func(t Tablet) bool { return t.Predicate == m.Predicate })
		tablets[i].Group = m.To
		if m.SplitAt != 0 {
			t := &tablets[i]
			t.Bytes, t.Load, t.Middle = t.Bytes/2, t.Load/2, 0
			upper := *t
			upper.Predicate.Name = schema.PartName(t.Predicate.Name, m.SplitAt)
			tablets = append(tablets, upper)
		}
	}
	return moves
}

// countOf returns the number of tablets for which a predicate counts. Reserved predicates are numerous, but almost empty.
func countOf(p graph.Predicate) int {
	if schema.IsReserved(p.Name) {
		return 0
	}
	return 1
}

// GroupsForNew returns a group for each new predicate, or nil if there are no active groups. New tablets have almost no weight yet. So
// GroupsForNew compares the lightest group and those that are almost as light, and chooses the one with the fewest tablets.
func GroupsForNew(groups Groups, tablets []Tablet, predicates []graph.Predicate) []graph.GroupID {
	weights := groupWeights(groups.Active, tablets, weigh(tablets))
	if len(weights) == 0 {
		return nil
	}
	limit := weights[0].weight + weightTolerance
	light := slices.DeleteFunc(weights, func(g groupWeight) bool { return g.weight >= limit })
	out := make([]graph.GroupID, len(predicates))
	for i, p := range predicates {
		least := 0
		for j := range light {
			if light[j].count < light[least].count {
				least = j
			}
		}
		out[i] = light[least].group
		light[least].count += countOf(p)
	}
	return out
}

// weightTolerance is the difference in weight, in thousandths, that is ignored when a new tablet is placed.
const weightTolerance = 100
