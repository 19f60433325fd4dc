package query

import (
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/plan"
	"dragg/query/task"
)

// maxLongRows is the maximum number of rows that get a selection of their own, whose tasks they do not share.
const maxLongRows = 16

// edgeSelection is a selection for each row of a level. All rows are read and tested together, until only a few long ones are incomplete.
type edgeSelection struct {
	goal
	run   *execution
	level *level
	edges task.Task // without frontier and page
	done  func() error

	selected []graph.UID // targets that pass, in any order and with duplicates; they include the page of each row
	full     []graph.UID // graph nodes whose row has as many of them as needed, in any order
	pending  int         // number of running selections of single rows
}

// firstEdges returns the page with the first piece of the edges of a field. It is zero if the field needs all edges, or the tablet
// paginates them.
func firstEdges(n *plan.Node) dql.Page {
	g := goal{need: endOf(n.Page), isOrdered: len(n.Order) > 0}
	if g.need == needsAll || pagesInTablet(n) || len(n.FacetOrder) > 0 || g.isOrdered && n.Order[0].VarName != "" {
		return dql.Page{}
	}
	return dql.Page{After: n.Page.After, First: g.firstSize()}
}

// longRows returns the graph nodes whose rows in a result have at least n edges.
func longRows(frontier []graph.UID, res *task.Result, n int) (long []graph.UID) {
	for i, u := range frontier {
		if int(res.Offsets[i+1]-res.Offsets[i]) >= n {
			long = append(long, u)
		}
	}
	return long
}

// shortRows returns the distinct targets of the rows in a result that have fewer than n edges.
func shortRows(res *task.Result, n int) (targets []graph.UID) {
	for i := 1; i < len(res.Offsets); i++ {
		if row := res.Targets[res.Offsets[i-1]:res.Offsets[i]]; len(row) < n {
			targets = append(targets, row...)
		}
	}
	return sortedSet(targets)
}

// selectEdges is like fetchEdges with push. t requests the page of firstEdges.
func (r *execution) selectEdges(c *level, t task.Task, continuation func(*execution, *level) error) error {
	return r.rounds.enqueue(c, []task.Task{t}, func(c *level, res []task.Result) error {
		size := t.Page.First
		long := longRows(t.Frontier, &res[0], size)
		if len(long) == 0 {
			c.takeEdges(&res[0])
			return r.filterAndOrder(c, false, continuation)
		}
		r.discard(res...)
		t.Page = dql.Page{}
		s := &edgeSelection{goal: r.goalOf(c), run: r, level: c, edges: t}
		readAll := func() error {
			return r.rounds.enqueue(c, []task.Task{t}, func(c *level, res []task.Result) error {
				c.takeEdges(&res[0])
				return r.filterAndOrder(c, false, continuation)
			})
		}
		if s.need == needsAll {
			return readAll()
		}
		s.done = func() error {
			return s.takeSelected(t.Frontier, func() error {
				return c.order(r, func() error { return r.cutAndDescend(c, false, continuation) })
			})
		}
		if !s.isOrdered {
			return s.take(t.Frontier, &res[0], size)
		}
		start := func(open []graph.UID) error { return s.startInOrder(shortRows(&res[0], size), open) }
		if len(long) > maxLongRows {
			return s.selectTogether(long, start, readAll)
		}
		return start(long)
	})
}

// takeSelected sets the rows of the level to the edges that lead to selected targets.
func (s *edgeSelection) takeSelected(frontier []graph.UID, continuation func() error) error {
	c, t, selected := s.level, s.edges, sortedSet(s.selected)
	if len(frontier) == 1 && t.Facets == nil {
		c.rows, c.fetched = oneRow(selected, true), true
		if err := s.run.countEdges(len(selected)); err != nil {
			return err
		}
		if err := s.run.reserveMemory(task.TargetBytes * len(selected)); err != nil {
			return err
		}
		return continuation()
	}
	t.Frontier, t.Func = frontier, task.Func{Name: task.UIDIn, UIDs: selected}
	return s.run.rounds.enqueue(c, []task.Task{t}, func(c *level, res []task.Result) error {
		c.takeEdges(&res[0])
		c.rows.keepUIDs(uidset.Intersect(nil, c.rows.uids, selected))
		return continuation()
	})
}

