package adapter

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
)

// The sides, as Refusal names them.
const (
	sideDatabase = "database"
	sideGraph    = "graph"
)

// Refusal describes a row that is set aside, because one side has refused it or some of its values.
type Refusal struct {
	Table string `json:"table"`
	// Key is the text of the row's key, or the uid of a node without one.
	Key string `json:"key"`
	// OldKey is the key that the database still has, if it has refused a change of the key.
	OldKey string `json:"old_key,omitempty"`
	// By is the side that has refused it: "database" or "graph".
	By     string    `json:"by"`
	Reason string    `json:"reason"`
	Since  time.Time `json:"since"`
}

// refusal is a row that is set aside. A graph node stores it as JSON.
type refusal struct {
	Refusal
	// Change is the change that the database has refused. Rows are its keys.
	Change     *graphChange `json:"change,omitempty"`
	Rows       []rowID      `json:"rows,omitempty"`
	IsDeletion bool         `json:"deletion,omitempty"`
	// Columns has the reason for each value that the graph lacks. If it lacks the whole row, the name is "".
	Columns map[string]string `json:"columns,omitempty"`
	// Values has these values, if they are small and the database is no Scanner.
	Values map[string]Value `json:"values,omitempty"`
	// MayPass is set if the graph may accept the values after other changes.
	MayPass bool `json:"may_pass,omitempty"`

	uid     graph.UID // of the node that stores it, or 0
	tried   time.Time
	backoff time.Duration
}

// asideRows contains the rows that are set aside.
type asideRows struct {
	byDatabase map[nodeID]*refusal
	byGraph    map[rowID]*refusal
	held       map[rowID][]*refusal // those in byDatabase, by their rows
	unsaved    map[*refusal]bool    // false if it was removed
	keepValues bool
	released   []*refusal // those that have left byDatabase, so that their rows can be compared again
	// accepted has the changes that the database has accepted after all, while its log still has older updates of their rows.
	accepted map[nodeID]*refusal
	// changed has the time of the last write to the database that may remove the cause of a refusal, by table.
	changed map[string]time.Time
}

func newAsideRows() *asideRows {
	return &asideRows{
		byDatabase: map[nodeID]*refusal{}, byGraph: map[rowID]*refusal{}, held: map[rowID][]*refusal{}, unsaved: map[*refusal]bool{},
		changed: map[string]time.Time{}, accepted: map[nodeID]*refusal{},
	}
}

// readRefusals calls visit for each row that an adapter has set aside.
func readRefusals(ctx context.Context, client Client, name string, visit func(*refusal)) error {
	function := fmt.Sprintf("eq(%s, %s)", refusalOfPredicate, jsonText(name))
	return (&reader{client: client}).pages(ctx, function, "r: "+refusalPredicate, func(nodes []fields) error {
		for _, f := range nodes {
			r := &refusal{uid: f.ref().uid}
			if err := json.Unmarshal([]byte(textOf(f["r"])), r); err != nil {
				return fmt.Errorf("%s of node %s: %w", refusalPredicate, r.uid, err)
			}
			visit(r)
		}
		return nil
	})
}

// jsonText returns a value of this package as JSON, which has no errors.
func jsonText(v any) string {
	text, _ := json.Marshal(v)
	return string(text)
}

func (a *asideRows) insert(r *refusal) {
	if r.Change == nil {
		a.byGraph[rowID{r.Table, r.Key}] = r
		return
	}
	a.byDatabase[r.Change.nodeID] = r
	for _, id := range r.Rows {
		a.held[id] = append(a.held[id], r)
	}
}

func (a *asideRows) remove(r *refusal) {
	if a.unsaved[r] = false; r.Change == nil {
		delete(a.byGraph, rowID{r.Table, r.Key})
		return
	}
	a.released = append(a.released, r)
	delete(a.byDatabase, r.Change.nodeID)
	for _, id := range r.Rows {
		if a.held[id] = slices.DeleteFunc(slices.Clone(a.held[id]), func(o *refusal) bool { return o == r }); len(a.held[id]) == 0 {
			delete(a.held, id)
		}
	}
}

func (a *asideRows) all() []*refusal {
	return slices.AppendSeq(slices.Collect(maps.Values(a.byDatabase)), maps.Values(a.byGraph))
}

// changeOf returns the refused change of a node or an edge, or nil.
func (a *asideRows) changeOf(id nodeID) *graphChange {
	if r := a.byDatabase[id]; r != nil {
		return r.Change
	}
	return nil
}

func (a *asideRows) contains(r *outRow) bool {
	return r.change != nil && a.changeOf(r.change.nodeID) == r.change
}

