package cache

import (
	"encoding/binary"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/posting/uidset"
)

// List is the content of one list as of a timestamp. It is an immutable value. The zero List is empty.
type List struct {
	state  *mvcc.State // nil if the list is packed or empty
	packed packed
	ts     graph.Timestamp
	form   listForm // of the bytes in packed; only a Stripe has other forms than formPacked
}

// ids returns the ids of a list with formIDs.
func (l List) ids() []graph.UID { return uidsAt(l.packed, len(l.packed)/8) }

// ListOf returns the content of st as of ts.
func ListOf(st *mvcc.State, ts graph.Timestamp) List { return List{state: st, ts: ts} }

// IsZero reports whether l holds neither a state nor a packed list.
func (l List) IsZero() bool { return l.state == nil && l.packed == nil }

// Len returns the number of elements.
func (l List) Len() int {
	switch {
	case l.form == formPayload:
		return 1
	case l.form == formIDs:
		return len(l.packed) / 8
	case l.form == formLength:
		n, _ := binary.Uvarint(l.packed)
		return int(n)
	case l.packed != nil:
		return l.packed.len()
	case l.state != nil:
		return l.state.Len(l.ts)
	}
	return 0
}

// Set returns the ids of the elements.
func (l List) Set() uidset.Set {
	switch {
	case l.form == formPayload:
		return uidset.FromSorted([]graph.UID{0})
	case l.form == formIDs:
		return uidset.OfSlice(l.ids())
	case l.packed != nil:
		return l.packed.set()
	case l.state != nil:
		return l.state.Set(l.ts)
	}
	return uidset.Set{}
}

// AppendAfter appends the first n ids above after.
func (l List) AppendAfter(dst []graph.UID, after graph.UID, n int) []graph.UID {
	if l.state != nil {
		return l.state.AppendAfter(dst, l.ts, after, n)
	}
	return l.Set().AppendAfter(dst, after, n) // the other forms are short
}

// Find returns the payload of an element and reports whether the list contains it.
func (l List) Find(id uint64) (payload []byte, ok bool) {
	switch {
	case l.form == formPayload && id == 0:
		return l.packed, true
	case l.form == formPayload:
		return nil, false
	case l.form == formIDs:
		_, ok = slices.BinarySearch(l.ids(), graph.UID(id))
		return nil, ok
	case l.packed != nil:
		return l.packed.get(id)
	case l.state != nil:
		return l.state.Find(id, l.ts)
	}
	return nil, false
}

// Each visits the elements in order, with their payloads.
func (l List) Each(fn func(record.Element) bool) {
	switch {
	case l.form == formPayload:
		fn(record.Element{Payload: l.packed})
	case l.form == formIDs:
		for _, u := range l.ids() {
			if !fn(record.Element{ID: uint64(u)}) {
				return
			}
		}
	case l.packed != nil:
		l.packed.each(fn)
	case l.state != nil:
		l.state.Each(l.ts, fn)
	}
}

// HasPayloads reports whether an element may have a payload.
func (l List) HasPayloads() bool {
	switch {
	case l.form != formPacked:
		return l.form == formPayload
	case l.packed != nil:
		return l.packed.payloadForm() != record.PayloadsNone
	case l.state != nil:
		return l.state.HasPayloads()
	}
	return false
}

// StateBefore returns the state of the list, or nil if it contains changes at or above ts. The list must come from a Cache.
func (l List) StateBefore(ts graph.Timestamp) *mvcc.State {
	switch {
	case l.packed != nil:
		return l.packed.unpack()
	case l.state.Last < ts:
		return l.state
	}
	return nil
}

// Source reads lists that are not cached.
type Source interface {
	// ReadState returns the list of key as of ts, and counts the changes above its last complete version.
	ReadState(key []byte, ts graph.Timestamp) (*mvcc.State, mvcc.DeltaChain, error)
	// Oldest returns the timestamp below which no reader is open, or 0 if that is unknown.
	Oldest() graph.Timestamp
	// RollupDue reports that a key has many changes above its last complete version, so that it should be rolled up.
	RollupDue(key string)
}

// Get returns the list of key for a reader at ts, and reports whether the cache held it. Otherwise it reads the list from the source. If
// the cache has no version of the list, Get also adds it to the cache.
func (c *Cache) Get(key []byte, ts graph.Timestamp) (l List, hit bool, err error) {
	if c.maxBytes < 0 {
		l, err := c.read(key, ts)
		return l, false, err
	}
	p, e := c.find(key)
	if hit = p != nil || e != nil; !hit {
		var claimed bool
		if p, e, claimed = c.claim(key); claimed {
			if err := c.load(e, ts); err != nil {
				return List{}, false, err
			}
		}
	}
	if p != nil && p.validFrom() <= ts {
		return List{packed: p, ts: ts}, hit, nil
	}
	if e != nil {
		if st := e.await().At(ts); st != nil {
			return ListOf(st, ts), hit, nil
		}
	}
	l, err = c.read(key, ts)
	return l, false, err
}

// Has reports whether the cache holds a version of the list of key. This does not count as a use.
func (c *Cache) Has(key []byte) bool {
	h := c.hash(key)
	sh := c.shardOf(h)
	sh.mu.RLock()
	defer sh.mu.RUnlock()
	p, e := sh.find(h, key)
	return p != nil || e != nil
}

// read returns the list of key from the source.
func (c *Cache) read(key []byte, ts graph.Timestamp) (List, error) {
	st, _, err := c.source.ReadState(key, ts)
	if err != nil {
		return List{}, err
	}
	return ListOf(st, ts), nil
}

// load reads the newest state of a claimed entry from the source, for a reader at ts.
func (c *Cache) load(e *entry, ts graph.Timestamp) error {
	done := false
	defer func() {
		if !done { // also after a panic of the source, because other readers wait for the entry
			c.finishLoad(e, nil, mvcc.DeltaChain{}, 0, 0)
		}
	}()
	st, ch, err := c.source.ReadState([]byte(e.key), graph.MaxTimestamp)
	if err != nil {
		return fmt.Errorf("read list: %w", err)
	}
	done = true
	oldest := c.source.Oldest()
	st = st.Compact(oldest, max(oldest, ts)) // readers at older timestamps read from disk
	if st, ok := c.finishLoad(e, st, ch, oldest, ts); ok && ch.NeedsRollup(st.Elements) {
		c.source.RollupDue(e.key)
	}
	return nil
}
