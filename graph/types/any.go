package types

import (
	"fmt"
	"math"
	"slices"
	"unsafe"

	"dragg/graph/temporal"
)

// NeedsAny reports whether id is a type of values that no predicate can have. Such values fit only into a predicate of the type Any, and
// into a facet.
func (id ID) NeedsAny() bool { return id >= List && id <= Point }

// encoded returns the stored form of a value whose type needs Any. The caller must not change it.
func (v Value) encoded() []byte {
	if !v.typ.NeedsAny() {
		return nil
	}
	return unsafe.Slice((*byte)(v.ptr), int(v.num))
}

// viewEncoded checks the stored form of a value whose type needs Any. The result refers to b.
func viewEncoded(id ID, b []byte) (v Value, err error) {
	switch id {
	case List:
		err = walkList(b, func(Value) bool { return true })
	case Duration:
		_, err = decodeDuration(b)
	case Point:
		_, err = decodePoint(b)
	default:
		_, err = decodeInstant(id, b)
	}
	return ofText(id, unsafe.String(unsafe.SliceData(b), len(b))), err
}

// appendEncodedText appends the text of a value whose type needs Any.
func appendEncodedText(dst []byte, v Value) []byte {
	switch v.typ {
	case List:
		return appendList(dst, v, AppendTypedJSON)
	case Duration:
		return append(dst, v.Duration().String()...)
	case Point:
		c, _ := v.Coordinates()
		return appendPoint(dst, c)
	default:
		return append(dst, v.Instant().String()...)
	}
}

// parseEncoded parses the text of a value whose type needs Any.
func parseEncoded(text string, id ID) (Value, error) {
	switch id {
	case List:
		return parseList(text)
	case Duration:
		d, err := temporal.ParseDuration(text)
		return OfDuration(d), err
	case Point:
		return parsePoint(text)
	default:
		t, err := temporal.Parse(temporal.Kind(id-Date), text)
		return encodeInstant(t), err
	}
}

// ParseNamed parses the text of a value whose type has the given name. Unlike Parse, it accepts NaN. It refuses passwords and uids.
func ParseNamed(text, typeName string) (Value, error) {
	if text == "NaN" && typeName == Float.String() {
		return OfFloat(math.NaN()), nil
	}
	for id := String; id.Valid(); id++ {
		if id.String() == typeName && id != Any && id != Password && id != UID {
			return Parse(text, id)
		}
	}
	return Value{}, fmt.Errorf("%q is not the type of a value", clip(typeName))
}

// convertToAny returns v as a predicate of the type Any stores it.
func convertToAny(v Value) (Value, error) {
	switch v.typ {
	case Default:
		return OfString(v.Str()), nil
	case Password, UID:
		return Value{}, noConversion(v.typ, Any)
	default:
		return v, nil
	}
}

// convertEncoded converts from or to a type that needs Any. Dates and datetimes without a zone count as UTC.
func convertEncoded(v Value, to ID) (Value, error) {
	hasDate := func(id ID) bool { return id == DateTime || id == Date || id == LocalDateTime || id == ZonedDateTime }
	switch {
	case v.typ == List && to == Vector:
		return listToVector(v)
	case v.typ == Vector && to == List:
		return NewList(slices.Collect(v.Elements()))
	case hasDate(v.typ) && to == DateTime:
		t := v.Instant().T
		if _, offset := t.Zone(); offset%60 != 0 {
			t = t.UTC()
		}
		if t.Year() < minYear || t.Year() > maxYear {
			return Value{}, errYear
		}
		return OfTime(fixedOffset(t)), nil
	}
	return Value{}, noConversion(v.typ, to)
}
