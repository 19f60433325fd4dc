package posting

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"iter"
	"slices"
	"sort"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/posting/uidset"
)

// Pending contains the uncommitted changes of one transaction, at most one record per key, sorted by key. It is immutable and
// may be used concurrently. The zero Pending and a nil Pending are empty.
//
// Its binary form is replicated through the Raft log. The commit stores the same bytes of each record.
type Pending struct {
	keys [][]byte
	recs [][]byte
	size int
}

// pendingVersion is the first byte of the binary form.
const pendingVersion = 1

// maxKeyBytes is the maximum length of a key in the binary form, which is the limit of the engine.
const maxKeyBytes = 65_000

// newPending returns an empty Pending with capacity for n keys.
func newPending(n int) *Pending {
	both := make([][]byte, 2*n)
	return &Pending{keys: both[:0:n], recs: both[n:n]}
}

// Len returns the number of keys.
func (p *Pending) Len() int {
	if p == nil {
		return 0
	}
	return len(p.keys)
}

// Bytes returns the total size of keys and records.
func (p *Pending) Bytes() int {
	if p == nil {
		return 0
	}
	return p.size
}

// All visits keys and records in the order of the keys. The caller must not modify them.
func (p *Pending) All() iter.Seq2[[]byte, []byte] {
	return func(yield func([]byte, []byte) bool) {
		for i := range p.Len() {
			if !yield(p.keys[i], p.recs[i]) {
				return
			}
		}
	}
}

// seek returns the index of the first key at or above key.
func (p *Pending) seek(key []byte) int {
	return sort.Search(p.Len(), func(i int) bool { return bytes.Compare(p.keys[i], key) >= 0 })
}

// record returns the decoded record of key, or nil.
func (p *Pending) record(key []byte) (*record.Record, error) {
	if p.Len() == 0 {
		return nil, nil
	}
	i := p.seek(key)
	if i == len(p.keys) || !bytes.Equal(p.keys[i], key) {
		return nil, nil
	}
	r, err := record.Decode(p.recs[i])
	return &r, err
}

// Merge returns the changes of p followed by the changes of q. It does not modify p and q.
func (p *Pending) Merge(q *Pending) (*Pending, error) {
	if p.Len() == 0 {
		return q, nil
	}
	if q.Len() == 0 {
		return p, nil
	}
	out := newPending(p.Len() + q.Len())
	i, j := 0, 0
	for i < p.Len() && j < q.Len() {
		switch c := bytes.Compare(p.keys[i], q.keys[j]); {
		case c < 0:
			out.add(p.keys[i], p.recs[i])
			i++
		case c > 0:
			out.add(q.keys[j], q.recs[j])
			j++
		default:
			rec, err := mergeRecords(p.recs[i], q.recs[j])
			if err != nil {
				return nil, err
			}
			out.add(p.keys[i], rec)
			i, j = i+1, j+1
		}
	}
	for ; i < p.Len(); i++ {
		out.add(p.keys[i], p.recs[i])
	}
	for ; j < q.Len(); j++ {
		out.add(q.keys[j], q.recs[j])
	}
	return out, nil
}

func (p *Pending) add(key, rec []byte) {
	p.keys, p.recs = append(p.keys, key), append(p.recs, rec)
	p.size += len(key) + len(rec)
}

// Only returns the changes of p for which keep returns true.
func (p *Pending) Only(keep func(keys.Kind, []byte) bool) *Pending {
	out := &Pending{}
	for key, rec := range p.All() {
		if keep(keys.KindOf(key), key) {
			out.add(key, rec)
		}
	}
	return out
}

// mergeRecords returns a record with the effect of a followed by b. It has stamps if both have.
func mergeRecords(a, b []byte) ([]byte, error) {
	if record.IsComplete(b) {
		return b, nil
	}
	x, err := record.Decode(a)
	if err != nil {
		return nil, err
	}
	y, err := record.Decode(b)
	if err != nil {
		return nil, err
	}
	if record.IsPart(a) || record.IsPart(b) {
		return nil, fmt.Errorf("%w: record of a split list in pending changes", record.ErrCorrupt)
	}
	below := mvcc.NewState(x.Added, 0)
	merged := below.Push(&y, 1, mvcc.MaxTimestamp).Content(1)
	var dels uidset.Set
	if !x.Complete {
		dels = uidset.AndNot(uidset.Or(x.Deleted, y.Deleted), merged.Set())
	}
	rec := record.Append(nil, x.Complete, &merged, dels)
	if !record.HasStamps(a) || !record.HasStamps(b) {
		return rec, nil
	}
	return withStampsOf(rec, a, b)
}

