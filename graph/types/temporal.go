package types

import (
	"encoding/binary"
	"errors"
	"time"

	"dragg/graph/temporal"
)

const secondsPerDay = 86_400

// isInstant reports whether id is one of the types from Date to ZonedDateTime. They are in the order of temporal.Kind.
func (id ID) isInstant() bool { return id >= Date && id <= ZonedDateTime }

// OfInstant returns a date, a time, or both. A datetime gets the type DateTime if RFC 3339 can write it, and else ZonedDateTime.
func OfInstant(t temporal.Instant) Value {
	_, offset := t.T.Zone()
	if y := t.T.Year(); t.Kind == temporal.DateTime && t.ZoneName() == "" && y >= minYear && y <= maxYear && offset%60 == 0 {
		return OfTime(fixedOffset(t.T))
	}
	return encodeInstant(t)
}

func encodeInstant(t temporal.Instant) Value {
	if t.Kind == temporal.Date {
		return ofText(Date, string(binary.AppendVarint(nil, t.T.Unix()/secondsPerDay)))
	}
	b := binary.AppendVarint(make([]byte, 0, 32), t.T.Unix())
	b = binary.AppendVarint(b, int64(t.T.Nanosecond()))
	if t.Kind == temporal.Time || t.Kind == temporal.DateTime {
		_, offset := t.T.Zone()
		b = append(binary.AppendVarint(b, int64(offset)), t.ZoneName()...)
	}
	return ofText(Date+ID(t.Kind), string(b))
}

// Instant returns the content of a DateTime, or of a value with one of the types from Date to ZonedDateTime.
func (v Value) Instant() temporal.Instant {
	if !v.typ.isInstant() {
		return temporal.Instant{Kind: temporal.DateTime, T: fixedOffset(v.Time())}
	}
	t, _ := decodeInstant(v.typ, v.encoded()) // checked when v was made
	return t
}

var errTemporalRange = errors.New("field out of range")

func decodeInstant(id ID, b []byte) (temporal.Instant, error) {
	const maxSeconds, maxOffset = 1 << 55, 18 * 3600 // the first is more than a billion years
	var fields [3]int64
	count := [...]int{1, 2, 3, 2, 3}[id-Date]
	name, err := readVarints(b, fields[:count])
	if err != nil || len(name) > 0 && id != ZonedDateTime {
		return temporal.Instant{}, errLength
	}
	seconds, nanos, offset := fields[0], fields[1], fields[2]
	if id == Date {
		seconds = min(max(seconds, -maxSeconds/1000), maxSeconds/1000) * secondsPerDay
	}
	isOutsideOfDay := (id == LocalTime || id == Time) && (seconds+offset < 0 || seconds+offset >= secondsPerDay)
	if seconds < -maxSeconds || seconds > maxSeconds || nanos < 0 || nanos >= 1e9 || offset < -maxOffset || offset > maxOffset ||
		isOutsideOfDay {
		return temporal.Instant{}, errTemporalRange
	}
	zone := zoneOf(int(offset))
	if len(name) > 0 {
		if zone, err = temporal.LoadZone(string(name)); err != nil { // a later release may know more zones
			zone = time.FixedZone(string(name), int(offset))
		}
	}
	return temporal.Instant{Kind: temporal.Kind(id - Date), T: time.Unix(seconds, nanos).In(zone)}, nil
}

// readVarints fills fields from the start of b, and returns the rest.
func readVarints(b []byte, fields []int64) ([]byte, error) {
	for i := range fields {
		var n int
		if fields[i], n = binary.Varint(b); n <= 0 {
			return nil, errLength
		}
		b = b[n:]
	}
	return b, nil
}

// OfDuration returns a value of type Duration.
func OfDuration(d temporal.Duration) Value {
	b := make([]byte, 0, 32)
	for _, field := range [...]int64{d.Months, d.Days, d.Seconds, int64(d.Nanos)} {
		b = binary.AppendVarint(b, field)
	}
	return ofText(Duration, string(b))
}

// Duration returns the content of a Duration value.
func (v Value) Duration() temporal.Duration {
	d, _ := decodeDuration(v.encoded()) // checked when v was made
	return d
}

func decodeDuration(b []byte) (temporal.Duration, error) {
	var f [4]int64
	if rest, err := readVarints(b, f[:]); err != nil || len(rest) > 0 {
		return temporal.Duration{}, errLength
	}
	if f[3] < 0 || f[3] >= 1e9 {
		return temporal.Duration{}, errTemporalRange
	}
	return temporal.Duration{Months: f[0], Days: f[1], Seconds: f[2], Nanos: int32(f[3])}, nil
}
