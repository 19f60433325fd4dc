package adapter

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"time"

	"dragg/graph"
)

// A change that is set aside still conflicts with the writes of the database, column by column. If the database wins, the change gives up
// the column, so that a retry does not overwrite it. Otherwise the graph keeps its value.

// resolveRefused returns the part of a change of the database that wins against the refused changes of its row. at is its time.
func (re *receiver) resolveRefused(ctx context.Context, r *Row, at time.Time) (*Row, error) {
	if r.OldKey != nil && re.inDatabase.touches(r) {
		re.aside.reopen(r.oldID())
	}
	if len(re.aside.held) == 0 || r.Op != Update && r.Op != Insert {
		return r, nil
	}
	t := re.mapping.Tables[r.Table]
	for _, refused := range re.aside.ofDatabaseRow(t, r.oldID()) {
		c := refused.Change
		var overwritten, kept []string
		for _, name := range c.columns(re.targets) {
			_, ok := r.Values[name]
			if !ok || !t.isMapped[name] || !r.hasChanged(name) || slices.Contains(t.table.Key, name) {
				continue
			}
			wins, err := re.winsAgainstRefused(ctx, r, name, at, refused)
			if err != nil {
				return nil, err
			}
			if wins {
				overwritten = append(overwritten, name)
				re.aside.unsaved[refused] = true
			} else {
				kept = append(kept, name)
			}
		}
		c.dropColumns(t, re.targets, func(name string) bool { return slices.Contains(overwritten, name) })
		r = r.without(kept)
	}
	re.trackRefused(r)
	re.aside.rekey(r)
	return r, nil
}

// trackRefused gives the refused changes of a row the values that the row now has in the database.
func (re *receiver) trackRefused(r *Row) {
	a, t := re.aside, re.mapping.Tables[r.Table]
	if len(a.held) == 0 || r.Op != Update && r.Op != Insert {
		return
	}
	for _, refused := range a.ofDatabaseRow(t, r.oldID()) {
		before := maps.Clone(refused.Change.Former)
		refused.Change.noteStored(t, re.targets, r)
		if !maps.Equal(before, refused.Change.Former) {
			a.unsaved[refused] = true
		}
	}
}

// reopen sets a change aside again that the database has only seemed to accept, because its row had just given up the key id.
func (a *asideRows) reopen(id rowID) {
	for node, r := range a.accepted {
		if node.To == 0 && !r.IsDeletion && !r.Change.IsNew && a.byDatabase[node] == nil && slices.Equal(r.Rows, []rowID{id}) {
			delete(a.accepted, node)
			a.insert(r)
			a.unsaved[r] = true
		}
	}
}

// rekey moves the refused changes of a row to the key that a client of the database has given it. Another row may take the old key.
func (a *asideRows) rekey(by *Row) {
	for _, r := range a.held[by.oldID()] {
		if by.OldKey == nil || r.OldKey != "" {
			continue
		}
		a.remove(r)
		r.Key, r.Rows = by.id().key, []rowID{by.id()}
		if r.Change.OldKey != nil {
			r.Change.OldKey = new(r.Key)
		}
		a.insert(r)
		a.unsaved[r] = true
	}
}

// losesAgainstRefused reports whether a change deletes a row of a join table, and is older than a refused change of that row.
func (re *receiver) losesAgainstRefused(r *Row, at time.Time) bool {
	return r.Op == Delete && slices.ContainsFunc(re.aside.held[r.id()], func(refused *refusal) bool {
		c := refused.Change
		return c.To != 0 && !refused.IsDeletion && !re.isConfirmed(c.Time) && !at.After(c.Time)
	})
}

// isConfirmed reports whether the log of the database has passed a write of the graph. All further changes are later, whatever the clocks
// say.
func (re *receiver) isConfirmed(written time.Time) bool {
	return !timestampOf(re.state.echoed).Time().Before(written)
}

// winsAgainstRefused reports whether a column of a change of the database replaces the value of a refused change.
func (re *receiver) winsAgainstRefused(ctx context.Context, r *Row, column string, at time.Time, refused *refusal) (wins bool, err error) {
	t, c := re.mapping.Tables[r.Table], refused.Change
	inGraph := Write{Time: cmp.Or(c.Times[column], c.Time)}
	switch {
	case r.Op == Insert && t.Edge == "":
		return true, nil
	case lacksChanged(*r) && c.Former[column].Digest == t.column(column).digest(r.Values[column]): // the column has not changed
		return false, nil
	case re.isConfirmed(inGraph.Time):
		return true, nil
	}
	if _, needsValue := re.cfg.Database.(Resolver); needsValue {
		id := rowID{refused.Table, refused.Key}
		states, err := re.stateStore.formerRows(ctx, re.state.sent, []rowID{id})
		if states[id] == nil {
			return true, err
		}
		inGraph.Value = t.values(states[id], c)[column]
	}
	conflict := &Conflict{Table: r.Table, Key: r.Key, Column: column, Database: Write{r.Values[column], at}, Graph: inGraph}
	err = re.stateStore.retry(ctx, func() (err error) {
		wins, err = re.databaseWins(ctx, conflict)
		return err
	})
	return wins, err
}

