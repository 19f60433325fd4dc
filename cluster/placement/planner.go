package placement

import (
	"cmp"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/schema"
)

// planner is a cluster after the moves that are planned so far.
type planner struct {
	Cluster
	all    []*item // sorted by name
	byName map[graph.Predicate]*item
	groups map[graph.GroupID]*group
	active []*group
	bytes  int64 // size of all tablets

	limit int // number of moves from which on no further ones are planned
	moves []Move
	notes []string
}

// item is a tablet during planning.
type item struct {
	Tablet
	weight float64 // in thousandths of the total weight
	busy   float64 // its part of group.busy
	bundle *bundle // nil if it belongs to none
}

// group is a group during planning.
type group struct {
	id     graph.GroupID
	items  []*item // sorted by name
	weight float64
	bytes  int64
	count  int     // see countOf
	busy   float64 // see Cluster.Busy
}

func newPlanner(c Cluster, limit int) *planner {
	p := &planner{Cluster: c, byName: make(map[graph.Predicate]*item, len(c.Tablets)), groups: map[graph.GroupID]*group{}, limit: limit}
	w, loads, items := weigh(c.Tablets), map[graph.GroupID]float64{}, make([]item, len(c.Tablets))
	for i, t := range c.Tablets {
		items[i] = item{Tablet: t, weight: w.weightOf(t)}
		p.all, p.byName[t.Predicate] = append(p.all, &items[i]), &items[i]
		loads[t.Group] += t.Load
	}
	slices.SortFunc(p.all, compareNames)
	for _, t := range p.all {
		if t.Load > 0 {
			t.busy = c.Busy[t.Group] * t.Load / loads[t.Group]
		}
		p.group(t.Group).add(t)
	}
	for _, id := range c.Active {
		p.active = append(p.active, p.group(id))
	}
	p.bytes = w.bytes
	return p
}

func compareNames(a, b *item) int { return a.Predicate.Compare(b.Predicate) }

func (p *planner) group(id graph.GroupID) *group {
	if p.groups[id] == nil {
		p.groups[id] = &group{id: id, busy: p.Busy[id]}
	}
	return p.groups[id]
}

func (g *group) add(t *item) {
	i, _ := slices.BinarySearchFunc(g.items, t, compareNames)
	g.items, t.Group = slices.Insert(g.items, i, t), g.id
	g.weight, g.bytes, g.count = g.weight+t.weight, g.bytes+t.Bytes, g.count+countOf(t.Predicate)
}

func (g *group) remove(t *item) {
	i, _ := slices.BinarySearchFunc(g.items, t, compareNames)
	g.items = slices.Delete(g.items, i, i+1)
	g.weight, g.bytes, g.count = g.weight-t.weight, g.bytes-t.Bytes, g.count-countOf(t.Predicate)
}

// countOf returns the number of tablets for which a predicate counts. Reserved predicates are numerous, but almost empty.
func countOf(p graph.Predicate) int {
	if schema.IsOfSystem(p.Name) {
		return 0
	}
	return 1
}

// byWeight returns the active groups, the lightest first. Groups of equal weight are sorted by their number of tablets. The result is
// valid until the next call.
func (p *planner) byWeight() []*group {
	slices.SortFunc(p.active, func(a, b *group) int {
		return cmp.Or(cmp.Compare(a.weight, b.weight), cmp.Compare(a.count, b.count), cmp.Compare(a.id, b.id))
	})
	return p.active
}

func (p *planner) isFull() bool { return len(p.moves) >= p.limit }

// move plans the moves of tablets that are in one group and leave it together. m contains their common fields.
func (p *planner) move(tablets []*item, to *group, m Move) {
	for i, t := range tablets {
		m.Predicate, m.From, m.To, m.Bytes, m.WithPrevious = t.Predicate, t.Group, to.id, t.Bytes, i > 0
		p.moves = append(p.moves, m)
		from := p.group(t.Group)
		from.remove(t)
		to.add(t)
		from.busy -= t.busy
		if m.Cause == Gather {
			t.busy *= gatheredCost
		}
		to.busy += t.busy
	}
}

// maxNotes limits the notes of a plan.
const maxNotes = 20

func (p *planner) note(format string, args ...any) {
	if len(p.notes) < maxNotes {
		p.notes = append(p.notes, fmt.Sprintf(format, args...))
	}
}

// totals are the sums over some tablets.
type totals struct {
	bytes        int64
	weight, busy float64
}

func sum(tablets []*item) (s totals) {
	for _, t := range tablets {
		s.bytes, s.weight, s.busy = s.bytes+t.Bytes, s.weight+t.weight, s.busy+t.busy
	}
	return s
}

func formatBytes(n int64) string { return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20)) }
