package posting

import (
	"cmp"
	"fmt"

	"dragg/graph"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/storage"
)

// listExport reads the versions of lists for an export, one list after the other. It allocates nothing for most of them.
type listExport struct {
	visit func(storage.Op) error
	add   func(graph.Timestamp, storage.Version) bool // addVersion, because a new method value for each list would be allocated
	chunk []byte                                      // memory for the keys and values that the visitor may keep

	// The current list.
	key      []byte
	floor    graph.Timestamp
	base     []rawVersion // versions that make up the list as of the floor, newest first, stored in buf
	buf      []byte
	elements []record.Element // buffer of shortBase
	err      error
}

func newListExport(visit func(storage.Op) error) *listExport {
	l := &listExport{visit: visit}
	l.add = l.addVersion
	return l
}

// clone returns a copy of b that the visitor may keep.
func (l *listExport) clone(b []byte) []byte {
	if b == nil {
		return nil
	}
	if cap(l.chunk)-len(l.chunk) < len(b) {
		l.chunk = make([]byte, 0, nextChunk(cap(l.chunk), len(b)))
	}
	start := len(l.chunk)
	l.chunk = append(l.chunk, b...)
	return l.chunk[start:len(l.chunk):len(l.chunk)]
}

// read visits the changes of the iterator's list above the floor, under the given key. It keeps the other versions.
func (l *listExport) read(it storage.Iterator, key []byte, floor graph.Timestamp) error {
	l.key, l.floor, l.base, l.buf, l.err = key, floor, l.base[:0], l.buf[:0], nil
	err := it.Versions(l.add)
	return cmp.Or(err, l.err)
}

func (l *listExport) addVersion(ts graph.Timestamp, v storage.Version) (more bool) {
	switch {
	case ts > l.floor && v.RolledUp: // skipped: a rollup, whose changes are visited one by one, or an incomplete index build
		return true
	case ts > l.floor:
		l.err = l.visit(storage.Op{Key: l.key, Value: l.clone(v.Value), Ts: ts, Complete: v.Complete, Delete: v.Deleted})
		return l.err == nil
	case v.Deleted:
		return false
	}
	start := len(l.buf)
	l.buf = append(l.buf, v.Value...)
	l.base = append(l.base, rawVersion{ts, start, len(l.buf)})
	return !record.IsComplete(v.Value)
}

// shortBase returns the complete version of the list as of the floor, if the list consists of one short record of at most maxBytes.
// Decoding and encoding this record would give the same bytes. Otherwise, shortBase returns nil.
func (l *listExport) shortBase(maxBytes int) []byte {
	if len(l.base) != 1 || len(l.buf) > maxBytes {
		return nil
	}
	var isShort bool
	if l.elements, isShort = record.AppendAdded(l.elements[:0], l.buf); !isShort || len(l.elements) == 0 {
		return nil
	}
	rec := l.clone(l.buf)
	record.SetComplete(rec)
	return rec
}

// decodeBase returns the versions that make up the list as of the floor, newest first.
func (l *listExport) decodeBase() ([]mvcc.Version, error) {
	versions := make([]mvcc.Version, len(l.base))
	for i, raw := range l.base {
		rec, err := record.Decode(l.buf[raw.start:raw.end])
		if err != nil {
			return nil, fmt.Errorf("key %x at %d: %w", l.key, raw.ts, err)
		}
		versions[i] = mvcc.Version{Ts: raw.ts, Record: rec}
	}
	return versions, nil
}