// restoreRefused gives the columns that were refused earlier the values that the adapter has last written to the graph. If a refused
// value has won a conflict, the adapter has overwritten it and then written it again, and the row may come from a snapshot in between.
func (se *sender) restoreRefused(r *outRow) {
	se.mapping.changedCells(&r.Row, false, func(c cell) {
		own, ok := se.inGraph.cells[c]
		if ok && !cmp.Or(r.Earlier[c.column], r.time).After(se.state.sent.Time()) {
			r.Values[c.column] = own.Value
		}
	})
}

// ofDatabaseRow returns the refused changes of the row that has a key in the database. The graph may know it, or its ends, by a new key
// that the database has refused.
func (a *asideRows) ofDatabaseRow(t *TableMapping, id rowID) []*refusal {
	out := slices.DeleteFunc(slices.Clone(a.held[id]), func(r *refusal) bool { return r.Rows[0] != id })
	if t.Edge == "" {
		return out
	}
	keyInGraph := func(end rowID) string {
		if i := slices.IndexFunc(a.held[end], func(r *refusal) bool { return r.Rows[0] == end }); i >= 0 {
			return a.held[end][i].Key
		}
		return end.key
	}
	ends := t.endpoints(id.key)
	if row := t.joinRow(keyInGraph(ends[0]), keyInGraph(ends[1])); row.id() != id {
		out = append(out, a.held[row.id()]...)
	}
	return out
}

// digest returns a short text that is equal for values that are equal in the graph.
func (c *Column) digest(v Value) string {
	v, _ = c.storable(v) // the graph lacks the rest
	var texts []string
	if c.List {
		texts = v.List
	} else if !v.Null {
		texts = []string{v.Text}
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", c.normalSet(texts)))
	return fmt.Sprintf("%x", sum[:16])
}

// formerValue describes the value that the database has instead of a refused one.
type formerValue struct {
	Digest string `json:"digest"`
	// Until is the last timestamp at which the graph surely did not have the refused value.
	Until graph.Timestamp `json:"until,omitempty"`
}

func (c *graphChange) setFormer(column string, v formerValue) {
	if c.Former == nil {
		c.Former = map[string]formerValue{}
	}
	c.Former[column] = v
}

// noteStored takes the former values from a row as the database has stored it.
func (c *graphChange) noteStored(t *TableMapping, targets map[string]target, r *Row) {
	for _, name := range c.columns(targets) {
		if v, ok := r.Values[name]; ok && t.isMapped[name] {
			c.setFormer(name, formerValue{Digest: t.column(name).digest(v)})
		}
	}
}

// formerOf reports whether the state of a row at a timestamp has a refused value in a column. If so, it also returns the digest of the
// value in the database, or "" if that is unknown.
func (a *asideRows) formerOf(targets map[string]target, id nodeID, column string, at graph.Timestamp) (digest string, isRefused bool) {
	for _, r := range []*refusal{a.accepted[id], a.byDatabase[id]} {
		if r != nil && slices.Contains(r.Change.columns(targets), column) {
			v := r.Change.Former[column]
			return v.Digest, at > v.Until
		}
	}
	return "", false
}

// forgetAccepted removes the accepted changes that the log of the database has returned.
func (a *asideRows) forgetAccepted(inDatabase *ownWrites) {
	maps.DeleteFunc(a.accepted, func(_ nodeID, r *refusal) bool {
		return !slices.ContainsFunc(r.Rows, func(id rowID) bool { return inDatabase.rows[id].mark != "" })
	})
}

// noteFormerValues notes the values that refused updates have replaced in the graph. Otherwise changedAmong could not recognize a later
// write of the database to such a column, and a retry would overwrite it.
func (dw *databaseWriter) noteFormerValues(ctx context.Context, rows []*outRow) error {
	refused := map[rowID]*outRow{}
	for _, r := range rows {
		// A retry has no new values.
		if r.problem != nil && r.Changed != nil && r.change != nil && r.whole == nil && !dw.aside.contains(r) {
			refused[r.oldID()] = r
		}
	}
	if dw.scanner == nil || len(refused) == 0 {
		return nil
	}
	states, err := dw.stateStore.formerRows(ctx, dw.state.sent, slices.Collect(maps.Keys(refused)))
	for id, r := range refused {
		if states[id] == nil {
			continue
		}
		t, earlier := dw.mapping.Tables[id.table], dw.aside.changeOf(r.change.nodeID)
		r.change.dropColumns(t, dw.targets, func(name string) bool { return !r.hasChanged(name) }) // they have lost a conflict
		for name, v := range t.values(states[id], &graphChange{}) {
			if own, ok := dw.inGraph.cells[cell{id, name}]; ok { // the adapter has copied it after that snapshot
				v = own.Value
			}
			if r.hasChanged(name) && (earlier == nil || !slices.Contains(earlier.columns(dw.targets), name)) {
				r.change.setFormer(name, formerValue{t.column(name).digest(v), dw.state.sent})
			}
		}
	}
	return err
}
