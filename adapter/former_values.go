package adapter

import (
	"context"
	"errors"
	"maps"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// If a row has no image, the history of the graph tells which values the database had before an update:
//
//   - Usually, it had the values of the graph at the last transaction that the database has confirmed (state.echoed).
//   - If the adapter has copied a value to the graph after that, for example just before a restart, it had that value.
//   - If it has refused a value, it still had the value before that (graphChange.Was).
//
// The present state of the graph does not tell, because it contains writes of clients that the database has not received.

// copyTimes has the timestamp at which the adapter has last written each cell to the graph. The column "" stands for the insertion or
// the new key of a row.
type copyTimes map[cell]graph.Timestamp

// readCopyTimes returns the adapter's writes to the graph after a timestamp. It returns none if the graph no longer has this history.
func (se *sender) readCopyTimes(ctx context.Context, after graph.Timestamp) (copyTimes, error) {
	out := copyTimes{}
	visit := func(t *pb.Transaction) error {
		if se.stateStore.storedTime(t, writtenPredicate).IsZero() || len(out) >= maxImages {
			return nil
		}
		at := graph.Timestamp(t.CommitTs)
		rows, err := se.rowsOf(ctx, se.changesOf([]*pb.Transaction{t}), at, false)
		for _, r := range rows {
			se.mapping.changedCells(&r.Row, r.Changed == nil || r.OldKey != nil, func(c cell) { out[c] = at })
		}
		return err
	}
	return out, se.stateStore.readHistory(ctx, after, func() error { return se.follow(ctx, after, true, visit) })
}

// columnsByTime groups the mapped columns of an update by the timestamp at which the graph had their former values.
func (times copyTimes) columnsByTime(t *TableMapping, r *Row, confirmed graph.Timestamp) map[graph.Timestamp][]string {
	id := r.oldID()
	ofRow, ofReference := max(confirmed, times[cell{id, ""}]), map[string]graph.Timestamp{}
	if t.Edge != "" { // the new key of an end gives the row a new key, without a write of the edge
		for _, end := range t.endpoints(id.key) {
			ofRow = max(ofRow, times[cell{end, ""}])
		}
	} else {
		t.references(r.Values, func(to rowID, columns []string) {
			for _, name := range columns {
				ofReference[name] = max(ofReference[name], times[cell{to, ""}])
			}
		})
	}
	out := map[graph.Timestamp][]string{}
	for name := range r.Values {
		if t.isMapped[name] {
			at := max(ofRow, ofReference[name], times[cell{id, name}])
			out[at] = append(out[at], name)
		}
	}
	return out
}

// compareWithHistory returns the changed columns of some updates. It omits the rows that the history of the graph lacks.
func (re *receiver) compareWithHistory(ctx context.Context, rows []*Row) (map[*Row][]string, error) {
	confirmed := timestampOf(re.state.echoed)
	groups, wanted := make([]map[graph.Timestamp][]string, len(rows)), map[graph.Timestamp][]rowID{}
	for i, r := range rows {
		groups[i] = re.images.copied.columnsByTime(re.mapping.Tables[r.Table], r, confirmed)
		for at := range groups[i] {
			wanted[at] = append(wanted[at], r.oldID())
		}
	}
	states := map[graph.Timestamp]map[rowID]*nodeState{}
	for at, ids := range wanted {
		var err error
		if states[at], err = re.stateStore.formerRows(ctx, at, ids); err != nil {
			return nil, err
		}
	}
	out := map[*Row][]string{}
	for i, r := range rows {
		if confirmed < re.images.forgotten {
			re.toCompare.add(r.id())
		}
		out[r] = []string{}
		for at, columns := range groups[i] {
			s := states[at][r.oldID()]
			if s == nil {
				delete(out, r)
				break
			}
			out[r] = append(out[r], re.changedAmong(columns, r, s)...)
		}
	}
	return out, nil
}

// changedAmong returns which of some columns an update has changed. s is the state of the row in which the graph had their former values.
func (re *receiver) changedAmong(columns []string, r *Row, s *nodeState) []string {
	t := re.mapping.Tables[r.Table]
	refused, was := re.aside.refusedColumns(re.targets, r.oldID(), s.uid)
	if len(refused) > 0 {
		re.toCompare.add(r.id())
	}
	different := t.differences(s, r.Values, re.toCompare.isAlias)
	return slices.DeleteFunc(columns, func(name string) bool {
		_, isWritten := re.inDatabase.cells[cell{r.oldID(), name}] // the update precedes an accepted write, whose value is in was
		if isWritten || !slices.Contains(refused, name) {
			return !slices.Contains(different, name)
		}
		old, isKnown := was[name]
		return !isKnown || t.column(name).same(old, r.Values[name])
	})
}

// noteFormerValues stores the values that refused updates have replaced in the graph. Otherwise changedAmong could not recognize a later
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
		t := dw.mapping.Tables[id.table]
		r.change.dropColumns(t, dw.targets, func(name string) bool { return !r.hasChanged(name) }) // they have lost a conflict
		was := t.values(states[id], &graphChange{})
		maps.DeleteFunc(was, func(name string, v Value) bool { return !r.hasChanged(name) || v.size() > maxKeptBytes })
		maps.Copy(was, r.change.Was)
		r.change.Was = was
	}
	return err
}

// formerRows returns the states of some rows at a timestamp. It returns none if the graph no longer has this version.
func (st *stateStore) formerRows(ctx context.Context, at graph.Timestamp, ids []rowID) (states map[rowID]*nodeState, _ error) {
	err := st.readHistory(ctx, at, func() (err error) {
		states, err = st.reader(at).rows(ctx, ids)
		return err
	})
	return states, err
}

// readHistory repeats read until it succeeds, or until it finds that the graph no longer has the version at. It does nothing if at is 0.
func (st *stateStore) readHistory(ctx context.Context, at graph.Timestamp, read func() error) error {
	if at == 0 {
		return nil
	}
	return st.retry(ctx, func() error {
		err := read()
		if class := fault.ClassOf(err); class == fault.Aborted || class == fault.Invalid || errors.Is(err, errGraphHistory) {
			return nil
		}
		return err
	})
}
