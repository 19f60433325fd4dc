package function

import (
	"dragg/alpha/internal/cypher/value"
)

func graphFunctions() []*Function {
	const keyed = value.Entities | value.Maps
	return []*Function{
		define("id", value.Ints, "Returns the uid of a node as a number, or a hash of a relationship.",
			unary(func(v value.Value) value.Value { return value.OfInt(v.ID()) }), value.Entities),
		define("elementId", value.Strings, "Returns the identity of a node or relationship. For a node, this is its uid.",
			unary(func(v value.Value) value.Value { return value.OfString(v.ElementID()) }), value.Entities),
		define("labels", value.Lists, "Returns the labels of a node.",
			unary(func(v value.Value) value.Value { return value.OfStrings(v.Labels()) }), value.Nodes).needing(Labels),
		define("type", value.Strings, "Returns the type of a relationship.",
			unary(func(v value.Value) value.Value { return value.OfString(v.Type()) }), value.Relationships),
		define("properties", value.Maps, "Returns the properties as a map.", unary(PropertiesOf), keyed).needing(Properties),
		define("keys", value.Lists, "Returns the names of the properties.", unary(keys), keyed).needing(Properties),
		define("startNode", value.Nodes, "Returns the start of a relationship.", unary(startNode), value.Relationships),
		define("endNode", value.Nodes, "Returns the end of a relationship.", unary(endNode), value.Relationships),
		define("length", value.Ints, "Returns the number of relationships in a path.",
			unary(func(v value.Value) value.Value { return value.OfInt(int64(len(v.List()) / 2)) }), value.Paths),
		define("nodes", value.Lists, "Returns the nodes of a path.", everySecond(0), value.Paths),
		define("relationships", value.Lists, "Returns the relationships of a path.", everySecond(1), value.Paths),
	}
}

// PropertiesOf returns the properties of a resolved node or relationship, and other values unchanged.
func PropertiesOf(v value.Value) value.Value {
	if value.Entities.Has(v.Kind()) {
		return v.Properties()
	}
	return v
}

func keys(v value.Value) value.Value {
	names, _ := PropertiesOf(v).Entries()
	return value.OfStrings(names)
}

func startNode(r value.Value) value.Value {
	start, _ := r.Ends()
	return value.OfNode(start)
}

func endNode(r value.Value) value.Value {
	_, end := r.Ends()
	return value.OfNode(end)
}

func everySecond(first int) Body {
	return func(c *Context, args []value.Value) (value.Value, error) {
		elements := args[0].List()
		list := make([]value.Value, 0, len(elements)/2+1)
		for i := first; i < len(elements); i += 2 {
			list = append(list, elements[i])
		}
		return value.OfList(list), c.reserve(uint64(len(list)), value.Size)
	}
}
