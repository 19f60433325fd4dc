package mvcc

import (
	"cmp"
	"slices"
	"sort"

	"dragg/graph"
	"dragg/posting/record"
)

// Change is one change of one element in one commit.
type Change struct {
	ID      uint64
	version uint64 // commit timestamp << 1, plus 1 for a deletion
	payload []byte
}

// MaxTimestamp is the largest commit timestamp that a Change can store.
const MaxTimestamp = graph.Timestamp(1)<<63 - 1

func (o *Change) ts() graph.Timestamp { return graph.Timestamp(o.version >> 1) }
func (o *Change) deleted() bool       { return o.version&1 != 0 }

// run is an immutable sequence of changes, sorted by element, and for one element with the newest first. The runs of a list are
// in the order of time: every change of a later run is newer than all changes of the earlier runs.
type run struct {
	changes  []Change
	min, max graph.Timestamp
}

// runOf returns the run of a record that was committed at ts.
func runOf(r *record.Record, ts graph.Timestamp) run {
	ops := make([]Change, 0, r.Added.Len()+r.Deleted.Len())
	r.Added.Each(func(e record.Element) bool {
		ops = append(ops, Change{e.ID, uint64(ts) << 1, e.Payload})
		return true
	})
	if r.Deleted.Len() > 0 {
		sets := len(ops)
		for u := range r.Deleted.All() {
			ops = append(ops, Change{uint64(u), uint64(ts)<<1 | 1, nil})
		}
		if sets > 0 {
			// If a commit both sets and deletes an element, the set wins: the sort is stable and sets come first.
			slices.SortStableFunc(ops, func(a, b Change) int { return cmp.Compare(a.ID, b.ID) })
			ops = slices.CompactFunc(ops, func(a, b Change) bool { return a.ID == b.ID })
		}
	}
	return run{ops, ts, ts}
}

// find returns the newest change of an element at or below ts.
func (r *run) find(id uint64, ts graph.Timestamp) (*Change, bool) {
	if r.min > ts {
		return nil, false
	}
	i := sort.Search(len(r.changes), func(i int) bool { return r.changes[i].ID >= id })
	for ; i < len(r.changes) && r.changes[i].ID == id; i++ {
		if r.changes[i].ts() <= ts {
			return &r.changes[i], true
		}
	}
	return nil, false
}

// mergeRuns merges two runs. b is the newer one.
func mergeRuns(a, b run) run {
	out := make([]Change, 0, len(a.changes)+len(b.changes))
	i, j := 0, 0
	for i < len(a.changes) && j < len(b.changes) {
		if b.changes[j].ID <= a.changes[i].ID {
			out = append(out, b.changes[j])
			j++
			continue
		}
		out = append(out, a.changes[i])
		i++
	}
	out = append(append(out, a.changes[i:]...), b.changes[j:]...)
	return run{out, a.min, b.max}
}

// pushRun returns runs with the newest run r added. It merges neighbors of similar size, so that there are about log2(changes)
// runs and each change is copied about log2(changes) times. It does not modify runs.
func pushRun(runs []run, r run) []run {
	if len(r.changes) == 0 {
		return runs
	}
	n := len(runs)
	for n > 0 && len(runs[n-1].changes) <= len(r.changes) {
		r = mergeRuns(runs[n-1], r)
		n--
	}
	out := make([]run, n, n+1)
	copy(out, runs[:n])
	return append(out, r)
}

// within returns the runs with only the changes of the elements above after and up to through.
func within(runs []run, after, through uint64) []run {
	out := slices.Clone(runs)
	for i := range out {
		all := out[i].changes
		upTo := func(id uint64) int { return sort.Search(len(all), func(j int) bool { return all[j].ID > id }) }
		out[i].changes = all[upTo(after):upTo(through)]
	}
	return out
}

// visible returns the newest change of each element at or below ts, sorted by element.
func visible(runs []run, ts graph.Timestamp) []Change {
	var out []Change
	for i := range runs {
		if runs[i].min > ts {
			break
		}
		out = overlay(out, newest(runs[i], ts))
	}
	return out
}

// newest returns the newest change of each element of r at or below ts.
func newest(r run, ts graph.Timestamp) []Change {
	if r.min == r.max {
		return r.changes
	}
	out := make([]Change, 0, len(r.changes))
	for i := range r.changes {
		if r.changes[i].ts() > ts || len(out) > 0 && out[len(out)-1].ID == r.changes[i].ID {
			continue
		}
		out = append(out, r.changes[i])
	}
	return out
}

// overlay merges two sequences that have at most one change per element. If both change an element, b wins.
func overlay(a, b []Change) []Change {
	if len(a) == 0 {
		return b
	}
	if len(b) == 0 {
		return a
	}
	out := make([]Change, 0, len(a)+len(b))
	i, j := 0, 0
	for i < len(a) && j < len(b) {
		switch {
		case a[i].ID < b[j].ID:
			out = append(out, a[i])
			i++
		case a[i].ID > b[j].ID:
			out = append(out, b[j])
			j++
		default:
			out = append(out, b[j])
			i, j = i+1, j+1
		}
	}
	return append(append(out, a[i:]...), b[j:]...)
}
