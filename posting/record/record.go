package record

import (
	"encoding/binary"
	"fmt"

	"dragg/graph"
	"dragg/posting/uidset"
)

// Version is the first byte of a record: | version (1) | form (1) | added elements | [deleted elements] |. The records of split lists have
// other formats; see AppendDirectory and AppendPart.
const Version = 1

// Bits of the form of a record.
const (
	FormComplete     = 1 << 0 // readers ignore older versions
	FormDeleted      = 1 << 1 // a set of deleted elements follows the content
	FormAllPayloads  = 1 << 2 // every element has a payload
	formSomePayloads = 1 << 3 // some elements have a payload
	formParts        = 1 << 4 // a directory of parts instead of elements; always complete
	formPart         = 1 << 5 // a part; its record begins with the first element of the next part; always complete
	formStamps       = 1 << 6 // stamps of writes of other sites follow; see AppendStamps
	formMask         = FormComplete | FormDeleted | FormAllPayloads | formSomePayloads | formParts | formPart | formStamps
)

// Record is a decoded version of a key.
type Record struct {
	Complete bool
	Added    Content
	Deleted  uidset.Set
	Parts    []Part // entries of a directory
	Next     uint64 // only for a part: the first element of the next part, or 0 for the last one
}

// Part is an entry in the directory of a split list.
type Part struct {
	First    uint64 // the part holds elements at or above First
	Elements uint64 // number of elements as of the directory's version
}

// IsPart reports whether b is a directory or a part.
func IsPart(b []byte) bool { return len(b) > 1 && b[1]&(formParts|formPart) != 0 }

// Empty returns the complete version of a list without elements.
func Empty() []byte { return []byte{Version, FormComplete, 0} }

// IsEmpty reports whether b is the complete version of a list without elements.
func IsEmpty(b []byte) bool {
	return len(b) == 3 && b[1] == FormComplete && b[2] == 0
}

// AddsElement reports, without decoding, whether b adds an element. A list whose newest version is b is then not empty.
func AddsElement(b []byte) bool {
	return len(b) > 2 && b[2] != 0
}

// IsComplete reports whether readers of the record b ignore older versions.
func IsComplete(b []byte) bool { return len(b) > 1 && b[1]&FormComplete != 0 }

// SetComplete makes the record b complete, in place. b must not delete elements or have stamps.
func SetComplete(b []byte) { b[1] |= FormComplete }

// Append appends a record with the given added and deleted elements. complete makes it complete.
func Append(dst []byte, complete bool, sets *Content, dels uidset.Set) []byte {
	form := byte(0)
	if complete {
		form |= FormComplete
	}
	switch sets.PayloadForm() {
	case PayloadsAll:
		form |= FormAllPayloads
	case PayloadsSome:
		form |= formSomePayloads
	}
	if !dels.IsEmpty() {
		form |= FormDeleted
	}
	dst = sets.appendBinary(append(dst, Version, form))
	if form&FormDeleted != 0 {
		dst = dels.AppendBinary(dst)
	}
	return dst
}

// AppendDirectory appends the record of a split list: | version | form | count uvarint | per part: first (8) | elements uvarint
// |.
func AppendDirectory(dst []byte, parts []Part) []byte {
	dst = binary.AppendUvarint(append(dst, Version, FormComplete|formParts), uint64(len(parts)))
	for _, p := range parts {
		dst = binary.BigEndian.AppendUint64(dst, p.First)
		dst = binary.AppendUvarint(dst, p.Elements)
	}
	return dst
}

// AppendPart appends the record of a part: | version | form | next (8) | elements |. next is the first element of the next part, or 0.
func AppendPart(dst []byte, c *Content, next uint64) []byte {
	form := byte(FormComplete | formPart)
	switch c.PayloadForm() {
	case PayloadsAll:
		form |= FormAllPayloads
	case PayloadsSome:
		form |= formSomePayloads
	}
	return c.appendBinary(binary.BigEndian.AppendUint64(append(dst, Version, form), next))
}

// Decode decodes a version of a key. The result does not refer to b.
func Decode(b []byte) (Record, error) {
	r, rest, err := decode(b)
	if err == nil && HasStamps(b) {
		err = eachStampRun(rest, stampCount(&r), func(int, graph.Stamp) {})
	}
	if err != nil {
		return Record{}, err
	}
	return r, nil
}

// decode decodes a record without its stamps, which it returns in rest.
func decode(b []byte) (r Record, rest []byte, err error) {
	if len(b) < 3 {
		return Record{}, nil, fmt.Errorf("%w: %d bytes", ErrCorrupt, len(b))
	}
	if b[0] != Version {
		return Record{}, nil, fmt.Errorf("%w: unknown version %d", ErrCorrupt, b[0])
	}
	form, b := b[1], b[2:]
	if form&^formMask != 0 || form&(FormAllPayloads|formSomePayloads) == FormAllPayloads|formSomePayloads {
		return Record{}, nil, fmt.Errorf("%w: invalid form %#x", ErrCorrupt, form)
	}
	if form&formParts != 0 {
		if form != FormComplete|formParts {
			return Record{}, nil, fmt.Errorf("%w: invalid form %#x", ErrCorrupt, form)
		}
		parts, err := decodeDirectory(b)
		return Record{Complete: true, Parts: parts}, nil, err
	}
	r = Record{Complete: form&FormComplete != 0}
	if form&formPart != 0 {
		if form&(FormComplete|FormDeleted|formStamps) != FormComplete || len(b) < 8 {
			return Record{}, nil, fmt.Errorf("%w: invalid form %#x", ErrCorrupt, form)
		}
		r.Next, b = binary.BigEndian.Uint64(b), b[8:]
	}
	payloadForm := PayloadsNone
	switch {
	case form&FormAllPayloads != 0:
		payloadForm = PayloadsAll
	case form&formSomePayloads != 0:
		payloadForm = PayloadsSome
	}
	if r.Added, b, err = decodeContent(b, payloadForm); err != nil {
		return Record{}, nil, err
	}
	if form&FormDeleted != 0 {
		if r.Deleted, b, err = uidset.Decode(b); err != nil {
			return Record{}, nil, fmt.Errorf("%w: %w", ErrCorrupt, err)
		}
	}
	if len(b) > 0 && form&formStamps == 0 {
		return Record{}, nil, fmt.Errorf("%w: %d bytes after the record", ErrCorrupt, len(b))
	}
	return r, b, nil
}

func decodeDirectory(b []byte) ([]Part, error) {
	n, k := binary.Uvarint(b)
	if k <= 0 || n == 0 || n > uint64(len(b)/9) {
		return nil, fmt.Errorf("%w: invalid number of parts", ErrCorrupt)
	}
	b = b[k:]
	parts := make([]Part, n)
	for i := range parts {
		if len(b) < 8 {
			return nil, fmt.Errorf("%w: truncated directory", ErrCorrupt)
		}
		p := Part{First: binary.BigEndian.Uint64(b)}
		b = b[8:]
		if i == 0 && p.First != 0 || i > 0 && p.First <= parts[i-1].First {
			return nil, fmt.Errorf("%w: parts are not in ascending order", ErrCorrupt)
		}
		var k int
		if p.Elements, k = binary.Uvarint(b); k <= 0 {
			return nil, fmt.Errorf("%w: invalid size of a part", ErrCorrupt)
		}
		b = b[k:]
		parts[i] = p
	}
	if len(b) > 0 {
		return nil, fmt.Errorf("%w: %d bytes after the directory", ErrCorrupt, len(b))
	}
	return parts, nil
}
