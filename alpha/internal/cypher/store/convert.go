package store

import (
	"slices"
	"time"

	"github.com/twpayne/go-geom"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/temporal"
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
	case types.DateTime:
		return dateTimeOf(v.Time())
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
	case types.Geo:
		p, ok := v.Geom().(*geom.Point)
		if ok && !p.Empty() && p.Layout().ZIndex() >= 0 {
			return value.OfPoint(value.Coordinates{SRID: value.WGS84In3D, X: p.X(), Y: p.Y(), Z: p.Z()})
		}
		if ok && !p.Empty() {
			return value.OfPoint(value.Coordinates{SRID: value.WGS84, X: p.X(), Y: p.Y()})
		}
		return value.OfString(v.Text())
	}
	return value.Value{}
}

// dateTimeOf returns an instant with the offset of t, and without the name of its zone.
func dateTimeOf(t time.Time) value.Value {
	if _, offset := t.Zone(); offset == 0 {
		t = t.UTC()
	} else {
		t = t.In(time.FixedZone("", offset))
	}
	return value.OfInstant(temporal.Instant{Kind: temporal.DateTime, T: t})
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

// Of returns the facets of an edge as a map.
func (m *PropertyMaps) Of(facets []graph.Facet) value.Value {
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
