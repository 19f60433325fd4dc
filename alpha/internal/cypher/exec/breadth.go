package exec

import (
	"math"
	"slices"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
)

// Breadth extends each row by each node that a pattern of variable length reaches, with one or all of the shortest paths to it. Unlike
// Repeat, it visits each node once. Min is 0 or 1, and a repetition has one relationship. With IsInto, it searches from both ends.
type Breadth struct {
	Span
	// Backward leads from To towards From. It is only needed with IsInto.
	Forward, Backward Body
	// IsUndirected reports that the bodies follow each relationship in both directions or in none.
	IsUndirected bool
	// DependsOnRow reports that the bodies use variables of the input, so that rows cannot share a search.
	DependsOnRow  bool
	NeedsAllPaths bool
	// Cycles finds the paths from a node back to itself, once the search has shown that there are some. Its second slot is their list.
	// It is nil if List is 0.
	Cycles *Select
	// SkipsCycles omits the paths from a node back to itself, except for that of length 0.
	SkipsCycles bool
}

// search is the state of a Breadth for one batch.
type search struct {
	forest
	results *collector
	first   column
	cyclic  []int32 // the rows whose first node is on a cycle
}

// pair is the search of one row. to is nil unless the row searches from both ends.
type pair struct {
	row      int
	from, to *tree
}

func (o *Breadth) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		first, last, err := o.ends(b)
		if err != nil {
			return err
		}
		s := &search{forest: forest{Breadth: o, x: f.Execution, input: b, trees: map[treeKey]*tree{}}, first: first}
		defer func() { f.meter.Release(s.held) }()
		s.results = o.collectorFor(b, out)
		for pairs := s.begin(last); len(pairs) > 0 && err == nil; {
			pairs, err = s.advance(pairs)
		}
		if err == nil {
			err = s.emitCycles()
		}
		return s.results.close(err)
	}}, nil
}

func (s *search) begin(last column) (pairs []pair) {
	for row := range s.input.n {
		if s.first.at(row).IsNull() || s.IsInto && last.at(row).IsNull() {
			continue
		}
		p := pair{row: row, from: s.treeFor(s.first.at(row).UID(), &s.Forward, row)}
		switch {
		case !s.IsInto:
		case s.first.at(row).UID() != last.at(row).UID() || s.Min == 0:
			p.to = s.treeFor(last.at(row).UID(), &s.Backward, row)
			p.to.users++
		case s.SkipsCycles:
			continue
		}
		p.from.users++
		pairs = append(pairs, p)
	}
	return pairs
}

// advance emits the results that the trees have so far, and grows them for the remaining pairs, which it returns.
func (s *search) advance(pairs []pair) (open []pair, err error) {
	open = pairs[:0]
	var growing []*tree
	for _, p := range pairs {
		var t *tree
		if p.to != nil {
			t, err = s.meet(p)
		} else {
			t, err = s.spread(p)
		}
		if err == nil {
			err = s.x.ctx.Err()
		}
		switch {
		case err != nil:
			return nil, err
		case t == nil:
			p.from.users--
			if p.to != nil {
				p.to.users--
			}
			continue
		case !t.isChosen:
			t.isChosen, growing = true, append(growing, t)
		}
		open = append(open, p)
	}
	if s.results.out.isLimited() && !s.results.keepsOrder { // the rows so far may suffice
		if err := s.results.flush(); err != nil {
			return nil, err
		}
	}
	return open, s.grow(growing)
}

// spread emits the newest level of a search from one end. With IsInto, that search only looks for a cycle. It returns the tree to
// grow, or nil if the row is finished.
func (s *search) spread(p pair) (*tree, error) {
	t := p.from
	if !s.IsInto && t.depth >= s.Min && t.depth <= s.Max {
		if err := s.results.expect(len(t.members) - t.frontier); err != nil {
			return nil, err
		}
		for _, i := range t.members[t.frontier:] {
			if err := s.emit(p.row, s.visits[i].node, i, -1); err != nil {
				return nil, err
			}
		}
	}
	hasCycle := s.Min > 0 && !s.SkipsCycles && t.cycle > 0 && t.cycle <= s.Max
	if !t.isComplete() && t.depth < s.Max && (!s.IsInto || !hasCycle) {
		return t, nil
	}
	if hasCycle {
		s.cyclic = append(s.cyclic, int32(p.row))
	}
	return nil, nil
}

// meet emits the shortest paths of a pair if its trees have a node in common. It returns the tree to grow, or nil if the row is finished.
func (s *search) meet(p pair) (*tree, error) {
	small, large := p.from, p.to
	if len(small.members) > len(large.members) {
		small, large = large, small
	}
	length := math.MaxInt
	var meetings [][2]int32 // the visits of the common nodes, in the trees from and to
	for _, i := range small.members {
		j := s.find(large, s.visits[i].node)
		if j < 0 {
			continue
		}
		if small != p.from {
			i, j = j, i
		}
		length, meetings = min(length, int(s.visits[i].depth+s.visits[j].depth)), append(meetings, [2]int32{i, j})
	}
	// Both trees have whole levels, so each shortest path has exactly one common node at this depth.
	depth := min(p.from.depth, length)
	for _, m := range meetings {
		if int(s.visits[m[0]].depth) != depth || depth+int(s.visits[m[1]].depth) != length || length > s.Max {
			continue
		}
		if err := s.emit(p.row, 0, m[0], m[1]); err != nil || !s.NeedsAllPaths {
			return nil, err
		}
	}
	if meetings != nil || p.from.isComplete() || p.to.isComplete() || p.from.depth+p.to.depth >= s.Max {
		return nil, nil
	}
	// A tree that many rows share is cheap for each of them.
	if (len(p.from.members)-p.from.frontier)*p.to.users <= (len(p.to.members)-p.to.frontier)*p.from.users {
		return p.from, nil
	}
	return p.to, nil
}

// emit adds the paths that lead to a visit in a forward tree, and that continue from a visit in a backward tree unless that is -1.
func (s *search) emit(row int, last graph.UID, forward, backward int32) error {
	if s.List == 0 {
		return s.results.add(row, value.OfNode(last), value.Value{})
	}
	complete := func(rest []value.Value) error {
		rest = slices.Clone(rest)
		slices.Reverse(rest)
		return s.eachPath(forward, rest, func(reversed []value.Value) error {
			if err := s.x.meter.CountEdges(1); err != nil { // there can be many more paths than edges
				return err
			}
			return s.results.addOwned(row, value.OfNode(last), s.listOf(slices.Clone(reversed)))
		})
	}
	if backward < 0 {
		return complete(nil)
	}
	return s.eachPath(backward, nil, complete)
}

func (s *search) emitCycles() error {
	slices.Sort(s.cyclic)
	if s.List != 0 && len(s.cyclic) > 0 {
		return s.Cycles.search(s.x, s.input.subset(s.cyclic), func(c *candidate) error {
			row := int(s.cyclic[c.origin])
			return s.results.addOwned(row, s.first.at(row), c.values[1])
		})
	}
	for _, row := range s.cyclic {
		if err := s.results.add(int(row), s.first.at(int(row)), value.Value{}); err != nil {
			return err
		}
	}
	return nil
}
