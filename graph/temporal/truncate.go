package temporal

import (
	"cmp"
	"time"
)

var clockUnits = map[string]time.Duration{
	"day": 24 * time.Hour, "hour": time.Hour, "minute": time.Minute, "second": time.Second,
	"millisecond": time.Millisecond, "microsecond": time.Microsecond,
}

// Truncate returns the beginning of the unit, such as "month", that contains a. The result has the given kind and the fields that are
// set in p. If p has a zone, it replaces that of a without a change of the date and time. now is as for Build.
func (a Instant) Truncate(kind Kind, unit string, p Parts, now time.Time) (Instant, error) {
	wall := wallClock(a.T)
	step, isClockUnit := clockUnits[unit]
	if isClockUnit {
		wall = wall.Add(-(timeOfDay(wall) % step))
	} else if start, ok := startOf(unit, wall); ok {
		wall = start
	} else {
		return Instant{}, fail(BadArgument, "unknown unit %.40q: use millennium, century, decade, year, weekYear, quarter, month, week, "+
			"day, hour, minute, second, millisecond or microsecond", unit)
	}
	needsDate, needsTime := kind.hasDate() || !isClockUnit, !kind.hasDate() || isClockUnit && unit != "day"
	if needsDate && !(a.Kind.hasDate() && kind.hasDate()) || needsTime && !(a.Kind.hasTime() && kind.hasTime()) {
		return Instant{}, fail(WrongKind, "%s.truncate cannot apply the unit %s to a %s", kind, unit, a.Kind)
	}
	if p.hasAny(epochSeconds, epochMillis) {
		return Instant{}, fail(BadArgument, "%s.truncate cannot set epochSeconds or epochMillis", kind)
	}
	start := &Instant{LocalDateTime, wall}
	if kind.hasDate() {
		p.Date = cmp.Or(p.Date, start)
	}
	if kind.hasTime() {
		p.Time = cmp.Or(p.Time, start)
	}
	if p.hasAny(microsecond, nanosecond) && !p.has(millisecond) { // smaller fields keep the part of the second that remains
		if step == time.Millisecond {
			p.Set(millisecond, int64(wall.Nanosecond())/1e6)
		} else if step == time.Microsecond && !p.has(microsecond) {
			p.Set(microsecond, int64(wall.Nanosecond())/1e3)
		}
	}
	if kind == Time {
		p.Zone = cmp.Or(p.Zone, OffsetZone(offsetOf(a.T)))
	} else if kind == DateTime {
		p.Zone = cmp.Or(p.Zone, a.T.Location())
	}
	return p.Build(kind, now)
}

// startOf returns the beginning of a unit that is longer than a day.
func startOf(unit string, t time.Time) (start time.Time, ok bool) {
	y := int64(t.Year())
	switch unit {
	case "millennium":
		return dateOf(y-y%1000, 1, 1), true
	case "century":
		return dateOf(y-y%100, 1, 1), true
	case "decade":
		return dateOf(y-y%10, 1, 1), true
	case "year":
		return dateOf(y, 1, 1), true
	case "weekYear":
		y, _ = weekOf(t)
		return startOfWeekYear(y), true
	case "quarter":
		return startOfQuarter(t), true
	case "month":
		return dateOf(y, int64(t.Month()), 1), true
	}
	return startOfWeek(t), unit == "week"
}
