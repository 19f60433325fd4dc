package cache

import (
	"encoding/binary"
	"iter"
	"math/bits"
	"runtime"
	"slices"
	"unsafe"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/mvcc"
	"dragg/posting/record"
)

// StripeRows is the number of rows of a Stripe.
const StripeRows = 1024

// RowSet is a set of rows of a Stripe.
type RowSet [StripeRows / 64]uint64

// Add adds a row.
func (s *RowSet) Add(row int) { s[row/64] |= 1 << (row % 64) }

// Has reports whether the set contains a row.
func (s *RowSet) Has(row int) bool { return s[uint(row)/64]&(1<<(uint(row)%64)) != 0 }

// All visits the rows in ascending order.
func (s *RowSet) All() iter.Seq[int] {
	return func(yield func(int) bool) {
		for i, w := range s {
			for ; w != 0; w &= w - 1 {
				if !yield(64*i + bits.TrailingZeros64(w)) {
					return
				}
			}
		}
	}
}

// Len returns the number of rows.
func (s *RowSet) Len() (n int) {
	for _, w := range s {
		n += bits.OnesCount64(w)
	}
	return n
}

// Stripe holds small lists one after the other, without keys or versions. A number takes about ten bytes, and an edge eight. It is
// immutable once it is built.
type Stripe struct {
	rows   RowSet                  // rows whose list is not empty
	before [StripeRows / 64]uint16 // number of these rows before each word of rows
	ends   []uint32                // for each of these rows: end in data << formBits | form
	data   []byte                  // formPacked and formIDs begin at a multiple of 8
}

// listForm is the form of the bytes of a List.
type listForm uint // a whole word, because a List with a byte is slow to copy

const (
	formPacked  listForm = iota // see packed
	formPayload                 // the payload of the only element, whose id is 0: a value without a language
	formIDs                     // the ids of elements without payloads, in native byte order
	formLength                  // only the number of elements, as a uvarint
	formBits    = 2
)

// Rows returns the rows whose list is not empty.
func (s *Stripe) Rows() RowSet { return s.rows }

// Bytes returns the size of s in memory.
func (s *Stripe) Bytes() int { return int(unsafe.Sizeof(*s)) + 4*cap(s.ends) + cap(s.data) }

// List returns the list of a row.
func (s *Stripe) List(row int) List {
	b, form := s.row(row)
	return List{packed: b, form: form}
}

// GetRows sets lists[i] to the list of nodes[i] in stripes[i], unless that is nil. There must be at most MaxBatch of them.
//
// Distant rows are rarely in the processor's cache, and each step of a lookup needs the one before. So GetRows takes one step for all rows
// at a time, in loops that are short enough for the processor to overlap their memory accesses.
func GetRows(stripes []*Stripe, nodes []graph.UID, lists []List) {
	var ends [MaxBatch]*uint32
	for i, s := range stripes {
		if row := int(nodes[i] % StripeRows); s != nil && s.rows.Has(row) {
			ends[i] = &s.ends[s.rank(row)]
		}
	}
	touched := uint32(0)
	for _, end := range ends[:len(stripes)] {
		if end != nil {
			touched += *end
		}
	}
	for i, s := range stripes {
		if s != nil {
			lists[i] = s.List(int(nodes[i] % StripeRows))
		}
	}
	for i := range stripes {
		if b := lists[i].packed; len(b) > 0 {
			touched += uint32(b[0] + b[len(b)-1])
		}
	}
	runtime.KeepAlive(touched) // otherwise the compiler removes the accesses
}

