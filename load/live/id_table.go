package live

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
	"iter"
)

// idTable maps external ids to uids. It has no pointer for each id, because a load has millions of them: with a map, the garbage
// collector took most of the time. An id takes about 25 bytes more than its text. The zero idTable is empty.
type idTable struct {
	seed maphash.Seed
	// slots is a hash table with linear probing. A slot is 0, or has the high bits of a hash, and below them 1 + the place of its entry.
	slots  []uint64
	chunks [][]byte // entries: uid (8) ‖ length of the id (uvarint) ‖ id
	len    int
}

// The place of an entry is the index of its chunk, followed by its offset. An entry that is larger than a chunk has one of its own.
const (
	idOffsetBits = 20
	idPlaceBits  = 42
	idPlaceMask  = 1<<idPlaceBits - 1
)

// get returns the uid of an id, or 0.
func (t *idTable) get(id []byte) uint64 {
	if t.len == 0 {
		return 0
	}
	if slot := *t.find(id, maphash.Bytes(t.seed, id)); slot != 0 {
		return binary.LittleEndian.Uint64(t.entry(slot))
	}
	return 0
}

// set sets the uid of an id.
func (t *idTable) set(id []byte, uid uint64) {
	if t.len >= len(t.slots)/4*3 {
		t.grow()
	}
	hash := maphash.Bytes(t.seed, id)
	slot := t.find(id, hash)
	if *slot != 0 {
		binary.LittleEndian.PutUint64(t.entry(*slot), uid)
		return
	}
	last, size := len(t.chunks)-1, 8+binary.MaxVarintLen32+len(id)
	if last < 0 || len(t.chunks[last])+size > 1<<idOffsetBits {
		t.chunks, last = append(t.chunks, make([]byte, 0, max(size, 1<<idOffsetBits))), last+1
	}
	*slot, t.len = slotOf(hash, last, len(t.chunks[last])), t.len+1
	t.chunks[last] = append(binary.AppendUvarint(binary.LittleEndian.AppendUint64(t.chunks[last], uid), uint64(len(id))), id...)
}

func slotOf(hash uint64, chunk, offset int) uint64 {
	return hash&^idPlaceMask | (uint64(chunk)<<idOffsetBits + uint64(offset) + 1)
}

// entry returns the bytes from the entry of a slot on.
func (t *idTable) entry(slot uint64) []byte {
	place := slot&idPlaceMask - 1
	return t.chunks[place>>idOffsetBits][place%(1<<idOffsetBits):]
}

// cutEntry returns the id of the entry at the start of b, and the bytes after it.
func cutEntry(b []byte) (id, rest []byte) {
	n, size := binary.Uvarint(b[8:])
	return b[8+size:][:n], b[8+size:][n:]
}

// find returns the slot of an id, or the empty slot that it would get.
func (t *idTable) find(id []byte, hash uint64) *uint64 {
	for i := hash; ; i++ {
		slot := &t.slots[i&uint64(len(t.slots)-1)]
		if *slot == 0 {
			return slot
		}
		if (*slot^hash)&^idPlaceMask == 0 {
			if other, _ := cutEntry(t.entry(*slot)); bytes.Equal(id, other) {
				return slot
			}
		}
	}
}

// grow doubles the number of slots.
func (t *idTable) grow() {
	if t.slots == nil {
		t.seed = maphash.MakeSeed()
	}
	t.slots = make([]uint64, max(2*len(t.slots), 1024))
	for i, chunk := range t.chunks {
		for b := chunk; len(b) > 0; {
			id, rest := cutEntry(b)
			hash := maphash.Bytes(t.seed, id)
			*t.find(id, hash), b = slotOf(hash, i, len(chunk)-len(b)), rest
		}
	}
}

// uids visits the uid of each id.
func (t *idTable) uids() iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for _, b := range t.chunks {
			for ; len(b) > 0; _, b = cutEntry(b) {
				if !yield(binary.LittleEndian.Uint64(b)) {
					return
				}
			}
		}
	}
}
