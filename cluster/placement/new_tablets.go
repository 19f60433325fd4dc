package placement

import (
	"slices"

	"dragg/graph"
)

// weightTolerance is the difference in weight, in thousandths, that is ignored when a group is chosen for new tablets or for a bundle.
const weightTolerance = 100

// GroupsForNew returns a group for each new predicate, or nil if there are no active groups. It spreads the predicates. New tablets have
// almost no weight yet. So it compares the lightest group and those that are almost as light, and chooses the one with the fewest tablets.
func GroupsForNew(groups Groups, tablets []Tablet, predicates []graph.Predicate) []graph.GroupID {
	return Cluster{Groups: groups, Tablets: tablets, Policy: Policy{Apart: true}}.GroupsForNew(predicates, nil)
}

// GroupsForNew is like the function of that name, but keeps the new predicates of one schema change together, unless the policy forbids
// it. If they are more than MaxSetSize, only those of one type stay together. They join the existing predicates of their types if that
// group has room. types contains the fields of the types that the change defines.
func (c Cluster) GroupsForNew(predicates []graph.Predicate, types [][]graph.Predicate) []graph.GroupID {
	if len(c.Active) == 0 {
		return nil
	}
	p, chosen := newPlanner(c, 0), map[graph.Predicate]graph.GroupID{}
	limit := p.byWeight()[0].weight + weightTolerance
	light := slices.DeleteFunc(slices.Clone(p.active), func(g *group) bool { return g.weight >= limit })
	place := func(set, related []graph.Predicate) {
		g := slices.MinFunc(light, func(a, b *group) int { return a.count - b.count })
		if home := p.groupOfMost(related); home != nil && p.hasRoom(home, 0) && home.count <= g.count+2*MaxSetSize {
			g = home
		}
		for _, name := range set {
			chosen[name], g.count = g.id, g.count+countOf(name)
		}
	}
	isNew := map[graph.Predicate]bool{}
	for _, name := range predicates {
		isNew[name] = countOf(name) > 0
	}
	placeTogether := func(names, related []graph.Predicate) {
		set := slices.DeleteFunc(slices.Clone(names), func(name graph.Predicate) bool { return !isNew[name] || chosen[name] != 0 })
		if len(set) <= MaxSetSize && !c.Policy.Apart {
			place(set, related)
		}
	}
	types = slices.DeleteFunc(slices.Clone(types), func(fields []graph.Predicate) bool {
		return !slices.ContainsFunc(fields, func(name graph.Predicate) bool { return isNew[name] })
	})
	placeTogether(predicates, slices.Concat(types...))
	for _, fields := range types {
		placeTogether(fields, fields)
	}
	out := make([]graph.GroupID, len(predicates))
	for i, name := range predicates {
		if chosen[name] == 0 {
			place(predicates[i:i+1], nil)
		}
		out[i] = chosen[name]
	}
	return out
}

// groupOfMost returns the group that has most of the existing predicates among names, or nil if there are none.
func (p *planner) groupOfMost(names []graph.Predicate) (most *group) {
	counts := map[*group]int{}
	for _, name := range names {
		if t := p.byName[name]; t != nil {
			g := p.group(t.Group)
			if counts[g] += countOf(name); counts[g] > counts[most] {
				most = g
			}
		}
	}
	return most
}