// AppendValues is a shortcut for List. For each of nodes, which must belong to the stripe, it appends the value to values, if there is
// one, and the length of values to ends. It stops at the first row that is in skip, or has anything but one value of type typ without a
// language. types.Any stands for all types.
func (s *Stripe) AppendValues(
	nodes []graph.UID, skip *RowSet, typ types.ID, values []types.Value, ends []uint32,
) ([]types.Value, []uint32) {
	isAny := typ == types.Any
	if isAny && len(nodes) > 0 { // usually all values have one type
		if b, form := s.row(int(nodes[0] % StripeRows)); b != nil && form == formPayload {
			typ = types.ID(b[0])
		}
	}
	if first, ok := s.findRun(nodes, skip); ok && (typ == types.Int || typ == types.String) {
		before := len(values)
		values = slices.Grow(values, len(nodes))
		n := s.decodeRun(first, typ, values[before:before+len(nodes)])
		for i := range n {
			ends = append(ends, uint32(before+i+1))
		}
		nodes, values = nodes[n:], values[:before+n]
	}
	for _, uid := range nodes {
		row := int(uid % StripeRows)
		b, form := s.row(row)
		if isAny && b != nil && form == formPayload {
			typ = types.ID(b[0]) // with a flag, it is no type, and View fails
		}
		if skip.Has(row) || b != nil && (form != formPayload || b[0] != byte(typ) || isAny && typ == types.Default) {
			break
		}
		if b != nil {
			v, err := types.View(typ, b[1:])
			if err != nil {
				break // the list reports it
			}
			values = append(values, v)
		}
		ends = append(ends, uint32(len(values)))
	}
	return values, ends
}

// findRun reports whether the lists of nodes follow one another in the stripe, and none is in skip. This is the usual case in a scan of
// a type whose nodes all have the predicate. first is the index of the first list in ends.
func (s *Stripe) findRun(nodes []graph.UID, skip *RowSet) (first int, ok bool) {
	if len(nodes) == 0 {
		return 0, false
	}
	first = s.rank(int(nodes[0] % StripeRows))
	if s.rank(int(nodes[len(nodes)-1]%StripeRows)) != first+len(nodes)-1 {
		return 0, false
	}
	var usable RowSet
	for i := range usable {
		usable[i] = s.rows[i] &^ skip[i]
	}
	for _, uid := range nodes {
		if !usable.Has(int(uid % StripeRows)) {
			return 0, false
		}
	}
	return first, true
}

// decodeRun fills values from the lists that begin at the index first of ends, as long as these are single values of type typ, which is
// Int or String. It returns their number. Scans spend most of their time here, so it decodes like types.View, but without a call.
func (s *Stripe) decodeRun(first int, typ types.ID, values []types.Value) int {
	data, from := s.data, s.endBefore(first)
	for i, end := range s.ends[first:][:len(values)] {
		if listForm(end&(1<<formBits-1)) != formPayload || data[from] != byte(typ) {
			return i
		}
		b := data[from+1 : end>>formBits]
		if from = int(end >> formBits); typ == types.String {
			values[i] = types.OfString(unsafe.String(unsafe.SliceData(b), len(b)))
			continue
		}
		x, n := binary.Uvarint(b)
		if n <= 0 || n != len(b) {
			return i
		}
		values[i] = types.OfInt(int64(x>>1) ^ -int64(x&1))
	}
	return len(values)
}

// IDs is a shortcut for List. ok reports that the list has these elements, and no payloads.
func (s *Stripe) IDs(row int) (ids []graph.UID, ok bool) {
	b, form := s.row(row)
	if form != formIDs {
		return nil, b == nil
	}
	return uidsAt(b, len(b)/8), true
}

// row returns the bytes of a list, or nil if it is empty.
func (s *Stripe) row(row int) ([]byte, listForm) {
	if !s.rows.Has(row) {
		return nil, formPacked
	}
	i := s.rank(row)
	from, to, form := s.endBefore(i), int(s.ends[i]>>formBits), listForm(s.ends[i]&(1<<formBits-1))
	if form == formPacked || form == formIDs {
		from = align(from)
	}
	return s.data[from:to:to], form
}

// rank returns the number of lists before a row, which is the index of its own list in ends.
func (s *Stripe) rank(row int) int {
	word := uint(row) / 64
	return int(s.before[word]) + bits.OnesCount64(s.rows[word]&(1<<(uint(row)%64)-1))
}

// endBefore returns the end in data of the list before the one with the index i in ends.
func (s *Stripe) endBefore(i int) int {
	if i == 0 {
		return 0
	}
	return int(s.ends[i-1] >> formBits)
}

