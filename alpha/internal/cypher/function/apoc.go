package function

import (
	"slices"
	"strings"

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
		define("apoc.meta.cypher.type", value.Strings, "Returns the name of the type of a value.", unary(typeOfValue), value.Any).takingNull(),
		define("apoc.meta.cypher.types", value.Maps, "Returns the name of the type of each property.", unary(typesOfProperties), holders).
			needing(Properties),
	}
}

// APOCType returns the name that APOC has for a kind of values.
func APOCType(k value.Kind) string {
	switch k {
	case value.Bytes:
		return "LIST"
	case value.Time:
		return "TIME"
	case value.DateTime:
		return "DATE_TIME"
	case value.LocalDateTime:
		return "LOCAL_DATE_TIME"
	}
	return strings.ReplaceAll(k.String(), " ", "_")
}

func typeOfValue(v value.Value) value.Value {
	if v.Kind() != value.List {
		return value.OfString(APOCType(v.Kind()))
	}
	list := v.List()
	if len(list) == 0 || slices.ContainsFunc(list, func(e value.Value) bool { return e.Kind() != list[0].Kind() }) {
		return value.OfString("LIST OF ANY")
	}
	return value.OfString("LIST OF " + APOCType(list[0].Kind()))
}

func typesOfProperties(holder value.Value) value.Value {
	keys, values := PropertiesOf(holder).Entries()
	types := make([]value.Value, len(values))
	for i, v := range values {
		types[i] = typeOfValue(v)
	}
	return value.OfSortedMap(keys, types)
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