// leavers returns, by uid, a refused change that removes a reference to the node. It omits those that are among rows.
func (a *asideRows) leavers(rows []*outRow) map[graph.UID]*refusal {
	isSent := map[nodeID]bool{}
	for _, r := range rows {
		if r.change != nil {
			isSent[r.change.nodeID] = true
		}
	}
	out := map[graph.UID]*refusal{}
	for id, r := range a.byDatabase {
		for _, uid := range r.Change.Leaves {
			if !isSent[id] && !r.Change.IsRemoved {
				out[uid] = r
			}
		}
	}
	return out
}

// setAside sets aside a row that cannot be written to the database.
func (dw *databaseWriter) setAside(r *outRow) {
	if r.whole != nil {
		r.whole.problem = r.problem
	}
	if r.change == nil {
		dw.toCompare.add(r.id())
		return
	}
	a := dw.aside
	is := &refusal{
		Refusal: Refusal{Table: r.Table, Key: r.change.Node.String(), By: sideDatabase, Reason: reasonOf(r.problem), Since: time.Now().UTC()},
		Change:  r.change, IsDeletion: r.Op == Delete, tried: time.Now(),
	}
	if r.Key != nil {
		is.Key = keyText(r.graphKey)
		if old := r.oldID().key; old != is.Key {
			is.OldKey = old
		}
		is.Rows = slices.Compact([]rowID{r.oldID(), {r.Table, is.Key}})
	}
	was := a.byDatabase[r.change.nodeID]
	if was != nil && was.Change == r.change && was.Reason == is.Reason && slices.Equal(was.Rows, is.Rows) {
		return
	}
	if was != nil {
		a.remove(was)
		delete(a.unsaved, was)
		is.uid, is.Since, is.backoff = was.uid, was.Since, was.backoff
	} else {
		dw.cfg.Logger.Warn("the database refuses a row, which is set aside", "table", is.Table, "key", is.Key, "err", r.problem)
	}
	a.insert(is)
	a.unsaved[is] = true
}

func reasonOf(err error) string { return strings.ToValidUTF8(fault.Truncate(err.Error()), "?") }

// settle removes the earlier refusals of the changes that the database has now received, or no longer needs.
func (a *asideRows) settle(changes []*graphChange, rows []*outRow) {
	if len(a.byDatabase) == 0 {
		return
	}
	isRefused := map[nodeID]bool{}
	for _, r := range rows {
		if r.problem != nil {
			isRefused[r.change.nodeID] = true
		}
	}
	for _, c := range changes {
		if r := a.byDatabase[c.nodeID]; r != nil && !isRefused[c.nodeID] {
			a.accepted[c.nodeID] = cmp.Or(a.accepted[c.nodeID], r)
			a.remove(r)
		}
	}
}

// supersede removes the refused changes that a change in the database has made obsolete, and reports whether there were any. A refused
// deletion must not delete a later row with the same key.
func (a *asideRows) supersede(by *Row) (found bool) {
	if len(a.byDatabase) == 0 {
		return false
	}
	list := slices.Concat(a.held[by.id()], a.held[by.oldID()])
	if by.Op == Truncate {
		list = slices.Collect(maps.Values(a.byDatabase))
	}
	for _, r := range list {
		isReplaced := r.IsDeletion && (by.Op != Update || by.OldKey != nil) || r.Change.To != 0 && by.Op == Delete
		if r.Table == by.Table && a.byDatabase[r.Change.nodeID] == r && (isReplaced || by.Op == Truncate) {
			a.remove(r)
			found = true
		} else if by.Op == Insert && r.Change.IsNew && r.Key == keyText(by.Key) { // the node now stands for this row
			r.Change.IsNew, a.unsaved[r] = false, a.byDatabase[r.Change.nodeID] == r
		}
	}
	return found
}

// maxKeptBytes is the size up to which a refusal keeps a value.
const maxKeptBytes = 64 << 10

// leaveOut records that the graph lacks a value of a row, or the whole row if column is "".
func (a *asideRows) leaveOut(r *Row, column string, cause error, mayPass bool) {
	id := rowID{r.Table, strings.ToValidUTF8(keyText(r.Key), "?")}
	is := a.byGraph[id]
	if is == nil {
		is = &refusal{
			Refusal: Refusal{Table: id.table, Key: id.key, By: sideGraph, Since: time.Now().UTC()}, Columns: map[string]string{}, tried: time.Now(),
		}
		a.insert(is)
	}
	is.Columns[column], is.MayPass = reasonOf(cause), is.MayPass || mayPass
	for name, v := range r.Values {
		if a.keepValues && (name == column || column == "") && v.size() <= maxKeptBytes {
			if is.Values == nil {
				is.Values = map[string]Value{}
			}
			is.Values[name] = v
		}
	}
	a.unsaved[is] = true
}

