package query

import (
	"math"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/query/plan"
	"dragg/query/task"
)

// Sizes of the pieces in which a selection reads and tests graph nodes.
const (
	firstPiece      = 128  // minimum size of the first piece
	firstWholePiece = 1024 // the same if the page may be anywhere in the list, so that shorter lists need no further rounds
	piecesGrow      = 8    // ratio of a piece to the previous one
	pieceMargin     = 8    // minimum ratio of the first piece to the end of the page
	maxPageEnd      = 1 << 24
)

// goal specifies which graph nodes of a list a level needs.
type goal struct {
	// need is the number of graph nodes up to the end of the page, or needsAll.
	need int
	// isOrdered reports that they are the first ones in the order of an index, and not in that of the uids.
	isOrdered bool
	// cascades reports that only graph nodes count that @cascade keeps.
	cascades bool
}

const needsAll = math.MaxInt

// endOf returns the number of graph nodes up to the end of a page, or needsAll.
func endOf(p dql.Page) int {
	if p.First <= 0 || p.First > maxPageEnd || p.Offset > maxPageEnd {
		return needsAll
	}
	return max(p.Offset, 0) + p.First
}

// goalOf returns the goal for each list of a level.
func (r *execution) goalOf(l *level) goal {
	g := goal{need: endOf(l.Page), isOrdered: len(l.Order) > 0, cascades: l.prunes()}
	if g.isOrdered && l.Page.First == 0 && l.parent == nil {
		g.need = endOf(dql.Page{First: l.maxSorted(&r.limiter) + 1, Offset: l.Page.Offset}) // one more, to detect that the list is longer
	}
	if g.need == needsAll || len(l.FacetOrder) > 0 || l.block.recursion != nil && l.parent != nil ||
		g.isOrdered && (l.Kind == dql.CountField || !l.Order[0].HasIndex(r.plan.Schema)) || g.cascades && !l.block.CanPruneEarly(l.Node) {
		return goal{need: needsAll}
	}
	return g
}

// firstSize returns the size of the first piece of a list.
func (g goal) firstSize() int {
	switch {
	case g.need == needsAll:
		return firstWholePiece
	case g.isOrdered:
		return max(firstWholePiece, pieceMargin*g.need)
	}
	return max(firstPiece, pieceMargin*g.need)
}

// selection finds the graph nodes of one list that a level needs, without reading the whole list. It reads and tests growing pieces until
// the page is full (docs/dql-facts.md, fact 42). The pieces come from the list, or from the index of a condition if that has fewer graph
// nodes; they are then tested for membership in the list.
//
// The result is a subset of the list that satisfies the filter and contains the page. The level orders, prunes and paginates it as usual.
type selection struct {
	goal
	run   *execution
	level *level
	order []plan.OrderKey // of the level, or of its ranking
	list  nodeSource
	done  func(selected []graph.UID) error

	size   int       // of the next piece
	after  graph.UID // the graph nodes up to this one are tested, or are not wanted
	passed []graph.UID
	// triedConditions reports that tryConditions has run, and usedCondition that a piece has come from a condition.
	triedConditions, usedCondition bool
}

func (r *execution) newSelection(l *level, g goal, list nodeSource, done func([]graph.UID) error) *selection {
	return &selection{goal: g, run: r, level: l, order: l.Order, list: list, done: done, size: g.firstSize(), after: l.Page.After}
}

// selectsRoot reports whether a selection may save work for the root of a block that a tablet cannot paginate.
func (r *execution) selectsRoot(l *level, g goal) bool {
	switch name := task.FuncName(l.block.Fn.Name); {
	case l.block.Fn.Count, name == task.Fuzzy: // these have other results in a filter, which tests the membership of a piece
		return false
	case g.need != needsAll:
		return true
	case name == task.Eq: // most results fit into the first piece, so the conditions need not be examined yet
		return l.Filter != nil
	default:
		return (name == task.Has || isRange(name)) && len(r.conditionSources(l.Filter)) > 0
	}
}

// selectRoot finds the root graph nodes of a block with a selection. t is the task of the root function.
func (r *execution) selectRoot(l *level, g goal, t task.Task) error {
	return r.newRootSelection(l, g, nodeSource{tasks: []task.Task{t}}).startAtRoot()
}

func (r *execution) newRootSelection(l *level, g goal, list nodeSource) *selection {
	return r.newSelection(l, g, list, func(selected []graph.UID) error {
		l.rows, l.fetched = oneRow(selected, true), true
		if err := r.reserveMemory(task.TargetBytes * len(selected)); err != nil {
			return err
		}
		return l.order(r, func() error { return r.cutAndDescend(l, false, (*execution).descend) })
	})
}

// startAtRoot starts a selection whose list is the result of the root function.
func (s *selection) startAtRoot() error {
	r, l, t := s.run, s.level, s.list.tasks[0]
	if s.isOrdered && s.order[0].IsBoundedBy(l.block.Fn) {
		return s.startInOrder()
	}
	t.Page = dql.Page{After: s.after, First: s.size}
	return r.rounds.enqueue(l, []task.Task{t}, func(l *level, res []task.Result) error {
		switch uids := res[0].Set.Slice(); {
		case len(uids) < s.size:
			return r.rootFound(l, uids, true, false)
		case s.isOrdered:
			return s.startInOrder()
		default:
			return s.take(piece{uids, uids[len(uids)-1]}, true)
		}
	})
}

