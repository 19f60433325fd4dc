package adapter

import (
	"maps"
	"slices"
	"time"
)

// answers contains the transactions that the adapter has sent to the database, until the database reports what it has made of them.
type answers struct {
	open []openTransaction // the oldest first
	// contested contains the rows that both sides have changed concurrently, with the mark of the adapter's last write.
	contested map[rowID]string
	early     map[rowID]earlyWrite // the rows in open whose tables have no transactions
}

type openTransaction struct {
	mark string
	rows []*outRow
}

type earlyWrite struct {
	since time.Time // start of the first open write
	mark  string    // of the last one
}

// add adds a transaction. began is the time before the adapter has sent it, or zero if that is unknown.
func (a *answers) add(m *Mapping, t openTransaction, began time.Time) {
	a.open = append(a.open, t)
	for _, r := range t.rows {
		if !m.Tables[r.Table].table.NoTransactions {
			continue
		}
		w, ok := a.early[r.id()]
		if w.mark = t.mark; !ok {
			w.since = began.Truncate(time.Second) // a log may have only whole seconds
		}
		a.early[r.id()] = w
	}
}

// timeOf returns the time at which a client has made a change that was committed at a time. It is zero if the change counts as a write of
// the adapter, which must not win against a later write of the graph.
func (a *answers) timeOf(r *Row, committed time.Time) time.Time {
	if len(a.early) > 0 {
		if w, ok := a.early[r.id()]; ok && !committed.Before(w.since) {
			return time.Time{}
		}
	}
	return committed
}

// take removes a transaction and the older ones, and returns its rows.
func (a *answers) take(mark string) (rows []*outRow) {
	if i := slices.IndexFunc(a.open, func(t openTransaction) bool { return t.mark == mark }); i >= 0 {
		rows = a.open[i].rows
		for _, t := range a.open[:i+1] {
			maps.DeleteFunc(a.early, func(_ rowID, w earlyWrite) bool { return w.mark == t.mark })
		}
		clear(a.open[:i+1])
		a.open = a.open[i+1:]
	}
	return rows
}

// receiveOwn handles a transaction that this adapter wrote. If the stored rows differ from those that it sent, for example because of
// a trigger, it adds the differences to the batch.
func (re *receiver) receiveOwn(w *batch, t *Transaction) {
	sent := re.answers.take(t.Applied)
	re.inDatabase.seen(t.Applied)
	if !isOlder(t.Applied, re.state.echoed) { // a restored dump contains an old mark
		re.state.echoed = t.Applied
	}
	re.toCompare.reach(t.Applied)
	answered := map[*outRow]bool{}
	rows := joinMoves(sent, t.Rows)
	keys := keysChangedBy(sent)
	for i, s := range match(sent, rows) {
		r := &rows[i]
		re.trackRefused(r)
		if s == nil {
			re.aside.supersede(r)
			if rest := keys.withoutCascade(re.mapping.Tables[r.Table], r); rest != r && re.scanner != nil {
				re.toCompare.add(r.oldID(), r.id())
				r = rest
			}
		} else {
			answered[s] = true
			_, isContested := re.answers.contested[r.id()]
			r = re.mapping.Tables[r.Table].news(s, r, isContested || s.isContested)
		}
		if r != nil && r.Op != Delete && r.OldKey == nil && len(re.aside.held[r.id()]) > 0 { // the graph keeps the refused values
			re.toCompare.add(r.id())
			continue
		}
		if r != nil && re.inDatabase.touches(r) { // a later write of the adapter has replaced parts of it
			if re.inDatabase.rows[r.id()].existence != "" && r.OldKey == nil {
				re.contest(r.id())
				continue
			}
			r, _, _ = re.inDatabase.unknown(re.mapping, r, func(string, Write) (bool, error) { return false, nil })
		}
		if r != nil {
			w.add(re.graphWriter, r, time.Time{})
		}
	}
	for _, s := range sent {
		if !answered[s] { // a trigger or a rule has discarded it, the row is missing, or nothing has changed
			re.toCompare.add(s.id(), s.oldID(), rowID{s.Table, keyText(s.graphKey)})
		}
		re.toCompare.compareActions(re.mapping.Tables[s.Table], s.Op == Delete, s.OldKey != nil)
		if (s.Op == Delete || s.OldKey != nil) && s.change != nil && s.change.To == 0 {
			re.toCompare.recordDeletion(re.mapping.Tables[s.Table], s.oldID(), s.change.Node)
		}
	}
	maps.DeleteFunc(re.answers.contested, func(_ rowID, mark string) bool { return mark == t.Applied })
}

// changedKeys contains the keys that nodes have given up, also by their deletion, and the keys that they have taken instead.
type changedKeys struct{ freed, taken map[rowID]bool }