// withStampsOf gives each element of rec the stamp that it has in the last of some records. Without stamps, the writes of another site
// would count as new ones of this site, and could replace later writes there.
func withStampsOf(rec []byte, sources ...[]byte) ([]byte, error) {
	var stamps []graph.Stamp
	byElement := map[graph.UID]graph.Stamp{}
	for _, source := range sources {
		r, own, err := record.DecodeWithStamps(source)
		if err != nil {
			return nil, err
		}
		if r.Complete {
			stamps, own = own[:1:1], own[1:]
		}
		for i, id := range slices.Concat(r.Added.Set().Slice(), r.Deleted.Slice()) {
			byElement[id] = own[i]
		}
	}
	r, err := record.Decode(rec)
	for _, id := range slices.Concat(r.Added.Set().Slice(), r.Deleted.Slice()) {
		stamps = append(stamps, byElement[id])
	}
	return record.AppendStamps(rec, stamps), err
}

// AppendBinary appends the binary form: | version (1) | keys uvarint | per key: length uvarint | key | length
// uvarint | record |.
func (p *Pending) AppendBinary(dst []byte) []byte {
	dst = slices.Grow(dst, p.Bytes()+6*p.Len()+8)
	dst = binary.AppendUvarint(append(dst, pendingVersion), uint64(p.Len()))
	for key, rec := range p.All() {
		dst = append(binary.AppendUvarint(dst, uint64(len(key))), key...)
		dst = append(binary.AppendUvarint(dst, uint64(len(rec))), rec...)
	}
	return dst
}

// DecodePending decodes the binary form and checks every key and record. b must contain nothing else and must not change
// afterwards, because the result refers to it. DecodePending returns record.ErrCorrupt for other bytes and never panics.
func DecodePending(b []byte) (*Pending, error) {
	if len(b) < 2 || b[0] != pendingVersion {
		return nil, fmt.Errorf("%w: unknown version of pending changes", record.ErrCorrupt)
	}
	b = b[1:]
	n, k := binary.Uvarint(b)
	if k <= 0 || n > uint64(len(b)/4) {
		return nil, fmt.Errorf("%w: invalid number of pending changes", record.ErrCorrupt)
	}
	b = b[k:]
	p := newPending(int(n))
	for range n {
		key, rest, err := record.CutSized(b)
		if err != nil {
			return nil, err
		}
		rec, rest, err := record.CutSized(rest)
		if err != nil {
			return nil, err
		}
		if err := checkPending(key, rec); err != nil {
			return nil, err
		}
		if len(p.keys) > 0 && bytes.Compare(p.keys[len(p.keys)-1], key) >= 0 {
			return nil, fmt.Errorf("%w: pending changes are not in ascending order", record.ErrCorrupt)
		}
		p.add(key, rec)
		b = rest
	}
	if len(b) > 0 {
		return nil, fmt.Errorf("%w: %d bytes after the pending changes", record.ErrCorrupt, len(b))
	}
	return p, nil
}

func checkPending(key, rec []byte) error {
	if len(key) > maxKeyBytes {
		return fmt.Errorf("%w: key of %d bytes", record.ErrCorrupt, len(key))
	}
	switch keys.KindOf(key) {
	case keys.KindData, keys.KindReverse, keys.KindIndex:
	default:
		return fmt.Errorf("%w: pending change of a key of kind %d", record.ErrCorrupt, keys.KindOf(key))
	}
	if _, err := keys.Parse(key); err != nil {
		return fmt.Errorf("%w: %w", record.ErrCorrupt, err)
	}
	if _, err := record.Decode(rec); err != nil {
		return err
	}
	if record.IsPart(rec) {
		return fmt.Errorf("%w: record of a split list in pending changes", record.ErrCorrupt)
	}
	return nil
}

// Split splits p into pieces of at most maxBytes. A piece with a single key may be larger. Merging the pieces in any order
// gives p again.
func (p *Pending) Split(maxBytes int) []*Pending {
	if p.Bytes() <= maxBytes {
		return []*Pending{p}
	}
	pieces := []*Pending{{}}
	for key, rec := range p.All() {
		last := pieces[len(pieces)-1]
		if last.Len() > 0 && last.Bytes()+len(key)+len(rec) > maxBytes {
			last = &Pending{}
			pieces = append(pieces, last)
		}
		last.add(key, rec)
	}
	return pieces
}
