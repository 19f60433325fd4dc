package query

import (
	"slices"

	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// orderedSelection is a selection that takes its pieces from the index of the first sort key.
//
// A token of a lossy index, such as a year, has many graph nodes. If the runner returns a prefix of the index, the selection first
// intersects it with the list, and reads only the values of the rest. Otherwise it reads all values, to find the piece.
type orderedSelection struct {
	*selection
	// search finds the graph nodes that have a value for this key, or those whose value is in a range that the level requires.
	search task.Task
	// equal finds the graph nodes with the value of the cursor, if search omits them; otherwise nil.
	equal *task.Task
	// isList reports that search is the function of the list. hasAll reports that it finds all graph nodes that can pass.
	isList, hasAll bool
	tested         []graph.UID
	// minPrefix is the minimum length of the next prefix.
	minPrefix int
	// values has the values of the graph nodes in keyed. A token of a lossy index may have enough of them for several pieces.
	values sortKey
	keyed  []graph.UID
}

// startInOrder starts a selection whose goal is ordered.
func (s *selection) startInOrder() error {
	if cursor := s.level.Cursor(); cursor != nil && cursor.Values[0] == nil {
		return s.selectWithoutValue()
	}
	o := s.newOrdered()
	o.skipToCursor(len(s.order) == 1 && (!o.acceptsPrefix() || !s.order[0].HasLossyIndex(s.run.plan.Schema)))
	return o.next()
}

func (s *selection) newOrdered() *orderedSelection {
	key := s.order[0]
	o := &orderedSelection{selection: s}
	o.search = task.Task{Kind: task.Match, Root: true, Predicate: key.Pred, Reverse: key.Reverse, Func: task.Func{Name: task.Has}}
	s.size = max(firstPiece, pieceMargin*s.need)
	if key.IsCount {
		s.size = 2 * s.need     // the lists with the largest counts are long
		o.search.Page.First = 1 // only a prefix is useful
		return o
	}
	if len(s.list.tasks) > 0 && s.list.tasks[0].Root && key.IsBoundedBy(s.level.block.Fn) {
		o.search, o.isList, o.hasAll = s.list.tasks[0], true, true
	}
	if fn := key.BoundIn(s.level.Filter); fn != nil && o.search.Func.Name == task.Has {
		if t, ok := s.run.searchTask(fn); ok {
			o.search, o.hasAll = t, true // it remains within a list of has(...)
		}
	}
	return o
}

// acceptsPrefix reports whether the selection can use a prefix of the index. For values, intersecting it with the list must be cheaper than
// reading them.
func (o *orderedSelection) acceptsPrefix() bool {
	switch {
	case o.isList || o.equal != nil:
		return false
	case o.order[0].IsCount || len(o.list.tasks) == 0 || o.list.tasks[0].Kind == task.Edges:
		return true
	}
	name := o.list.tasks[0].Func.Name
	return name == task.Eq || searchesWords(name)
}

// searchFor returns the task for the first n graph nodes in the order.
func (o *orderedSelection) searchFor(n int) task.Task {
	t := o.search
	t.TopN = task.TopN{N: n, Desc: o.order[0].Desc, ByUID: len(o.order) == 1, AsPrefix: o.acceptsPrefix()}
	return t
}

// next tests the first graph nodes in the order of the level, as many as the size of a piece.
func (o *orderedSelection) next() error {
	tasks := []task.Task{o.searchFor(max(o.size, o.minPrefix))}
	if o.equal != nil {
		tasks = append(tasks, o.equalTask())
	}
	return o.run.rounds.enqueue(o.level, tasks, func(_ *level, res []task.Result) error {
		switch t := &tasks[0]; {
		case res[0].IsPrefixFor(t):
			o.run.discard(res...)
			return o.takePrefix(&res[0], res[0].Set.Len() < t.TopN.N)
		case o.order[0].IsCount:
			return o.testAll()
		}
		found := res[0].Set.Slice()
		if o.equal != nil {
			found = merge(found, res[1].Set.Slice())
		}
		isLast := len(found) < o.size
		if isLast && o.hasAll {
			return o.test(above(found, o.after), o.isList, false, o.done)
		}
		return o.keepFirst(found, func(first []graph.UID) error {
			return o.test(o.untested(first), o.isList, o.cascades, func(passed []graph.UID) error { return o.add(passed, isLast) })
		})
	})
}

// takePrefix tests the first graph nodes of the list that are in a prefix of the index. isWhole reports that this is the whole index.
func (o *orderedSelection) takePrefix(prefix *task.Result, isWhole bool) error {
	return o.level.keepMembersOf(o.run, &o.list, prefix.Set, func(members []graph.UID) error {
		return o.level.keepAfterCursor(o.run, above(members, o.after), func(members []graph.UID) error {
			if len(members) >= o.need && o.level.Filter == nil && !o.cascades {
				if len(members) <= firstPiece {
					return o.done(members)
				}
				o.size = o.need
				return o.keepFirst(members, o.done)
			}
			return o.keepFirst(members, func(first []graph.UID) error {
				return o.level.keepPassing(o.run, o.untested(first), o.cascades, func(passed []graph.UID) error {
					usesAll := len(first) == len(members)
					if !usesAll || isWhole || len(o.passed)+len(passed) >= o.need {
						return o.add(passed, isWhole && usesAll)
					}
					o.passed = merge(o.passed, passed)
					return o.extendPrefix(prefix)
				})
			})
		})
	})
}

const (
	maxPrefixGrowth = 64 // maximum ratio of a prefix to the previous one
	uidsPerRead     = 16 // uids of two lists that can be intersected in about the time that it takes to read one value
)

// costOfPrefix returns the time to read a prefix and intersect it with a list, as a number of values that could be read instead.
func costOfPrefix(prefix *task.Result) int { return prefix.Lists + prefix.Set.Len()/uidsPerRead }

// extendPrefix continues with a prefix that should have twice as many graph nodes that pass as the page needs, unless testing the whole
// list is cheaper.
func (o *orderedSelection) extendPrefix(prefix *task.Result) error {
	growth := min(2*o.need/(len(o.passed)+1), maxPrefixGrowth)
	o.minPrefix = growth * prefix.Set.Len()
	if cost := growth * costOfPrefix(prefix); cost > max(o.size, firstWholePiece) {
		o.size = cost
		return o.tryWhole()
	}
	return o.next()
}

// untested returns those of the first graph nodes in the order that the previous piece did not have.
func (o *orderedSelection) untested(first []graph.UID) []graph.UID {
	fresh := uidset.Difference(nil, above(first, o.after), o.tested)
	o.tested = first
	return fresh
}

// add records the graph nodes of a piece that have passed, and continues unless the page is full. isLast reports that the index has no
// further ones.
func (o *orderedSelection) add(passed []graph.UID, isLast bool) error {
	switch o.passed = merge(o.passed, passed); {
	case len(o.passed) >= o.need, isLast && o.hasAll:
		return o.done(o.passed)
	case isLast: // the page continues with graph nodes without a value
		return o.testAll()
	}
	o.size *= piecesGrow
	return o.tryWhole()
}

// testAll tests all graph nodes of the list.
func (o *orderedSelection) testAll() error {
	return o.level.readBest(o.run, []nodeSource{o.list}, o.after, 0, func(all piece, _ int) error {
		return o.test(all.uids, true, false, o.done)
	})
}

// keepFirst returns the first graph nodes in the order, as many as the size of a piece. A runner may have returned more than its TopN, and
// others may be missing before them. Counts come only from a prefix, which has no such gaps.
func (o *orderedSelection) keepFirst(found []graph.UID, continuation func([]graph.UID) error) error {
	if len(found) <= o.size || o.order[0].IsCount {
		return continuation(found)
	}
	if !slices.Equal(found, o.keyed) {
		t := task.Task{Kind: task.Values, Predicate: o.order[0].Pred, Frontier: found}
		return o.run.rounds.enqueue(o.level, []task.Task{t}, func(_ *level, res []task.Result) error {
			o.values, o.keyed = newSortKey(o.order[0], &res[0], o.run.isCanceled), found
			return o.keepFirst(found, continuation)
		})
	}
	sorted := topRows(len(found), []sortKey{o.values}, o.size, o.run.isCanceled)[:o.size]
	first := make([]graph.UID, len(sorted))
	for i, x := range sorted {
		first[i] = found[x.row]
	}
	last := int(sorted[o.size-1].row)
	if len(o.order) > 1 { // the further keys decide among equal values
		for i := last + 1; i < len(found); i++ {
			if o.values.compare(i, last) == 0 {
				first = append(first, found[i])
			}
		}
	}
	return finishOrder(&o.run.limiter, func() error { return continuation(sortedSet(first)) })
}

// wholeRatio is the ratio of the size of a source that is tested as a whole to that of the next piece in the order of an index. Graph nodes
// in the order of their uids are cheaper to read.
const wholeRatio = 4

// tryWhole tests all graph nodes of the list or of a condition if they are few. Otherwise it continues in the order of the index.
func (o *orderedSelection) tryWhole() error {
	sources, hasList := o.run.conditionSources(o.level.Filter), !o.isList && o.readsListInPieces(wholeRatio*o.size)
	if hasList && !o.triedConditions {
		return o.tryConditions(sources, wholeRatio*o.size, func(p piece) error { return o.test(p.uids, false, false, o.done) }, o.tryWhole)
	}
	if hasList {
		sources = slices.Insert(sources, 0, o.list)
	}
	return o.level.readBest(o.run, sources, o.after, wholeRatio*o.size, func(p piece, index int) error {
		switch {
		case p.isLast():
			return o.test(p.uids, hasList && index == 0, false, o.done)
		case !hasList && !o.isList:
			return o.loadList(o.tryWhole)
		}
		return o.next()
	})
}
