package posting

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
	"iter"

	"dragg/posting/keys"
)

// derivedSorter sorts the entries of derived keys. Many index and count keys have many uids, which are added in ascending order.
// derivedSorter therefore collects the uids of a key in groups, and stores one entry for each group: the key, the first uid, and as
// payload the distances between the following uids (uvarint).
type derivedSorter struct {
	sorter
	seed   maphash.Seed
	groups []uidGroup // by hash of the key
}

// uidGroup contains uids of one key.
type uidGroup struct {
	key         []byte
	first, last uint64
	distances   []byte
}

const (
	maxGroups     = 1 << 13 // a power of two
	maxGroupBytes = 1 << 10
)

// addUID adds a uid to an index or count key. The uids of a key must be added in ascending order, and may repeat.
func (s *derivedSorter) addUID(key []byte, uid uint64) error {
	if s.groups == nil {
		s.seed, s.groups = maphash.MakeSeed(), make([]uidGroup, maxGroups)
	}
	g := &s.groups[maphash.Bytes(s.seed, key)%maxGroups]
	if bytes.Equal(g.key, key) && len(g.distances) < maxGroupBytes {
		if uid > g.last {
			g.distances = binary.AppendUvarint(g.distances, uid-g.last)
			g.last = uid
		}
		return nil
	}
	err := s.endGroup(g)
	g.key, g.first, g.last = append(g.key, key...), uid, uid
	return err
}

// endGroup stores a group and empties it.
func (s *derivedSorter) endGroup(g *uidGroup) error {
	if len(g.key) == 0 {
		return nil
	}
	err := s.add(g.key, g.first, g.distances)
	g.key, g.distances = g.key[:0], g.distances[:0]
	return err
}

// finish sorts the entries in memory, after the last one was added.
func (s *derivedSorter) finish() error {
	for i := range s.groups {
		if err := s.endGroup(&s.groups[i]); err != nil {
			return err
		}
	}
	s.groups = nil
	s.sort()
	return nil
}

// all visits the entries in order, like sorter.all, with one entry for each uid. A uid that was added repeatedly is visited once.
func (s *derivedSorter) all() iter.Seq2[indexEntry, error] {
	if err := s.finish(); err != nil {
		return func(yield func(indexEntry, error) bool) { yield(indexEntry{}, err) }
	}
	return mergeDerived(&s.sorter)
}

// mergeDerived is like derivedSorter.all for several finished sorters. The ranges of their uids must not overlap.
func mergeDerived(sorters ...*sorter) iter.Seq2[indexEntry, error] {
	return func(yield func(indexEntry, error) bool) {
		var key []byte
		last := uint64(0)
		for e, err := range mergeRuns(sorters...) {
			if err != nil || keys.KindOf(e.key) == keys.KindReverse {
				if !yield(e, err) {
					return
				}
				continue
			}
			if !bytes.Equal(key, e.key) {
				key, last = append(key[:0], e.key...), 0
			}
			distances := e.payload
			for e.payload = nil; ; {
				if e.id > last { // otherwise the previous group of the key ends with this uid
					if last = e.id; !yield(e, nil) {
						return
					}
				}
				if len(distances) == 0 {
					break
				}
				distance, n := binary.Uvarint(distances)
				e.id, distances = e.id+distance, distances[n:]
			}
		}
	}
}
