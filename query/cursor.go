package query

import (
	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/plan"
	"dragg/query/task"
)

// readSortValues calls continuation with a column for each sort key of l, which has the values of uids. The tasks count for reader.
func (l *level) readSortValues(r *execution, reader *level, uids []graph.UID, continuation func([]valueColumn) error) error {
	if len(l.Order) > 0 && l.Order[0].VarName != "" {
		return continuation([]valueColumn{r.variable(l.Order[0].VarName).column(uids)})
	}
	tasks := make([]task.Task, len(l.Order))
	for i, k := range l.Order {
		tasks[i] = task.Task{Kind: task.Values, Predicate: k.Pred, Langs: k.Langs, Frontier: uids}
	}
	return r.rounds.enqueue(reader, tasks, func(_ *level, res []task.Result) error {
		columns := make([]valueColumn, len(res))
		for i := range res {
			columns[i] = firstValues(&res[i])
		}
		r.discard(res...)
		return continuation(columns)
	})
}

// fetchCursors computes the field cursor() for the graph nodes of its parent.
func (r *execution) fetchCursors(c *level, src []graph.UID) error {
	return c.parent.readSortValues(r, c, src, func(columns []valueColumn) error {
		c.fetched = true
		c.values = values{offsets: ascending(len(src) + 1), values: make([]types.Value, len(src))}
		order := c.parent.OrderChecksum()
		for row, u := range src {
			cursor := plan.Cursor{UID: u, Values: make([]*types.Value, len(columns))}
			for i := range columns {
				if v, ok := columns[i].at(row); ok {
					cursor.Values[i] = &v
				}
			}
			text := cursor.Text(order)
			if err := r.reserveMemory(task.ValueBytes + len(text)); err != nil {
				return err
			}
			c.values.values[row] = types.OfString(text)
		}
		return nil
	})
}

// keepAfterCursor calls continuation with the candidates that come after the cursor in the order of the level.
func (l *level) keepAfterCursor(r *execution, cands []graph.UID, continuation func([]graph.UID) error) error {
	if l.Cursor() == nil || len(cands) == 0 {
		return continuation(cands)
	}
	return l.readSortValues(r, l, cands, func(columns []valueColumn) error {
		keys := make([]sortKey, len(columns))
		for i, k := range l.Order {
			keys[i] = sortKeyOf(k, columns[i].withLast(len(cands), l.Cursor().Values[i]), r.isCanceled)
		}
		var passed []graph.UID
		for row, u := range cands {
			order := 0
			for i := 0; i < len(keys) && order == 0; i++ {
				order = keys[i].compare(row, len(cands))
			}
			if order > 0 || order == 0 && u > l.Cursor().UID {
				passed = append(passed, u)
			}
		}
		return finishOrder(&r.limiter, func() error { return continuation(passed) })
	})
}

// withLast returns a copy of a column with n rows, and with a further row that contains last, unless that is nil.
func (c *valueColumn) withLast(n int, last *types.Value) valueColumn {
	out := valueColumn{values: make([]types.Value, n+1), exists: make([]bool, n+1)}
	for i := range n {
		out.values[i], out.exists[i] = c.at(i)
	}
	if last != nil {
		out.values[n], out.exists[n] = *last, true
	}
	return out
}

// skipToCursor makes the search skip the part of the index before the cursor, if there is one. It must have a value. With skipsEqual, it
// also skips the graph nodes with this value that come before it.
func (o *orderedSelection) skipToCursor(skipsEqual bool) {
	cursor, key := o.level.Cursor(), o.order[0]
	if cursor == nil {
		return
	}
	start := cursor.Values[0].Text()
	if v, err := types.Parse(start, cursor.Values[0].Type()); err != nil || !types.Equal(v, *cursor.Values[0]) {
		return // no argument of a function has this value, for example that of a time after the year 9999
	}
	end, hasEnd := endOfRange(o.search.Func, key.Desc)
	o.isList = o.isList && o.search.Func.Name == task.Has
	switch {
	case hasEnd && key.Desc:
		o.search.Func = task.Func{Name: task.Between, Args: []string{end, start}}
	case hasEnd:
		o.search.Func = task.Func{Name: task.Between, Args: []string{start, end}}
	case !skipsEqual:
		o.search.Func = task.Func{Name: rangeFrom(key.Desc, true), Args: []string{start}}
	default:
		// Graph nodes with the value of the cursor are in the order of their uids, so that those before it need not be read.
		equal := o.search
		equal.Func = task.Func{Name: task.Eq, Args: []string{start}}
		o.equal, o.search.Func = &equal, task.Func{Name: rangeFrom(key.Desc, false), Args: []string{start}}
	}
}

// selectWithoutValue selects a page among the graph nodes without a value for the first sort key, which come last.
func (s *selection) selectWithoutValue() error {
	s.isOrdered = false
	if len(s.level.Order) > 1 {
		s.need, s.cascades = needsAll, false
	} else {
		s.after = s.level.Cursor().UID
	}
	s.size = s.firstSize()
	return s.next()
}

// equalTask returns the task for the next graph nodes with the value of the cursor.
func (o *orderedSelection) equalTask() task.Task {
	t := *o.equal
	t.Page = dql.Page{After: o.level.Cursor().UID, First: o.size}
	return t
}

// rangeFrom returns the inequality that begins at its argument, in an ascending or descending order.
func rangeFrom(desc, isInclusive bool) task.FuncName {
	switch {
	case desc && isInclusive:
		return task.Le
	case desc:
		return task.Lt
	case isInclusive:
		return task.Ge
	}
	return task.Gt
}

// endOfRange returns the bound at which an ascending or descending order leaves the range of fn, if there is one.
func endOfRange(fn task.Func, desc bool) (bound string, ok bool) {
	switch {
	case fn.Name == task.Between && !desc:
		return fn.Args[1], true
	case fn.Name == task.Between, fn.Name == rangeFrom(!desc, true), fn.Name == rangeFrom(!desc, false):
		return fn.Args[0], true
	}
	return "", false
}
