package function

import (
	"cmp"
	"math"
	"slices"
	"unicode/utf8"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

func listFunctions() []*Function {
	coalesce := define("coalesce", value.Any, "Returns the first argument that is not null.", firstNotNull, value.Any).takingNull()
	coalesce.IsVariadic = true
	const sequences = value.Lists | value.Strings
	return []*Function{
		coalesce,
		define("nullIf", value.Any, "Returns null if both arguments are equal, and otherwise the first.", nullIf, value.Any, value.Any).
			takingNull(),
		define("size", value.Ints, "Returns the number of elements or characters.", unary(size), sequences|value.Bytes.Set()),
		define("isEmpty", value.Bools, "Reports whether a list, map or string is empty.", unary(isEmpty), sequences|value.Maps),
		define("head", value.Any, "Returns the first element.", element(0), value.Lists),
		define("last", value.Any, "Returns the last element.", element(-1), value.Lists),
		define("tail", value.Lists, "Returns all elements but the first.", tail, value.Lists),
		define("reverse", sequences, "Returns a list or string in reverse order.", reverse, sequences),
		define("range", value.Lists, "Returns the integers from a start to an end, including both, with a step.", integerRange,
			value.Any, value.Any, value.Any).optional(1).takingNull(),
	}
}

func firstNotNull(_ *Context, args []value.Value) (value.Value, error) {
	if i := slices.IndexFunc(args, func(v value.Value) bool { return !v.IsNull() }); i >= 0 {
		return args[i], nil
	}
	return value.Value{}, nil
}

func nullIf(_ *Context, args []value.Value) (value.Value, error) {
	if value.Equal(args[0], args[1]).IsTrue() {
		return value.Value{}, nil
	}
	return args[0], nil
}

func size(v value.Value) value.Value {
	if v.Kind() == value.String {
		return value.OfInt(int64(utf8.RuneCountInString(v.Str())))
	}
	return value.OfInt(int64(len(v.List()) + len(v.Str())))
}

func isEmpty(v value.Value) value.Value {
	keys, _ := v.Entries()
	return value.OfBool(len(keys)+len(v.List())+len(v.Str()) == 0)
}

func element(index int64) Body {
	return func(_ *Context, args []value.Value) (value.Value, error) { return Index(args[0], value.OfInt(index)) }
}

func tail(c *Context, args []value.Value) (value.Value, error) {
	rest, err := Slice(args[0], value.OfInt(1), value.OfInt(math.MaxInt64))
	return rest, cmp.Or(err, c.reserve(uint64(len(rest.List())), value.Size))
}

func reverse(c *Context, args []value.Value) (value.Value, error) {
	if err := c.reserve(uint64(value.Size*len(args[0].List())+len(args[0].Str())), 1); err != nil {
		return value.Value{}, err
	}
	if args[0].Kind() == value.String {
		characters := []rune(args[0].Str())
		slices.Reverse(characters)
		return value.OfString(string(characters)), nil
	}
	list := slices.Clone(args[0].List())
	slices.Reverse(list)
	return value.OfList(list), nil
}

// Range is the result of the function range before its elements are created.
type Range struct {
	Start, Step int64
	Len         uint64 // at most 2^63, for a longer range too
}

// RangeOf returns the range for the arguments of the function range.
func RangeOf(args []value.Value) (Range, error) {
	for _, arg := range args {
		if arg.Kind() != value.Int {
			return Range{}, status.New(status.Argument, "range expects INTEGER, but got %s", describe(arg))
		}
	}
	r, end := Range{Start: args[0].Int(), Step: 1}, args[1].Int()
	if len(args) > 2 {
		r.Step = args[2].Int()
	}
	const longest = 1<<63 - 1
	switch {
	case r.Step == 0:
		return r, status.New(status.Argument, "the step of range must not be 0")
	case r.Step > 0 && r.Start <= end:
		r.Len = min(uint64(end-r.Start)/uint64(r.Step), longest) + 1
	case r.Step < 0 && r.Start >= end:
		r.Len = min(uint64(r.Start-end)/-uint64(r.Step), longest) + 1
	}
	return r, nil
}

// At returns the i-th element.
func (r Range) At(i uint64) value.Value { return value.OfInt(r.Start + int64(i)*r.Step) }

func integerRange(c *Context, args []value.Value) (value.Value, error) {
	r, err := RangeOf(args)
	if err == nil {
		err = c.reserve(r.Len, value.Size)
	}
	if err != nil {
		return value.Value{}, err
	}
	list := make([]value.Value, r.Len)
	for i := range r.Len {
		list[i] = r.At(i)
	}
	return value.OfList(list), nil
}
