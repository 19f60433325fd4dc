package temporal

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// String returns the instant in the form of ISO 8601, with the name of its zone in brackets. Parse reads it.
func (a Instant) String() string {
	var b []byte
	if a.Kind.hasDate() {
		format := "%04d-%02d-%02d"
		y, m, d := a.T.Date()
		if y < 0 || y > 9999 {
			format = "%+05d-%02d-%02d"
		}
		b = fmt.Appendf(b, format, y, m, d)
	}
	if a.Kind.hasDate() && a.Kind.hasTime() {
		b = append(b, 'T')
	}
	if a.Kind.hasTime() {
		b = a.T.AppendFormat(b, "15:04:05.999999999")
	}
	if a.Kind.hasZone() {
		b = append(b, formatOffset(a.T)...)
	}
	if name := a.ZoneName(); name != "" {
		b = append(b, "["+name+"]"...)
	}
	return string(b)
}

func formatOffset(t time.Time) string {
	sign, seconds := '+', offsetOf(t)
	if seconds == 0 {
		return "Z"
	}
	if seconds < 0 {
		sign, seconds = '-', -seconds
	}
	return fmt.Sprintf("%c%02d:%02d", sign, seconds/3600, seconds/60%60) + strings.TrimSuffix(fmt.Sprintf(":%02d", seconds%60), ":00")
}

// String returns the duration in the form of ISO 8601. ParseDuration reads it.
func (d Duration) String() string {
	part := func(n int64, unit string) string {
		if n == 0 {
			return ""
		}
		return strconv.FormatInt(n, 10) + unit
	}
	seconds, nanos, sign := d.Seconds, int64(d.Nanos), ""
	if seconds < 0 && nanos > 0 {
		seconds, nanos, sign = seconds+1, nanosPerSecond-nanos, "-"
	}
	date, clock := part(d.Months/12, "Y")+part(d.Months%12, "M")+part(d.Days, "D"), part(seconds/3600, "H")+part(seconds/60%60, "M")
	if nanos == 0 {
		clock += part(seconds%60, "S")
	} else {
		clock += strings.TrimRight(fmt.Sprintf("%s%d.%09d", sign, max(seconds%60, -(seconds%60)), nanos), "0") + "S"
	}
	if date == "" && clock == "" {
		return "PT0S"
	}
	return strings.TrimSuffix("P"+date+"T"+clock, "T")
}
