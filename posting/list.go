package posting

import (
	"iter"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/cache"
	"dragg/posting/record"
	"dragg/posting/uidset"
)

// List is one posting list in a View: its elements at the read timestamp, including the transaction's own changes. It is an
// immutable value, which may be copied, used concurrently and kept after the view is closed. The zero List is empty.
//
// A list contains uids (of edges or index entries) or values. Len, IsEmpty and Contains are fast. UIDs may have to build a set if the list
// has recent changes.
type List struct {
	stored     cache.List
	ownChanges *record.Record // the transaction's own changes, or nil
}

// IsEmpty reports whether the list has no elements.
func (l List) IsEmpty() bool { return l.Len() == 0 }

// Len returns the number of uids, or of values in all languages.
func (l List) Len() int {
	if l.ownChanges == nil {
		return l.stored.Len()
	}
	return l.lenMerged() // a separate function, because its loops would move the count to the heap
}

// lenMerged is Len for a list that the transaction itself has changed.
func (l List) lenMerged() int {
	if l.ownChanges.Complete {
		return l.ownChanges.Added.Len()
	}
	n := l.stored.Len()
	l.ownChanges.Added.Each(func(e record.Element) bool {
		if _, ok := l.stored.Find(e.ID); !ok {
			n++
		}
		return true
	})
	for u := range l.ownChanges.Deleted.All() {
		_, added := l.ownChanges.Added.Get(uint64(u))
		if _, ok := l.stored.Find(uint64(u)); ok && !added {
			n--
		}
	}
	return n
}

// Contains reports whether uid is in the list.
func (l List) Contains(uid graph.UID) bool {
	_, ok := l.find(uint64(uid))
	return ok
}

// UIDs returns the uids of the list, or the value ids.
func (l List) UIDs() uidset.Set {
	if l.ownChanges != nil && l.ownChanges.Complete {
		return l.ownChanges.Added.Set()
	}
	base := l.stored.Set()
	if l.ownChanges == nil {
		return base
	}
	return uidset.Or(uidset.AndNot(base, l.ownChanges.Deleted), l.ownChanges.Added.Set())
}

// AppendAfter appends the first n uids above after. Unlike UIDs, it does not copy a long list that has recent changes.
func (l List) AppendAfter(dst []graph.UID, after graph.UID, n int) []graph.UID {
	own := l.ownChanges
	switch {
	case own == nil:
		return l.stored.AppendAfter(dst, after, n)
	case own.Complete:
		return own.Added.Set().AppendAfter(dst, after, n)
	}
	stored := uidset.OfSlice(l.stored.AppendAfter(nil, after, n+own.Deleted.Len()))
	added := uidset.OfSlice(own.Added.Set().AppendAfter(nil, after, n))
	return uidset.Or(uidset.AndNot(stored, own.Deleted), added).AppendAfter(dst, after, n)
}

// Value returns the value with the given language tag, "" for none, and reports whether it exists. The value may share the
// memory of the list, like all values of lists, and should not be kept after the request. An error wraps record.ErrCorrupt or
// types.ErrCorrupt.
func (l List) Value(lang string) (v types.Value, ok bool, err error) {
	payload, ok := l.find(record.LangValueID(lang))
	if !ok {
		return types.Value{}, false, nil
	}
	// Fast path for a payload that consists only of a value, which is the common case.
	if len(payload) > 0 && payload[0] <= record.PayloadTypeMask && types.ID(payload[0]).Valid() {
		v, err = types.View(types.ID(payload[0]), payload[1:])
		return v, err == nil, err
	}
	p, err := record.DecodePosting(record.LangValueID(lang), payload)
	return p.Value, err == nil, err
}

// Get returns the value with the given id, with its facets, and reports whether it exists. An error wraps record.ErrCorrupt or
// types.ErrCorrupt.
func (l List) Get(valueID uint64) (p record.Posting, ok bool, err error) {
	payload, ok := l.find(valueID)
	if !ok {
		return record.Posting{}, false, nil
	}
	p, err = record.DecodePosting(valueID, payload)
	return p, err == nil, err
}

// Postings visits the values in the order of their ids. It stops after an error.
func (l List) Postings() iter.Seq2[record.Posting, error] {
	return func(yield func(record.Posting, error) bool) {
		l.each(func(e record.Element) bool {
			p, err := record.DecodePosting(e.ID, e.Payload)
			return yield(p, err) && err == nil
		})
	}
}

// AppendValues appends the values in the order of their ids to dst.
func (l List) AppendValues(dst []record.Posting) ([]record.Posting, error) {
	for p, err := range l.Postings() {
		if err != nil {
			return dst, err
		}
		dst = append(dst, p)
	}
	return dst, nil
}

// FacetsOf returns the facets of the edge to uid, sorted by key. It returns nil if there are no facets or no such edge.
func (l List) FacetsOf(uid graph.UID) ([]graph.Facet, error) {
	payload, ok := l.find(uint64(uid))
	if !ok || payload == nil {
		return nil, nil
	}
	return record.DecodeFacets(payload)
}

// HasFacets reports whether an edge of the list may have facets. If it returns false, FacetsOf returns nil for every uid.
func (l List) HasFacets() bool {
	if l.ownChanges != nil && l.ownChanges.Added.PayloadForm() != record.PayloadsNone {
		return true
	}
	return l.stored.HasPayloads()
}

// find returns the payload of an element and reports whether the list contains it.
func (l List) find(id uint64) (payload []byte, ok bool) {
	if l.ownChanges != nil {
		if payload, ok := l.ownChanges.Added.Get(id); ok {
			return payload, true
		}
		if l.ownChanges.Complete || l.ownChanges.Deleted.Contains(graph.UID(id)) {
			return nil, false
		}
	}
	return l.stored.Find(id)
}

// each visits the elements in order, with their payloads.
func (l List) each(fn func(record.Element) bool) {
	if l.ownChanges == nil {
		l.stored.Each(fn)
		return
	}
	l.eachMerged(fn) // a separate function, because its loop would move fn to the heap
}

// eachMerged is each for a list that the transaction itself has changed.
func (l List) eachMerged(fn func(record.Element) bool) {
	if l.ownChanges.Complete {
		l.ownChanges.Added.Each(fn)
		return
	}
	for u := range l.UIDs().All() {
		payload, _ := l.find(uint64(u))
		if !fn(record.Element{ID: uint64(u), Payload: payload}) {
			return
		}
	}
}
