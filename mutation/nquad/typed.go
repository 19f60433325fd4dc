package nquad

import (
	"math"

	"dragg/graph/types"
)

// ownTypes begins the IRI of a type for which XML Schema has no equivalent, such as dragg:list. Its literals are those of types.ParseNamed.
const ownTypes = "dragg:"

// IsPlainFacet reports whether a facet can be written without its type: it is a text, int, finite float, bool or datetime.
func IsPlainFacet(v types.Value) bool {
	if v.Type() == types.Float {
		return !math.IsNaN(v.Float()) && !math.IsInf(v.Float(), 0)
	}
	return v.Type() <= types.DateTime
}

// appendTyped appends a literal whose type has the prefix ownTypes.
func appendTyped(dst []byte, v types.Value) []byte {
	dst = append(appendLiteral(dst, v.Text()), "^^<"+ownTypes...)
	return append(append(dst, v.Type().String()...), '>')
}

// JoinList returns one value for the JSON array with which count statements begin, and the number of its elements. That is 0 unless all
// elements are values that fit into a list, with the same facets.
func JoinList(count int, at func(i int) *Quad) (list types.Value, n int) {
	first := at(0)
	if n = int(first.ArrayLength); first.Origin != FromArray || n == 0 || n > count {
		return list, 0
	}
	elements := make([]types.Value, n)
	for i := range elements {
		q := at(i)
		if int(q.ArrayIndex) != i || q.Subject != first.Subject || q.Predicate != first.Predicate || !q.HasValue() || !q.HasFacetsOf(first) {
			return list, 0
		}
		elements[i] = q.Value
	}
	list, err := types.NewList(elements)
	if err != nil {
		return list, 0
	}
	return list, n
}
