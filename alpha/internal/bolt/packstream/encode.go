package packstream

import (
	"encoding/binary"
	"math"
	"strings"
	"time"
	"unicode/utf8"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/temporal"
)

// AppendInt appends an integer in its shortest form.
func AppendInt(b []byte, i int64) []byte {
	switch {
	case i >= -16 && i <= math.MaxInt8:
		return append(b, byte(i))
	case i == int64(int8(i)):
		return append(b, markInt, byte(i))
	case i == int64(int16(i)):
		return binary.BigEndian.AppendUint16(append(b, markInt+1), uint16(i))
	case i == int64(int32(i)):
		return binary.BigEndian.AppendUint32(append(b, markInt+2), uint32(i))
	}
	return binary.BigEndian.AppendUint64(append(b, markInt+3), uint64(i))
}

// AppendFloat appends a float.
func AppendFloat(b []byte, f float64) []byte {
	return binary.BigEndian.AppendUint64(append(b, markFloat), math.Float64bits(f))
}

// AppendBool appends true or false.
func AppendBool(b []byte, isTrue bool) []byte {
	if isTrue {
		return append(b, markTrue)
	}
	return append(b, markFalse)
}

// AppendString appends a string. It replaces bytes that are not UTF-8, because a driver would close its connection.
func AppendString(b []byte, s string) []byte {
	if !utf8.ValidString(s) {
		s = strings.ToValidUTF8(s, "\uFFFD")
	}
	return append(appendHeader(b, tinyString, markString, len(s)), s...)
}

// AppendStrings appends a list of strings.
func AppendStrings(b []byte, list []string) []byte {
	b = AppendListHeader(b, len(list))
	for _, s := range list {
		b = AppendString(b, s)
	}
	return b
}

// AppendListHeader begins a list. The caller appends its n elements.
func AppendListHeader(b []byte, n int) []byte { return appendHeader(b, tinyList, markList, n) }

// AppendMapHeader begins a map. The caller appends n keys, each followed by its value.
func AppendMapHeader(b []byte, n int) []byte { return appendHeader(b, tinyMap, markMap, n) }

// AppendStructHeader begins a structure. The caller appends its n fields, at most 15.
func AppendStructHeader(b []byte, tag byte, n int) []byte { return append(b, tinyStruct|byte(n), tag) }

func appendHeader(b []byte, tiny, marker byte, n int) []byte {
	if n < 16 {
		return append(b, tiny|byte(n))
	}
	return appendSize(b, marker, n)
}

func appendSize(b []byte, marker byte, n int) []byte {
	switch {
	case n <= math.MaxUint8:
		return append(b, marker, byte(n))
	case n <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(b, marker+1), uint16(n))
	}
	return binary.BigEndian.AppendUint32(append(b, marker+2), uint32(n))
}

// AppendList appends a list of values.
func AppendList(b []byte, list []value.Value) []byte {
	b = AppendListHeader(b, len(list))
	for _, v := range list {
		b = Append(b, v)
	}
	return b
}

// Append appends a value. Its nodes and relationships must be resolved.
func Append(b []byte, v value.Value) []byte {
	switch v.Kind() {
	case value.Bool:
		return AppendBool(b, v.IsTrue())
	case value.Int:
		return AppendInt(b, v.Int())
	case value.Float:
		return AppendFloat(b, v.Float())
	case value.String:
		return AppendString(b, v.Str())
	case value.Bytes:
		return append(appendSize(b, markBytes, len(v.Str())), v.Str()...)
	case value.List:
		return AppendList(b, v.List())
	case value.Map:
		return appendMap(b, v)
	case value.Node:
		return appendNode(b, v)
	case value.Relationship:
		return appendRelationship(b, v)
	case value.Path:
		return appendPath(b, v.List())
	case value.Point:
		return appendPoint(b, v.Coordinates())
	case value.Date, value.LocalTime, value.Time, value.LocalDateTime, value.DateTime:
		return appendInstant(b, v.Instant())
	case value.Duration:
		d := v.Duration()
		return appendInts(b, tagDuration, d.Months, d.Days, d.Seconds, int64(d.Nanos))
	}
	return append(b, markNull)
}

