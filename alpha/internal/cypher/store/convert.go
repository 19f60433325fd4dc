package store

import (
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/storedname"
)

// valueOf returns a stored value as Cypher sees it.
func valueOf(v types.Value) value.Value {
	switch v.Type() {
	case types.Int:
		return value.OfInt(v.Int())
	case types.String, types.Default:
		return value.OfString(v.Str())
	case types.Float:
		return value.OfFloat(v.Float())
	case types.Bool:
		return value.OfBool(v.Bool())
	case types.DateTime, types.Date, types.LocalTime, types.Time, types.LocalDateTime, types.ZonedDateTime:
		return value.OfInstant(v.Instant())
	case types.BigFloat:
		f, _ := v.BigFloat().Float64()
		return value.OfFloat(f)
	case types.Binary:
		return value.OfBytes(v.Str())
	case types.Vector:
		list := make([]value.Value, len(v.Vector()))
		for i, f := range v.Vector() {
			list[i] = value.OfFloat(float64(f))
		}
		return value.OfList(list)
	case types.Geo, types.Point:
		if c, ok := v.Coordinates(); ok {
			return value.OfPoint(value.Coordinates(c))
		}
		return value.OfString(v.Text())
	case types.List:
		var list []value.Value
		for e := range v.Elements() {
			list = append(list, valueOf(e))
		}
		return value.OfList(list)
	case types.Duration:
		return value.OfDuration(v.Duration())
	}
	return value.Value{}
}

// Stored returns the value of a property as a predicate of the type any or a facet stores it. v must not be null. Cypher reads the result
// as v, except that a list of integers and floats becomes one of floats. The error is a *status.Error.
func Stored(v value.Value) (types.Value, error) {
	switch k := v.Kind(); {
	case k == value.Bool:
		return types.OfBool(v.IsTrue()), nil
	case k == value.Int:
		return types.OfInt(v.Int()), nil
	case k == value.Float:
		return types.OfFloat(v.Float()), nil
	case k == value.String:
		return types.OfString(v.Str()), nil
	case k == value.Bytes:
		return types.OfBinary(v.Str()), nil
	case k == value.List:
		return storedList(v.List())
	case k == value.Point:
		return typeError(types.NewPoint(types.Coordinates(v.Coordinates())))
	case k == value.Duration:
		return types.OfDuration(v.Duration()), nil
	case value.Instants.Has(k):
		return types.OfInstant(v.Instant()), nil
	}
	return types.Value{}, status.New(status.Type, "a property cannot have a value of the type %s: "+
		"store a boolean, number, string, point, temporal value, or a list of one of these", v.Kind())
}

func storedList(list []value.Value) (types.Value, error) {
	var kinds value.Kinds
	for _, e := range list {
		if e.IsNull() {
			return types.Value{}, status.New(status.Type, "a list in a property cannot contain null: remove it, or use coalesce()")
		}
		kinds |= e.Kind().Set()
	}
	switch {
	case kinds.Has(value.List) || kinds.Has(value.Bytes):
		return types.Value{}, status.New(status.Type, "a list in a property cannot contain lists: store each in a property or node of its own")
	case kinds&(kinds-1) != 0 && kinds != value.Numbers:
		return types.Value{}, status.New(status.Type, "the elements of a list in a property must have one type, but they are %s", kinds)
	}
	elements := make([]types.Value, len(list))
	for i, e := range list {
		if kinds == value.Numbers {
			e = value.OfFloat(e.Float())
		}
		var err error
		if elements[i], err = Stored(e); err != nil {
			return types.Value{}, err
		}
	}
	return typeError(types.NewList(elements))
}

func typeError(v types.Value, err error) (types.Value, error) {
	if err != nil {
		return v, status.New(status.Type, "%v", err)
	}
	return v, nil
}

// listOf returns the values of a list predicate in ascending order.
func listOf(stored []types.Value) value.Value {
	list := make([]value.Value, len(stored))
	for i, v := range stored {
		list[i] = valueOf(v)
	}
	slices.SortFunc(list, value.Order)
	return value.OfList(list)
}

var emptyMap = value.OfSortedMap(nil, nil)

// PropertyMaps converts the facets of many edges. Maps with the same keys share them. The zero value is ready to use.
type PropertyMaps struct {
	keys   []string      // of the previous map
	values []value.Value // unused memory
}

// Of returns the facets of an edge as the properties of a relationship.
func (m *PropertyMaps) Of(facets []graph.Facet) value.Value {
	if slices.ContainsFunc(facets, func(f graph.Facet) bool { return isReservedFacet(f) || strings.HasPrefix(f.Key, "%") }) {
		facets = slices.DeleteFunc(slices.Clone(facets), isReservedFacet)
		for i := range facets {
			facets[i].Key = storedname.FacetName(facets[i].Key)
		}
		slices.SortFunc(facets, func(a, b graph.Facet) int { return strings.Compare(a.Key, b.Key) })
	}
	if len(facets) == 0 {
		return emptyMap
	}
	if !slices.EqualFunc(m.keys, facets, func(key string, f graph.Facet) bool { return key == f.Key }) {
		m.keys = make([]string, len(facets))
		for i, f := range facets {
			m.keys[i] = f.Key
		}
	} else if len(m.values) < len(facets) {
		const mapsPerAllocation = 32
		m.values = make([]value.Value, mapsPerAllocation*len(facets))
	}
	if len(m.values) < len(facets) {
		m.values = make([]value.Value, len(facets))
	}
	values := m.values[:len(facets):len(facets)]
	m.values = m.values[len(facets):]
	for i, f := range facets {
		values[i] = valueOf(f.Value)
	}
	return value.OfSortedMap(m.keys, values)
}

func isReservedFacet(f graph.Facet) bool { return strings.HasPrefix(f.Key, graph.Reserved) }