// forget removes the reasons for the values that a change replaces.
func (a *asideRows) forget(r *Row) {
	if r.Op == Truncate {
		for id, was := range a.byGraph {
			if id.table == r.Table {
				a.remove(was)
			}
		}
		return
	}
	was := a.byGraph[r.oldID()]
	if was == nil {
		return
	}
	delete(a.byGraph, r.oldID())
	was.Key, a.unsaved[was] = keyText(r.Key), true
	if other := a.byGraph[r.id()]; other != nil {
		a.remove(other)
	}
	a.insert(was)
	_, lacksRow := was.Columns[""]
	for name, v := range r.Values {
		if lacksRow && was.Values != nil && v.size() <= maxKeptBytes {
			was.Values[name] = v
		} else if r.hasChanged(name) || v.Null {
			delete(was.Columns, name)
			delete(was.Values, name)
		}
	}
	if r.Op == Insert || r.Op == Delete {
		clear(was.Columns) // saveAside removes it, unless the row is refused again
	}
}

// screen returns the part of a change that the graph can store, and sets the rest aside. It returns false if nothing remains.
func (gw *graphWriter) screen(r *Row) (Row, bool) {
	t, out := gw.mapping.Tables[r.Table], *r
	if len(gw.aside.byGraph) > 0 {
		gw.aside.forget(r)
	}
	if r.Op == Truncate {
		return out, true
	}
	if r.Problem != "" {
		gw.aside.leaveOut(r, "", errors.New(r.Problem), false)
		return out, false
	}
	if err := t.checkKey(keyText(r.Key)); err != nil {
		if r.Op != Delete {
			gw.aside.leaveOut(r, "", fmt.Errorf("key: %w", err), false)
		}
		return Row{Table: r.Table, Key: r.OldKey, Op: Delete}, r.OldKey != nil
	}
	out.Values = t.storable(r.Values, func(column string, err error) {
		if r.hasChanged(column) {
			gw.aside.leaveOut(r, column, fmt.Errorf("%w; to keep such values, add the column to as_text in the mapping file", err), false)
		}
	})
	return out, true
}

// storable returns the values that the graph can store, and reports the others.
func (t *TableMapping) storable(values map[string]Value, report func(column string, err error)) map[string]Value {
	out, isShared := values, true
	for i := range t.table.Columns {
		c := &t.table.Columns[i]
		v, ok := values[c.Name]
		if p := t.Columns[c.Name]; !ok || (p == "" || p == t.Key) && t.Facets[c.Name] == "" {
			continue
		}
		if v, err := c.storable(v); err != nil {
			if report(c.Name, err); isShared {
				out, isShared = maps.Clone(values), false
			}
			out[c.Name] = v
		}
	}
	return out
}

// saveAside stores the changes of the rows that are set aside in the graph.
func (st *stateStore) saveAside(ctx context.Context) error {
	a := st.aside
	for len(a.unsaved) > 0 {
		m, saved := &mutation{}, []*refusal{}
		for r, exists := range a.unsaved {
			if len(m.set)+len(m.del) > smallWriteBytes {
				break
			}
			if exists && r.Change == nil && len(r.Columns) == 0 {
				a.remove(r)
				exists = false
			}
			if err := st.addRefusal(ctx, m, r, exists); err != nil {
				return err
			}
			saved = append(saved, r)
		}
		if len(m.set)+len(m.del) > 0 {
			st.addRowsToCompare(m) // they include the rows of the refusals that have ended or were replaced
			if err := st.commit(ctx, m, 0); err != nil {
				return err
			}
		}
		for _, r := range saved {
			delete(a.unsaved, r)
		}
	}
	st.meter.asideByDatabase.Store(int64(len(a.byDatabase)))
	st.meter.asideByGraph.Store(int64(len(a.byGraph)))
	return nil
}

// addRefusal adds the N-Quads that store or delete a refusal.
func (st *stateStore) addRefusal(ctx context.Context, m *mutation, r *refusal, exists bool) (err error) {
	if !exists {
		if r.uid != 0 {
			m.deleteAll(r.uid.String(), refusalOfPredicate)
			m.deleteAll(r.uid.String(), refusalPredicate)
		}
		return nil
	}
	if r.Change == nil {
		var reasons []string
		for _, name := range slices.Sorted(maps.Keys(r.Columns)) {
			reasons = append(reasons, strings.TrimPrefix("column "+name+": "+r.Columns[name], "column : "))
		}
		r.Reason = strings.Join(reasons, "; ")
	}
	if r.uid == 0 {
		if r.uid, err = st.state.lease.next(ctx, st.cfg.Client); err != nil {
			return err
		}
		if r.Change == nil && len(st.aside.byGraph) <= 100 {
			st.cfg.Logger.Warn("the graph cannot store a row completely", "table", r.Table, "key", r.Key, "err", r.Reason)
		}
	}
	m.value(r.uid.String(), refusalOfPredicate, st.mapping.Name)
	m.value(r.uid.String(), refusalPredicate, jsonText(r))
	return nil
}
