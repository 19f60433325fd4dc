package workbook

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// numberFormat is the way in which a cell shows its number, as far as that changes its meaning.
type numberFormat struct {
	isDate, isTime bool
	isElapsed      bool         // whether a time is a duration, as with [h]:mm
	codes          []codeFormat // by the sections of the format; nil if none is a code
}

func builtInFormat(id int) numberFormat {
	isTime := id >= 18 && id <= 21 || id == 32 || id == 33 || id >= 45 && id <= 47
	isDate := !isTime && (id >= 14 && id <= 22 || id >= 27 && id <= 36 || id >= 50 && id <= 58)
	return numberFormat{isTime: isTime, isElapsed: id == 46, isDate: isDate}
}

var (
	// decoration matches the parts of a format that are shown as they are, and its colours, conditions and locales.
	decoration = regexp.MustCompile(`"[^"]*"|[\\_*].|\[[^\]]*\]|general`)
	elapsed    = regexp.MustCompile(`\[(?:h+|m+|s+)\]`)
)

func parseFormat(written string) numberFormat {
	code := strings.ToLower(written)
	plain, _, _ := strings.Cut(decoration.ReplaceAllString(code, ""), ";")
	isTime := strings.ContainsAny(plain, "hs") || elapsed.MatchString(code)
	switch {
	case strings.ContainsAny(plain, "dy") || !isTime && strings.Contains(plain, "m"):
		return numberFormat{isDate: true}
	case isTime:
		return numberFormat{isTime: true, isElapsed: elapsed.MatchString(code)}
	}
	return numberFormat{codes: parseCodes(written)}
}

// text returns a number as the text of a cell of a table.
func (f numberFormat) text(number string, from1904 bool) string {
	const (
		millisPerDay = 24 * 60 * 60 * 1000
		lastDay      = 2_957_003 // before the year 10000 in both systems
		lastDay1900  = 2_958_465
		leapDay      = 60  // Excel counts 29 February 1900, which did not exist
		maxClockDays = 366 // up to here, a number that is shown as a time of day is a sum of hours, and not a date
	)
	n, err := strconv.ParseFloat(number, 64)
	isDay := n >= 0 && (n < lastDay+1 || !from1904 && n < lastDay1900+1)
	size := math.Abs(n)
	days, millis := int(size), int64(math.Round((size-math.Floor(size))*millisPerDay))
	isClock := f.isTime && size < lastDay && (f.isElapsed || n <= maxClockDays)
	code := showCode(f.codes, n)
	switch {
	case err != nil:
		return number
	case isClock || isDay && f.isDate && days == 0 && !from1904:
		millis += int64(days) * millisPerDay
		text := fmt.Sprintf("%02d:%02d:%02d.%03d", millis/3_600_000, millis/60_000%60, millis/1000%60, millis%1000)
		if n < 0 {
			text = "-" + text
		}
		return strings.TrimSuffix(text, ".000")
	case isDay && (f.isDate || f.isTime):
		epoch := time.Date(1899, time.December, 30, 0, 0, 0, 0, time.UTC)
		if from1904 {
			epoch = time.Date(1904, time.January, 1, 0, 0, 0, 0, time.UTC)
		} else if days < leapDay {
			days++
		}
		return epoch.AddDate(0, 0, days).Add(time.Duration(millis) * time.Millisecond).Format(time.RFC3339Nano)
	case code != "":
		return code
	case !strings.ContainsAny(number, ".eE"):
		return number
	case n != 0 && (math.Abs(n) < 1e-6 || math.Abs(n) >= 1e18):
		return strconv.FormatFloat(n, 'e', -1, 64)
	}
	return strconv.FormatFloat(n, 'f', -1, 64) // Excel writes 0.1 as 0.10000000000000001
}
