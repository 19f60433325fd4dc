// Package temporal implements the dates, times and durations of Cypher.
//
// All values are immutable. The program contains the database of time zones, so results do not depend on the machine.
package temporal

import (
	"cmp"
	"fmt"
	"time"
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

// String returns the name of the function that creates instants of the kind.
func (k Kind) String() string {
	return [...]string{"date", "localtime", "time", "localdatetime", "datetime"}[k]
}

func (k Kind) hasDate() bool { return k != LocalTime && k != Time }
func (k Kind) hasTime() bool { return k != Date }
func (k Kind) hasZone() bool { return k == Time || k == DateTime }

const (
	maxYear         = 999_999_999
	nanosPerSecond  = 1_000_000_000
	secondsPerDay   = 86_400
	secondsPerMonth = 2_629_746 // on average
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

// Duration is an amount of time. Months and days have no fixed length, so they are separate from the seconds.
type Duration struct {
	Months, Days, Seconds int64
	Nanos                 int32 // from 0 to 999,999,999
}

// Compare orders durations by their average lengths, and then by their fields.
func (d Duration) Compare(e Duration) int {
	average := func(d Duration) float64 {
		return float64(d.Months)*secondsPerMonth + float64(d.Days)*secondsPerDay + float64(d.Seconds)
	}
	return cmp.Or(
		cmp.Compare(average(d), average(e)), cmp.Compare(d.Nanos, e.Nanos),
		cmp.Compare(d.Months, e.Months), cmp.Compare(d.Days, e.Days), cmp.Compare(d.Seconds, e.Seconds),
	)
}

// Reason is the kind of an Error.
type Reason uint8

// The reasons.
const (
	BadText     Reason = iota // a text is no instant, duration or zone
	BadArgument               // a field is unknown, missing or out of range
	WrongKind                 // an instant lacks the date, time or zone that an operation needs
	Overflow                  // the result of arithmetic is out of range
)

// Error is the type of all errors of this package.
type Error struct {
	Reason  Reason
	Message string
}

// Error returns the message.
func (e *Error) Error() string { return e.Message }

func fail(reason Reason, format string, args ...any) error {
	return &Error{reason, fmt.Sprintf(format, args...)}
}
