package adapter

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
)

const (
	// maxWriteBytes is the size of the rows that one transaction writes to either side. Larger transactions are divided.
	maxWriteBytes = 16 << 20
	// smallWriteBytes is a size that exceeds no limit of the graph. If the graph refuses less as too much, it is overloaded.
	smallWriteBytes = 128 << 10
)

// checkpoint asks a write to store the position in the database too.
type checkpoint struct {
	time time.Time // of the last transaction of a client of the database, or zero
}

// graphWriter writes rows of the database to the graph, and sets aside what the graph refuses.
type graphWriter struct {
	*sides
	stateStore *stateStore

	state     *state
	aside     *asideRows
	toCompare *rowsToCompare
	inGraph   *ownWrites
	meter     *meter
	copied    map[rowID]graph.UID // uids of the rows during the first copy
}

// store writes rows of the database to the graph, and sets aside what the graph refuses. The rows must have passed screen. If end is set,
// the last transaction of store also stores the position.
func (gw *graphWriter) store(ctx context.Context, rows []Row, end *checkpoint) error {
	rows, err := gw.truncateAll(ctx, rows)
	for err == nil {
		n := leadingRows(rows, maxWriteBytes)
		if n == len(rows) {
			return gw.storePart(ctx, rows, end)
		}
		err, rows = gw.storePart(ctx, rows[:n], nil), rows[n:]
	}
	return err
}

// storePart writes rows in one transaction. If the graph refuses it, storePart divides it until it has found the causes.
func (gw *graphWriter) storePart(ctx context.Context, rows []Row, end *checkpoint) error {
	refusal, err := gw.tryWrite(ctx, rows, end)
	if err != nil || refusal == nil {
		return err
	}
	half := len(rows) / 2
	if half == 0 {
		half, err = 1, gw.storeColumns(ctx, &rows[0], refusal)
	} else {
		err = gw.storePart(ctx, rows[:half], nil)
	}
	if err != nil {
		return err
	}
	return gw.storePart(ctx, rows[half:], end)
}