// filterForPage filters the targets of a level. If it is one long list, it omits targets that the page does not need.
func (l *level) filterForPage(r *execution, continuation func(passed []graph.UID) error) error {
	if l.rows.isSingleRow() && len(l.rows.uids) > firstPiece {
		if g := r.goalOf(l); g.need != needsAll && len(l.rows.uids) > g.firstSize() {
			s := r.newSelection(l, g, nodeSource{uids: l.rows.uids}, continuation)
			if g.isOrdered {
				return s.startInOrder()
			}
			return s.take(s.list.pieceOf(nil, nil, s.after, s.size), true)
		}
	}
	if l.Filter == nil {
		return continuation(l.rows.uids)
	}
	return l.filterStages(r, l.Filter, l.rows.uids, continuation)
}

// take tests a piece, and continues unless the page is full.
func (s *selection) take(p piece, isFromList bool) error {
	return s.test(p.uids, isFromList, s.cascades, func(passed []graph.UID) error {
		if s.passed = append(s.passed, passed...); p.isLast() || len(s.passed) >= s.need {
			return s.done(s.passed[:min(len(s.passed), s.need)])
		}
		s.after, s.size = p.through, s.size*piecesGrow
		return s.next()
	})
}

// test calls continuation with the candidates that are in the list, come after the cursor, satisfy the filter, and with cascades remain
// after @cascade.
func (s *selection) test(cands []graph.UID, isFromList, cascades bool, continuation func([]graph.UID) error) error {
	testMembers := func(members []graph.UID) error {
		return s.level.keepPassing(s.run, members, cascades, func(passed []graph.UID) error {
			return s.level.keepAfterCursor(s.run, passed, continuation)
		})
	}
	if isFromList {
		return testMembers(cands)
	}
	return s.level.keepMembers(s.run, &s.list, cands, testMembers)
}

// next reads and tests the next piece in the order of the uids.
func (s *selection) next() error {
	sources := s.run.conditionSources(s.level.Filter)
	if s.need == needsAll && len(sources) == 0 {
		return s.level.readBest(s.run, []nodeSource{s.list}, s.after, 0, func(rest piece, _ int) error { return s.take(rest, true) })
	}
	hasList := s.readsListInPieces(s.size)
	if s.need == needsAll && hasList && !s.triedConditions {
		return s.tryConditions(sources, s.size, func(p piece) error { return s.take(p, false) }, s.next)
	}
	if hasList {
		sources = slices.Insert(sources, 0, s.list)
	}
	return s.level.readBest(s.run, sources, s.after, s.size, func(p piece, index int) error {
		if !hasList && !p.isLast() {
			return s.loadList(s.next)
		}
		isFromList := hasList && index == 0
		if n := s.firstSize(); !isFromList && !s.usedCondition && s.need != needsAll && len(p.uids) > n {
			p, s.size = piece{p.uids[:n], p.uids[n-1]}, n // the size has grown because of graph nodes that the condition excludes
		}
		s.usedCondition = s.usedCondition || !isFromList
		return s.take(p, isFromList)
	})
}

// maxSearchedPiece is the size of the largest piece for which it pays to repeat the search of a range or of words.
const maxSearchedPiece = 1 << 14

// readsListInPieces reports whether to read a further piece of n graph nodes from the list, instead of all the rest. Most functions repeat
// their search for each piece.
func (s *selection) readsListInPieces(n int) bool {
	if len(s.list.tasks) == 0 || s.list.tasks[0].Kind == task.Edges {
		return true
	}
	name := s.list.tasks[0].Func.Name
	return name == task.Has || name == task.Eq || s.need != needsAll && n <= maxSearchedPiece && (searchesWords(name) || isRange(name))
}

// tryConditions passes the graph nodes of a condition to found, if they are fewer than n. This saves a large piece of the list.
func (s *selection) tryConditions(sources []nodeSource, n int, found func(piece) error, notFound func() error) error {
	s.triedConditions = true
	return s.level.readBest(s.run, sources, s.after, n, func(p piece, _ int) error {
		if p.isLast() {
			return found(p)
		}
		return notFound()
	})
}

// loadList reads the rest of the list into memory.
func (s *selection) loadList(continuation func() error) error {
	return s.level.readBest(s.run, []nodeSource{s.list}, s.after, 0, func(rest piece, _ int) error {
		s.list = nodeSource{uids: rest.uids}
		if err := s.run.reserveMemory(task.TargetBytes * len(rest.uids)); err != nil {
			return err
		}
		return continuation()
	})
}

// keepPassing calls continuation with the candidates that satisfy the filter of the level, and with cascades remain after its @cascade.
func (l *level) keepPassing(r *execution, cands []graph.UID, cascades bool, continuation func([]graph.UID) error) error {
	next := continuation
	if cascades {
		next = func(passed []graph.UID) error { return l.keepComplete(r, passed, continuation) }
	}
	if l.Filter == nil || len(cands) == 0 {
		return next(cands)
	}
	return l.filterStages(r, l.Filter, cands, next)
}
