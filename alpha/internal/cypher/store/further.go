package store

import (
	"cmp"
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// companion returns the definition of a companion of a type, or nil if the type never had further relationships (decision 29).
func (g *Graph) companion(p *schema.Predicate, isIncoming bool) *schema.Predicate {
	name := schema.FromName(p.Name.Name)
	if isIncoming {
		name = schema.ToName(p.Name.Name)
	}
	c, _ := g.Schema.Attr(name, false)
	return c
}

var (
	onlyStandIns = &task.FacetFilter{Func: task.Eq, Key: schema.StandInFacet, Arg: "true"}
	noStandIn    = &task.FacetFilter{Op: task.Not, Children: []*task.FacetFilter{onlyStandIns}}
)

// filtered returns a selection of facets with one more condition. facets may be nil.
func filtered(facets *task.Facets, condition *task.FacetFilter) *task.Facets {
	if facets == nil {
		return &task.Facets{Filter: condition}
	}
	both := *facets
	both.Filter = condition
	if facets.Filter != nil {
		both.Filter = &task.FacetFilter{Op: task.And, Children: []*task.FacetFilter{facets.Filter, condition}}
	}
	return &both
}

// facets returns what a task on the side must select to return its relationships with some facets. wanted may be nil.
func (s side) facets(wanted *task.Facets) *task.Facets {
	switch {
	case s.hasStandIns:
		return filtered(wanted, noStandIn)
	case s.otherEnd == "":
		return wanted
	case wanted == nil || s.otherEnd == schema.StartFacet: // only the companion of the starts has the properties
		return &task.Facets{Keys: []string{s.otherEnd}}
	case wanted.All:
		return wanted
	}
	return &task.Facets{Keys: append(slices.Clip(wanted.Keys), s.otherEnd), Filter: wanted.Filter}
}

// maxFilteredEnds is the number of other nodes up to which the tablet of a companion selects the relationships to them.
const maxFilteredEnds = 8

// edgesTask returns the task for the relationships of some nodes. It may omit those whose other node is not in among, unless that is empty.
func (s side) edgesTask(nodes []graph.UID, wanted *task.Facets, among uidset.Set) task.Task {
	t := task.Task{Kind: task.Edges, Predicate: s.Name, Reverse: s.isIncoming, Frontier: nodes, Facets: s.facets(wanted)}
	switch {
	case s.otherEnd == "":
		t.Within = among
	case !among.IsEmpty() && among.Len() <= maxFilteredEnds:
		one := &task.FacetFilter{Op: task.Or}
		for u := range among.All() {
			one.Children = append(one.Children, &task.FacetFilter{Func: task.Eq, Key: s.otherEnd, Arg: strconv.FormatInt(int64(u), 10)})
		}
		t.Facets = filtered(t.Facets, one)
	}
	return t
}

// furtherBytes is the memory that further needs for a relationship, without its facets.
const furtherBytes = 64

// further converts the edges of a companion to relationships. It omits the edges that name no other node.
func (g *Graph) further(s side, res *task.Result, withFacets bool) (Adjacency, error) {
	a := Adjacency{Type: s.typ, IsIncoming: s.otherEnd == schema.StartFacet, Offsets: make([]uint32, 1, len(res.Offsets))}
	if err := g.Meter.Borrow(furtherBytes * len(res.Targets)); err != nil {
		return a, err
	}
	type element struct {
		other graph.UID
		index uint32
	}
	var row []element
	for n := 1; n < len(res.Offsets); n++ {
		row = row[:0]
		for i := res.Offsets[n-1]; i < res.Offsets[n] && res.Facets != nil; i++ {
			if other := schema.UIDInFacets(res.Facets[i], s.otherEnd); other != 0 {
				row = append(row, element{other, i})
			}
		}
		slices.SortFunc(row, func(a, b element) int { return cmp.Or(cmp.Compare(a.other, b.other), cmp.Compare(a.index, b.index)) })
		for _, e := range row {
			a.Targets, a.Further = append(a.Targets, e.other), append(a.Further, res.Targets[e.index])
			if withFacets && !a.IsIncoming {
				a.Facets = append(a.Facets, withoutEnd(res.Facets[e.index]))
			}
		}
		a.Offsets = append(a.Offsets, uint32(len(a.Targets)))
	}
	return a, nil
}

// withoutEnd returns the facets of a further relationship that are its properties.
func withoutEnd(facets []graph.Facet) []graph.Facet {
	switch i := slices.IndexFunc(facets, func(f graph.Facet) bool { return f.Key == schema.EndFacet }); i {
	case -1:
		return facets
	case 0:
		return facets[1:]
	case len(facets) - 1:
		return facets[:i]
	default:
		return slices.Concat(facets[:i], facets[i+1:])
	}
}
