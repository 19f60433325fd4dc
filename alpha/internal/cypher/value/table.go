package value

import (
	"hash/maphash"
	"math"
	"math/bits"
	"slices"
)

// Table numbers distinct tuples of values from 0, in the order in which they are added. Tuples are the same if their values are Equivalent.
// All tuples of a table have the same length. The zero Table is empty.
type Table struct {
	tuples []Value // all tuples, one after the other
	// buckets has an element for each tuple: the high half of its hash, and its number plus 1. Other elements are 0.
	buckets []uint64
	n       int
	heap    int // size of the contents of the values
}

// hashSeed differs between processes, so that a client cannot choose values that share a bucket.
var hashSeed = maphash.MakeSeed()

var hashStart = maphash.String(hashSeed, "")

// Len returns the number of tuples.
func (t *Table) Len() int { return t.n }

// Bytes returns the approximate memory of the table.
func (t *Table) Bytes() int { return Size*cap(t.tuples) + 8*len(t.buckets) + t.heap }

// Tuple returns the tuple with the given number.
func (t *Table) Tuple(number int) []Value {
	width := len(t.tuples) / t.n
	return t.tuples[number*width : (number+1)*width]
}

// Add returns the number of a tuple. isNew reports that the table did not contain it. Add keeps no reference to the slice.
func (t *Table) Add(tuple ...Value) (number int, isNew bool) {
	if 2*t.n >= len(t.buckets) {
		t.grow()
	}
	bucket, tag := t.search(tuple)
	if *bucket != 0 {
		return int(uint32(*bucket)) - 1, false
	}
	for i, v := range tuple {
		if t.n == 0 || v != t.tuples[len(t.tuples)-len(tuple)+i] { // consecutive rows often share a large list
			t.heap += v.HeapBytes()
		}
	}
	t.tuples = append(t.tuples, tuple...)
	t.n++
	*bucket = tag | uint64(t.n)
	return t.n - 1, true
}

// Find returns the number of a tuple, and whether the table contains it.
func (t *Table) Find(tuple ...Value) (number int, ok bool) {
	if t.n == 0 {
		return 0, false
	}
	bucket, _ := t.search(tuple)
	return int(uint32(*bucket)) - 1, *bucket != 0
}

// search returns the bucket that has a tuple, or the empty one in which it belongs, and the high half of its hash.
func (t *Table) search(tuple []Value) (bucket *uint64, tag uint64) {
	tag = hashAll(hashStart, tuple) >> 32 << 32
	mask := len(t.buckets) - 1
	for i := int(tag>>32) & mask; ; i = (i + 1) & mask {
		b := t.buckets[i]
		if b == 0 {
			return &t.buckets[i], tag
		}
		if b>>32<<32 == tag && slices.EqualFunc(t.tuples[(int(uint32(b))-1)*len(tuple):][:len(tuple)], tuple, Equivalent) {
			return &t.buckets[i], tag
		}
	}
}

func (t *Table) grow() {
	old := t.buckets
	t.buckets = make([]uint64, max(16, 4*len(old)))
	mask := len(t.buckets) - 1
	for _, b := range old {
		if b == 0 {
			continue
		}
		i := int(b>>32) & mask
		for t.buckets[i] != 0 {
			i = (i + 1) & mask
		}
		t.buckets[i] = b
	}
}

// mix combines a hash with a further word. The ids of relationships depend on it, so it must not change.
func mix(h, word uint64) uint64 {
	hi, lo := bits.Mul64(h^word^0xa0761d6478bd642f, 0xe7037ed1a0b428db)
	return (hi ^ lo) * 0x9e3779b97f4a7c15
}

func hashAll(h uint64, values []Value) uint64 {
	for _, v := range values {
		if k := v.Kind(); k == Int || k == Node {
			h = mix(h, v.num)
		} else {
			h = mix(h, v.hash())
		}
	}
	return h
}

// hash returns a word that is the same for equivalent values. For a whole float, it is that integer.
func (v Value) hash() uint64 {
	switch v.Kind() {
	case Float:
		return hashFloat(v.Float())
	case String, Bytes:
		return maphash.String(hashSeed, v.Str())
	case List, Path:
		return hashAll(hashStart, v.List())
	case Map:
		keys, values := v.Entries()
		h := hashStart
		for _, k := range keys {
			h = mix(h, maphash.String(hashSeed, k))
		}
		return hashAll(h, values)
	case Relationship:
		start, end := v.Ends()
		return mix(mix(hashStart+uint64(v.Further()), uint64(start)), uint64(end))
	case Point:
		c := v.Coordinates()
		return mix(mix(mix(hashStart, hashFloat(c.X)), hashFloat(c.Y)), hashFloat(c.Z))
	case Duration:
		return maphash.Comparable(hashSeed, v.Duration())
	case Date, LocalTime, Time, LocalDateTime, DateTime:
		return uint64(v.Instant().T.UnixNano())
	}
	return v.num
}

func hashFloat(f float64) uint64 {
	switch {
	case math.IsNaN(f):
		return 0
	case f == math.Trunc(f) && f >= math.MinInt64 && f < math.MaxInt64:
		return uint64(int64(f))
	}
	return math.Float64bits(f)
}
