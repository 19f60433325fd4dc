package placement

import (
	"fmt"
	"slices"

	"dragg/schema"
)

// balance plans one move from a heavy group to the lightest one. If none is worthwhile, it returns the reason for the heaviest group.
func (p *planner) balance() (obstacle string) {
	groups := p.byWeight()
	if len(groups) < 2 {
		return "fewer than two groups can receive tablets"
	}
	for _, from := range slices.Backward(groups[1:]) {
		reason := p.balancePair(from, groups[0])
		if reason == "" {
			return ""
		}
		if obstacle == "" {
			obstacle = reason
		}
	}
	return obstacle
}

// balancePair plans a move between two groups, or returns the reason why none is worthwhile.
func (p *planner) balancePair(from, to *group) (obstacle string) {
	gap, minGain := from.weight-to.weight, float64(max(p.Policy.MinGain, 1))*2/float64(len(p.active))
	weights := fmt.Sprintf("group %d has %.1f %% of the total weight, group %d %.1f %%", from.id, from.weight/10, to.id, to.weight/10)
	isOverloaded := from.busy >= busyLimit && to.busy < from.busy/2
	switch {
	case gap/2 < minGain:
		return "the groups are balanced within the minimum gain of the policy: " + weights
	case from.bytes-to.bytes < p.Policy.MinBytes && !isOverloaded:
		return fmt.Sprintf("group %d has %s and group %d has %s; the policy requires a difference of %s, or a busy group",
			from.id, formatBytes(from.bytes), to.id, formatBytes(to.bytes), formatBytes(p.Policy.MinBytes))
	}
	units := from.movableUnits()
	// If no move of a whole tablet is worthwhile, a tablet may be too heavy to move. It is then split, and later moves spread the halves.
	for _, parts := range []float64{1, 2} {
		best, gain, small := bestUnit(units, gap, parts)
		if gain == 0 || max(gain, min(small, gap/2)) < minGain {
			continue
		}
		m := Move{Gain: int(gain), Share: min(gain/minGain, 1), Reason: weights}
		if parts > 1 {
			m.SplitAt = best[0].Middle
		}
		p.move(best, to, m)
		if parts > 1 {
			p.split(best[0])
		}
		return ""
	}
	return weights + ", but " + from.describeObstacles(units)
}

// movableUnits returns the units of the group that may move to balance the groups.
func (g *group) movableUnits() [][]*item {
	mustStay := func(t *item) bool { return t.Pinned || t.Pin != 0 || t.WantsJoin || t.IsSettled || t.HasMoved }
	units, seen := make([][]*item, 0, len(g.items)), map[*bundle]bool{}
	for i, t := range g.items {
		unit := g.items[i : i+1 : i+1]
		if t.bundle != nil {
			if seen[t.bundle] {
				continue
			}
			unit, seen[t.bundle] = t.unit(), true
		}
		if !slices.ContainsFunc(unit, mustStay) {
			units = append(units, unit)
		}
	}
	return units
}

// bestUnit returns the unit whose move narrows a gap between two weights the most, if it is divided into so many parts and one of them
// moves. small is the total weight of the units that are light enough to move several. The caller owns best.
func bestUnit(units [][]*item, gap, parts float64) (best []*item, bestGain, small float64) {
	for _, unit := range units {
		if parts > 1 && (unit[0].Middle == 0 || unit[0].bundle != nil) {
			continue
		}
		x := sum(unit).weight / parts
		if gain := min(x, gap-x); gain > bestGain {
			best, bestGain = unit, gain
		}
		if parts == 1 && x <= gap/2 {
			small += x
		}
	}
	return slices.Clone(best), bestGain, small
}

// split replaces a tablet by its halves.
func (p *planner) split(t *item) {
	g := p.group(t.Group)
	g.remove(t)
	upper := schema.PartName(t.Predicate.Name, t.Middle)
	t.Bytes, t.weight, t.busy, t.Middle = t.Bytes/2, t.weight/2, t.busy/2, 0
	half := *t
	half.Predicate.Name = upper
	g.add(t)
	g.add(&half)
}

// describeObstacles explains why no move of the group's movable units is worthwhile.
func (g *group) describeObstacles(units [][]*item) string {
	fixed, bundled := len(g.items), 0
	for _, unit := range units {
		if fixed -= len(unit); len(unit) > 1 {
			bundled += len(unit)
		}
	}
	return fmt.Sprintf("no move off group %d reaches the minimum gain: of its %d tablets, %d are pinned or cannot move now, %d are used "+
		"together, and the others are too light or too heavy; a predicate that is too heavy can be split", g.id, len(g.items), fixed, bundled)
}
