package posting

import (
	"cmp"
	"errors"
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
	if s.stripes.size() < s.stripes.ownBytes/2 { // a query that finds the graph nodes of a predicate often reads their lists next
		c.OnlyLengths = false
	}
	loads := make([]stripeLoad, len(starts))
	for i, first := range starts {
		loads[i] = s.stripes.register(stripeID{c, first}, ts)
		all = append(all, loads[i].stripe)
	}
	ok := false
	defer func() {
		for _, x := range loads {
			s.stripes.finish(x.stripe, ok)
		}
	}()
	n := min(len(all), cores.Count())
	err = cores.Each(n, func(i int) error { return (&stripeReader{ts: ts}).fill(s, loads[i*len(all)/n:(i+1)*len(all)/n]) })
	ok = err == nil
	return all, err
}

// stripeReader converts the keys of an iterator to the rows of stripes.
type stripeReader struct {
	it       *Iterator
	ts       graph.Timestamp
	maxBytes int // maximum stored size of the lists of a stripe; 0 means no limit
	builder  cache.StripeBuilder
	elems    []record.Element // buffer for one list
}

// fill fills registered stripes of one column, in ascending order, with the newest lists. Lists that are newer than r.ts are marked as
// changed instead.
func (r *stripeReader) fill(s *Store, loads []stripeLoad) (err error) {
	view := s.View(mvcc.MaxTimestamp, nil)
	defer view.Close()
	r.it = nil
	defer func() {
		if r.it != nil {
			err = errors.Join(r.it.Close(), err)
		}
		if err != nil {
			r.builder = cache.StripeBuilder{}
		}
	}()
	for _, x := range loads {
		if x.base != nil {
			err = x.merge(&r.builder)
		} else {
			err = r.read(view, x.stripe)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// read fills a stripe from the engine. The iterator keeps the errors of the engine.
func (r *stripeReader) read(view *View, x *stripe) error {
	from := x.id.appendKey(nil, x.id.first)
	if r.it == nil {
		r.it = view.Scan(from, x.id.end())
	} else {
		r.it.SeekGE(from)
	}
	for bytes := 0; r.it.err == nil && r.it.hasDiskKey && stripeStart(keys.UID(r.it.diskKey())) == x.id.first; {
		r.readRow(x)
		if bytes += len(r.it.buf); r.maxBytes > 0 && bytes > r.maxBytes {
			return errTooLargeToWarm
		}
	}
	x.lists = r.builder.Finish()
	return nil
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
		x.hasSkipped = true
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
	if isLarge || hasElements && !r.builder.Add(row, x.id.reduce(r.elements())) {
		x.large.Add(row)
	}
}

// elements returns the elements of the iterator's current list. They are valid until the iterator moves.
func (r *stripeReader) elements() []record.Element {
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
	return r.elems
}

// reduce removes the payloads from the elements of a list if the column does not need them.
func (c Column) reduce(elems []record.Element) []record.Element {
	for i := 0; c.OnlyUIDs && i < len(elems); i++ {
		elems[i].Payload = nil
	}
	return elems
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
