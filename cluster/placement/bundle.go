package placement

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/protos/pb"
)

// bundle contains tablets that belong in one group, because requests use them together.
type bundle struct {
	items []*item
}

const (
	// MaxSetSize is the number of predicates above which a request or a schema change does not show that they belong together.
	MaxSetSize = 64
	// MinRequests is the number of recent requests that keeps predicates together.
	MinRequests = 10

	// Predicates are gathered after gatherRequests requests, or after one for each bytesPerRequest bytes to move if that is more. So the
	// requests have wasted about as much as the move costs.
	gatherRequests  = 1000
	bytesPerRequest = 4 << 10

	// gatheredCost is the part of its processor time that a tablet still needs when its requests no longer cross groups.
	gatheredCost = 0.5
	// busyLimit is the use of its processors from which a group receives no bundle, and gives tablets to idle groups whatever their size.
	busyLimit = 0.7
)

// bundleLimits are the limits of a bundle. It may exceed one of the two limits of its size.
type bundleLimits struct {
	minBytes float64 // multiple of Policy.MinBytes
	average  float64 // multiple of the average size of a group
	busy     float64 // use of a group's processors
}

// The limits for gathering predicates are lower than those for keeping them together.
var (
	gatherLimits = bundleLimits{minBytes: 1, average: 1.1, busy: busyLimit}
	keepLimits   = bundleLimits{minBytes: 2, average: 1.3, busy: 0.9}
)

// unit returns t and the other tablets of its bundle that are in the same group. The caller owns the slice.
func (t *item) unit() []*item {
	if t.bundle == nil {
		return []*item{t}
	}
	return slices.DeleteFunc(slices.Clone(t.bundle.items), func(o *item) bool { return o.Group != t.Group })
}

// piecesOf returns the tablets of each group.
func piecesOf(tablets []*item) (pieces [][]*item) {
	for _, t := range tablets {
		if i := slices.IndexFunc(pieces, func(piece []*item) bool { return piece[0].Group == t.Group }); i >= 0 {
			pieces[i] = append(pieces[i], t)
		} else {
			pieces = append(pieces, []*item{t})
		}
	}
	return pieces
}

// formBundles unites the tablets of each set in Cluster.UsedTogether, the most frequent one first, as long as the limits allow it. It
// returns the bundles. Split predicates belong to none, because they are meant to be in several groups.
func (p *planner) formBundles() (bundles []*bundle) {
	isSplit := map[graph.Predicate]bool{}
	for _, t := range p.all {
		if whole := wholeOf(t.Predicate); whole != t.Predicate {
			isSplit[whole] = true
		}
	}
	for _, set := range p.UsedTogether {
		var tablets []*item
		for _, name := range set.Predicates {
			if t := p.byName[graph.Predicate{Namespace: graph.Namespace(set.Namespace), Name: name}]; t != nil && !isSplit[t.Predicate] {
				tablets = append(tablets, t)
			}
		}
		b, obstacle := p.unite(tablets, set)
		if obstacle != "" {
			if len(piecesOf(tablets)) > 1 {
				p.note("%s are used together, but stay apart: %s", describe(tablets), obstacle)
			}
			// A predicate that most requests use, such as the type, must not keep the others apart.
			b, _ = p.unite(slices.DeleteFunc(tablets, func(t *item) bool { return t.bundle != nil }), set)
		}
		if b != nil {
			bundles = append(bundles, b)
		}
	}
	return slices.DeleteFunc(bundles, func(b *bundle) bool { return b.items[0].bundle != b })
}

// unite makes one bundle of the tablets and their bundles, and returns it if it is new. If the limits forbid it, it returns the reason.
func (p *planner) unite(tablets []*item, set *pb.PredicateSet) (b *bundle, obstacle string) {
	var all []*item
	united := 0
	for i, t := range tablets {
		switch {
		case t.bundle == nil:
			all, united = append(all, t), united+1
		case !slices.ContainsFunc(tablets[:i], func(o *item) bool { return o.bundle == t.bundle }):
			all, united = append(all, t.bundle.items...), united+1
		}
	}
	if united < 2 {
		return nil, ""
	}
	if obstacle := p.obstacleTo(all, set.Requests); obstacle != "" {
		return nil, obstacle
	}
	b = &bundle{all}
	for _, t := range all {
		t.bundle = b
	}
	return b, ""
}

