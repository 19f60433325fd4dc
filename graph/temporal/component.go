package temporal

import (
	"cmp"
	"strings"
	"time"
)

// Text returns the component timezone or offset, and whether a has a component with this name that is a text. It ignores the case.
func (a Instant) Text(name string) (text string, ok bool) {
	switch {
	case !a.Kind.hasZone():
	case strings.EqualFold(name, "timezone"):
		return cmp.Or(a.ZoneName(), formatOffset(a.T)), true
	case strings.EqualFold(name, "offset"):
		return formatOffset(a.T), true
	}
	return "", false
}

// Number returns a component such as year or epochMillis. It ignores the case of the name.
func (a Instant) Number(name string) (int64, error) {
	key := strings.ToLower(name)
	if n, ok := dateComponent(wallClock(a.T), key); ok && a.Kind.hasDate() {
		return n, nil
	}
	if n, ok := clockComponent(a.T, key); ok && a.Kind.hasTime() {
		return int64(n), nil
	}
	switch {
	case key == "offsetminutes" && a.Kind.hasZone():
		return int64(offsetOf(a.T) / 60), nil
	case key == "offsetseconds" && a.Kind.hasZone():
		return int64(offsetOf(a.T)), nil
	case key == "epochseconds" && a.Kind == DateTime:
		return a.T.Unix(), nil
	case key == "epochmillis" && a.Kind == DateTime:
		return inUnits(a.T.Unix(), int64(a.T.Nanosecond()), 1e3)
	}
	return 0, fail(WrongKind, "a %s has no field %.40s", a.Kind, name)
}

func dateComponent(t time.Time, key string) (n int64, ok bool) {
	switch key {
	case "year":
		n = int64(t.Year())
	case "quarter":
		n = quarterOf(t)
	case "month":
		n = int64(t.Month())
	case "week":
		_, n = weekOf(t)
	case "weekyear":
		n, _ = weekOf(t)
	case "day":
		n = int64(t.Day())
	case "ordinalday":
		n = int64(t.YearDay())
	case "dayofweek", "weekday":
		n = dayOfWeek(t)
	case "dayofquarter", "quarterday":
		n = daysBetween(startOfQuarter(t), t) + 1
	default:
		return 0, false
	}
	return n, true
}

func clockComponent(t time.Time, key string) (n int, ok bool) {
	switch key {
	case "hour":
		return t.Hour(), true
	case "minute":
		return t.Minute(), true
	case "second":
		return t.Second(), true
	case "millisecond":
		return t.Nanosecond() / 1e6, true
	case "microsecond":
		return t.Nanosecond() / 1e3, true
	}
	return t.Nanosecond(), key == "nanosecond"
}

// inUnits converts seconds and nanoseconds to a unit of which a second has perSecond.
func inUnits(seconds, nanos, perSecond int64) (int64, error) {
	var c checkedInts
	n := c.add(c.multiply(seconds, perSecond), nanos/(nanosPerSecond/perSecond))
	if c.overflows {
		return 0, fail(Overflow, "%d seconds in this unit do not fit into an integer: use a larger unit", seconds)
	}
	return n, nil
}

// Number returns a component such as days or minutesOfHour. Months, days and seconds are not converted to one another. It ignores the
// case of the name.
func (d Duration) Number(name string) (n int64, err error) {
	switch nanos := int64(d.Nanos); strings.ToLower(name) {
	case "years":
		n = d.Months / 12
	case "quarters":
		n = d.Months / 3
	case "months":
		n = d.Months
	case "quartersofyear":
		n = d.Months / 3 % 4
	case "monthsofquarter":
		n = d.Months % 3
	case "monthsofyear":
		n = d.Months % 12
	case "weeks":
		n = d.Days / 7
	case "days":
		n = d.Days
	case "daysofweek":
		n = d.Days % 7
	case "hours":
		n = d.Seconds / 3600
	case "minutes":
		n = d.Seconds / 60
	case "seconds":
		n = d.Seconds
	case "minutesofhour":
		n = d.Seconds / 60 % 60
	case "secondsofminute":
		n = d.Seconds % 60
	case "milliseconds":
		return inUnits(d.Seconds, nanos, 1e3)
	case "microseconds":
		return inUnits(d.Seconds, nanos, 1e6)
	case "nanoseconds":
		return inUnits(d.Seconds, nanos, 1e9)
	case "millisecondsofsecond":
		n = nanos / 1e6
	case "microsecondsofsecond":
		n = nanos / 1e3
	case "nanosecondsofsecond":
		n = nanos
	default:
		return 0, fail(WrongKind, "a duration has no field %.40s: its fields are in the plural, such as days", name)
	}
	return n, nil
}
