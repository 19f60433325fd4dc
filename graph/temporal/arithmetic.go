package temporal

import "time"

// Plus returns a + sign × d. sign is 1 or -1. It adds the months first, then the days, and then the seconds. A time of day ignores
// months and days, and a date ignores less than 24 hours.
func (a Instant) Plus(d Duration, sign int64) (Instant, error) {
	if !a.Kind.hasDate() {
		return At(a.Kind, addSeconds(a.T, sign*(d.Seconds%secondsPerDay), sign*int64(d.Nanos))), nil
	}
	exceeds := func(n, unitSeconds int64) bool {
		return n > 2*maxEpochSeconds/unitSeconds || n < -2*maxEpochSeconds/unitSeconds
	}
	if exceeds(d.Months, secondsPerMonth) || exceeds(d.Days, secondsPerDay) || exceeds(d.Seconds, 1) {
		return Instant{}, errYears(Overflow)
	}
	if a.Kind == Date {
		d = Duration{Months: d.Months, Days: d.Days + d.Seconds/secondsPerDay}
	}
	t := onWallClock(onWallClock(a.T, addMonths, sign*d.Months), addDays, sign*d.Days)
	t = addSeconds(t, sign*d.Seconds, sign*int64(d.Nanos))
	return Instant{a.Kind, t}, checkYear(t, Overflow)
}

// onWallClock adds n months or days to t, so that the time of day stays the same where the offset of its zone changes.
func onWallClock(t time.Time, add func(time.Time, int64) time.Time, n int64) time.Time {
	if n == 0 {
		return t
	}
	return inZone(add(wallClock(t), n), t.Location(), offsetOf(t))
}

// Between returns the duration from a to b in whole months, then whole days, and then seconds. An instant without a date or zone gets
// that of the other one.
func Between(a, b Instant) Duration {
	from, to := align(a, b)
	var d Duration
	if a.Kind.hasDate() && b.Kind.hasDate() {
		d.Months = wholeMonths(from, to)
		from = onWallClock(from, addMonths, d.Months)
		d.Days = wholeDays(from, to)
		from = onWallClock(from, addDays, d.Days)
	}
	rest := exactSeconds(from, to)
	d.Seconds, d.Nanos = rest.Seconds, rest.Nanos
	return d
}

// InMonths is like Between, but returns only whole months.
func InMonths(a, b Instant) Duration { return Duration{Months: wholeMonths(align(a, b))} }

// InDays is like Between, but returns only whole days.
func InDays(a, b Instant) Duration {
	if !a.Kind.hasDate() && !b.Kind.hasDate() {
		return Duration{}
	}
	return Duration{Days: wholeDays(align(a, b))}
}

// InSeconds is like Between, but returns only seconds and their fractions.
func InSeconds(a, b Instant) Duration { return exactSeconds(align(a, b)) }

// align returns the moments of two instants in the zone of the first.
func align(a, b Instant) (from, to time.Time) {
	complete := func(own, other Instant) time.Time {
		if own.Kind == DateTime {
			return own.T
		}
		wall := wallClock(own.T)
		if !own.Kind.hasDate() {
			wall = midnight(wallClock(other.T)).Add(timeOfDay(wall))
		}
		if own.Kind.hasZone() {
			return InZone(wall, own.T.Location())
		}
		return InZone(wall, other.T.Location())
	}
	from = complete(a, b)
	return from, complete(b, a).In(from.Location())
}

// wholeDates returns the wall clocks of two moments. The second is a day nearer to the first if its last day is not complete.
func wholeDates(from, to time.Time) (first, last time.Time) {
	first, last = wallClock(from), wallClock(to)
	switch days := daysBetween(first, last); {
	case days > 0 && timeOfDay(last) < timeOfDay(first):
		last = addDays(last, -1)
	case days < 0 && timeOfDay(last) > timeOfDay(first):
		last = addDays(last, 1)
	}
	return first, last
}

func wholeDays(from, to time.Time) int64 { return daysBetween(wholeDates(from, to)) }

func wholeMonths(from, to time.Time) int64 {
	const moreThanDays = 32
	position := func(t time.Time) int64 { return (int64(t.Year())*12+int64(t.Month()))*moreThanDays + int64(t.Day()) }
	first, last := wholeDates(from, to)
	return (position(last) - position(first)) / moreThanDays
}

func exactSeconds(from, to time.Time) Duration {
	difference := time.Unix(to.Unix()-from.Unix(), int64(to.Nanosecond()-from.Nanosecond()))
	return Duration{Seconds: difference.Unix(), Nanos: int32(difference.Nanosecond())}
}
