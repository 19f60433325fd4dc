// Package temporal implements the dates, times and durations of Cypher.
//
// All values are immutable. The program contains the database of time zones, so results do not depend on the machine.
package temporal

import (
	"cmp"
	"fmt"
	"time"
	_ "time/tzdata" // the database of time zones
)

// Kind is the type of an Instant.
type Kind uint8

// The kinds of instant.
const (
	Date Kind = iota
	LocalTime
	Time // a time of day with an offset
	LocalDateTime
	DateTime // with an offset, or in a named zone
)

// Instant is a date, a time of day, or both.
type Instant struct {
	Kind Kind
	// T is in UTC for the kinds without a zone. A Date is at midnight, and a LocalTime or Time on 1970-01-01 in its own zone. A location
	// that is only an offset has the name "", or is time.UTC.
	T time.Time
}

// Compare orders two instants of the same kind by their moments, then by their offsets, and then by the names of their zones.
func (a Instant) Compare(b Instant) int {
	if c := a.T.Compare(b.T); c != 0 {
		return c
	}
	_, offsetA := a.T.Zone()
	_, offsetB := b.T.Zone()
	return cmp.Or(cmp.Compare(offsetA, offsetB), cmp.Compare(a.ZoneName(), b.ZoneName()))
}

// ZoneName returns the name of the zone, such as Europe/Berlin, or "" if the instant has only an offset or no zone.
func (a Instant) ZoneName() string {
	if a.T.Location() == time.UTC {
		return ""
	}
	return a.T.Location().String()
}

// String returns the instant in the form of ISO 8601.
func (a Instant) String() string { return a.T.Format(time.RFC3339Nano) }

// Duration is an amount of time. Months and days have no fixed length, so they are separate from the seconds.
type Duration struct {
	Months, Days, Seconds int64
	Nanos                 int32 // from 0 to 999,999,999
}

// Compare orders durations by their average lengths, and then by their fields.
func (d Duration) Compare(e Duration) int {
	const secondsPerMonth, secondsPerDay = 2_629_746, 86_400
	average := func(d Duration) float64 {
		return float64(d.Months)*secondsPerMonth + float64(d.Days)*secondsPerDay + float64(d.Seconds)
	}
	return cmp.Or(
		cmp.Compare(average(d), average(e)), cmp.Compare(d.Nanos, e.Nanos),
		cmp.Compare(d.Months, e.Months), cmp.Compare(d.Days, e.Days), cmp.Compare(d.Seconds, e.Seconds),
	)
}

// String returns the duration in the form of ISO 8601.
func (d Duration) String() string { return fmt.Sprintf("P%dM%dDT%d.%09dS", d.Months, d.Days, d.Seconds, d.Nanos) }
