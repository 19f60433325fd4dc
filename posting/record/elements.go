package record

import "encoding/binary"

// maxShortSet is the maximum number of ids that uidset stores as a count of one byte, followed by gaps.
const maxShortSet = 64

// AppendAdded appends the elements that the record b adds to dst. Their payloads refer to b. It is a shortcut for Decode that allocates
// nothing, for short records that delete nothing and in which all elements have a payload, or none. For other bytes, ok is false.
func AppendAdded(dst []Element, b []byte) (_ []Element, ok bool) {
	if len(b) < 3 || b[0] != Version || b[1]&^(FormComplete|FormAllPayloads) != 0 || b[2] > maxShortSet {
		return dst, false
	}
	hasPayloads, n, start := b[1]&FormAllPayloads != 0, int(b[2]), len(dst)
	b = b[3:]
	for i, id := 0, uint64(0); i < n; i++ {
		gap, size := binary.Uvarint(b)
		if size <= 0 || i > 0 && id+gap+1 <= id {
			return dst[:start], false
		}
		if id += gap; i > 0 {
			id++
		}
		dst, b = append(dst, Element{ID: id}), b[size:]
	}
	for i := start; hasPayloads && i < len(dst); i++ {
		var err error
		if dst[i].Payload, b, err = cutPayload(b); err != nil {
			return dst[:start], false
		}
	}
	if len(b) > 0 || hasPayloads && n == 0 {
		return dst[:start], false
	}
	return dst, true
}
