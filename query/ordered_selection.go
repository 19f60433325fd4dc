package query

import (
	"slices"

	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// orderedSelection is a selection that takes its pieces from the index of the first sort key.
type orderedSelection struct {
	*selection
	// search finds the graph nodes that have a value for this key, or those whose value is in a range that the level requires.
	search task.Task
	// equal finds the graph nodes with the value of the cursor, if search omits them; otherwise nil.
	equal *task.Task
	// isList reports that search is the function of the list. hasAll reports that it finds all graph nodes that can pass.
	isList, hasAll bool
	tested         []graph.UID
	// key has the values of the graph nodes in keyed. A token of a lossy index may have enough of them for several pieces.
	key   sortKey
	keyed []graph.UID
}

// startInOrder starts a selection whose goal is ordered.
func (s *selection) startInOrder() error {
	key := s.level.Order[0]
	o := &orderedSelection{selection: s, search: task.Task{Kind: task.Match, Root: true, Predicate: key.Pred, Func: task.Func{Name: task.Has}}}
	if len(s.list.tasks) > 0 && s.list.tasks[0].Root && key.IsBoundedBy(s.level.block.Fn) {
		o.search, o.isList, o.hasAll = s.list.tasks[0], true, true
	}
	if fn := key.BoundIn(s.level.Filter); fn != nil && o.search.Func.Name == task.Has {
		if t, ok := s.run.searchTask(fn); ok {
			o.search, o.hasAll = t, true // it remains within a list of has(...)
		}
	}
	s.size = max(firstPiece, pieceMargin*s.need)
	if s.level.Cursor() != nil {
		return o.startAtCursor()
	}
	return o.next()
}

// next tests the first graph nodes in the order of the level, as many as the size of a piece.
func (o *orderedSelection) next() error {
	t := o.search
	t.TopN = task.TopN{N: o.size, Desc: o.level.Order[0].Desc, ByUID: len(o.level.Order) == 1}
	tasks := []task.Task{t}
	if o.equal != nil {
		tasks = append(tasks, o.equalTask())
	}
	return o.run.rounds.enqueue(o.level, tasks, func(_ *level, res []task.Result) error {
		found := res[0].Set.Slice()
		if o.equal != nil {
			found = merge(found, res[1].Set.Slice())
		}
		isLast := len(found) < o.size
		if isLast && o.hasAll {
			return o.test(above(found, o.after), o.isList, false, o.done)
		}
		return o.keepFirst(found, func(first []graph.UID) error {
			fresh := uidset.Difference(nil, above(first, o.after), o.tested)
			o.tested = first
			return o.test(fresh, o.isList, o.cascades, func(passed []graph.UID) error {
				if o.passed = merge(o.passed, passed); len(o.passed) >= o.need {
					return o.done(o.passed)
				}
				if isLast { // the page continues with graph nodes without a value
					return o.level.readBest(o.run, []nodeSource{o.list}, o.after, 0, func(all piece, _ int) error {
						return o.test(all.uids, true, false, o.done)
					})
				}
				o.size *= piecesGrow
				return o.tryWhole()
			})
		})
	})
}

// keepFirst removes the graph nodes that a runner has returned beyond its TopN, because others may be missing before them.
func (o *orderedSelection) keepFirst(found []graph.UID, continuation func([]graph.UID) error) error {
	if len(found) <= o.size {
		return continuation(found)
	}
	if !slices.Equal(found, o.keyed) {
		t := task.Task{Kind: task.Values, Predicate: o.level.Order[0].Pred, Frontier: found}
		return o.run.rounds.enqueue(o.level, []task.Task{t}, func(l *level, res []task.Result) error {
			o.key, o.keyed = newSortKey(l.Order[0], &res[0], o.run.isCanceled), found
			return o.keepFirst(found, continuation)
		})
	}
	sorted := topRows(len(found), []sortKey{o.key}, o.size, o.run.isCanceled)[:o.size]
	first := make([]graph.UID, len(sorted))
	for i, x := range sorted {
		first[i] = found[x.row]
	}
	if last := int(sorted[o.size-1].row); len(o.level.Order) > 1 { // the further keys decide among equal values
		for i := last + 1; i < len(found); i++ {
			if o.key.compare(i, last) == 0 {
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
