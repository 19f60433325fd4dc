package temporal

import (
	"cmp"
	"strings"
	"time"
)

// Field is a numeric component from which an instant is built.
type Field uint8

// The fields. Those of dates come first, and each one follows the field that it refines.
const (
	year Field = iota
	month
	day
	week
	weekDay
	quarter
	quarterDay
	ordinalDay
	hour
	minute
	second
	millisecond
	microsecond
	nanosecond
	epochSeconds
	epochMillis
	fieldCount
)

var fieldNames = [fieldCount]string{
	"year", "month", "day", "week", "dayOfWeek", "quarter", "dayOfQuarter", "ordinalDay",
	"hour", "minute", "second", "millisecond", "microsecond", "nanosecond", "epochSeconds", "epochMillis",
}

// LookupField returns the field with a name. It ignores the case.
func LookupField(name string) (Field, bool) {
	for f, known := range fieldNames {
		if strings.EqualFold(name, known) {
			return Field(f), true
		}
	}
	if strings.EqualFold(name, "quarterDay") {
		return quarterDay, true
	}
	return weekDay, strings.EqualFold(name, "weekDay")
}

// Parts describes an instant by its components.
type Parts struct {
	// Date and Time supply the fields of the date and of the time that are not set. They may be nil.
	Date, Time *Instant
	// Zone is the zone of the result. If Time has another zone, its moment stays the same. The default is the zone of Time, or UTC.
	Zone *time.Location

	numbers [fieldCount]int64
	isSet   uint32
}

// Set sets a field.
func (p *Parts) Set(f Field, n int64) {
	p.numbers[f] = n
	p.isSet |= 1 << f
}

func (p *Parts) has(f Field) bool { return p.hasAny(f, f) }

// hasAny reports whether a field from first to last is set.
func (p *Parts) hasAny(first, last Field) bool { return p.isSet&(2<<last-1<<first) != 0 }

func (p *Parts) get(f Field, otherwise int64) int64 {
	if p.has(f) {
		return p.numbers[f]
	}
	return otherwise
}

// At returns the instant of a kind that has the date, time and zone of t.
func At(kind Kind, t time.Time) Instant {
	switch wall := wallClock(t); kind {
	case Date:
		t = midnight(wall)
	case LocalTime:
		t = dateOf(1970, 1, 1).Add(timeOfDay(wall))
	case Time:
		t = InZone(dateOf(1970, 1, 1).Add(timeOfDay(wall)), OffsetZone(offsetOf(t)))
	case LocalDateTime:
		t = wall
	}
	return Instant{kind, t}
}

// maxEpochSeconds is more than the distance of each valid instant from 1970, and so small that package time does not overflow.
const maxEpochSeconds = (maxYear + 10_000) * 12 * secondsPerMonth

func checkYear(t time.Time, reason Reason) error {
	if y := t.Year(); y < -maxYear || y > maxYear {
		return errYears(reason)
	}
	return nil
}

func errYears(reason Reason) error {
	return fail(reason, "the date is outside of the years from %d to %d", -maxYear, maxYear)
}

// FromEpoch returns the datetime in UTC that is so many seconds and nanoseconds after 1970.
func FromEpoch(seconds, nanos int64) (Instant, error) {
	if nanos < 0 || nanos >= nanosPerSecond {
		return Instant{}, errRange(nanosecond, nanos, 0, nanosPerSecond-1)
	}
	t := time.Unix(min(max(seconds, -maxEpochSeconds), maxEpochSeconds), nanos).UTC()
	return Instant{DateTime, t}, checkYear(t, BadArgument)
}

// As returns the components of a that an instant of another kind has. The zone is UTC if a has none.
func (a Instant) As(kind Kind) (Instant, error) {
	if kind.hasDate() && !a.Kind.hasDate() || kind.hasTime() && !a.Kind.hasTime() {
		return Instant{}, fail(WrongKind, "the %s %s lacks a part of a %s: write %[3]s({date: …, time: …})", a.Kind, a, kind)
	}
	return At(kind, a.T), nil
}

