package types

import (
	"math"
	"math/big"
	"time"
	"unsafe"

	"github.com/twpayne/go-geom"
)

// ID is a scalar type of the schema language. The numbers are on disk and must never be changed.
type ID uint8

// Scalar types. Default is the type of an untyped value, which is stored and returned as text.
const (
	Default ID = iota
	String
	Int
	Float
	Bool
	DateTime
	Geo
	Password
	BigFloat
	Vector
	UID
	Binary
	// Any is the type of a predicate that converts nothing. No value has it.
	Any
	// The remaining types are those of values only; see NeedsAny.
	List // one value that keeps the order and the duplicates of its elements
	Date
	LocalTime
	Time // a time of day with an offset
	LocalDateTime
	ZonedDateTime // with the name of a zone, or with a year or offset that DateTime cannot have
	Duration
	Point // that Geo cannot hold
)

// Value is a scalar value with its type. The zero Value is an empty Default value. Values are immutable and may be copied. Use
// Equal to compare them.
//
// A Value has only three words, because queries hold many of them. Numbers are stored in num. For texts and vectors, the
// pointer ptr refers to the bytes or components, and num is their number. A datetime in UTC within the supported range is stored
// as nanoseconds since the epoch in num. For the remaining values, the pointer ptr refers to a time.Time, a geom.T or a
// big.Float, depending on typ. A value whose type needs Any is held like a text, in its stored form.
type Value struct {
	ptr unsafe.Pointer
	num uint64
	typ ID
}

// ofText returns a value of a textual type.

func ofText(typ ID, s string) Value {
	return Value{typ: typ, ptr: unsafe.Pointer(unsafe.StringData(s)), num: uint64(len(s))}
}

// OfString returns a value of type String.
func OfString(s string) Value { return ofText(String, s) }

// OfDefault returns an untyped value.
func OfDefault(s string) Value { return ofText(Default, s) }

// OfPassword returns a value of type Password. The text is the secret or a hash; see HashPassword.
func OfPassword(s string) Value { return ofText(Password, s) }

// OfBinary returns a value of type Binary with the given raw bytes.
func OfBinary(s string) Value { return ofText(Binary, s) }

// OfInt returns a value of type Int.
func OfInt(i int64) Value { return Value{typ: Int, num: uint64(i)} }

// OfUID returns a value of type UID.
func OfUID(u uint64) Value { return Value{typ: UID, num: u} }

// OfFloat returns a value of type Float.
func OfFloat(f float64) Value { return Value{typ: Float, num: math.Float64bits(f)} }

// OfBool returns a value of type Bool.
func OfBool(b bool) Value {
	if b {
		return Value{typ: Bool, num: 1}
	}
	return Value{typ: Bool}
}

// Range of times whose nanoseconds since the epoch fit into an int64, in seconds since the epoch: the years 1678 to 2261.
const (
	minNanoTime = -9_214_560_000
	maxNanoTime = 9_214_560_000
)

// OfTime returns a value of type DateTime. It keeps the zone offset of t.
func OfTime(t time.Time) Value {
	if s := t.Unix(); t.Location() == time.UTC && s >= minNanoTime && s <= maxNanoTime {
		return Value{typ: DateTime, num: uint64(t.UnixNano())}
	}
	far := t // separate variable, so that only this case allocates memory
	return Value{typ: DateTime, ptr: unsafe.Pointer(&far)}
}

// OfGeo returns a value of type Geo. The caller must not change g afterwards.
func OfGeo(g geom.T) Value { return Value{typ: Geo, ptr: unsafe.Pointer(&g)} }

// OfBigFloat returns a value of type BigFloat. The caller must not change f afterwards.
func OfBigFloat(f *big.Float) Value { return Value{typ: BigFloat, ptr: unsafe.Pointer(f)} }

// OfVector returns a value of type Vector. The caller must not change v afterwards.
func OfVector(v []float32) Value {
	return Value{typ: Vector, ptr: unsafe.Pointer(unsafe.SliceData(v)), num: uint64(len(v))}
}

// Type returns the type of v.
func (v Value) Type() ID { return v.typ }

// Each accessor below must be called for a value of its type. For other types, most accessors return a zero value, but Int, UID
// and Float return an arbitrary number.

// Int returns the number of an Int value.
func (v Value) Int() int64 { return int64(v.num) }

// UID returns the number of a UID value.
func (v Value) UID() uint64 { return v.num }

// Float returns the number of a Float value.
func (v Value) Float() float64 { return math.Float64frombits(v.num) }

// Bool returns the truth of a Bool value.
func (v Value) Bool() bool { return v.typ == Bool && v.num != 0 }

// Str returns the text of a Default, String, Password or Binary value.
func (v Value) Str() string {
	if !v.typ.Textual() {
		return ""
	}
	return unsafe.String((*byte)(v.ptr), int(v.num))
}

// Time returns the instant of a DateTime value.
func (v Value) Time() time.Time {
	switch {
	case v.typ != DateTime:
		return time.Time{}
	case v.ptr != nil:
		return *(*time.Time)(v.ptr)
	}
	return time.Unix(0, int64(v.num)).UTC()
}

// Size returns the approximate stored size of v in bytes.
func (v Value) Size() int {
	switch {
	case v.typ.Textual() || v.typ.NeedsAny():
		return int(v.num)
	case v.typ == Vector:
		return 4 * int(v.num)
	case v.typ == Geo && v.ptr != nil:
		return 8 * len(v.Geom().FlatCoords())
	}
	return 8
}

// Geom returns the shape of a Geo value. The caller must not change it.
func (v Value) Geom() geom.T {
	if v.typ != Geo || v.ptr == nil {
		return nil
	}
	return *(*geom.T)(v.ptr)
}

// BigFloat returns the number of a BigFloat value. The caller must not change it.
func (v Value) BigFloat() *big.Float {
	if v.typ != BigFloat {
		return nil
	}
	return (*big.Float)(v.ptr)
}

// Vector returns the components of a Vector value. The caller must not change them.
func (v Value) Vector() []float32 {
	if v.typ != Vector {
		return nil
	}
	return unsafe.Slice((*float32)(v.ptr), int(v.num))
}
