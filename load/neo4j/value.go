package neo4j

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
	_ "time/tzdata" // the driver loads zones, also on a machine without them
	"unicode/utf8"

	"github.com/neo4j/neo4j-go-driver/v5/neo4j/dbtype"

	"dragg/graph/temporal"
)

// jsonOf returns a value of the driver in the JSON of Cypher's parameters and results (docs/cypher.md).
func jsonOf(v any) (any, error) {
	switch v := v.(type) {
	case bool, int64, typedValue:
		return v, nil
	case string:
		if !utf8.ValidString(v) {
			return nil, errors.New("the text is not valid UTF-8")
		}
		return v, nil
	case float64:
		return floatOf(v), nil
	case []byte:
		return typed("bytes", base64.StdEncoding.EncodeToString(v)), nil
	case []any:
		list := make([]any, len(v))
		for i := range v {
			var err error
			if list[i], err = jsonOf(v[i]); err != nil {
				return nil, err
			}
		}
		return list, nil
	case dbtype.Point2D:
		return typedValue{"$type": "point", "srid": v.SpatialRefId, "x": floatOf(v.X), "y": floatOf(v.Y)}, nil
	case dbtype.Point3D:
		return typedValue{"$type": "point", "srid": v.SpatialRefId, "x": floatOf(v.X), "y": floatOf(v.Y), "z": floatOf(v.Z)}, nil
	case dbtype.Duration:
		return typed("duration", temporal.Duration{Months: v.Months, Days: v.Days, Seconds: v.Seconds, Nanos: int32(v.Nanos)}.String()), nil
	case dbtype.Date:
		return instantOf(temporal.Date, v.Time()), nil
	case dbtype.LocalTime:
		return instantOf(temporal.LocalTime, clockOf(v.Time(), 0)), nil
	case dbtype.Time:
		_, offset := v.Time().Zone()
		return instantOf(temporal.Time, clockOf(v.Time(), offset)), nil
	case time.Time:
		return dateTimeOf(v)
	case *dbtype.InvalidValue:
		return nil, v.Err
	}
	return nil, fmt.Errorf("there is no equivalent for a value of the type %T", v)
}

// typedValue is an object with the key $type.
type typedValue map[string]any

func typed(name string, value any) typedValue { return typedValue{"$type": name, "value": value} }

func floatOf(f float64) any {
	text := strconv.FormatFloat(f, 'g', -1, 64)
	switch {
	case math.IsNaN(f):
		return typed("float", text)
	case math.IsInf(f, 0):
		return typed("float", strings.TrimPrefix(text, "+")+"inity")
	case !strings.ContainsAny(text, ".e"):
		text += ".0"
	}
	return json.Number(text)
}

func instantOf(kind temporal.Kind, t time.Time) typedValue {
	return typed(kind.String(), temporal.Instant{Kind: kind, T: t}.String())
}

func clockOf(t time.Time, offset int) time.Time {
	return time.Date(1970, 1, 1, t.Hour(), t.Minute(), t.Second(), t.Nanosecond(), temporal.OffsetZone(offset))
}

// dateTimeOf keeps the moment and the name of the zone. The rules of the zone are those of Dragg, and not those of this machine.
func dateTimeOf(t time.Time) (any, error) {
	name, offset := t.Zone()
	if name == "Offset" { // the driver's name for a zone without one
		return instantOf(temporal.DateTime, t.In(temporal.OffsetZone(offset))), nil
	}
	zone, err := temporal.LoadZone(t.Location().String())
	if err != nil {
		return nil, err
	}
	return instantOf(temporal.DateTime, t.In(zone)), nil
}

// localDateTimesOf returns a local datetime, or a list of them, from the texts of Neo4j. The driver converts such a value to the zone of
// this machine, which changes the times that its clocks skip.
func localDateTimesOf(texts []any, isList bool) (any, error) {
	list := make([]any, len(texts))
	for i, text := range texts {
		t, err := temporal.Parse(temporal.LocalDateTime, fmt.Sprint(text))
		if err != nil {
			return nil, err
		}
		list[i] = instantOf(t.Kind, t.T)
	}
	if !isList && len(list) == 1 {
		return list[0], nil
	}
	return list, nil
}

// normalize returns the properties in a result of Dragg as encoding/json writes the results of jsonOf.
func normalize(properties json.RawMessage) ([]byte, error) {
	d := json.NewDecoder(bytes.NewReader(properties))
	d.UseNumber()
	var v any
	if err := d.Decode(&v); err != nil {
		return nil, err
	}
	return json.Marshal(normalizeFloats(v))
}

func normalizeFloats(v any) any {
	switch v := v.(type) {
	case json.Number:
		if f, err := v.Float64(); err == nil && strings.ContainsAny(v.String(), ".eE") {
			return floatOf(f)
		}
	case []any:
		for i := range v {
			v[i] = normalizeFloats(v[i])
		}
	case map[string]any:
		for key := range v {
			v[key] = normalizeFloats(v[key])
		}
	}
	return v
}