// Build returns the instant of a kind that p describes. If p has only a zone, this is now. now also selects the offset for a time of day
// in a named zone.
func (p Parts) Build(kind Kind, now time.Time) (Instant, error) {
	if p.isSet == 0 && p.Date == nil && p.Time == nil {
		if p.Zone == nil {
			return Instant{}, fail(BadArgument, "%s needs at least one field, such as year, hour or timezone", kind)
		}
		return At(kind, now.In(p.Zone)), nil
	}
	if err := cmp.Or(p.checkKinds(kind), p.selectEpoch(), p.checkComplete(kind)); err != nil {
		return Instant{}, err
	}
	date, dateErr := p.date()
	clock, clockErr := p.clock()
	if err := cmp.Or(dateErr, clockErr); err != nil {
		return Instant{}, err
	}
	zone := p.Zone
	if kind == Time && zone != nil {
		zone = OffsetZone(offsetOf(now.In(zone)))
	}
	t := date.Add(clock)
	switch {
	case kind == Time && p.Time != nil && p.Time.Kind.hasZone():
		t = InZone(t, OffsetZone(offsetOf(p.Time.T)))
	case kind == DateTime && p.Time != nil && p.Time.Kind.hasZone():
		t = inZone(t, p.Time.T.Location(), offsetOf(p.Time.T))
	case zone != nil:
		t = InZone(t, zone)
	}
	if zone != nil {
		t = t.In(zone)
	}
	return At(kind, t), checkYear(t, BadArgument)
}

// checkKinds returns an error if p has a component that the result cannot have, or selects one that its source lacks.
func (p *Parts) checkKinds(kind Kind) error {
	lacks := func(k Kind, part string) error { return fail(WrongKind, "a %s has no %s", k, part) }
	switch {
	case !kind.hasDate() && (p.Date != nil || p.hasAny(year, ordinalDay)):
		return lacks(kind, "date")
	case !kind.hasTime() && (p.Time != nil || p.hasAny(hour, nanosecond)):
		return lacks(kind, "time of day")
	case !kind.hasZone() && p.Zone != nil:
		return lacks(kind, "time zone")
	case kind != DateTime && p.hasAny(epochSeconds, epochMillis):
		return lacks(kind, "distance from 1970")
	case p.Date != nil && !p.Date.Kind.hasDate():
		return lacks(p.Date.Kind, "date")
	case p.Time != nil && !p.Time.Kind.hasTime():
		return lacks(p.Time.Kind, "time of day")
	}
	return nil
}

// selectEpoch replaces epochSeconds or epochMillis by Date and Time.
func (p *Parts) selectEpoch() error {
	if !p.hasAny(epochSeconds, epochMillis) {
		return nil
	}
	if p.Date != nil || p.Time != nil || p.has(epochSeconds) && p.has(epochMillis) {
		return fail(BadArgument, "epochSeconds and epochMillis cannot be combined with each other, or with date, time or datetime")
	}
	t := time.UnixMilli(p.numbers[epochMillis])
	a, err := FromEpoch(p.get(epochSeconds, t.Unix()), int64(t.Nanosecond()))
	a.T = a.T.In(cmp.Or(p.Zone, time.UTC))
	p.Date, p.Time = &a, &a
	return err
}

// calendar returns the fields that select the day in a year. An error reports that p mixes several ways to do that.
func (p *Parts) calendar() (fields []Field, err error) {
	for _, way := range [][]Field{{month, day}, {week, weekDay}, {quarter, quarterDay}, {ordinalDay}} {
		if !p.hasAny(way[0], way[len(way)-1]) {
			continue
		}
		if fields != nil {
			return nil, fail(WrongKind, "a date cannot have both %s and %s", fieldNames[fields[0]], fieldNames[way[0]])
		}
		fields = way
	}
	if fields == nil {
		return []Field{month, day}, nil
	}
	return fields, nil
}

