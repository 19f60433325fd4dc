package value

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

// Equal returns the result of the operator =. It is null if a null value decides.
func Equal(a, b Value) Value {
	switch k := a.Kind(); {
	case k == Null || b.IsNull():
		return Value{}
	case a.IsNumber() && b.IsNumber():
		return OfBool(!a.isNaN() && compareNumbers(a, b) == 0)
	case k != b.Kind():
		return OfBool(false)
	case k == List:
		return allEqual(a.List(), b.List())
	case k == Map:
		keysA, valuesA := a.Entries()
		keysB, valuesB := b.Entries()
		if !slices.Equal(keysA, keysB) {
			return OfBool(false)
		}
		return allEqual(valuesA, valuesB)
	}
	return OfBool(Equivalent(a, b))
}

func allEqual(a, b []Value) Value {
	if len(a) != len(b) {
		return OfBool(false)
	}
	all := OfBool(true)
	for i := range a {
		switch one := Equal(a[i], b[i]); {
		case one.IsFalse():
			return one
		case one.IsNull():
			all = one
		}
	}
	return all
}

// Equivalent reports whether two values belong to the same group for DISTINCT. Unlike in Equal, null and NaN are equivalent to themselves.
func Equivalent(a, b Value) bool {
	if k := a.Kind(); k == b.Kind() {
		switch k {
		case Int, Node, Bool:
			return a.num == b.num
		case String:
			return a.Str() == b.Str()
		}
	}
	return Order(a, b) == 0
}

func (v Value) isNaN() bool { return v.Kind() == Float && math.IsNaN(v.Float()) }

// Relation is the result of Compare.
type Relation int8

// The results of Compare.
const (
	Less Relation = iota - 1
	Same
	Greater
	Unordered // one of two numbers is NaN, so that <, <=, > and >= are false
	Unknown   // the values cannot be compared, so that these operators are null
)

// Compare returns the relation on which the operators <, <=, > and >= are based.
func Compare(a, b Value) Relation {
	switch k := a.Kind(); {
	case k == Int && b.Kind() == Int:
		return Relation(cmp.Compare(a.Int(), b.Int()))
	case a.IsNumber() && b.IsNumber():
		if a.isNaN() || b.isNaN() {
			return Unordered
		}
		return Relation(compareNumbers(a, b))
	case k == Null || k != b.Kind():
		return Unknown
	case k == List:
		return compareLists(a.List(), b.List())
	case k == Map:
		keysA, valuesA := a.Entries()
		keysB, valuesB := b.Entries()
		if c := cmp.Or(cmp.Compare(len(keysA), len(keysB)), slices.Compare(keysA, keysB)); c != 0 {
			return Relation(c)
		}
		return compareLists(valuesA, valuesB)
	case (k == Duration || k == Point) && Order(a, b) != 0:
		return Unknown
	}
	return Relation(Order(a, b))
}

func compareLists(a, b []Value) Relation {
	for i := range min(len(a), len(b)) {
		if r := Compare(a[i], b[i]); r != Same {
			return r
		}
	}
	return Relation(cmp.Compare(len(a), len(b)))
}

// compareNumbers compares two numbers exactly. NaN is the largest.
func compareNumbers(a, b Value) int {
	switch {
	case a.Kind() == Int && b.Kind() == Int:
		return cmp.Compare(a.Int(), b.Int())
	case a.Kind() == Int:
		return -compareNumbers(b, a)
	case b.Kind() == Float || a.isNaN():
		return cmp.Compare(-b.Float(), -a.Float()) // cmp.Compare puts NaN first
	}
	// Above 2^53, different integers have the same nearest float.
	if c := cmp.Compare(a.Float(), b.Float()); c != 0 {
		return c
	}
	if a.Float() >= math.MaxInt64 {
		return 1
	}
	return cmp.Compare(int64(a.Float()), b.Int())
}

// ranks contains the position of each kind in the order of ORDER BY.
var ranks = [Trail + 1]int8{
	Map: 1, Node: 2, Relationship: 3, List: 4, Path: 5, Bytes: 6, Point: 7, DateTime: 8, LocalDateTime: 9, Date: 10, Time: 11, LocalTime: 12,
	Duration: 13, String: 14, Bool: 15, Int: 16, Float: 16, Null: 17,
}

// Order returns -1, 0 or 1 if a comes before, with or after b in ORDER BY. All values have a place in this order, and null is the last.
func Order(a, b Value) int {
	if a.Kind() == Int && b.Kind() == Int {
		return cmp.Compare(a.Int(), b.Int())
	}
	if c := cmp.Compare(ranks[a.Kind()], ranks[b.Kind()]); c != 0 {
		return c
	}
	switch a.Kind() {
	case Null:
		return 0
	case Int, Float:
		return compareNumbers(a, b)
	case String, Bytes:
		return strings.Compare(a.Str(), b.Str())
	case Bool, Node:
		return cmp.Compare(a.num, b.num)
	case Relationship:
		startA, endA := a.Ends()
		startB, endB := b.Ends()
		return cmp.Or(cmp.Compare(startA, startB), cmp.Compare(endA, endB), strings.Compare(a.Type(), b.Type()), cmp.Compare(a.Further(),
			b.Further()))
	case List, Path:
		return slices.CompareFunc(a.List(), b.List(), Order)
	case Map:
		keysA, valuesA := a.Entries()
		keysB, valuesB := b.Entries()
		if c := cmp.Or(cmp.Compare(len(keysA), len(keysB)), slices.Compare(keysA, keysB)); c != 0 {
			return c
		}
		return slices.CompareFunc(valuesA, valuesB, Order)
	case Point:
		p, q := a.Coordinates(), b.Coordinates()
		return cmp.Or(cmp.Compare(p.SRID, q.SRID), cmp.Compare(p.X, q.X), cmp.Compare(p.Y, q.Y), cmp.Compare(p.Z, q.Z))
	case Duration:
		return a.Duration().Compare(b.Duration())
	}
	return a.Instant().Compare(b.Instant())
}
