package cache

import (
	"encoding/binary"
	"iter"
	"math/bits"
	"slices"
	"unsafe"

	"dragg/graph"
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
	data   []byte                  // all forms except formPayload begin at a multiple of 8
}

// listForm is the form of the bytes of a List.
type listForm uint // a whole word, because a List with a byte is slow to copy

const (
	formPacked  listForm = iota // see packed
	formPayload                 // the payload of the only element, whose id is 0: a value without a language
	formIDs                     // the ids of elements without payloads, in native byte order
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

// Payload is a shortcut for List. ok reports that the list is empty, or has only the element 0 with this payload.
func (s *Stripe) Payload(row int) (payload []byte, ok bool) {
	b, form := s.row(row)
	return b, b == nil || form == formPayload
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
	word, bit := uint(row)/64, uint64(1)<<(uint(row)%64)
	if s.rows[word]&bit == 0 {
		return nil, formPacked
	}
	i, from := int(s.before[word])+bits.OnesCount64(s.rows[word]&(bit-1)), 0
	if i > 0 {
		from = int(s.ends[i-1] >> formBits)
	}
	to, form := int(s.ends[i]>>formBits), listForm(s.ends[i]&(1<<formBits-1))
	if form != formPayload {
		from = align(from)
	}
	return s.data[from:to:to], form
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
	if len(elems) > maxPackedIDs || payloadBytes > maxPackedBytes {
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
