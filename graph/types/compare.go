package types

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"strings"
)

// Comparable reports whether values of type id have an order: numbers, texts, datetimes and the types from Any on do. Bools support
// only equality (docs/dql-facts.md, fact 96). The query language compares no values of the other types.
func Comparable(id ID) bool {
	switch id {
	case Default, String, Int, Float, DateTime, BigFloat, Any, List, Date, LocalTime, Time, LocalDateTime, ZonedDateTime, Duration, Point:
		return true
	default:
		return false
	}
}

// Compare compares two values of the same type. The result is negative if a < b, zero if they are equal, and positive if a > b.
// Default and String count as the same type and are compared bytewise. Datetimes are compared as instants. NaN is less than all
// other floats. Compare returns an error for values of different types, or of a type without an order.
func Compare(a, b Value) (int, error) {
	if a.typ.NeedsAny() && a.typ == b.typ || min(a.typ, b.typ) == DateTime && max(a.typ, b.typ) == ZonedDateTime {
		return Order(a, b), nil
	}
	if !sameOrder(a.typ, b.typ) {
		return 0, fmt.Errorf("cannot compare %s with %s", a.typ, b.typ)
	}
	switch a.typ {
	case Default, String:
		return strings.Compare(a.Str(), b.Str()), nil
	case Int:
		return cmp.Compare(a.Int(), b.Int()), nil
	case Float:
		return cmp.Compare(a.Float(), b.Float()), nil
	case DateTime:
		return a.Time().Compare(b.Time()), nil
	case BigFloat:
		return a.BigFloat().Cmp(b.BigFloat()), nil
	default:
		return 0, fmt.Errorf("values of type %s cannot be ordered", a.typ)
	}
}

// Less reports whether a < b. It returns false if Compare returns an error.
func Less(a, b Value) bool {
	c, err := Compare(a, b)
	return err == nil && c < 0
}

// Equal reports whether a and b have the same type and value. Default and String count as the same type. Datetimes are compared
// as instants, regardless of their time zones. Passwords are compared by their hashes. Equal values have equal Fingerprints.
func Equal(a, b Value) bool {
	if sameOrder(a.typ, b.typ) && Comparable(a.typ) && !a.typ.NeedsAny() {
		c, err := Compare(a, b)
		return err == nil && c == 0
	}
	if a.typ != b.typ {
		return false
	}
	switch a.typ {
	case Bool, UID:
		return a.num == b.num
	case Password, Binary:
		return a.Str() == b.Str()
	case Vector:
		return equalVectors(a.Vector(), b.Vector())
	case Geo:
		return bytes.Equal(AppendBinary(nil, a), AppendBinary(nil, b))
	default:
		return a.typ.NeedsAny() && bytes.Equal(a.encoded(), b.encoded())
	}
}

func sameOrder(a, b ID) bool {
	return a == b || a == Default && b == String || a == String && b == Default
}

func equalVectors(a, b []float32) bool {
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		if math.Float32bits(a[i]) != math.Float32bits(b[i]) {
			return false
		}
	}
	return true
}
