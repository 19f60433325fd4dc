package store

import (
	"bytes"
	"math"
	"slices"
	"testing"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/temporal"
	"dragg/graph/types"
)

func propertyValues(t *testing.T) []value.Value {
	t.Helper()
	values := []value.Value{
		value.OfBool(true), value.OfInt(math.MinInt64), value.OfFloat(1), value.OfFloat(math.NaN()), value.OfFloat(math.Inf(-1)),
		value.OfFloat(1e300), value.OfString(""), value.OfString("a\"\x00"),
		value.OfDuration(temporal.Duration{Months: -14, Days: 3, Seconds: -1, Nanos: 1}),
		value.OfDuration(temporal.Duration{Seconds: math.MaxInt64, Nanos: 999_999_999}),
		value.OfDuration(temporal.Duration{Seconds: math.MinInt64}),
		value.OfPoint(value.Coordinates{SRID: value.WGS84, X: 13.123456789012345, Y: -52}),
		value.OfPoint(value.Coordinates{SRID: value.WGS84In3D, X: 1, Y: 2}),
		value.OfPoint(value.Coordinates{SRID: value.WGS84, X: 1000, Y: 2}),
		value.OfPoint(value.Coordinates{SRID: value.Cartesian3D, X: 1, Y: 2, Z: 1e-300}),
	}
	for kind, texts := range [][]string{
		temporal.Date:          {"2024-02-29", "-999999999-01-01", "+999999999-12-31", "1969-12-31"},
		temporal.LocalTime:     {"00:00", "23:59:59.999999999"},
		temporal.Time:          {"00:00+18:00", "23:59:59.5-18:00", "12:00Z"},
		temporal.LocalDateTime: {"-999999999-01-01T00:00", "2024-02-29T01:02:03.000000004"},
		temporal.DateTime: {
			"2024-02-29T01:02Z", "0000-01-01T00:00+18:00", "2024-02-29T01:02+01:02:03", "+999999999-12-31T23:59:59-18:00",
			"2024-10-27T02:30+01:00[Europe/Berlin]", "2024-10-27T02:30+02:00[Europe/Berlin]", "1800-01-01T00:00[Europe/Berlin]",
			"2024-01-01T00:00[UTC]",
		},
	} {
		for _, text := range texts {
			instant, err := temporal.Parse(temporal.Kind(kind), text)
			if err != nil {
				t.Fatal(err)
			}
			values = append(values, value.OfInstant(instant))
		}
	}
	for _, v := range values {
		values = append(values, value.OfList([]value.Value{v, v}))
	}
	return append(values, value.OfList(nil), value.OfBytes(""), value.OfBytes("\xff\x00"))
}

// The keys of an index must agree with Cypher about which values are equal, and about each inequality that holds.
func TestKeysCompareLikeCypher(t *testing.T) {
	values := propertyValues(t)
	for _, i := range []int64{0, 1, -1, 3, 1<<53 - 1, 1 << 53, 1<<53 + 1, -1<<53 - 1, math.MaxInt64, math.MaxInt64 - 600, math.MinInt64 + 1} {
		values = append(values, value.OfInt(i), value.OfFloat(float64(i)), value.OfFloat(-float64(i)), value.OfList([]value.Value{value.OfInt(i)}),
			value.OfList([]value.Value{value.OfFloat(float64(i))}), value.OfString(value.OfInt(i).Text()))
	}
	keyOf := func(v value.Value) []byte {
		stored, err := Stored(v)
		if err != nil {
			t.Fatal(err)
		}
		return types.AppendKey(nil, stored)
	}
	for _, a := range values {
		for _, b := range values {
			x, y := keyOf(a), keyOf(b)
			isLess := value.Compare(a, b) == value.Less && a.Kind() != value.List
			if bytes.Equal(x, y) != value.Equivalent(a, b) || isLess && bytes.Compare(types.KeyWithoutZone(x), types.KeyWithoutZone(y)) > 0 {
				t.Errorf("%s and %s have the keys %x and %x", a.Text(), b.Text(), x, y)
			}
		}
	}
}

// Every property value must come back unchanged from its stored bytes, from its text and from its typed JSON.
func TestStoredValuesComeBackUnchanged(t *testing.T) {
	for _, v := range propertyValues(t) {
		stored, err := Stored(v)
		if err != nil {
			t.Fatal(err)
		}
		decoded, err := types.Decode(stored.Type(), types.AppendBinary(nil, stored))
		if err != nil {
			t.Fatal(stored, err)
		}
		parsed, err := types.ParseNamed(stored.Text(), stored.Type().String())
		if err != nil {
			t.Fatal(stored, err)
		}
		fromJSON, err := types.ParseTypedJSON(types.AppendTypedJSON(nil, stored))
		if err != nil {
			t.Fatal(stored, err)
		}
		for _, back := range []types.Value{decoded, parsed, fromJSON} {
			if !bytes.Equal(types.AppendBinary(nil, stored), types.AppendBinary(nil, back)) || value.Order(v, valueOf(back)) != 0 {
				t.Errorf("%s came back as %s", stored, back)
			}
		}
	}
}

func TestStoredRefusesWhatIsNoProperty(t *testing.T) {
	list := func(elements ...value.Value) value.Value { return value.OfList(elements) }
	one := value.OfInt(1)
	for _, v := range []value.Value{emptyMap, list(emptyMap), list(list(one)), list(one, value.Value{}), list(one, value.OfString("a"))} {
		_, err := Stored(v)
		if err == nil || status.Of(err).Code != status.Type {
			t.Errorf("%v: got %v, want a TypeError", v, err)
		}
	}
	mixed, err := Stored(list(one, value.OfFloat(2.5)))
	if err != nil {
		t.Fatal(err)
	}
	if mixed.Text() != "[1.0,2.5]" {
		t.Errorf("got %s, want floats", mixed)
	}
}

func TestPropertiesOmitReservedFacets(t *testing.T) {
	var maps PropertyMaps
	keys, _ := maps.Of([]graph.Facet{{Key: "%dgraph.x"}, {Key: "a"}, {Key: "dgraph.end"}}).Entries()
	if !slices.Equal(keys, []string{"a", "dgraph.x"}) {
		t.Errorf("got the keys %q", keys)
	}
}
