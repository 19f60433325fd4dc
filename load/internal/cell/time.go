package cell

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"dragg/graph/types"
)

// Order is the order of the day and the month in a date such as 01/02/2024.
type Order uint8

// Orders of dates.
const (
	Unknown Order = iota // such dates are not read
	DayFirst
	MonthFirst
)

var (
	yearFirst = regexp.MustCompile(`^(\d{4})(?:-(\d\d?)-|/(\d\d?)/|\.(\d\d?)\.)(\d\d?)`)
	yearLast  = regexp.MustCompile(`^(\d\d?)([-/.])(\d\d?)[-/.](\d{4})`)
	dayName   = regexp.MustCompile(`^(?:[A-Z][a-z]+, )?(\d\d?)\.?[- ]([A-Za-z]{3,9})\.?[- ](\d{4})`)
	nameDay   = regexp.MustCompile(`^(?:[A-Z][a-z]+,? )?([A-Za-z]{3,9})\.? (\d\d?),? (\d{4})`)
	// clock matches the rest of a time: hour, minute, second, fraction, half of the day, and the sign, hours and minutes of the zone.
	clock = regexp.MustCompile(`^(?:(?:T|,? +)(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)?(?: ?([AaPp])[Mm])?)?` +
		`(?: ?(?:Z|UTC|GMT))?(?: ?([-+])(\d\d)(?::?(\d\d))?(?: [A-Z]{2,5}|\[[\w/+-]+\])?|\[(?:UTC|GMT)\])?$`)
)

// Time returns a date or a time. Without a zone, it is in UTC. A date with dots has the day first, unless order is MonthFirst.
func Time(text string, order Order) (types.Value, bool) {
	if len(text) < len("1/2/2006") || len(text) > 80 {
		return types.Value{}, false
	}
	year, month, day, rest := splitDate(text, order)
	m := clock.FindStringSubmatch(rest)
	if month < 1 || month > 12 || m == nil || m[1] == "" && m[6] != "" && m[8] == "" { // 2024-01-31-07 is a code
		return types.Value{}, false
	}
	hour, minute, second := number(m[1]), number(m[2]), number(m[3])
	if m[5] != "" {
		if hour < 1 || hour > 12 {
			return types.Value{}, false
		}
		if hour %= 12; strings.EqualFold(m[5], "p") {
			hour += 12
		}
	}
	zone := time.UTC
	if offset := number(m[7])*3600 + number(m[8])*60; offset != 0 {
		zone = time.FixedZone("", number(m[6]+"1")*offset)
	}
	t := time.Date(year, time.Month(month), day, hour, minute, second, number((m[4] + "000000000")[:9]), zone)
	isValid := t.Day() == day && hour < 24 && minute < 60 && second < 60 && number(m[7]) < 24 && number(m[8]) < 60
	return types.OfTime(t), isValid
}

// splitDate returns the date at the beginning of a text, and the rest. The month is 0 if there is none.
func splitDate(text string, order Order) (year, month, day int, rest string) {
	if m := yearFirst.FindStringSubmatch(text); m != nil {
		return number(m[1]), number(m[2] + m[3] + m[4]), number(m[5]), text[len(m[0]):]
	}
	if m := yearLast.FindStringSubmatch(text); m != nil {
		switch rest = text[len(m[0]):]; {
		case order == MonthFirst:
			return number(m[4]), number(m[1]), number(m[3]), rest
		case order == DayFirst || m[2] == ".":
			return number(m[4]), number(m[3]), number(m[1]), rest
		}
	}
	if m := dayName.FindStringSubmatch(text); m != nil {
		return number(m[3]), monthOf(m[2]), number(m[1]), text[len(m[0]):]
	}
	if m := nameDay.FindStringSubmatch(text); m != nil {
		return number(m[3]), monthOf(m[1]), number(m[2]), text[len(m[0]):]
	}
	return 0, 0, 0, ""
}

// monthOf returns the number of a month whose English name begins with a text, or 0.
func monthOf(name string) int {
	for m := time.January; m <= time.December; m++ {
		if strings.HasPrefix(strings.ToLower(m.String()), strings.ToLower(name)) {
			return int(m)
		}
	}
	return 0
}

// number returns the value of digits that a pattern has matched, or 0 for "".
func number(digits string) int {
	if digits == "" {
		return 0
	}
	n, _ := strconv.Atoi(digits)
	return n
}

// SerialTime returns the time, to the second, that a spreadsheet stores as a number of days. from1904 selects the system that counts from
// 1904-01-01 instead of 1900.
func SerialTime(text string, from1904 bool) (types.Value, bool) {
	const leapDay, secondsPerDay = 60, 24 * 60 * 60 // Excel counts 29 February 1900, which did not exist
	whole, fraction, _ := strings.Cut(strings.Replace(text, ",", ".", 1), ".")
	if whole == "" || len(whole) > 6 || !areDigits(whole+fraction) {
		return types.Value{}, false
	}
	days := number(whole)
	part, _ := strconv.ParseFloat("0."+fraction, 64)
	epoch := time.Date(1899, time.December, 30, 0, 0, 0, 0, time.UTC)
	switch {
	case from1904:
		epoch = time.Date(1904, time.January, 1, 0, 0, 0, 0, time.UTC)
	case days == 0 || days == leapDay:
		return types.Value{}, false
	case days < leapDay:
		days++
	}
	return types.OfTime(epoch.AddDate(0, 0, days).Add(time.Duration(math.Round(part*secondsPerDay)) * time.Second)), true
}

// ISOTime is like Time, but reads only the forms of ISO 8601, as other databases write their temporal values.
func ISOTime(text string) (types.Value, bool) {
	const date = len("2006-01-02")
	if len(text) < date || text[4] != '-' || text[7] != '-' || len(text) > date && text[date] != 'T' {
		return types.Value{}, false
	}
	return Time(text, Unknown)
}

var zoneSuffix = regexp.MustCompile(`:\d\d.*[-+]\d\d|Z$|Z\[|UTC|GMT`)

// InZone returns a time that Time has read from a text, as a time in a zone. It does not change a time whose text has a zone.
func InZone(v types.Value, text string, zone *time.Location) types.Value {
	if zoneSuffix.MatchString(text) {
		return v
	}
	t := v.Time()
	return types.OfTime(time.Date(t.Year(), t.Month(), t.Day(), t.Hour(), t.Minute(), t.Second(), t.Nanosecond(), zone))
}
