package function

import (
	"slices"

	"dragg/alpha/internal/cypher/value"
)

// apocFunctions returns the functions of the library APOC that frameworks call.
func apocFunctions() []*Function {
	const holders = value.Maps | value.Entities
	return []*Function{
		define("apoc.any.property", value.Any, "Returns a property of a node, a relationship or a map.", anyProperty, holders, value.Strings).
			needing(Properties),
		define("apoc.any.properties", value.Maps, "Returns the properties of a node, a relationship or a map.", unary(PropertiesOf), holders).
			needing(Properties),
		define("apoc.map.clean", value.Maps, "Returns a map without null, some keys and some values.", cleanMap,
			holders, value.Lists, value.Lists).needing(Properties),
		define("apoc.coll.toSet", value.Lists, "Returns a list without repetitions.", unary(distinctElements), value.Lists),
		define("apoc.coll.flatten", value.Lists, "Replaces the lists in a list by their elements; with true, at all levels.", flatten,
			value.Lists, value.Bools).optional(1),
	}
}

func anyProperty(_ *Context, args []value.Value) (value.Value, error) {
	v, _ := PropertiesOf(args[0]).Get(args[1].Str())
	return v, nil
}

func cleanMap(_ *Context, args []value.Value) (value.Value, error) {
	contains := func(list, v value.Value) bool {
		return slices.ContainsFunc(list.List(), func(e value.Value) bool { return value.Equivalent(e, v) })
	}
	var keptKeys []string
	var kept []value.Value
	keys, values := PropertiesOf(args[0]).Entries()
	for i, v := range values {
		if !v.IsNull() && !contains(args[1], value.OfString(keys[i])) && !contains(args[2], v) {
			keptKeys, kept = append(keptKeys, keys[i]), append(kept, v)
		}
	}
	return value.OfSortedMap(keptKeys, kept), nil
}

func distinctElements(list value.Value) value.Value {
	var seen value.Table
	return value.OfList(slices.DeleteFunc(slices.Clone(list.List()), func(v value.Value) bool {
		_, isNew := seen.Add(v)
		return !isNew
	}))
}

func flatten(c *Context, args []value.Value) (value.Value, error) {
	if err := c.reserve(uint64(args[0].HeapBytes()), 1); err != nil { // it counts a list that occurs several times each time
		return value.Value{}, err
	}
	levels := 1
	if len(args) > 1 && args[1].IsTrue() {
		levels = value.MaxDepth
	}
	return value.OfList(appendFlattened(nil, args[0], levels)), nil
}

func appendFlattened(dst []value.Value, list value.Value, levels int) []value.Value {
	for _, v := range list.List() {
		if v.Kind() == value.List && levels > 0 {
			dst = appendFlattened(dst, v, levels-1)
		} else {
			dst = append(dst, v)
		}
	}
	return dst
}
