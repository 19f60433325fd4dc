package adapter

import (
	"context"
	"errors"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// If a row has no image, the history of the graph tells which values the database had before an update:
//
//   - Usually, it had the values of the graph at the last transaction that the database has confirmed (state.echoed).
//   - If the adapter has copied a value to the graph after that, for example just before a restart, it had that value.
//   - If it has refused a value, it still had the value before that (graphChange.Former).
//
// The present state of the graph does not tell, because it contains writes of clients that the database has not received.

// copyTimes has the timestamp at which the adapter has last written each cell to the graph. The column "" stands for the insertion or
// the new key of a row.
type copyTimes map[cell]graph.Timestamp

// readCopyTimes returns the adapter's writes to the graph between two timestamps, as far as the graph has this history.
func (se *sender) readCopyTimes(ctx context.Context, after, upto graph.Timestamp) (copyTimes, error) {
	if after >= upto {
		return nil, nil
	}
	out := copyTimes{}
	visit := func(t *pb.Transaction) error {
		at := graph.Timestamp(t.CommitTs)
		if at > upto || len(out) >= maxImages {
			return errCopied
		}
		if se.stateStore.storedTime(t, writtenPredicate).IsZero() {
			return nil
		}
		rows, err := se.rowsOf(ctx, se.changesOf([]*pb.Transaction{t}), at, false)
		for _, r := range rows {
			se.mapping.changedCells(&r.Row, r.Changed == nil || r.OldKey != nil, func(c cell) { out[c] = at })
		}
		if err == nil && at == upto { // the next transaction may be large
			return errCopied
		}
		return err
	}
	return out, se.stateStore.readHistory(ctx, after, func() error { return ignoreEnd(se.follow(ctx, after, true, visit)) })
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

// compareWithHistory returns the changed columns of some updates, each given with the last confirmed transaction before it. It omits
// the rows that the history of the graph lacks.
func (re *receiver) compareWithHistory(ctx context.Context, rows map[*Row]graph.Timestamp) (map[*Row][]string, error) {
	groups, wanted := map[*Row]map[graph.Timestamp][]string{}, map[graph.Timestamp][]rowID{}
	for r, confirmed := range rows {
		groups[r] = re.images.copied.columnsByTime(re.mapping.Tables[r.Table], r, confirmed)
		for at := range groups[r] {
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
	for r, confirmed := range rows {
		if confirmed < re.images.forgotten {
			re.toCompare.add(r.id())
		}
		out[r] = []string{}
		for at, columns := range groups[r] {
			s := states[at][r.oldID()]
			if s == nil {
				delete(out, r)
				break
			}
			out[r] = append(out[r], re.changedAmong(columns, r, s, at)...)
		}
	}
	return out, nil
}

// changedAmong returns which of some columns an update has changed. s is the row in the graph at the timestamp of their former values.
func (re *receiver) changedAmong(columns []string, r *Row, s *nodeState, at graph.Timestamp) []string {
	t := re.mapping.Tables[r.Table]
	values := t.storable(r.Values, func(string, error) { re.toCompare.add(r.id()) }) // the comparison reports what the graph lacks
	different := t.differences(s, values, re.toCompare.isAlias)
	return slices.DeleteFunc(columns, func(name string) bool {
		former, isRefused := re.aside.formerOf(re.targets, s.id, name, at)
		if !isRefused {
			return !slices.Contains(different, name)
		}
		re.toCompare.add(r.id())
		return former == "" || former == t.column(name).digest(r.Values[name])
	})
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
