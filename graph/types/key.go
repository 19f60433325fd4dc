package types

import (
	"bytes"
	"encoding/binary"
	"math"
)

// The first byte of a key is the class of its value. Values of different classes are never equal, and no inequality holds between them.
const (
	listClass byte = iota + 1
	binaryClass
	pointClass
	dateTimeClass
	localDateTimeClass
	dateClass
	timeClass
	localTimeClass
	durationClass
	stringClass
	boolClass
	nanClass
	numberClass
	otherClass
)

// momentBytes is the length of the part of an instant's key that precedes its zone.
const momentBytes = 1 + 8 + 4

// AppendKey appends bytes that sort like the values of a predicate of the type Any. Two values have the same key if Cypher's DISTINCT keeps
// only one of them: 1 and 1.0 do, "1" and 1 do not, and neither do two datetimes of one moment in different zones. Keys are in indexes, so
// they must never change; docs/format/token.md describes them.
func AppendKey(dst []byte, v Value) []byte { return appendKey(dst, v, false) }

// KeyWithoutZone returns the beginning of a key that is the same for one moment in all zones. It returns other keys unchanged.
func KeyWithoutZone[Key string | []byte](key Key) Key {
	if len(key) > momentBytes && (key[0] == dateTimeClass || key[0] == timeClass) {
		return key[:momentBytes]
	}
	return key
}

// Order compares values of any types by their keys, without zones.
func Order(a, b Value) int {
	var x, y [32]byte
	return bytes.Compare(KeyWithoutZone(AppendKey(x[:0], a)), KeyWithoutZone(AppendKey(y[:0], b)))
}

func appendKey(dst []byte, v Value, isElement bool) []byte {
	switch v.typ {
	case Default, String:
		return appendKeyText(append(dst, stringClass), v.Str(), isElement)
	case Binary:
		return appendKeyText(append(dst, binaryClass), v.Str(), isElement)
	case Bool:
		return append(dst, boolClass, byte(v.num))
	case Int, Float, BigFloat:
		return appendNumberKey(dst, v)
	case List, Vector:
		return appendListKey(dst, v)
	case Geo, Point:
		c, ok := v.Coordinates()
		if !ok { // Cypher reads other shapes as text
			return appendKeyText(append(dst, stringClass), v.Text(), isElement)
		}
		dst = binary.BigEndian.AppendUint16(append(dst, pointClass), uint16(c.SRID))
		return appendOrderedFloat(appendOrderedFloat(appendOrderedFloat(dst, c.X), c.Y), c.Z)
	case Duration:
		const secondsPerMonth = 2_629_746 // on average; the conversions below prevent fused operations, whose results depend on the processor
		d := v.Duration()
		average := float64(float64(d.Months)*secondsPerMonth) + float64(float64(d.Days)*secondsPerDay) + float64(d.Seconds)
		dst = binary.BigEndian.AppendUint32(appendOrderedFloat(append(dst, durationClass), average), uint32(d.Nanos))
		return appendOrderedInt(appendOrderedInt(appendOrderedInt(dst, d.Months), d.Days), d.Seconds)
	case DateTime, Date, LocalTime, Time, LocalDateTime, ZonedDateTime:
		t := v.Instant()
		class := [...]byte{dateClass, localTimeClass, timeClass, localDateTimeClass, dateTimeClass}[t.Kind]
		dst = binary.BigEndian.AppendUint32(appendOrderedInt(append(dst, class), t.T.Unix()), uint32(t.T.Nanosecond()))
		if class != timeClass && class != dateTimeClass {
			return dst
		}
		_, offset := t.T.Zone()
		if t.ZoneName() != "" {
			offset = 0 // a later database of zones may have another one
		}
		return appendKeyText(binary.BigEndian.AppendUint32(dst, uint32(int32(offset))^1<<31), t.ZoneName(), isElement)
	default:
		return AppendBinary(append(dst, otherClass, byte(v.typ)), v)
	}
}

func appendListKey(dst []byte, v Value) []byte {
	list := []byte{listClass}
	for e := range v.Elements() {
		list = appendKey(list, e, true)
	}
	return append(dst, list...)
}

// appendKeyText appends a text. In a list, it gets an end that sorts before all further bytes.
func appendKeyText(dst []byte, text string, isElement bool) []byte {
	if !isElement {
		return append(dst, text...)
	}
	for i := range len(text) {
		dst = append(dst, text[i])
		if text[i] == 0 {
			dst = append(dst, 1)
		}
	}
	return append(dst, 0, 0)
}

// appendNumberKey appends the nearest float, and by how much an int differs from it.
func appendNumberKey(dst []byte, v Value) []byte {
	f, rest := v.Float(), int64(0)
	switch {
	case v.typ == BigFloat:
		v, _ = Convert(v, Float) // never fails
		f = v.Float()
	case v.typ == Int:
		f = float64(v.Int())
		rest = v.Int() - 2*int64(f/2) // f itself may be 2^63, and the overflow cancels out
		if math.Abs(f) < 1<<53 {
			rest = 0
		}
	case math.IsNaN(f):
		return append(dst, nanClass)
	}
	return binary.BigEndian.AppendUint16(appendOrderedFloat(append(dst, numberClass), f), uint16(rest)^1<<15)
}

func appendOrderedInt(dst []byte, i int64) []byte {
	return binary.BigEndian.AppendUint64(dst, uint64(i)^1<<63)
}

func appendOrderedFloat(dst []byte, f float64) []byte {
	var bits uint64 // NaN is the least number
	switch {
	case f < 0:
		bits = ^math.Float64bits(f)
	case f >= 0: // also -0, which equals 0
		bits = math.Float64bits(f) | 1<<63
	}
	return binary.BigEndian.AppendUint64(dst, bits)
}