// checkComplete returns an error if a field is missing although a smaller one is set.
func (p *Parts) checkComplete(kind Kind) error {
	inYear, err := p.calendar()
	if err != nil {
		return err
	}
	var needed []Field
	if kind.hasDate() && p.Date == nil {
		if !p.has(year) {
			return fail(BadArgument, "a %s needs the field year", kind)
		}
		needed = inYear
	}
	if p.Time == nil {
		needed = append(needed, hour, minute, second, millisecond, microsecond, nanosecond)
	}
	missing := ""
	for _, f := range needed {
		if p.has(f) && missing != "" {
			return fail(BadArgument, "the field %s needs the field %s", fieldNames[f], missing)
		}
		if !p.has(f) && f < millisecond {
			missing = cmp.Or(missing, fieldNames[f])
		}
	}
	return nil
}

func errRange(f Field, n, least, most int64) error {
	return fail(BadArgument, "%s must be from %d to %d, but is %d", fieldNames[f], least, most, n)
}

func (p *Parts) checkRange(f Field, least, most int64) error {
	if n := p.get(f, least); n < least || n > most {
		return errRange(f, n, least, most)
	}
	return nil
}

// date returns the midnight in UTC that begins the date. As in Neo4j, week 53 and day 92 of a quarter may be in the next year or quarter.
func (p *Parts) date() (time.Time, error) {
	err := cmp.Or(p.checkRange(year, -maxYear, maxYear), p.checkRange(month, 1, 12), p.checkRange(week, 1, 53),
		p.checkRange(weekDay, 1, 7), p.checkRange(quarter, 1, 4), p.checkRange(quarterDay, 1, 92))
	t := dateOf(1970, 1, 1)
	if err != nil {
		return t, err
	}
	if p.Date != nil {
		t = midnight(wallClock(p.Date.T))
	}
	if p.hasAny(week, weekDay) {
		if p.Date == nil {
			t = startOfWeek(t)
		}
		y, w := weekOf(t)
		return addDays(startOfWeekYear(p.get(year, y)), 7*(p.get(week, w)-1)+p.get(weekDay, dayOfWeek(t))-1), nil
	}
	t = addMonths(t, 12*(p.get(year, int64(t.Year()))-int64(t.Year())))
	t = addMonths(t, p.get(month, int64(t.Month()))-int64(t.Month())+3*(p.get(quarter, quarterOf(t))-quarterOf(t)))
	switch y := int64(t.Year()); {
	case p.has(day):
		return dateOf(y, int64(t.Month()), p.numbers[day]), p.checkRange(day, 1, daysInMonth(t))
	case p.has(quarterDay):
		return addDays(startOfQuarter(t), p.numbers[quarterDay]-1), nil
	case p.has(ordinalDay):
		return dateOf(y, 1, p.numbers[ordinalDay]), p.checkRange(ordinalDay, 1, int64(dateOf(y, 12, 31).YearDay()))
	}
	return t, nil
}

// clock returns the time since midnight.
func (p *Parts) clock() (time.Duration, error) {
	var t time.Time
	if p.Time != nil {
		t = p.Time.T
	}
	err := cmp.Or(p.checkRange(hour, 0, 23), p.checkRange(minute, 0, 59), p.checkRange(second, 0, 59))
	seconds := 3600*p.get(hour, int64(t.Hour())) + 60*p.get(minute, int64(t.Minute())) + p.get(second, int64(t.Second()))
	nanos := int64(t.Nanosecond())
	if p.hasAny(millisecond, nanosecond) {
		nanos = 0
		larger := int64(nanosPerSecond) // each part of a second must be less than the unit of the previous one
		for f, unit := millisecond, int64(1_000_000); f <= nanosecond; f, unit = f+1, unit/1000 {
			if p.has(f) {
				err = cmp.Or(err, p.checkRange(f, 0, larger/unit-1))
				nanos, larger = nanos+p.numbers[f]*unit, unit
			}
		}
	}
	return time.Duration(seconds*nanosPerSecond + nanos), err
}
