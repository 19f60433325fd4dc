package posting

import (
	"bytes"

	"dragg/posting/keys"
	"dragg/posting/mvcc"
)

// minMisses is the number of searches for absent keys that cost about as much as one seek of an iterator.
const minMisses = 16

// absentKeys is a range in which the engine has no key that a view can see. A load asks for thousands of new keys, often in ascending
// order. Each would search all tables, and leave an empty list in the cache that the commit then has to update.
type absentKeys struct {
	from, to []byte // to is exclusive
	misses   int    // number of empty lists from the engine since the last seek
	saved    int    // number of reads that the range has answered
	seeks    int    // number of consecutive seeks that have saved less than they cost
}

func (a *absentKeys) contains(key []byte) bool {
	return bytes.Compare(key, a.to) < 0 && bytes.Compare(key, a.from) >= 0
}

// ListIfStored is like List. It is faster for many keys that do not exist, if no other key lies between them.
func (v *View) ListIfStored(key []byte) (List, error) {
	a := &v.absent
	if a.contains(key) {
		v.lists++
		a.saved++
		ownChanges, err := v.ownChanges.record(key)
		return List{ownChanges: ownChanges}, err
	}
	hits := v.hits
	l, err := v.List(key)
	if err != nil || v.hits > hits || l.ownChanges != nil || !l.IsEmpty() {
		return l, err
	}
	if a.misses++; a.misses < minMisses<<a.seeks {
		return l, nil
	}
	return l, v.findAbsent(key)
}

// findAbsent sets v.absent to the range from key to the next stored key of the same tablet and kind. It looks at all versions, because an
// iterator at the view's timestamp could have to pass any number of newer or deleted keys.
func (v *View) findAbsent(key []byte) error {
	next := absentKeys{from: bytes.Clone(key), to: keys.PrefixEnd(keys.KindPrefixOf(key))}
	if v.absent.saved < minMisses {
		next.seeks = v.absent.seeks + 1
	}
	r := v.s.engine.ReaderAt(mvcc.MaxTimestamp)
	defer r.Close()
	it := r.History(next.from, next.to, v.ts)
	if it.Next() {
		next.to = bytes.Clone(it.Key())
	}
	if err := it.Close(); err != nil {
		return err
	}
	v.absent = next
	return nil
}