// obstacleTo returns the reason why tablets cannot be a bundle, or "". requests is the number of requests that would benefit.
func (p *planner) obstacleTo(tablets []*item, requests float64) string {
	pieces, total, largest := piecesOf(tablets), sum(tablets), totals{}
	for _, piece := range pieces {
		s := sum(piece)
		largest.bytes, largest.busy = max(largest.bytes, s.bytes), max(largest.busy, s.busy)
	}
	limits, needed := keepLimits, int64(MinRequests)
	if len(pieces) > 1 {
		limits, needed = gatherLimits, max(gatherRequests, (total.bytes-largest.bytes)/bytesPerRequest)
	}
	switch maxBytes := max(limits.minBytes*float64(p.Policy.MinBytes), limits.average*p.averageBytes()); {
	case float64(total.bytes) >= maxBytes:
		return fmt.Sprintf("one group would have %s of them, and the limit is %s", formatBytes(total.bytes), formatBytes(int64(maxBytes)))
	case largest.busy+gatheredCost*(total.busy-largest.busy) >= limits.busy:
		return "one group would be too busy with them"
	case requests < float64(needed):
		return fmt.Sprintf("%.0f recent requests are fewer than the %d that justify a move", requests, needed)
	}
	return ""
}

func (p *planner) averageBytes() float64 { return float64(p.bytes) / float64(max(len(p.active), 1)) }

// hasRoom reports whether a group is neither large nor busy, even with the given further use of its processors.
func (p *planner) hasRoom(g *group, busy float64) bool {
	return slices.Contains(p.active, g) && g.busy+busy < busyLimit &&
		float64(g.bytes) <= keepLimits.average*p.averageBytes()+float64(p.Policy.MinBytes)
}

// gather moves the tablets of a bundle to one group.
func (p *planner) gather(b *bundle) {
	pieces := piecesOf(b.items)
	if len(pieces) < 2 || p.isFull() {
		return
	}
	mustStay := func(piece []*item) bool {
		return !slices.Contains(p.Active, piece[0].Group) ||
			slices.ContainsFunc(piece, func(t *item) bool { return t.Pinned || t.Pin != 0 || t.IsSettled })
	}
	candidates := slices.DeleteFunc(slices.Clone(pieces), func(piece []*item) bool { return !mustStay(piece) })
	switch len(candidates) {
	case 0:
		candidates = pieces
	case 1:
	default:
		p.note("%s are used together, but stay apart: some are pinned, have just moved, or cannot move now", describe(b.items))
	}
	home := p.chooseHome(b, candidates)
	if home == nil {
		p.note("%s are used together, but stay apart: no group that has some of them can receive the others", describe(b.items))
		return
	}
	for _, piece := range pieces {
		if piece[0].Group != home.id && !mustStay(piece) {
			p.move(piece, home, Move{Cause: Gather, Reason: describe(b.items) + " are used together"})
		}
	}
}

// chooseHome returns the group in which a bundle is gathered, or nil if none has room. It chooses among the groups of the given pieces of
// the bundle. Of those that have little else, it prefers the one to which the fewest bytes must move.
func (p *planner) chooseHome(b *bundle, pieces [][]*item) *group {
	groupOf := func(piece []*item) *group { return p.group(piece[0].Group) }
	otherWeight := func(piece []*item) float64 { return groupOf(piece).weight - sum(piece).weight }
	pieces = slices.DeleteFunc(slices.Clone(pieces), func(piece []*item) bool {
		return !p.hasRoom(groupOf(piece), gatheredCost*(sum(b.items).busy-sum(piece).busy))
	})
	if len(pieces) == 0 {
		return nil
	}
	least := otherWeight(slices.MinFunc(pieces, func(a, b []*item) int { return cmp.Compare(otherWeight(a), otherWeight(b)) }))
	pieces = slices.DeleteFunc(pieces, func(piece []*item) bool { return otherWeight(piece) >= least+weightTolerance })
	return groupOf(slices.MaxFunc(pieces, func(a, b []*item) int {
		return cmp.Or(cmp.Compare(sum(a).bytes, sum(b).bytes), cmp.Compare(len(a), len(b)))
	}))
}

// describe names the first of several tablets.
func describe(tablets []*item) string {
	const shown = 4
	var names []string
	for _, t := range tablets[:min(len(tablets), shown)] {
		names = append(names, t.Predicate.String())
	}
	if len(tablets) > shown {
		names = append(names, fmt.Sprintf("%d more", len(tablets)-shown))
	}
	last := len(names) - 1
	return strings.Join(names[:last], ", ") + " and " + names[last]
}
