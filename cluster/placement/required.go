package placement

import (
	"cmp"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/schema"
)

// This file plans the moves that operators have asked for. They ignore the thresholds of the policy.

// canLeave reports whether a tablet can move now, given a destination.
func (p *planner) canLeave(t *item) bool {
	return !t.Pinned && !t.IsDelayed && (slices.Contains(p.Reachable, t.Group) || slices.Contains(p.Draining, t.Group))
}

// followPins moves tablets to the groups to which they are pinned.
func (p *planner) followPins() {
	for _, t := range p.all {
		switch {
		case t.Pin == 0 || t.Pin == t.Group || p.isFull():
		case !slices.Contains(p.Reachable, t.Pin):
			p.note("%s is pinned to group %d, which has a node that does not respond", t.Predicate, t.Pin)
		case !p.canLeave(t):
			p.note("%s is pinned to group %d, but cannot leave group %d now", t.Predicate, t.Pin, t.Group)
		default:
			p.move([]*item{t}, p.group(t.Pin), Move{Cause: Pin, Reason: fmt.Sprintf("it is pinned to group %d", t.Pin)})
		}
	}
}

// drain moves the tablets of draining groups to the lightest groups. The draining groups take turns.
func (p *planner) drain() {
	isMovable := func(t *item) bool { return !t.Pinned && !t.IsDelayed && t.Pin == 0 }
	for hasMoved := len(p.active) > 0; hasMoved; {
		hasMoved = false
		for _, id := range p.Draining {
			items := p.group(id).items
			if i := slices.IndexFunc(items, isMovable); i >= 0 && !p.isFull() {
				unit := slices.DeleteFunc(items[i].unit(), func(t *item) bool { return !isMovable(t) })
				p.move(unit, p.byWeight()[0], Move{Cause: Drain, Gain: int(sum(unit).weight), Reason: fmt.Sprintf("group %d is draining", id)})
				hasMoved = true
			}
		}
	}
	for _, id := range p.Draining {
		if n := len(p.group(id).items); n > 0 && !p.isFull() {
			p.note("%d tablets cannot leave the draining group %d now", n, id)
		}
	}
}

// joinParts plans the next step for each predicate whose parts are to be joined. All parts first move to the group of the first one.
// Then two neighbors are joined at a time, the smallest first, because a join copies both.
func (p *planner) joinParts() {
	later := map[graph.Predicate][]*item{}
	for _, t := range p.all {
		if whole := wholeOf(t.Predicate); t.WantsJoin && whole != t.Predicate {
			later[whole] = append(later[whole], t)
		}
	}
	for _, first := range p.all {
		if parts := later[first.Predicate]; len(parts) > 0 && !p.isFull() {
			slices.SortFunc(parts, func(a, b *item) int {
				return cmp.Compare(schema.FirstUID(a.Predicate.Name), schema.FirstUID(b.Predicate.Name))
			})
			p.joinPredicate(append([]*item{first}, parts...))
		}
	}
}

func (p *planner) joinPredicate(parts []*item) {
	name, home := parts[0].Predicate, p.group(parts[0].Group)
	if !slices.Contains(p.Reachable, home.id) || slices.ContainsFunc(parts, func(t *item) bool { return !p.canLeave(t) }) {
		p.note("the join of %s waits for a move, an index build, the retry of a failed move, or a node that does not respond", name)
		return
	}
	reason, smallest, planned := fmt.Sprintf("the parts of %s are being joined", name), 0, len(p.moves)
	for i, t := range parts[1:] {
		if t.Group != home.id {
			p.move([]*item{t}, home, Move{Cause: Join, Reason: reason})
		}
		if sum(parts[i:i+2]).bytes < sum(parts[smallest:smallest+2]).bytes {
			smallest = i
		}
	}
	if len(p.moves) == planned {
		p.moves = append(p.moves, Move{
			Predicate: parts[smallest].Predicate, From: home.id, To: home.id, Bytes: sum(parts[smallest : smallest+2]).bytes,
			Cause: Join, Reason: reason,
		})
	}
}

// wholeOf returns the name of the predicate to which a part belongs.
func wholeOf(part graph.Predicate) graph.Predicate {
	return graph.Predicate{Namespace: part.Namespace, Name: schema.PredicateOf(part.Name)}
}
