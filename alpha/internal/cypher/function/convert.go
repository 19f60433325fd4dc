package function

import (
	"errors"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

// conversionFunctions returns three functions for each type, such as toInteger, toIntegerOrNull and toIntegerList.
func conversionFunctions() []*Function {
	all := []*Function{
		define("valueType", value.Strings, "Returns the name of the type of a value.",
			unary(func(v value.Value) value.Value { return value.OfString(typeOf([]value.Value{v})) }), value.Any).takingNull(),
	}
	const texts = value.Strings
	for _, c := range []struct {
		name    string
		result  value.Kind
		from    value.Kinds
		convert func(value.Value) (value.Value, error)
	}{
		{"toBoolean", value.Bool, texts | value.Bools | value.Ints, toBoolean},
		{"toInteger", value.Int, texts | value.Bools | value.Numbers, toInteger},
		{"toFloat", value.Float, texts | value.Numbers, toFloat},
		{"toString", value.String, texts | value.Bools | value.Numbers | value.Instants | value.Durations | value.Points, toString},
	} {
		orNull := func(v value.Value) value.Value {
			if !c.from.Has(v.Kind()) {
				return value.Value{}
			}
			converted, _ := c.convert(v) // null after an error
			return converted
		}
		each := func(ctx *Context, args []value.Value) (value.Value, error) {
			list := make([]value.Value, len(args[0].List()))
			for i, v := range args[0].List() {
				list[i] = orNull(v)
			}
			return value.OfList(list), ctx.reserve(uint64(len(list)), 2*value.Size)
		}
		one := func(_ *Context, args []value.Value) (value.Value, error) { return c.convert(args[0]) }
		all = append(all,
			define(c.name, c.result.Set(), "Converts a value to "+c.result.String()+".", one, c.from),
			define(c.name+"OrNull", c.result.Set(), "Is like "+c.name+", but returns null for other types.", unary(orNull), value.Any),
			define(c.name+"List", value.Lists, "Applies "+c.name+"OrNull to each element.", each, value.Lists),
		)
	}
	return all
}

func toBoolean(v value.Value) (value.Value, error) {
	switch text := strings.TrimSpace(v.Str()); {
	case v.Kind() != value.String:
		return value.OfBool(v.Int() != 0), nil
	case strings.EqualFold(text, "true"), strings.EqualFold(text, "false"):
		return value.OfBool(len(text) == len("true")), nil
	}
	return value.Value{}, nil
}

// decimalNumber matches the strings that toInteger and toFloat convert. strconv also accepts other forms, such as "inf" and "0x1p2".
var decimalNumber = regexp.MustCompile(`^[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$`)

func toInteger(v value.Value) (value.Value, error) {
	if v.Kind() == value.Int || v.Kind() == value.Bool {
		return value.OfInt(v.Int()), nil
	}
	if v.Kind() == value.Float {
		return truncate(v.Float()), nil
	}
	// Unlike toFloat, Neo4j's toInteger accepts no white space.
	text := v.Str()
	if whole, decimals, _ := strings.Cut(text, "."); strings.Trim(decimals, "0123456789") == "" { // a float has fewer digits
		if i, err := strconv.ParseInt(whole, 10, 64); err == nil {
			return value.OfInt(i), nil
		}
	}
	if !decimalNumber.MatchString(text) {
		return value.Value{}, nil
	}
	if f, err := strconv.ParseFloat(text, 64); err == nil && math.Abs(f) < math.MaxInt64 {
		return truncate(f), nil
	}
	return value.Value{}, status.New(status.Type, "%.40s is too large for an integer", text)
}

// truncate returns the integer part of f, the nearest integer if that is out of range, and 0 for NaN.
func truncate(f float64) value.Value {
	switch {
	case math.IsNaN(f):
		return value.OfInt(0)
	case f >= math.MaxInt64:
		return value.OfInt(math.MaxInt64)
	}
	return value.OfInt(int64(max(f, math.MinInt64)))
}

func toFloat(v value.Value) (value.Value, error) {
	if v.IsNumber() {
		return value.OfFloat(v.Float()), nil
	}
	text := strings.TrimSpace(v.Str())
	if word := strings.TrimLeft(text, "+-"); word != "Infinity" && word != "NaN" && !decimalNumber.MatchString(text) {
		return value.Value{}, nil
	}
	if f, err := strconv.ParseFloat(text, 64); !errors.Is(err, strconv.ErrSyntax) {
		return value.OfFloat(f), nil
	}
	return value.Value{}, nil
}

func toString(v value.Value) (value.Value, error) { return value.OfString(v.Text()), nil }

// typeOrder is the order of the alternatives in the name of a type.
var typeOrder = []value.Kind{
	value.Bool, value.String, value.Int, value.Float, value.Date, value.LocalTime, value.Time, value.LocalDateTime, value.DateTime,
	value.Duration, value.Point, value.Node, value.Relationship, value.Map, value.Bytes, value.List, value.Path,
}

// typeOf returns the name of the narrowest type that contains all values, such as "INTEGER NOT NULL".
func typeOf(values []value.Value) string {
	var kinds value.Kinds
	var elements []value.Value
	for _, v := range values {
		kinds |= v.Kind().Set()
		if v.Kind() == value.List {
			elements = append(elements, v.List()...)
		}
	}
	suffix := " NOT NULL"
	if slices.ContainsFunc(values, value.Value.IsNull) {
		suffix = ""
	}
	var names []string
	for _, k := range typeOrder {
		if k == value.List && kinds.Has(k) {
			names = append(names, "LIST<"+typeOf(elements)+">"+suffix)
		} else if kinds.Has(k) {
			names = append(names, k.String()+suffix)
		}
	}
	switch {
	case len(values) == 0:
		return "NOTHING"
	case len(names) == 0:
		return "NULL"
	}
	return strings.Join(names, " | ")
}
