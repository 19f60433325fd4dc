package adapter

import (
	"slices"

	"dragg/graph"
)

// ordered returns rows in an order that foreign keys permit. A row follows the new rows to which it refers, and the row whose key it
// takes. A deletion follows the changes that remove references to its row. Apart from that, insertions come first, and deletions last.
func (m *Mapping) ordered(rows []*outRow) []*outRow {
	created, freed, leavers := map[rowID]*outRow{}, map[rowID]*outRow{}, map[graph.UID][]*outRow{}
	for _, r := range rows {
		if r.Op == Insert || r.OldKey != nil {
			created[r.id()] = r
		}
		if r.Op == Delete || r.OldKey != nil {
			freed[r.oldID()] = r
		}
		left := r.change.Leaves
		if r.change.To != 0 && r.Op == Delete {
			left = []graph.UID{r.change.Node, r.change.To}
		}
		for _, uid := range left {
			leavers[uid] = append(leavers[uid], r)
		}
	}
	out, done := make([]*outRow, 0, len(rows)), map[*outRow]bool{}
	var visit func(r *outRow)
	visit = func(r *outRow) {
		if r == nil || done[r] {
			return
		}
		done[r] = true
		switch {
		case r.Op != Delete:
			if created[r.id()] == r {
				visit(freed[r.id()])
			}
			m.Tables[r.Table].references(r.Values, func(id rowID, _ []string) { visit(created[id]) })
		case r.change.To == 0:
			if next := created[r.id()]; next != nil && next.Op == Insert && slices.ContainsFunc(leavers[r.change.Node], isKept) {
				next.isContested, next.replaces = true, r.change.Node // edges now lead to the other node, so the row stays
				return
			}
			for _, other := range leavers[r.change.Node] {
				visit(other)
			}
		}
		out = append(out, r)
	}
	rank := map[string]int{}
	for i, name := range m.names() {
		rank[name] = i
	}
	slices.SortStableFunc(rows, func(a, b *outRow) int {
		switch {
		case a.Op != b.Op:
			return int(a.Op - b.Op)
		case a.Op == Delete:
			return rank[b.Table] - rank[a.Table]
		}
		return rank[a.Table] - rank[b.Table]
	})
	for _, r := range rows {
		visit(r)
	}
	return out
}

func isKept(r *outRow) bool { return r.Op != Delete }

// needs reports whether a deletion must wait for another change, which removes a reference to the deleted row. Otherwise, a foreign key
// could delete a row that the graph has kept.
func (r *outRow) needs(other *graphChange) bool {
	return r.Op == Delete && r.change != nil && r.change.To == 0 && other != nil && !other.IsRemoved &&
		other.nodeID != r.change.nodeID && slices.Contains(other.Leaves, r.change.Node)
}

// postpone moves a refused row behind the others, which may remove the cause. It returns false if that cannot help.
func (m *Mapping) postpone(rows []*outRow, i int) ([]*outRow, bool) {
	r, later := rows[i], rows[i+1:]
	takesKey := func(o *outRow) bool { return o.id() == r.oldID() && o.whole == nil }
	if r.moves++; len(later) == 0 || r.moves > 3 || slices.ContainsFunc(later, takesKey) {
		return rows, false
	}
	out := slices.Clone(rows[:i])
	if columns := m.forwardReferences(r, later); len(columns) > 0 && r.moves == 1 { // new rows that refer to each other
		first, second := *r, *r
		first.Values = map[string]Value{}
		for name, v := range r.Values {
			if first.Values[name] = v; slices.Contains(columns, name) {
				first.Values[name] = Value{Null: true}
			}
		}
		first.isContested, first.whole = true, r
		second.Row = r.only(columns)
		second.Op, second.moves, second.whole = Update, 1, r
		return slices.Concat(out, []*outRow{&first}, later, []*outRow{&second}), true
	}
	if r.whole != nil && r.Op == Insert { // the columns may not be null
		later = slices.DeleteFunc(slices.Clone(later), func(o *outRow) bool { return o.whole == r.whole })
		r = r.whole
	}
	var waiting []*outRow
	for _, other := range later {
		if other.needs(r.change) {
			waiting = append(waiting, other)
		} else {
			out = append(out, other)
		}
	}
	return append(append(out, r), waiting...), true
}

// forwardReferences returns the columns with which a new row refers to later new rows.
func (m *Mapping) forwardReferences(r *outRow, later []*outRow) (out []string) {
	t := m.Tables[r.Table]
	if r.Op != Insert || t.Edge != "" {
		return nil
	}
	t.references(r.Values, func(id rowID, columns []string) {
		if slices.ContainsFunc(later, func(o *outRow) bool { return o.Op == Insert && o.id() == id }) {
			out = append(out, columns...)
		}
	})
	return slices.DeleteFunc(out, func(name string) bool { return slices.Contains(t.table.Key, name) })
}
