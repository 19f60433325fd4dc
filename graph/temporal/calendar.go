package temporal

import "time"

// The functions of this file take and return wall clocks, which are times in UTC.

func dateOf(year, month, day int64) time.Time {
	return time.Date(int(year), time.Month(month), int(day), 0, 0, 0, 0, time.UTC)
}

func addSeconds(t time.Time, seconds, nanos int64) time.Time {
	return time.Unix(t.Unix()+seconds, int64(t.Nanosecond())+nanos).In(t.Location())
}

func addDays(t time.Time, days int64) time.Time { return addSeconds(t, days*secondsPerDay, 0) }

// addMonths returns the last day of the resulting month if that month lacks the day of t.
func addMonths(t time.Time, months int64) time.Time {
	first := dateOf(int64(t.Year())+months/12, int64(t.Month())+months%12, 1)
	return addDays(first, min(int64(t.Day()), daysInMonth(first))-1).Add(timeOfDay(t))
}

func daysInMonth(t time.Time) int64 {
	return int64(dateOf(int64(t.Year()), int64(t.Month())+1, 0).Day())
}

func timeOfDay(t time.Time) time.Duration {
	hour, minute, second := t.Clock()
	return time.Duration(hour*3600+minute*60+second)*time.Second + time.Duration(t.Nanosecond())
}

func midnight(t time.Time) time.Time { return t.Add(-timeOfDay(t)) }

// daysBetween returns the number of midnights after from, up to and including to.
func daysBetween(from, to time.Time) int64 {
	return (midnight(to).Unix() - midnight(from).Unix()) / secondsPerDay
}

// dayOfWeek returns 1 for Monday, and 7 for Sunday.
func dayOfWeek(t time.Time) int64 { return (int64(t.Weekday())+6)%7 + 1 }

func quarterOf(t time.Time) int64 { return (int64(t.Month()) + 2) / 3 }

func startOfWeek(t time.Time) time.Time { return addDays(midnight(t), 1-dayOfWeek(t)) }

func startOfQuarter(t time.Time) time.Time { return dateOf(int64(t.Year()), 3*quarterOf(t)-2, 1) }

// startOfWeekYear returns the Monday of the first week of a year in ISO 8601, which is the week with 4 January.
func startOfWeekYear(year int64) time.Time { return startOfWeek(dateOf(year, 1, 4)) }

func weekOf(t time.Time) (year, week int64) {
	y, w := t.ISOWeek()
	return int64(y), int64(w)
}