// storeColumns writes a row that the graph has refused, without the values that are the cause.
func (gw *graphWriter) storeColumns(ctx context.Context, r *Row, cause error) error {
	t, bare := gw.mapping.Tables[r.Table], r.only(nil)
	if t.Edge == "" {
		var err error
		if cause, err = gw.tryWrite(ctx, []Row{bare}, nil); err != nil {
			return err
		}
	}
	if cause != nil {
		gw.aside.leaveOut(r, "", cause, true)
		return nil
	}
	bare.Op, bare.OldKey = Update, nil
	for _, name := range slices.Sorted(maps.Keys(r.Values)) {
		if !t.isMapped[name] || !r.hasChanged(name) {
			continue
		}
		one := bare.only([]string{name})
		refusal, err := gw.tryWrite(ctx, []Row{one}, nil)
		if refusal != nil {
			gw.aside.leaveOut(r, name, refusal, true)
			one.Values = map[string]Value{name: {Null: true}} // the old value is wrong
			_, err = gw.tryWrite(ctx, []Row{one}, nil)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// isRefusal reports whether the graph will not accept the same rows later.
func isRefusal(err error, rows []Row) bool {
	class := fault.ClassOf(err)
	return len(rows) > 0 && (class == fault.Invalid || class == fault.Exhausted && sizeOf(rows) > smallWriteBytes)
}

// tryWrite repeats write until it succeeds, or until the graph refuses the rows.
func (gw *graphWriter) tryWrite(ctx context.Context, rows []Row, end *checkpoint) (refusal, err error) {
	if len(rows) == 0 && end == nil {
		return nil, nil
	}
	err = gw.stateStore.retry(ctx, func() error {
		err := gw.write(ctx, rows, end)
		if isRefusal(err, rows) {
			refusal, err = err, nil
		}
		return err
	})
	return refusal, err
}

// write commits rows of the database to the graph.
func (gw *graphWriter) write(ctx context.Context, rows []Row, end *checkpoint) error {
	if end != nil {
		if err := gw.stateStore.saveAside(ctx); err != nil {
			return err
		}
	}
	changes := gw.mapping.combine(rows)
	r := gw.reader(0)
	r.isWriter = true
	former, err := gw.lookUp(ctx, r, changes)
	if err != nil {
		return err
	}
	m := &mutation{former: former}
	m.nameNodes(changes)
	if err := m.readStored(ctx, r, changes, func(id rowID) graph.UID { return parseUID(m.uids[id]) }); err != nil {
		return err
	}
	for _, c := range changes {
		// A database with a schema checks foreign keys. But in a part of a transaction, a row can refer to one in a later part.
		if c.table.table.Inferred || gw.scanner == nil && (end == nil || gw.state.partial.Rows > 0) {
			m.nameMissing(gw.mapping, c)
		}
	}
	for _, c := range changes {
		switch {
		case c.table.Edge != "":
			m.addEdge(c)
		case c.node != "":
			m.addNode(c, strings.HasPrefix(c.node, "_:"))
		}
		gw.toCompare.compareEffects(c)
	}
	gw.toCompare.compareSteps(gw.mapping, rows, former)
	gw.toCompare.add(m.incomplete...)
	if end == nil {
		err = gw.stateStore.commit(ctx, m, r.startTs)
	} else {
		err = gw.stateStore.commitState(ctx, m, r.startTs, end.time)
	}
	if err == nil {
		gw.meter.toGraph.Add(int64(len(rows)))
	}
	return err
}

// lookUp returns the uids of the changed rows, and of the rows to which they refer.
func (gw *graphWriter) lookUp(ctx context.Context, r *reader, changes []*rowChange) (map[rowID]string, error) {
	var ids []rowID
	aliases := map[rowID]rowID{}
	for _, c := range changes {
		c.wanted(func(id rowID) {
			ids = append(ids, id)
			if key, ok := gw.toCompare.aliases[id]; ok && id != c.rowID && id != c.newID() {
				aliases[id] = rowID{id.table, key}
				ids = append(ids, aliases[id])
			}
		})
	}
	uids, err := r.uids(ctx, ids)
	for id, other := range aliases {
		if uids[id] == "" && uids[other] != "" {
			uids[id] = uids[other]
		}
	}
	for _, id := range ids {
		if uid, ok := gw.copied[id]; ok && uids[id] == "" {
			uids[id] = uid.String()
		}
	}
	return uids, err
}

// truncateAll deletes the rows of truncated tables from the graph, in separate transactions. It returns the changes that remain.
func (gw *graphWriter) truncateAll(ctx context.Context, rows []Row) ([]Row, error) {
	truncated := map[string]int{} // index of the last change of that kind
	for i := range rows {
		if rows[i].Op == Truncate {
			truncated[rows[i].Table] = i
		}
	}
	if len(truncated) == 0 {
		return rows, nil
	}
	var left []Row
	for i := range rows {
		if last, ok := truncated[rows[i].Table]; !ok || i > last {
			left = append(left, rows[i])
		}
	}
	for table := range truncated {
		if err := gw.stateStore.retry(ctx, func() error { return gw.truncate(ctx, gw.mapping.Tables[table]) }); err != nil {
			return nil, err
		}
		for _, l := range gw.mapping.Tables[table].links {
			if _, ok := truncated[l.from.table.Name]; !ok {
				gw.toCompare.reload(l.from.table.Name, gw.state.ownRows)
			}
		}
	}
	return left, nil
}

// truncate deletes all rows of a table from the graph. A node that has the type, but no key, has never been one of them.
func (gw *graphWriter) truncate(ctx context.Context, t *TableMapping) error {
	if ok, err := gw.mayDeleteUnnamed(ctx, t, gw.state.ownRows); !ok {
		return err
	}
	find, remove := fmt.Sprintf("(func: type(<%s>), first: 1000) @filter(has(<%s>))", t.Type, t.Key), "*"
	if t.Edge != "" {
		find, remove = fmt.Sprintf("(func: has(<%s>), first: 1000)", t.Edge), "<"+t.Edge+">"
	}
	for {
		r := gw.reader(0)
		r.isWriter = true
		var found struct{ Q []keyed }
		if err := r.query(ctx, fmt.Sprintf("{ q%s { uid } }", find), &found); err != nil || len(found.Q) == 0 {
			return err
		}
		m := &mutation{}
		for _, n := range found.Q {
			m.del = fmt.Appendf(m.del, "<%s> %s * .\n", n.UID, remove)
		}
		if err := gw.stateStore.commit(ctx, m, r.startTs); err != nil {
			return err
		}
	}
}

// markOf returns the mark of the adapter's transaction in the graph that has stored a time in writtenPredicate.
func markOf(written time.Time) string { return strconv.FormatInt(written.UnixNano(), 10) }

// commit commits N-Quads, and marks the transaction as one of this adapter. startTs is 0 for a new transaction. If the response is lost,
// commit finds out whether the transaction has committed.
func (st *stateStore) commit(ctx context.Context, m *mutation, startTs uint64) error {
	err := st.commitOnce(ctx, m, startTs)
	isLost := retry.Classes(fault.Unavailable, fault.Unknown)
	if err == nil || !isLost(err) {
		return err
	}
	st.cfg.Logger.Warn("the graph has not confirmed a transaction", "err", err)
	var found struct{ Q []struct{ Written time.Time } }
	policy := retry.Policy{Delay: retryDelay / 10, If: isLost}
	if policy.Do(ctx, func(*retry.Attempt) error {
		return st.reader(0).query(ctx, fmt.Sprintf("{ q(func: uid(%s)) { written: %s } }", st.state.uid, writtenPredicate), &found)
	}) != nil || len(found.Q) == 0 || !found.Q[0].Written.Equal(st.state.written) {
		return err
	}
	st.state.committed = graph.Timestamp(time.Now().UnixMicro())
	return nil
}

func (st *stateStore) commitOnce(ctx context.Context, m *mutation, startTs uint64) error {
	st.addWritten(m)
	return st.commitWritten(ctx, m, startTs)
}

// addWritten adds the next value of writtenPredicate to a mutation, and returns that value.
func (st *stateStore) addWritten(m *mutation) string {
	s := st.state
	now := time.Now().Round(0)
	if s.written = s.written.Add(time.Nanosecond); now.After(s.written) {
		s.written = now
	}
	text := s.written.UTC().Format(time.RFC3339Nano)
	m.value(s.uid, writtenPredicate, text)
	return text
}

// commitWritten commits a mutation that addWritten has completed.
func (st *stateStore) commitWritten(ctx context.Context, m *mutation, startTs uint64) error {
	resp, err := m.commit(ctx, st.cfg.Client, startTs)
	if err == nil {
		st.state.committed = graph.Timestamp(resp.GetTxn().GetCommitTs())
	}
	return err
}

// commit commits the mutation. startTs is 0 for a new transaction.
func (m *mutation) commit(ctx context.Context, client Client, startTs uint64) (*api.Response, error) {
	if len(m.del) > 0 { // the database has already deleted its rows, so the graph must not refuse to delete their nodes
		ctx = metadata.AppendToOutgoingContext(ctx, "delete-exposed", "true")
	}
	return client.Query(ctx, &api.Request{StartTs: startTs, Mutations: []*api.Mutation{{SetNquads: m.set, DelNquads: m.del}}, CommitNow: true})
}
