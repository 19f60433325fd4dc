package posting

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/posting/cache"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/storage"
)

// Iterator visits the keys of a view in order, including those that the transaction has changed. It skips keys whose list is
// empty at the read timestamp.
//
//	for it.Next() {
//		it.Key()         // valid until Next
//		it.List()        // optional
//	}
//	err := it.Close()
type Iterator struct {
	v        *View
	r        storage.Reader
	it       storage.Iterator
	end      []byte
	gaps     *gapCursor // nil unless the iterator skips gaps
	ownIndex int        // index of the next key in v.ownChanges

	hasDiskKey bool   // the engine's iterator is at a key that was not visited yet
	key        []byte // current key
	list       List
	loaded     bool
	raw        []rawVersion // versions of the current key, newest first, stored in buf
	buf        []byte
	elements   []record.Element // buffer of readShort
	newestTs   graph.Timestamp  // newest version of the keys that were read from the engine
	err        error

	add func(graph.Timestamp, storage.Version) bool // addVersion, because a new method value for each key would be allocated
}

// rawVersion is an encoded version of a key: buf[start:end].
type rawVersion struct {
	ts         graph.Timestamp
	start, end int
}

// Scan returns an iterator over the keys in [from, to). If to is nil, the range extends to the end of the store. The view may
// be used while the iterator is open.
func (v *View) Scan(from, to []byte) *Iterator {
	err := v.await()
	r := v.s.engine.ReaderAt(v.ts)
	it := &Iterator{v: v, r: r, it: r.Scan(from, to), end: to, ownIndex: v.ownChanges.seek(from), err: err}
	it.hasDiskKey = it.it.Next()
	return it
}

// KeysDescending visits the keys in [from, to) in descending order until visit returns false. They include the keys that the
// transaction has changed. Some of their lists may be empty, but KeysDescending visits every key whose list is not empty. If to
// is nil, the range extends to the end of the store. key is valid only during the call. An error comes from the engine, from
// visit, or from the function passed to DeferReads.
func (v *View) KeysDescending(from, to []byte, visit func(key []byte) (more bool, err error)) error {
	if err := v.await(); err != nil {
		return err
	}
	ownKeys := slices.Collect(v.OwnKeys(from, to)) // keys that the transaction has changed and that were not visited yet
	var err error
	more := true
	take := func(key []byte) {
		if more {
			more, err = visit(key)
			more = more && err == nil
		}
	}
	r := v.s.engine.ReaderAt(v.ts)
	defer r.Close()
	innerErr := r.KeysDown(from, to, func(key []byte) bool {
		n := len(ownKeys)
		for n > 0 && more && bytes.Compare(ownKeys[n-1], key) > 0 {
			n--
			take(ownKeys[n])
		}
		if n > 0 && bytes.Equal(ownKeys[n-1], key) {
			n--
		}
		ownKeys = ownKeys[:n]
		take(key)
		return more
	})
	for n := len(ownKeys); n > 0 && more && innerErr == nil; n-- {
		take(ownKeys[n-1])
	}
	return errors.Join(innerErr, err)
}

// SeekGE moves the iterator so that Next continues at the first key at or above key. It only moves forward.
func (it *Iterator) SeekGE(key []byte) {
	if it.err != nil {
		return
	}
	it.gaps = nil
	it.ownIndex = max(it.ownIndex, it.v.ownChanges.seek(key))
	if it.hasDiskKey && bytes.Compare(it.it.Key(), key) < 0 {
		it.it.SeekGE(key)
		it.hasDiskKey = it.it.Next()
	}
}

// Next moves to the next key whose list is not empty.
func (it *Iterator) Next() bool {
	for it.err == nil {
		own, disk := it.ownKey(), it.diskKey()
		if own == nil && disk == nil {
			return false
		}
		c := bytes.Compare(own, disk)
		if own == nil {
			c = 1
		} else if disk == nil {
			c = -1
		}
		switch {
		case c < 0: // a key that only the transaction has written
			it.key, it.loaded = append(it.key[:0], own...), true
			it.ownIndex++
			it.list, it.err = it.ownOnly(it.key)
			if it.err == nil && !it.list.IsEmpty() {
				return true
			}
		case c == 0:
			it.key = append(it.key[:0], disk...)
			it.ownIndex++
			it.list, it.err = it.v.List(it.key)
			it.loaded = true
			it.advance(false)
			if it.err == nil && !it.list.IsEmpty() {
				return true
			}
		default:
			if it.loadDiskKey(disk) {
				return true
			}
		}
	}
	return false
}

// ownOnly returns the list of a key that exists only in the transaction's own changes.
func (it *Iterator) ownOnly(key []byte) (List, error) {
	r, err := it.v.ownChanges.record(key)
	return List{ownChanges: r}, err
}