// appendMap appends a map, or an empty one for null.
func appendMap(b []byte, m value.Value) []byte {
	keys, values := m.Entries()
	b = AppendMapHeader(b, len(keys))
	for i, k := range keys {
		b = Append(AppendString(b, k), values[i])
	}
	return b
}

func appendNode(b []byte, n value.Value) []byte {
	b = AppendInt(AppendStructHeader(b, tagNode, 4), n.ID())
	return AppendString(appendMap(AppendStrings(b, n.Labels()), n.Properties()), n.ElementID())
}

func appendRelationship(b []byte, r value.Value) []byte {
	startUID, endUID := r.Ends()
	start, end := value.OfNode(startUID), value.OfNode(endUID)
	b = AppendInt(AppendInt(AppendInt(AppendStructHeader(b, tagRelationship, 8), r.ID()), start.ID()), end.ID())
	b = appendMap(AppendString(b, r.Type()), r.Properties())
	return AppendString(AppendString(AppendString(b, r.ElementID()), start.ElementID()), end.ElementID())
}

// appendPath appends the distinct nodes of a path, its distinct relationships, and their indexes in the order of the path. The indexes of
// relationships count from 1, and are negative if the path follows a relationship backwards.
func appendPath(b []byte, elements []value.Value) []byte {
	nodes, nodeIndexes := []value.Value{elements[0]}, map[graph.UID]int{elements[0].UID(): 0}
	var relationships []value.Value
	var relationshipIDs []string
	relationshipIndexes, steps := map[string]int{}, make([]int, 0, len(elements)-1)
	for i := 1; i < len(elements); i += 2 {
		r, next := elements[i], elements[i+1]
		id := r.ElementID()
		if _, ok := relationshipIndexes[id]; !ok {
			relationships, relationshipIDs = append(relationships, r), append(relationshipIDs, id)
			relationshipIndexes[id] = len(relationships)
		}
		if _, ok := nodeIndexes[next.UID()]; !ok {
			nodeIndexes[next.UID()] = len(nodes)
			nodes = append(nodes, next)
		}
		index := relationshipIndexes[id]
		if start, _ := r.Ends(); start != elements[i-1].UID() {
			index = -index
		}
		steps = append(steps, index, nodeIndexes[next.UID()])
	}
	b = AppendListHeader(AppendList(AppendStructHeader(b, tagPath, 3), nodes), len(relationships))
	for i, r := range relationships {
		b = AppendString(AppendInt(AppendStructHeader(b, tagUnbound, 4), r.ID()), r.Type())
		b = AppendString(appendMap(b, r.Properties()), relationshipIDs[i])
	}
	b = AppendListHeader(b, len(steps))
	for _, index := range steps {
		b = AppendInt(b, int64(index))
	}
	return b
}

func appendPoint(b []byte, c value.Coordinates) []byte {
	if c.Is3D() {
		return AppendFloat(AppendFloat(AppendFloat(AppendInt(AppendStructHeader(b, tagPoint3D, 4), int64(c.SRID)), c.X), c.Y), c.Z)
	}
	return AppendFloat(AppendFloat(AppendInt(AppendStructHeader(b, tagPoint2D, 3), int64(c.SRID)), c.X), c.Y)
}

func appendInstant(b []byte, a temporal.Instant) []byte {
	_, offset := a.T.Zone()
	seconds, nanos := a.T.Unix(), int64(a.T.Nanosecond())
	switch a.Kind {
	case temporal.Date:
		return appendInts(b, tagDate, seconds/secondsPerDay)
	case temporal.LocalTime:
		return appendInts(b, tagLocalTime, seconds*int64(time.Second)+nanos)
	case temporal.Time:
		return appendInts(b, tagTime, (seconds+int64(offset))*int64(time.Second)+nanos, int64(offset))
	case temporal.LocalDateTime:
		return appendInts(b, tagLocalDateTime, seconds, nanos)
	}
	if zone := a.ZoneName(); zone != "" {
		return AppendString(AppendInt(AppendInt(AppendStructHeader(b, tagZonedDateTime, 3), seconds), nanos), zone)
	}
	return appendInts(b, tagDateTime, seconds, nanos, int64(offset))
}

// appendInts appends a structure whose fields are integers.
func appendInts(b []byte, tag byte, fields ...int64) []byte {
	b = AppendStructHeader(b, tag, len(fields))
	for _, i := range fields {
		b = AppendInt(b, i)
	}
	return b
}
