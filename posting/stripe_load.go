package posting

import (
	"cmp"
	"slices"

	"dragg/graph"
	"dragg/internal/cores"
	"dragg/posting/cache"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/posting/record"
)

// loadStripes reads stripes of one column for a reader at ts. starts has their first uids in ascending order. Each processor reads a
// share of them with one iterator.
func (s *Store) loadStripes(c Column, starts []graph.UID, ts graph.Timestamp) (all []*stripe, err error) {
	if s.stripes.size() < s.stripes.maxBytes/2 { // a query that finds the graph nodes of a predicate often reads their lists next
		c.OnlyLengths = false
	}
	for _, first := range starts {
		all = append(all, s.stripes.register(stripeID{c, first}))
	}
	ok := false
	defer func() {
		for _, x := range all {
			s.stripes.finish(x, ok)
		}
	}()
	n := min(len(all), cores.Count())
	err = cores.Each(n, func(i int) error { return s.readStripes(all[i*len(all)/n:(i+1)*len(all)/n], ts) })
	ok = err == nil
	return all, err
}

// readStripes fills registered stripes with the newest lists in the engine. Lists that are newer than ts are marked as changed instead.
func (s *Store) readStripes(stripes []*stripe, ts graph.Timestamp) (err error) {
	column, view := stripes[0].id.Column, s.View(mvcc.MaxTimestamp, nil)
	defer view.Close()
	r := stripeReader{it: view.Scan(column.appendKey(nil, stripes[0].id.first), column.end()), ts: ts}
	defer func() { err = r.it.Close() }()
	for _, x := range stripes {
		r.it.SeekGE(column.appendKey(nil, x.id.first))
		for r.it.err == nil && r.it.hasDiskKey && stripeStart(keys.UID(r.it.diskKey())) == x.id.first {
			r.readRow(x)
		}
		x.lists = r.builder.Finish()
	}
	return nil
}

// stripeReader converts the keys of an iterator to the rows of stripes.
type stripeReader struct {
	it      *Iterator
	ts      graph.Timestamp
	builder cache.StripeBuilder
	elems   []record.Element // buffer for one list
}

// maxRowBytes is the stored size above which a list is not decoded, because it is probably too large for a stripe.
const maxRowBytes = 8 << 10

// readRow adds the next key of the iterator to x. Unlike Iterator.Next, it does not skip empty lists, because their timestamps matter.
func (r *stripeReader) readRow(x *stripe) {
	it := r.it
	hasElements := it.loadDiskKey(it.diskKey())
	if it.err != nil || len(it.raw) == 0 {
		return
	}
	row := int(keys.UID(it.key) - x.id.first)
	if it.raw[0].ts > r.ts {
		x.markChanged(row)
		return
	}
	x.from = max(x.from, it.raw[0].ts)
	if x.id.OnlyLengths && !record.IsPart(it.bytesOf(len(it.raw)-1)) {
		if hasElements {
			n, _ := it.Len() // Close returns the error
			r.builder.AddLength(row, n)
		}
		return
	}
	isLarge := len(it.buf) > maxRowBytes || record.IsPart(it.bytesOf(len(it.raw)-1))
	if isLarge || hasElements && !r.builder.Add(row, r.elements(x.id.OnlyUIDs)) {
		x.large.Add(row)
	}
}

// elements returns the elements of the iterator's current list. They are valid until the iterator moves.
func (r *stripeReader) elements(onlyUIDs bool) []record.Element {
	it, isSimple := r.it, true
	r.elems = r.elems[:0]
	for i := len(it.raw) - 1; i >= 0 && isSimple; i-- {
		r.elems, isSimple = record.AppendAdded(r.elems, it.bytesOf(i))
	}
	switch {
	case !isSimple:
		r.elems = r.elems[:0]
		l, _ := it.List() // Close returns the error
		l.each(func(e record.Element) bool {
			r.elems = append(r.elems, e)
			return true
		})
	case len(it.raw) > 1:
		r.elems = lastOfEach(r.elems)
	}
	for i := 0; onlyUIDs && i < len(r.elems); i++ {
		r.elems[i].Payload = nil
	}
	return r.elems
}

// lastOfEach sorts elements by id, and keeps the last one with each id.
func lastOfEach(elems []record.Element) []record.Element {
	slices.SortStableFunc(elems, func(a, b record.Element) int { return cmp.Compare(a.ID, b.ID) })
	kept := elems[:0]
	for i, e := range elems {
		if i+1 == len(elems) || elems[i+1].ID != e.ID {
			kept = append(kept, e)
		}
	}
	return kept
}
