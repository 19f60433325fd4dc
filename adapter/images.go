package adapter

import (
	"context"
	"hash/maphash"
	"maps"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
)

// images remembers the last values of recently changed rows, for databases that do not report which columns an update has changed. Without
// this knowledge, an update would conflict with a concurrent write of the graph to any column of the row.
type images struct {
	seed         maphash.Seed
	tables       map[string]bool // tables with such updates
	newer, older map[rowID]image // older is dropped if newer is full
	aged         graph.Timestamp // last commit of the adapter when newer became older
	// forgotten is the last commit with which the adapter may have written a row that has no image.
	forgotten graph.Timestamp
}

// image has a hash of the value of each column, or 0 if the value is unknown.
type image []uint64

const maxImages = 100_000

func newImages() *images {
	return &images{seed: maphash.MakeSeed(), tables: map[string]bool{}, newer: map[rowID]image{}}
}

func (m *images) get(id rowID) image {
	if found, ok := m.newer[id]; ok {
		return found
	}
	return m.older[id]
}

// of returns the image of a row after a change. was is its image before, or nil.
func (m *images) of(t *TableMapping, r *Row, was image) image {
	out := make(image, len(t.table.Columns))
	copy(out, was)
	for i, c := range t.table.Columns {
		if v, ok := r.Values[c.Name]; ok && t.isMapped[c.Name] {
			out[i] = maphash.Comparable(m.seed, struct {
				text string
				null bool
				n    int
			}{v.Text, v.Null, len(v.List)})
			for _, text := range v.List {
				out[i] = out[i]*31 + maphash.String(m.seed, text)
			}
			out[i] |= 1
		}
	}
	return out
}

// remember stores the image of a row after a change.
func (m *images) remember(t *TableMapping, r *Row) {
	if !m.tables[r.Table] {
		return
	}
	var was image
	if r.Op == Update {
		was = m.get(r.oldID())
	}
	m.newer[r.id()] = m.of(t, r, was)
}

// narrow sets the changed columns of the updates that lack them. It compares a row with its image. A row without an image has not changed
// recently, so the database had the values that the graph had at the last transaction that the database has confirmed.
func (re *receiver) narrow(ctx context.Context, pieces []*piece) error {
	if re.readOnly || re.scanner == nil {
		return nil
	}
	m := re.images
	if len(m.newer) >= maxImages {
		m.older, m.newer = m.newer, map[rowID]image{}
		m.forgotten, m.aged = max(m.forgotten, m.aged), re.state.committed
	}
	isVague := func(r *Row) bool { return r.Op == Update && r.Changed == nil }
	var cold []rowID
	for _, p := range pieces {
		for i := range p.Rows {
			r := &p.Rows[i]
			if isVague(r) && !m.tables[r.Table] {
				m.tables[r.Table], m.forgotten = true, re.state.committed
			}
			if isVague(r) && p.Applied == "" && m.get(r.oldID()) == nil {
				cold = append(cold, r.oldID())
			}
		}
	}
	at := timestampOf(re.state.echoed)
	states, err := re.stateStore.formerRows(ctx, at, cold)
	if err != nil {
		return err
	}
	for _, p := range pieces {
		for i := range p.Rows {
			r := &p.Rows[i]
			var changed []string
			if isVague(r) && p.Applied == "" {
				changed = re.changedColumns(r, states[r.oldID()], at)
			}
			m.remember(re.mapping.Tables[r.Table], r)
			if changed != nil {
				r.Changed = changed
			}
		}
	}
	return nil
}

// changedColumns returns the columns that an update has changed, or nil if they are unknown. s is the node of the row as of at, or nil.
func (re *receiver) changedColumns(r *Row, s *nodeState, at graph.Timestamp) []string {
	t, changed := re.mapping.Tables[r.Table], []string{}
	if was := re.images.get(r.oldID()); was != nil {
		for i, hash := range re.images.of(t, r, was) {
			if hash != was[i] {
				changed = append(changed, t.table.Columns[i].Name)
			}
		}
		return changed
	}
	if s == nil {
		return nil
	}
	refused, was := re.aside.refusedColumns(re.targets, r.oldID(), s.uid)
	if at < re.images.forgotten || len(refused) > 0 {
		re.toCompare.add(r.id())
	}
	for _, name := range t.differences(s, r.Values, re.toCompare.isAlias) {
		if old, isKnown := was[name]; !slices.Contains(refused, name) || isKnown && !t.column(name).same(old, r.Values[name]) {
			changed = append(changed, name)
		}
	}
	return changed
}

// noteFormerValues stores the values that refused updates have replaced in the graph, which had them at the timestamp before. Otherwise
// changedColumns could not recognize a later write of the database to such a column, and a retry would overwrite it.
func (se *sender) noteFormerValues(ctx context.Context, rows []*outRow, before graph.Timestamp) error {
	if se.scanner == nil || len(se.aside.byDatabase) == 0 {
		return nil
	}
	refused := map[rowID]*outRow{}
	for _, r := range rows {
		if r.problem != nil && r.Changed != nil && se.aside.contains(r) {
			refused[r.oldID()] = r
		}
	}
	states, err := se.stateStore.formerRows(ctx, before, slices.Collect(maps.Keys(refused)))
	for id, r := range refused {
		if states[id] == nil {
			continue
		}
		was := se.mapping.Tables[id.table].values(states[id], &graphChange{})
		maps.DeleteFunc(was, func(name string, v Value) bool { return !r.hasChanged(name) || v.size() > maxKeptBytes })
		maps.Copy(was, r.change.Was)
		r.change.Was, se.aside.unsaved[se.aside.byDatabase[r.change.nodeID]] = was, true
	}
	return err
}

// formerRows returns the states of some rows at a timestamp. It returns none if that is 0, or if the graph no longer has this version.
func (st *stateStore) formerRows(ctx context.Context, at graph.Timestamp, ids []rowID) (states map[rowID]*nodeState, _ error) {
	err := st.retry(ctx, func() (err error) {
		if at != 0 {
			states, err = st.reader(at).rows(ctx, ids)
		}
		if class := fault.ClassOf(err); class == fault.Aborted || class == fault.Invalid {
			return nil
		}
		return err
	})
	return states, err
}
