package query

import (
	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// sharedSelection selects the ordered pages of many long rows together. It intersects all of them with growing prefixes of the index of
// the first sort key, as long as that is cheaper than reading the values of their targets.
type sharedSelection struct {
	*edgeSelection
	index  *orderedSelection // provides the task for a prefix
	tested uidset.Set        // the previous prefix
	open   []openRow
	// selectRest continues with the graph nodes whose rows are still incomplete. readAll replaces it if no row is complete.
	selectRest func(open []graph.UID) error
	readAll    func() error
}

// openRow is a row whose page is incomplete.
type openRow struct {
	node          graph.UID
	edges, passed int
}

// selectTogether runs a sharedSelection for the rows of the given graph nodes.
func (s *edgeSelection) selectTogether(nodes []graph.UID, selectRest func([]graph.UID) error, readAll func() error) error {
	if cursor := s.level.Cursor(); cursor != nil && cursor.Values[0] == nil {
		return readAll()
	}
	x := &sharedSelection{edgeSelection: s, index: s.selectionOf(nodes[0]).newOrdered(), selectRest: selectRest, readAll: readAll}
	x.index.skipToCursor(false)
	x.index.search.Page.First = 1 // only a prefix is useful
	return x.readPrefix(max(x.index.size, s.need*len(nodes)), func(prefix *task.Result, isWhole bool) error {
		t := task.Task{Kind: task.Counts, Predicate: s.edges.Predicate, Reverse: s.edges.Reverse, Frontier: nodes}
		return s.run.rounds.enqueue(s.level, []task.Task{t}, func(_ *level, res []task.Result) error {
			for i, u := range nodes {
				x.open = append(x.open, openRow{node: u, edges: int(res[0].Counts[i])})
			}
			return x.takePrefix(prefix, isWhole)
		})
	})
}

// readPrefix calls continuation with a prefix of at least n graph nodes, or with the whole index. It ends the selection if the runner
// returns no prefix.
func (x *sharedSelection) readPrefix(n int, continuation func(prefix *task.Result, isWhole bool) error) error {
	t := x.index.searchFor(n)
	return x.run.rounds.enqueue(x.level, []task.Task{t}, func(_ *level, res []task.Result) error {
		x.run.discard(res...)
		if !res[0].IsPrefixFor(&t) {
			return x.leave()
		}
		return continuation(&res[0], res[0].Set.Len() < n)
	})
}

// takePrefix tests the targets of the open rows that are in a prefix, and continues with the rows that need more.
func (x *sharedSelection) takePrefix(prefix *task.Result, isWhole bool) error {
	t := x.edges
	t.Frontier, t.Within = x.openNodes(), uidset.AndNot(prefix.Set, x.tested)
	x.tested = prefix.Set
	if t.Within.IsEmpty() {
		return x.leave()
	}
	return x.run.rounds.enqueue(x.level, []task.Task{t}, func(_ *level, res []task.Result) error {
		x.run.discard(res...)
		found := rows{offsets: res[0].Offsets, targets: res[0].Targets, shared: true}
		found.distinct()
		return x.index.test(within(above(found.uids, x.index.after), t.Within), true, x.cascades, func(passed []graph.UID) error {
			x.selected = append(x.selected, passed...)
			found.keepUIDs(passed)
			edges := x.closeFullRows(&found)
			switch {
			case isWhole && x.index.hasAll:
				return x.selectRest(nil)
			case isWhole || len(x.open) <= maxLongRows || sharedGrowth*costOfPrefix(prefix) > edges/wholeRatio:
				return x.leave()
			}
			return x.readPrefix(sharedGrowth*prefix.Set.Len(), x.takePrefix)
		})
	})
}

// sharedGrowth is the ratio of a prefix to the previous one.
const sharedGrowth = 3

// closeFullRows counts the targets in passed, which has the open rows, and removes the rows whose pages are complete. It returns the number
// of edges in the others.
func (x *sharedSelection) closeFullRows(passed *rows) (edges int) {
	open := x.open[:0]
	for i, row := range x.open {
		from, to := passed.row(i)
		if row.passed += to - from; row.passed >= x.need {
			x.full = append(x.full, row.node)
		} else {
			open, edges = append(open, row), edges+row.edges
		}
	}
	x.open = open
	return edges
}

func (x *sharedSelection) openNodes() []graph.UID {
	nodes := make([]graph.UID, len(x.open))
	for i, row := range x.open {
		nodes[i] = row.node
	}
	return nodes
}

// leave passes the open rows to other methods.
func (x *sharedSelection) leave() error {
	if len(x.full) == 0 {
		return x.readAll()
	}
	return x.selectRest(x.openNodes())
}
