package function

import (
	"math"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// Binary returns the result of an operator with two operands. It does not implement AND and OR, which may skip an operand.
func Binary(c *Context, op syntax.Op, a, b value.Value) (value.Value, error) {
	switch op {
	case syntax.Equal:
		return value.Equal(a, b), nil
	case syntax.NotEqual:
		return Not(value.Equal(a, b))
	case syntax.Less, syntax.LessOrEqual, syntax.Greater, syntax.GreaterOrEqual:
		return compare(op, value.Compare(a, b)), nil
	case syntax.In:
		return in(a, b)
	case syntax.StartsWith, syntax.EndsWith, syntax.Contains, syntax.Matches:
		return testText(c, op, a, b)
	case syntax.Xor:
		return xor(a, b)
	}
	switch {
	case a.IsNull() || b.IsNull():
		return value.Value{}, nil
	case op == syntax.Concatenate:
		if a.Kind() == b.Kind() && (a.Kind() == value.String || a.Kind() == value.List) {
			return concatenate(c, a, b)
		}
	case a.Kind() == value.Int && b.Kind() == value.Int && op != syntax.Power:
		return intArithmetic(op, a.Int(), b.Int())
	case a.IsNumber() && b.IsNumber():
		return value.OfFloat(floatArithmetic(op, a.Float(), b.Float())), nil
	case op == syntax.Add && joins(a.Kind(), b.Kind()):
		return concatenate(c, a, b)
	default:
		if v, ok, err := temporalArithmetic(op, a, b); ok {
			return v, err
		}
	}
	return value.Value{}, status.New(status.Type, "type mismatch: the operator %s cannot combine %s and %s", op, describe(a), describe(b))
}

// joins reports whether + concatenates values of two kinds.
func joins(a, b value.Kind) bool {
	const hasText = value.Strings | value.Numbers | value.Bools | value.Instants | value.Durations | value.Points
	return a == value.List || b == value.List || a == value.String && hasText.Has(b) || b == value.String && hasText.Has(a)
}

// ResultOf returns the kinds that an arithmetic operator can return for operands of the given kinds. It returns none if the operator
// accepts no such operands.
func ResultOf(op syntax.Op, a, b value.Kinds) (result value.Kinds) {
	if a == value.Any || b == value.Any { // the value may be null
		return value.Any
	}
	if op == syntax.Concatenate {
		return a & b & (value.Strings | value.Lists)
	}
	for x := value.Bool; x < value.Trail; x++ {
		for y := value.Bool; a.Has(x) && y < value.Trail; y++ {
			if b.Has(y) {
				result |= resultOfKinds(op, x, y).Set()
			}
		}
	}
	return result
}

func resultOfKinds(op syntax.Op, a, b value.Kind) value.Kind {
	isSum, isProduct := op == syntax.Add || op == syntax.Subtract, op == syntax.Multiply || op == syntax.Divide
	switch {
	case a == value.Int && b == value.Int && op != syntax.Power:
		return value.Int
	case value.Numbers.Has(a) && value.Numbers.Has(b):
		return value.Float
	case op == syntax.Add && (a == value.List || b == value.List):
		return value.List
	case op == syntax.Add && joins(a, b):
		return value.String
	case isSum && b == value.Duration && (value.Instants | value.Durations).Has(a), isProduct && a == value.Duration && value.Numbers.Has(b):
		return a
	case op == syntax.Add && a == value.Duration && value.Instants.Has(b),
		op == syntax.Multiply && b == value.Duration && value.Numbers.Has(a):
		return b
	}
	return value.Null
}

func compare(op syntax.Op, r value.Relation) value.Value {
	switch r {
	case value.Less:
		return value.OfBool(op == syntax.Less || op == syntax.LessOrEqual)
	case value.Same:
		return value.OfBool(op == syntax.LessOrEqual || op == syntax.GreaterOrEqual)
	case value.Greater:
		return value.OfBool(op == syntax.Greater || op == syntax.GreaterOrEqual)
	case value.Unordered:
		return value.OfBool(false)
	}
	return value.Value{}
}

// CheckCondition returns an error unless v is true, false or null.
func CheckCondition(v value.Value) error {
	if v.Kind() > value.Bool {
		return Mismatch("a condition", value.Bools, v)
	}
	return nil
}

// Not returns the result of NOT.
func Not(v value.Value) (value.Value, error) {
	if v.Kind() != value.Bool {
		return value.Value{}, CheckCondition(v)
	}
	return value.OfBool(v.IsFalse()), nil
}

func xor(a, b value.Value) (value.Value, error) {
	if err := CheckCondition(a); err != nil {
		return value.Value{}, err
	}
	if a.Kind() != value.Bool || b.Kind() != value.Bool {
		return value.Value{}, CheckCondition(b)
	}
	return value.OfBool(a.IsTrue() != b.IsTrue()), nil
}

// Elements returns the values over which IN, UNWIND and comprehensions iterate: the elements of a list, none for null, and otherwise
// the value itself.
func Elements(v value.Value) []value.Value {
	if v.Kind() == value.List || v.IsNull() {
		return v.List()
	}
	return []value.Value{v}
}

func in(v, list value.Value) (value.Value, error) {
	if list.IsNull() {
		return list, nil
	}
	found := value.OfBool(false)
	for _, element := range Elements(list) {
		switch equal := value.Equal(v, element); {
		case equal.IsTrue():
			return equal, nil
		case equal.IsNull():
			found = equal
		}
	}
	return found, nil
}

func testText(c *Context, op syntax.Op, a, b value.Value) (value.Value, error) {
	switch {
	case a.Kind() != value.String || b.Kind() != value.String:
		return value.Value{}, nil
	case op == syntax.StartsWith:
		return value.OfBool(strings.HasPrefix(a.Str(), b.Str())), nil
	case op == syntax.EndsWith:
		return value.OfBool(strings.HasSuffix(a.Str(), b.Str())), nil
	case op == syntax.Contains:
		return value.OfBool(strings.Contains(a.Str(), b.Str())), nil
	}
	pattern, err := c.pattern(b.Str())
	if err != nil {
		return value.Value{}, err
	}
	return c.matches(pattern, a.Str())
}

func concatenate(c *Context, a, b value.Value) (value.Value, error) {
	if a.Kind() == value.List || b.Kind() == value.List {
		first, second := Elements(a), Elements(b)
		if err := c.reserve(uint64(len(first)+len(second)), value.Size); err != nil {
			return value.Value{}, err
		}
		return value.OfList(slices.Concat(first, second)), nil
	}
	first, second := a.Text(), b.Text()
	if err := c.reserve(uint64(len(first)+len(second)), 1); err != nil {
		return value.Value{}, err
	}
	return value.OfString(first + second), nil
}

func intArithmetic(op syntax.Op, a, b int64) (value.Value, error) {
	var result int64
	overflows := false
	switch op {
	case syntax.Add:
		result = a + b
		overflows = result > a != (b > 0)
	case syntax.Subtract:
		result = a - b
		overflows = result < a != (b > 0)
	case syntax.Multiply:
		result = a * b
		overflows = a != 0 && (result/a != b || a == -1 && b == math.MinInt64)
	default:
		if b == 0 {
			return value.Value{}, status.New(status.Arithmetic, "/ by zero")
		}
		result = a % b
		if op == syntax.Divide {
			result, overflows = a/b, a == math.MinInt64 && b == -1
		}
	}
	if overflows {
		return value.Value{}, status.New(status.Arithmetic, "%d %s %d does not fit into an integer: use toFloat", a, op, b)
	}
	return value.OfInt(result), nil
}

func floatArithmetic(op syntax.Op, a, b float64) float64 {
	switch op {
	case syntax.Add:
		return a + b
	case syntax.Subtract:
		return a - b
	case syntax.Multiply:
		return a * b
	case syntax.Divide:
		return a / b
	case syntax.Modulo:
		return math.Mod(a, b)
	}
	return math.Pow(a, b)
}

// Negate returns the result of the minus sign.
func Negate(v value.Value) (value.Value, error) {
	switch v.Kind() {
	case value.Null:
		return v, nil
	case value.Int:
		return intArithmetic(syntax.Subtract, 0, v.Int())
	case value.Float:
		return value.OfFloat(-v.Float()), nil
	case value.Duration:
		return Binary(nil, syntax.Multiply, v, value.OfInt(-1))
	}
	return value.Value{}, Mismatch("the minus sign", value.Numbers|value.Durations, v)
}

// HasFields contains the kinds of value that a dot and a key may follow.
const HasFields = value.Maps | value.Entities | value.Points | value.Instants | value.Durations

// Field returns v.key. A node or relationship must be resolved.
func Field(v value.Value, key string) (value.Value, error) {
	switch k := v.Kind(); {
	case k == value.Null, k == value.Map:
	case value.Entities.Has(k):
		v = v.Properties()
	case k == value.Point:
		return pointField(v.Coordinates(), key)
	case HasFields.Has(k):
		return temporalField(v, key)
	default:
		return value.Value{}, Mismatch("."+value.QuoteName(key), value.Maps|value.Entities, v)
	}
	field, _ := v.Get(key)
	return field, nil
}

// Index returns v[index]. A node or relationship must be resolved.
func Index(v, index value.Value) (value.Value, error) {
	switch {
	case v.IsNull() || index.IsNull():
		return value.Value{}, nil
	case v.Kind() == value.List && index.Kind() == value.Int:
		list, i := v.List(), index.Int()
		if i < 0 {
			i += int64(len(list))
		}
		if i < 0 || i >= int64(len(list)) {
			return value.Value{}, nil
		}
		return list[i], nil
	case v.Kind() == value.List:
		return value.Value{}, Mismatch("the index of a list", value.Ints, index)
	case !HasFields.Has(v.Kind()):
		return value.Value{}, Mismatch("[…]", value.Lists|value.Maps|value.Entities, v)
	case index.Kind() != value.String:
		return value.Value{}, Mismatch("the key of a map", value.Strings, index)
	}
	return Field(v, index.Str())
}

// Slice returns v[from..to]. It is a copy, so that it does not keep the whole list in memory.
func Slice(v, from, to value.Value) (value.Value, error) {
	if v.IsNull() || from.IsNull() || to.IsNull() {
		return value.Value{}, nil
	}
	if v.Kind() != value.List {
		return value.Value{}, Mismatch("[…]", value.Lists, v)
	}
	list := v.List()
	var bounds [2]int64
	for i, bound := range [...]value.Value{from, to} {
		if bound.Kind() != value.Int {
			return value.Value{}, Mismatch("the index of a list", value.Ints, bound)
		}
		bounds[i] = min(bound.Int(), int64(len(list)))
		if bounds[i] < 0 {
			bounds[i] = max(0, bounds[i]+int64(len(list)))
		}
	}
	return value.OfList(slices.Clone(list[min(bounds[0], bounds[1]):bounds[1]])), nil
}