// read reads and tests the first edges of the graph nodes, as many as size.
func (s *edgeSelection) read(frontier []graph.UID, size int) error {
	t := s.edges
	t.Frontier, t.Page = frontier, dql.Page{After: s.level.Page.After, First: size}
	return s.run.rounds.enqueue(s.level, []task.Task{t}, func(_ *level, res []task.Result) error {
		s.run.discard(res...)
		return s.take(frontier, &res[0], size)
	})
}

// take tests the result of read, and continues with the rows that need more.
func (s *edgeSelection) take(frontier []graph.UID, res *task.Result, size int) error {
	x := rows{offsets: res.Offsets, targets: res.Targets, shared: true}
	x.distinct()
	return s.level.keepPassing(s.run, x.uids, s.cascades, func(passed []graph.UID) error {
		x.keepUIDs(passed)
		var open []graph.UID
		var rest []*selection
		for i, u := range frontier {
			from, to := x.row(i)
			found := x.targets[from:min(to, from+s.need)]
			s.selected = append(s.selected, found...)
			if len(found) == s.need {
				s.full = append(s.full, u)
			} else if end := res.Offsets[i+1]; int(end-res.Offsets[i]) == size {
				if open = append(open, u); len(open) <= maxLongRows {
					row := s.selectionOf(u)
					row.passed, row.after, row.size = slices.Clone(found), res.Targets[end-1], size*piecesGrow
					rest = append(rest, row)
				}
			}
		}
		if len(open) > maxLongRows {
			return s.read(open, size*piecesGrow)
		}
		return s.finish(rest, (*selection).next)
	})
}

// startInOrder filters the targets of the short rows completely, and starts a selection for the row of each graph node in open. If these
// are too many, it filters their rows completely, too.
func (s *edgeSelection) startInOrder(short, open []graph.UID) error {
	if len(open) > maxLongRows {
		t := s.edges
		t.Frontier = open
		return s.run.rounds.enqueue(s.level, []task.Task{t}, func(_ *level, res []task.Result) error {
			s.run.discard(res...)
			x := rows{targets: res[0].Targets}
			x.distinct()
			return s.startInOrder(merge(short, x.uids), nil)
		})
	}
	var rest []*selection
	for _, u := range open {
		rest = append(rest, s.selectionOf(u))
	}
	return s.level.keepPassing(s.run, short, false, func(passed []graph.UID) error {
		s.selected = append(s.selected, passed...)
		return s.finish(rest, (*selection).startInOrder)
	})
}

// selectionOf returns the selection for the row of a graph node.
func (s *edgeSelection) selectionOf(u graph.UID) *selection {
	t := s.edges
	t.Frontier = []graph.UID{u}
	return s.run.newSelection(s.level, s.goal, nodeSource{tasks: []task.Task{t}}, func(selected []graph.UID) error {
		if s.selected = append(s.selected, selected...); len(selected) >= s.need {
			s.full = append(s.full, u)
		}
		return s.recordResult()
	})
}

// finish runs the selections of single rows in the same rounds, and then calls done.
func (s *edgeSelection) finish(rest []*selection, start func(*selection) error) error {
	s.pending = len(rest) + 1
	for _, row := range rest {
		if err := start(row); err != nil {
			return err
		}
	}
	return s.recordResult()
}

func (s *edgeSelection) recordResult() error {
	if s.pending--; s.pending > 0 {
		return nil
	}
	return s.done()
}

// sortedSet sorts uids in place, and removes duplicates.
func sortedSet(uids []graph.UID) []graph.UID {
	slices.Sort(uids)
	return slices.Compact(uids)
}