func keysChangedBy(sent []*outRow) changedKeys {
	k := changedKeys{map[rowID]bool{}, map[rowID]bool{}}
	for _, s := range sent {
		if s.Op == Delete {
			k.freed[s.id()] = true
		} else if s.OldKey != nil {
			k.freed[s.oldID()], k.taken[s.id()] = true, true
		}
	}
	return k
}

// withoutCascade returns the part of a change that foreign keys cannot have made because of these keys, or nil. The adapter compares the
// other part instead of copying it. Edges follow their nodes anyway, and by now the keys may name other nodes, whose edges a copy would
// replace.
func (k changedKeys) withoutCascade(t *TableMapping, r *Row) *Row {
	switch {
	case len(k.freed) == 0:
	case t.Edge != "" && (r.Op == Delete || r.OldKey != nil):
		if ends := t.endpoints(r.oldID().key); k.freed[ends[0]] || k.freed[ends[1]] {
			return nil
		}
	case r.Op == Update && r.OldKey == nil:
		t.references(r.Values, func(to rowID, columns []string) {
			if k.taken[to] {
				r = r.without(columns)
			}
		})
	}
	return r
}

// joinMoves returns the rows of a transaction of Apply with one update for each new key that the database reports as a deletion and an
// insertion, as for a row that moves to another partition. The node of such a row must remain.
func joinMoves(sent []*outRow, rows []Row) []Row {
	moved, others := map[rowID]*outRow{}, map[rowID]bool{}
	for _, s := range sent {
		if s.OldKey != nil {
			moved[s.oldID()] = s
		}
	}
	if len(moved) == 0 {
		return rows
	}
	for _, s := range sent {
		if others[s.id()] = true; s.Op == Delete {
			delete(moved, s.id())
		}
	}
	out := make([]Row, 0, len(rows))
	for i := 0; i < len(rows); i++ {
		r := rows[i]
		if s := moved[r.id()]; s != nil && r.Op == Delete && i+1 < len(rows) {
			if next := rows[i+1]; next.Op == Insert && next.Table == r.Table && (next.id() == s.id() || !others[next.id()]) {
				next.Op, next.OldKey = Update, r.Key
				r, i = next, i+1
			}
		}
		out = append(out, r)
	}
	return out
}

// match returns, for each row in a transaction of Apply, the sent row that has caused it, or nil. The database may have changed a key, for
// example to lower case.
func match(sent []*outRow, rows []Row) []*outRow {
	type change struct {
		rowID
		isDeletion bool
	}
	open, renamed := map[change]*outRow{}, map[rowID]*outRow{}
	for _, s := range slices.Backward(sent) {
		open[change{s.id(), s.Op == Delete}] = s
		if s.OldKey != nil {
			renamed[s.oldID()] = s
		}
	}
	out, inserted := make([]*outRow, len(rows)), map[string][]int{}
	for i := range rows {
		r := &rows[i]
		c := change{r.id(), r.Op == Delete}
		if s := renamed[r.oldID()]; open[c] == nil && r.OldKey != nil && s != nil {
			c.rowID = s.id()
		}
		if r.Op != Truncate {
			out[i] = open[c]
			delete(open, c)
		}
		if out[i] == nil && r.Op == Insert {
			inserted[r.Table] = append(inserted[r.Table], i)
		}
	}
	missing := map[string][]*outRow{}
	for _, s := range sent {
		if s.Op == Insert && open[change{s.id(), false}] == s {
			missing[s.Table] = append(missing[s.Table], s)
		}
	}
	for table, list := range missing {
		if len(list) == len(inserted[table]) {
			for n, i := range inserted[table] {
				out[i] = list[n]
			}
		}
	}
	return out
}

// news returns the change that makes a sent row equal to the stored row r, or nil if they are equal. If the row is contested, the graph may
// no longer have what it has sent.
func (t *TableMapping) news(sent *outRow, r *Row, isContested bool) *Row {
	if r.Op == Delete {
		if isContested {
			return r
		}
		return nil
	}
	out := *r
	if out.OldKey = nil; !slices.Equal(sent.graphKey, r.Key) {
		out.OldKey = sent.graphKey
	}
	if isContested {
		if out.Changed = nil; sent.Op == Insert {
			out.Op = Insert
		}
		if t.Edge != "" && sent.Changed != nil { // the row is not new, so its columns still conflict one by one
			out.Changed = slices.Sorted(maps.Keys(r.Values))
		}
		return &out
	}
	var changed []string
	for name, v := range r.Values {
		known, ok := sent.Values[name]
		isOther := ok && !t.column(name).same(known, v)
		if !sent.hasChanged(name) && r.Changed != nil { // a trigger may have changed it
			isOther = r.hasChanged(name)
		}
		if t.isMapped[name] && (isOther || !ok && r.hasChanged(name)) {
			changed = append(changed, name)
		}
	}
	if len(changed) == 0 && out.OldKey == nil {
		return nil
	}
	out.Op = Update
	return new(out.only(changed))
}
