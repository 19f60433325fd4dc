package posting

import (
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/posting/cache"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/storage"
)

// stripeLog has the records that commits have written to the rows of a stripe since it was registered. With them, the stripe can be
// renewed without the engine, which needs far longer for lists with many versions.
//
// The stripe may already contain some of these commits. Applying them again does no harm: only the last change of an element counts, and
// no reader may use the stripe before all commits that it contains have marked their rows.
type stripeLog struct {
	entries []logEntry // oldest first
	records []byte
	newest  graph.Timestamp
	isLost  bool // it lacks a change, and stays empty
}

// logEntry is a change of a row. Its record ends at end in stripeLog.records. It is empty if the change is too large for a stripe.
type logEntry struct{ row, end uint32 }

// bytes returns the memory of the log.
func (l *stripeLog) bytes() int64 { return int64(8*cap(l.entries) + cap(l.records)) }

func (l *stripeLog) record(i int32) []byte {
	if i == 0 {
		return l.records[:l.entries[0].end]
	}
	return l.records[l.entries[i-1].end:l.entries[i].end]
}

const (
	// A log is merged when it exceeds half the size of its stripe and minMergeBytes, so that merges take a constant time for each change.
	minMergeBytes = 2 << 10
	// A log that nobody merges is freed when it exceeds the size of its stripe by spareLogBytes.
	spareLogBytes = 256 << 10
)

// appendLog adds a change of a row to the log of s, if there is memory for it. The caller may change the log.
func (c *stripeCache) appendLog(s *stripe, row int, op *storage.Op) {
	l := &s.log
	if l.isLost {
		return
	}
	before := l.bytes()
	if len(op.Value) <= maxRowBytes {
		l.records = append(l.records, op.Value...)
	}
	l.entries, l.newest = append(l.entries, logEntry{uint32(row), uint32(len(l.records))}), max(l.newest, op.Ts)
	if l.bytes() == before {
		return
	}
	all, stripeBytes := c.logBytes.Add(l.bytes()-before), int64(0)
	if s.isLoaded {
		stripeBytes = s.bytes()
	}
	switch {
	case all > c.limit()/4 || c.bytes+all > c.limit() || l.bytes() > stripeBytes+spareLogBytes:
		c.loseLog(s)
	case l.bytes() > max(minMergeBytes, stripeBytes/2):
		c.requests.add(stripeRequest{s.id, afterChanges})
	}
}

// loseLog frees the log of s, which must then be renewed from the engine. The caller may change the log.
func (c *stripeCache) loseLog(s *stripe) {
	c.logBytes.Add(-s.log.bytes())
	s.log = stripeLog{isLost: true}
}

// isMergeable reports whether s and its log yield a stripe for a reader at ts. The caller may read the log.
func (s *stripe) isMergeable(ts graph.Timestamp) bool {
	return s.isLoaded && !s.hasSkipped && !s.log.isLost && ts >= max(s.from, s.log.newest)
}

// stripeLoad is a registered stripe that is not filled yet.
type stripeLoad struct {
	*stripe
	// base is the stripe that it replaces, and changes the log of that one. If base is nil, the lists must be read from the engine.
	base    *stripe
	changes stripeLog
}

// maxMergedElements is the number of elements and changes above which merge treats a row as too large.
const maxMergedElements = 2048

// merge fills the stripe with the lists of its base after their changes.
func (x *stripeLoad) merge(b *cache.StripeBuilder) error {
	// The entries of each row form a chain. The links are indexes plus one.
	var first [cache.StripeRows]int32
	next := make([]int32, len(x.changes.entries))
	for i, e := range slices.Backward(x.changes.entries) {
		next[i], first[e.row] = first[e.row], int32(i+1)
	}
	x.large, x.from = x.base.large, max(x.base.from, x.changes.newest)
	var elems []record.Element
	var added, ids []graph.UID
	for row, link := range &first {
		if link == 0 || x.large.Has(row) {
			b.Copy(row, &x.base.lists)
			continue
		}
		if old, ok := x.base.lists.IDs(row); ok {
			if added, ok = x.appendAddedIDs(added[:0], &elems, link, next); ok {
				if ids = uidset.Union(ids[:0], old, added); !b.AddIDs(row, ids) {
					x.large.Add(row)
				}
				continue
			}
		}
		elems = elems[:0]
		x.base.lists.List(row).Each(func(e record.Element) bool {
			elems = append(elems, e)
			return true
		})
		fits := true
		for ; link != 0 && fits; link = next[link-1] {
			rec := x.changes.record(link - 1)
			if fits = len(rec) > 0 && len(elems) <= maxMergedElements; !fits {
				break
			}
			var err error
			if elems, err = appendChange(elems, rec); err != nil {
				return fmt.Errorf("key %x: %w", x.id.appendKey(nil, x.id.first+graph.UID(row)), err)
			}
		}
		if !fits || !b.Add(row, x.id.reduce(lastOfEach(elems))) {
			x.large.Add(row)
		}
	}
	x.lists = b.Finish()
	return nil
}

// appendAddedIDs is a shortcut for the changes of a load. It appends the ids that the chain of changes from link on adds, in ascending
// order. ok is false if a change does anything else, or has a payload that the stripe needs. buffer is for the elements of one change.
func (x *stripeLoad) appendAddedIDs(ids []graph.UID, buffer *[]record.Element, link int32, next []int32) (_ []graph.UID, ok bool) {
	for ; link != 0; link = next[link-1] {
		rec := x.changes.record(link - 1)
		if *buffer, ok = record.AppendAdded((*buffer)[:0], rec); !ok || record.IsComplete(rec) {
			return ids, false
		}
		for _, e := range *buffer {
			if len(e.Payload) > 0 && !x.id.OnlyUIDs {
				return ids, false
			}
			ids = append(ids, graph.UID(e.ID))
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids), true
}

// appendChange applies the record of a commit to elements, of which the last with each id counts.
func appendChange(elems []record.Element, rec []byte) ([]record.Element, error) {
	if record.IsComplete(rec) {
		elems = elems[:0]
	}
	if all, ok := record.AppendAdded(elems, rec); ok {
		return all, nil
	}
	r, err := record.Decode(rec)
	if err != nil {
		return nil, err
	}
	kept := slices.DeleteFunc(elems, func(e record.Element) bool { return r.Deleted.Contains(graph.UID(e.ID)) })
	r.Added.Each(func(e record.Element) bool {
		kept = append(kept, e)
		return true
	})
	return kept, nil
}
