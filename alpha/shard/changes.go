package shard

import (
	"encoding/binary"
	"errors"
	"fmt"

	"dragg/graph"
	"dragg/storage"
)

// Flags of an encoded change. A change of a posting list is sent to another replica or group as: flags (1) │ timestamp uvarint │
// length of the prefix shared with the previous key, uvarint │ rest of the key │ value. The last two fields begin with their
// length, a uvarint. See docs/format/snapshots.md.
const (
	changeComplete = 1 << iota
	changeDelete
	changeRolledUp
	changeFlags = changeComplete | changeDelete | changeRolledUp
)

// appendChange appends a change. last is the key of the previous change.
func appendChange(b []byte, op storage.Op, last []byte) []byte {
	var flags byte
	if op.Complete {
		flags |= changeComplete
	}
	if op.Delete {
		flags |= changeDelete
	}
	if op.RolledUp {
		flags |= changeRolledUp
	}
	shared := 0
	for shared < len(last) && shared < len(op.Key) && last[shared] == op.Key[shared] {
		shared++
	}
	b = binary.AppendUvarint(append(b, flags), uint64(op.Ts))
	b = binary.AppendUvarint(b, uint64(shared))
	b = append(binary.AppendUvarint(b, uint64(len(op.Key)-shared)), op.Key[shared:]...)
	return append(binary.AppendUvarint(b, uint64(len(op.Value))), op.Value...)
}

var errMalformedChange = errors.New("malformed change")

// eachChange calls fn for each change in b, which must contain count changes. The values share memory with b. A key is only valid
// during the call.
func eachChange(b []byte, count uint32, fn func(storage.Op) error) error {
	var key []byte
	for i := range count {
		op, rest, err := decodeChange(b, key)
		if err == nil {
			key = op.Key
			err = fn(op)
		}
		if err != nil {
			return fmt.Errorf("change %d of %d: %w", i, count, err)
		}
		b = rest
	}
	if len(b) > 0 {
		return fmt.Errorf("%d unexpected bytes after %d changes", len(b), count)
	}
	return nil
}

// decodeChange decodes the first change in b. last is the key of the previous change, and is overwritten.
func decodeChange(b, last []byte) (op storage.Op, rest []byte, err error) {
	if len(b) == 0 || b[0]&^changeFlags != 0 {
		return op, nil, errMalformedChange
	}
	flags := b[0]
	op.Complete, op.Delete, op.RolledUp = flags&changeComplete != 0, flags&changeDelete != 0, flags&changeRolledUp != 0
	b = b[1:]
	var numbers [2]uint64
	for i := range numbers {
		n, k := binary.Uvarint(b)
		if k <= 0 {
			return op, nil, errMalformedChange
		}
		numbers[i], b = n, b[k:]
	}
	op.Ts = graph.Timestamp(numbers[0])
	tail, b, ok := cutSized(b)
	if !ok || numbers[1] > uint64(len(last)) {
		return op, nil, errMalformedChange
	}
	op.Key = append(last[:numbers[1]], tail...)
	if op.Value, b, ok = cutSized(b); !ok {
		return op, nil, errMalformedChange
	}
	return op, b, nil
}

// cutSized splits b after its first field, which begins with its length.
func cutSized(b []byte) (field, rest []byte, ok bool) {
	n, k := binary.Uvarint(b)
	if k <= 0 || n > uint64(len(b)-k) {
		return nil, nil, false
	}
	return b[k : k+int(n) : k+int(n)], b[k+int(n):], true
}
