package temporal

import (
	"cmp"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"time"
)

var (
	yearPattern = regexp.MustCompile(`^(?:[+-]\d{1,9}|\d{4})`)
	// dayPattern matches the rest of a date after the year. Its groups are dayFields.
	dayPattern = regexp.MustCompile(
		`^(?:-(\d\d?)(?:-(\d\d?))?|(\d\d)(\d\d)?|-?W(\d\d?)(?:-?(\d))?|-?Q(\d)(?:-?(\d\d?))?|-?(\d{3}))?$`)
	dayFields = []Field{month, day, month, day, week, weekDay, quarter, quarterDay, ordinalDay}
	// clockPattern matches a time of day. Its groups are clockFields.
	clockPattern = regexp.MustCompile(
		`^(?:(\d\d?)(?::(\d\d?)(?::(\d\d?)(?:[.,](\d{1,9}))?)?)?|(\d\d)(\d\d)(?:(\d\d)(?:[.,](\d{1,9}))?)?)$`)
	clockFields = []Field{hour, minute, second, nanosecond, hour, minute, second, nanosecond}
)

// digits returns the value of a number that a pattern has matched, or 0 for "".
func digits(text string) int64 {
	n, _ := strconv.ParseInt(text, 10, 64)
	return n
}

// setMatches sets the fields that the groups of a pattern find in text, and reports whether the pattern matches.
func (p *Parts) setMatches(pattern *regexp.Regexp, fields []Field, text string) bool {
	m := pattern.FindStringSubmatch(text)
	for i := 1; i < len(m); i++ {
		switch f := fields[i-1]; {
		case m[i] == "":
		case f == nanosecond:
			p.Set(f, digits((m[i] + "00000000")[:9]))
		default:
			p.Set(f, digits(m[i]))
		}
	}
	return m != nil
}

func (p *Parts) setDate(text string) bool {
	y := yearPattern.FindString(text)
	p.Set(year, digits(y))
	if y == "" || len(y) > 4 && len(text) > len(y) && text[len(y)] >= '0' && text[len(y)] <= '9' {
		return false
	}
	return p.setMatches(dayPattern, dayFields, text[len(y):])
}

// Parse returns the instant of a kind that a text in one of the forms of ISO 8601 describes. The default zone is UTC.
func Parse(kind Kind, text string) (Instant, error) {
	malformed := func() (Instant, error) {
		example := At(kind, time.Date(2015, 7, 21, 21, 40, 32, 0, OffsetZone(3600)))
		return Instant{}, fail(BadText, "%.60q is not a %s: write it like %s", text, kind, example)
	}
	rest, zoneName, hasName := strings.Cut(text, "[")
	zoneName, isClosed := strings.CutSuffix(zoneName, "]")
	dateText, clockText, hasClock := strings.Cut(strings.ToUpper(rest), "T")
	if !kind.hasDate() && !hasClock {
		dateText, clockText, hasClock = "", dateText, true
	}
	offsetText := ""
	if i := strings.IndexAny(clockText, "Z+-"); i >= 0 {
		clockText, offsetText = clockText[:i], clockText[i:]
	}
	var p Parts
	offset, hasOffset := parseOffset(offsetText)
	switch {
	case hasName && (!isClosed || !hasClock), offsetText != "" && !hasOffset, (hasName || hasOffset) && !kind.hasZone(),
		kind.hasDate() && !p.setDate(dateText), !kind.hasDate() && dateText != "",
		hasClock && (!kind.hasTime() || !p.setMatches(clockPattern, clockFields, clockText)):
		return malformed()
	case hasName && kind == Time:
		return Instant{}, fail(BadArgument, "%.60q has the name of a zone, but a time without a date can only have an offset", text)
	}
	date, dateErr := p.date()
	clock, clockErr := p.clock()
	if err := cmp.Or(dateErr, clockErr, checkYear(date, BadText)); err != nil {
		return Instant{}, fail(BadText, "%.60q is not a %s: %v", text, kind, err)
	}
	if _, w := weekOf(date); p.get(week, w) != w {
		return Instant{}, fail(BadArgument, "%.60q is not a %s: the year has only 52 weeks", text, kind)
	}
	t := InZone(date.Add(clock), OffsetZone(offset))
	if !hasName {
		return At(kind, t), nil
	}
	zone, err := LoadZone(zoneName)
	switch {
	case err != nil:
		return Instant{}, err
	case !hasOffset:
		t = InZone(t, zone)
	case offsetOf(t.In(zone)) != offset:
		return Instant{}, fail(BadArgument, "the offset in %.80q is not that of the zone at this time: remove one of them", text)
	}
	return Instant{kind, t.In(zone)}, nil
}

const amountPattern = `([+-]?\d{1,30}(?:[.,]\d{1,9})?)`

var (
	// unitsPattern matches a duration after its P. Its groups are textUnits.
	unitsPattern = regexp.MustCompile(strings.ReplaceAll(`^(?:#Y)?(?:#M)?(?:#W)?(?:#D)?(?:T(?:#H)?(?:#M)?(?:#S)?)?$`, "#", amountPattern))
	// calendarPattern has the same groups, for a duration that is written like a date and time. The group of the weeks is empty.
	calendarPattern = regexp.MustCompile(`^(?:(\d{4})-?(\d\d)()-?(\d\d))?(?:T(\d\d)(?::?(\d\d)(?::?(\d\d(?:[.,]\d{1,9})?))?)?)?$`)
	textUnits       = []string{"years", "months", "weeks", "days", "hours", "minutes", "seconds"}
	// calendarLimits contains the largest amount for each group of calendarPattern.
	calendarLimits = []int64{9999, 12, 0, 31, 24, 60, 60}
)

// ParseDuration returns the duration for a text such as P1DT12H or P0000-00-01T12:00. Only its last amount may have a fraction.
func ParseDuration(text string) (Duration, error) {
	sign, rest, hasP := strings.Cut(strings.ToUpper(text), "P")
	m := unitsPattern.FindStringSubmatch(rest)
	isCalendar := m == nil
	if isCalendar {
		m = calendarPattern.FindStringSubmatch(rest)
	}
	isValid := m != nil && hasP && (sign == "" || sign == "+" || sign == "-") && rest != "" && !strings.HasSuffix(rest, "T")
	var sum Amount
	for i, hasFraction := 0, false; isValid && i < len(textUnits); i++ {
		n, isPresent := new(big.Rat).SetString(strings.Replace(m[i+1], ",", ".", 1))
		if !isPresent {
			continue
		}
		if isCalendar && n.Cmp(big.NewRat(calendarLimits[i], 1)) > 0 {
			return Duration{}, fail(BadArgument, "%.60q is not a duration: it has more than %d %s", text, calendarLimits[i], textUnits[i])
		}
		if sign == "-" {
			n.Neg(n)
		}
		isValid, hasFraction = !hasFraction && sum.Add(textUnits[i], n), strings.ContainsAny(m[i+1], ".,")
	}
	if !isValid {
		return Duration{}, fail(BadText, "%.60q is not a duration: write it like P1Y2M3DT4H5M6.7S", text)
	}
	return sum.Duration()
}