// StripeBuilder builds one Stripe after the other. The zero StripeBuilder is ready to use.
type StripeBuilder struct{ next Stripe }

// Add sets the list of a row, which must be above the rows that were added before. The elements must be in ascending order. Add copies
// them. It returns false if they are too large for a stripe.
func (b *StripeBuilder) Add(row int, elems []record.Element) bool {
	payloadBytes := 0
	for i := range elems {
		payloadBytes += len(elems[i].Payload)
	}
	if !b.hasRoom(len(elems), payloadBytes) {
		return false
	}
	s, form := &b.next, formPacked
	switch {
	case len(elems) == 0:
		return true
	case payloadBytes == 0:
		form = formIDs
		s.pad()
		for i := range elems {
			s.data = binary.NativeEndian.AppendUint64(s.data, elems[i].ID)
		}
	case len(elems) == 1 && elems[0].ID == 0:
		form, s.data = formPayload, append(s.data, elems[0].Payload...)
	default:
		s.pad()
		st, from := mvcc.NewState(record.NewContent(elems), 0), len(s.data)
		s.data = append(s.data, make([]byte, packedSize(st, "", mvcc.DeltaChain{}))...)
		pack(s.data[from:], st, "", mvcc.DeltaChain{})
	}
	s.rows.Add(row)
	s.ends = append(s.ends, uint32(len(s.data))<<formBits|uint32(form))
	return true
}

// AddIDs is like Add for elements without payloads.
func (b *StripeBuilder) AddIDs(row int, ids []graph.UID) bool {
	if !b.hasRoom(len(ids), 0) {
		return false
	}
	if len(ids) > 0 {
		s := &b.next
		s.pad()
		s.data = append(s.data, unsafe.Slice((*byte)(unsafe.Pointer(&ids[0])), 8*len(ids))...)
		s.rows.Add(row)
		s.ends = append(s.ends, uint32(len(s.data))<<formBits|uint32(formIDs))
	}
	return true
}

// A stripe takes lists of up to maxLongIDs edges until it has longListBytes. Most graphs have a few such lists, and after a load they have
// so many versions that the engine needs longer for them than for all others.
const (
	maxLongIDs    = 2048
	longListBytes = 512 << 10
)

// hasRoom reports whether the stripe can take a list with the given number of elements.
func (b *StripeBuilder) hasRoom(elements, payloadBytes int) bool {
	if elements <= maxPackedIDs {
		return payloadBytes <= maxPackedBytes
	}
	return payloadBytes == 0 && elements <= maxLongIDs && len(b.next.data) < longListBytes
}

// AddLength is like Add, but stores only the number of elements. The only valid method of such a List is Len.
func (b *StripeBuilder) AddLength(row, n int) {
	s := &b.next
	if n > 0 {
		s.data = binary.AppendUvarint(s.data, uint64(n))
		s.rows.Add(row)
		s.ends = append(s.ends, uint32(len(s.data))<<formBits|uint32(formLength))
	}
}

// Copy is like Add, with the list that the row has in another stripe.
func (b *StripeBuilder) Copy(row int, from *Stripe) {
	s := &b.next
	data, form := from.row(row)
	if data == nil {
		return
	}
	if form == formPacked || form == formIDs {
		s.pad()
	}
	s.data = append(s.data, data...)
	s.rows.Add(row)
	s.ends = append(s.ends, uint32(len(s.data))<<formBits|uint32(form))
}

func (s *Stripe) pad() { s.data = append(s.data, make([]byte, align(len(s.data))-len(s.data))...) }

// Finish returns the stripe of the rows that were added since the last call.
func (b *StripeBuilder) Finish() Stripe {
	b.next.pad() // Go aligns memory whose size is a multiple of 8
	s := Stripe{rows: b.next.rows, ends: slices.Clone(b.next.ends), data: slices.Clone(b.next.data)}
	for i := 1; i < len(s.before); i++ {
		s.before[i] = s.before[i-1] + uint16(bits.OnesCount64(s.rows[i-1]))
	}
	b.next = Stripe{ends: b.next.ends[:0], data: b.next.data[:0]}
	return s
}
