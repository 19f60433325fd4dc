package adapter

import (
	"cmp"
	"context"
	"hash/maphash"
	"slices"

	"dragg/graph"
)

// images remembers the last values of recently changed rows, for databases that do not report which columns an update has changed. Without
// this knowledge, an update would conflict with a concurrent write of the graph to any column of the row.
type images struct {
	seed         maphash.Seed
	isNeeded     bool            // the database has sent such an update
	newer, older map[rowID]image // older is dropped if newer is full
	aged         graph.Timestamp // last commit of the adapter when newer became older
	// forgotten is the last commit with which the adapter may have written a row that has no image.
	forgotten graph.Timestamp
	copied    copyTimes // the unconfirmed writes of the adapter that had no image when isNeeded was set
}

// image has a hash of the value of each column, or 0 if the value is unknown.
type image []uint64

// Sizes at which images.newer is full.
const (
	usualImages = 100_000
	maxImages   = 1_000_000 // while the history of the graph cannot replace images.older, because the adapter is behind
)

func newImages() *images {
	return &images{seed: maphash.MakeSeed(), newer: map[rowID]image{}}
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
	var was image
	if r.Op == Update {
		was = m.get(r.oldID())
	}
	m.newer[r.id()] = m.of(t, r, was)
}

// correct replaces the image of a row by the result of a scan.
func (m *images) correct(t *TableMapping, r *Row) {
	if m.isNeeded || m.get(r.id()) != nil {
		m.remember(t, r)
	}
}

// age drops the oldest images if there are too many. committed is the adapter's last commit, and confirmed is the last transaction of the
// graph that the database has confirmed.
func (m *images) age(committed, confirmed graph.Timestamp) {
	m.forgotten = cmp.Or(m.forgotten, committed) // an earlier run has left no images
	if len(m.newer) >= maxImages || len(m.newer) >= usualImages && (confirmed >= m.aged || !m.isNeeded) {
		m.older, m.newer = m.newer, map[rowID]image{}
		m.forgotten, m.aged = max(m.forgotten, m.aged), committed
	}
	if confirmed >= m.forgotten {
		m.copied = nil
	}
}

// changedColumns returns the columns in which an update differs from the image of its row, or nil if there is no image.
func (m *images) changedColumns(t *TableMapping, r *Row) []string {
	was := m.get(r.oldID())
	if was == nil {
		return nil
	}
	changed := []string{}
	for i, hash := range m.of(t, r, was) {
		if hash != was[i] {
			changed = append(changed, t.table.Columns[i].Name)
		}
	}
	return changed
}

func lacksChanged(r Row) bool { return r.Op == Update && r.Changed == nil }

// narrow sets the changed columns of the updates that lack them. It compares a row with its image, or else with the history of the graph.
func (re *receiver) narrow(ctx context.Context, pieces []*piece) (err error) {
	if re.readOnly || re.scanner == nil {
		return nil
	}
	m, confirmed := re.images, timestampOf(re.state.echoed)
	m.age(re.state.committed, confirmed)
	if !m.isNeeded && slices.ContainsFunc(pieces, func(p *piece) bool { return slices.ContainsFunc(p.Rows, lacksChanged) }) {
		if m.copied, err = re.sender.readCopyTimes(ctx, confirmed, m.forgotten); err != nil {
			return err
		}
		m.isNeeded = true
	}
	withoutImage := map[*Row]graph.Timestamp{}
	for _, p := range pieces {
		confirmed = max(confirmed, timestampOf(p.Applied))
		for i := range p.Rows {
			r := &p.Rows[i]
			t := re.mapping.Tables[r.Table]
			if lacksChanged(*r) && p.Applied == "" {
				if r.Changed = m.changedColumns(t, r); r.Changed == nil {
					withoutImage[r] = confirmed
				}
			}
			m.remember(t, r)
		}
	}
	changed, err := re.compareWithHistory(ctx, withoutImage)
	for r, columns := range changed {
		*r = r.only(columns)
	}
	return err
}