// ownKey returns the next key in the range that the transaction has changed, or nil.
func (it *Iterator) ownKey() []byte {
	if it.ownIndex >= it.v.ownChanges.Len() {
		return nil
	}
	key := it.v.ownChanges.keys[it.ownIndex]
	if it.end != nil && bytes.Compare(key, it.end) >= 0 {
		return nil
	}
	return key
}

func (it *Iterator) diskKey() []byte {
	if !it.hasDiskKey {
		return nil
	}
	return it.it.Key()
}

// advance moves the engine's iterator past the current key. isEmpty reports that its stored list is empty.
func (it *Iterator) advance(isEmpty bool) {
	if it.gaps != nil && it.gaps.visit(it.key, isEmpty) {
		it.it.SeekGE(bytes.Clone(it.gaps.at))
	}
	it.hasDiskKey = it.it.Next()
}

// loadDiskKey makes the engine's current key the current key of the iterator, unless its list is empty. It keeps the versions
// encoded: the query function has() needs only keys, and the newest version mostly suffices to determine whether the list is
// empty.
func (it *Iterator) loadDiskKey(key []byte) bool {
	it.key = append(it.key[:0], key...)
	it.list, it.loaded = List{}, false
	it.raw, it.buf = it.raw[:0], it.buf[:0]
	if it.add == nil {
		it.add = it.addVersion
	}
	if it.err = it.it.Versions(it.add); it.err != nil {
		return false
	}
	if len(it.raw) == 0 {
		it.advance(true)
		return false
	}
	it.newestTs = max(it.newestTs, it.raw[0].ts)
	newest := it.bytesOf(0)
	empty := record.IsEmpty(newest)
	if !empty && !record.AddsElement(newest) {
		l, err := it.List()
		empty = err != nil || l.IsEmpty()
	}
	if empty && it.raw[0].ts <= graph.Timestamp(it.v.s.discardTs.Load()) {
		it.v.s.queue.add(string(it.key)) // the rollup deletes the empty list, which no reader needs
	}
	it.advance(empty)
	return !empty
}

func (it *Iterator) addVersion(ts graph.Timestamp, v storage.Version) (more bool) {
	start := len(it.buf)
	it.buf = append(it.buf, v.Value...)
	it.raw = append(it.raw, rawVersion{ts, start, len(it.buf)})
	return !record.IsComplete(v.Value)
}

func (it *Iterator) bytesOf(i int) []byte { return it.buf[it.raw[i].start:it.raw[i].end] }

// decode builds the current list from the encoded versions.
func (it *Iterator) decode() (List, error) {
	versions := make([]mvcc.Version, 0, len(it.raw))
	for i, raw := range it.raw {
		rec, err := record.Decode(it.bytesOf(i))
		if err != nil {
			return List{}, fmt.Errorf("key %x at %d: %w", it.key, raw.ts, err)
		}
		if rec.Parts != nil { // a split list, whose parts have keys outside of the scan
			return it.v.List(it.key)
		}
		versions = append(versions, mvcc.Version{Ts: raw.ts, Record: rec})
	}
	st, _, err := stateOf(nil, it.key, versions)
	return List{stored: cache.ListOf(st, it.v.ts)}, err
}

// List returns the list of the current key. The list stays valid after Next.
func (it *Iterator) List() (List, error) {
	if !it.loaded && it.err == nil {
		it.loaded = true
		it.v.lists++
		it.list, it.err = it.decode()
	}
	return it.list, it.err
}

// EachElement visits the elements of the current list in order, until visit returns false. Their payloads are valid until Next. It is
// faster than List, because it need not decode most lists.
func (it *Iterator) EachElement(visit func(record.Element) bool) error {
	if !it.readShort() {
		l, err := it.List()
		if err == nil {
			l.each(visit)
		}
		return err
	}
	for _, e := range it.elements {
		if !visit(e) {
			break
		}
	}
	return nil
}

// Len returns the number of elements of the current list. Like EachElement, it is faster than List.
func (it *Iterator) Len() (int, error) {
	if it.readShort() {
		return len(it.elements), nil
	}
	l, err := it.List()
	return l.Len(), err
}

// readShort reads the current list into it.elements, and reports whether that was possible: the list is one short record.
func (it *Iterator) readShort() (ok bool) {
	if !it.loaded && len(it.raw) == 1 {
		it.elements, ok = record.AppendAdded(it.elements[:0], it.bytesOf(0))
	}
	return ok
}

// Key returns the current key, which is valid until Next.
func (it *Iterator) Key() []byte { return it.key }

// Close releases the iterator and returns its first error.
func (it *Iterator) Close() error {
	err := it.it.Close()
	it.r.Close()
	if it.gaps != nil && it.err == nil && err == nil {
		err = it.gaps.close(!it.hasDiskKey)
	}
	return errors.Join(it.err, err)
}
