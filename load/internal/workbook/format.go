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
	digits         int // of a code with leading zeros, such as 00000
}

func builtInFormat(id int) numberFormat {
	isTime := id >= 18 && id <= 21 || id == 32 || id == 33 || id >= 45 && id <= 47
	return numberFormat{isTime: isTime, isDate: !isTime && (id >= 14 && id <= 22 || id >= 27 && id <= 36 || id >= 50 && id <= 58)}
}

var (
	// decoration matches the parts of a format that are shown as they are, and its colours, conditions and locales.
	decoration = regexp.MustCompile(`"[^"]*"|[\\_*].|\[[^\]]*\]|general`)
	elapsed    = regexp.MustCompile(`\[(?:h+|m+|s+)\]`)
)

func parseFormat(code string) numberFormat {
	code = strings.ToLower(code)
	plain, _, _ := strings.Cut(decoration.ReplaceAllString(code, ""), ";")
	isTime := strings.ContainsAny(plain, "hs") || elapsed.MatchString(code)
	switch {
	case strings.ContainsAny(plain, "dy") || !isTime && strings.Contains(plain, "m"):
		return numberFormat{isDate: true}
	case isTime:
		return numberFormat{isTime: true}
	case len(code) > 1 && strings.Trim(code, "0") == "":
		return numberFormat{digits: len(code)}
	}
	return numberFormat{}
}

// text returns a number as the text of a cell of a table.
func (f numberFormat) text(number string, from1904 bool) string {
	const (
		millisPerDay = 24 * 60 * 60 * 1000
		lastDay      = 2_957_003 // before the year 10000 in both systems
		lastDay1900  = 2_958_465
		leapDay      = 60 // Excel counts 29 February 1900, which did not exist
	)
	n, err := strconv.ParseFloat(number, 64)
	isDay := n >= 0 && (n < lastDay+1 || !from1904 && n < lastDay1900+1)
	days, millis := int(n), int64(math.Round((n-math.Floor(n))*millisPerDay))
	switch {
	case err != nil:
		return number
	case isDay && (f.isTime || f.isDate && days == 0 && !from1904):
		millis += int64(days) * millisPerDay
		text := fmt.Sprintf("%02d:%02d:%02d.%03d", millis/3_600_000, millis/60_000%60, millis/1000%60, millis%1000)
		return strings.TrimSuffix(text, ".000")
	case isDay && f.isDate:
		epoch := time.Date(1899, time.December, 30, 0, 0, 0, 0, time.UTC)
		if from1904 {
			epoch = time.Date(1904, time.January, 1, 0, 0, 0, 0, time.UTC)
		} else if days < leapDay {
			days++
		}
		return epoch.AddDate(0, 0, days).Add(time.Duration(millis) * time.Millisecond).Format(time.RFC3339Nano)
	case f.digits > 0 && n >= 0 && n < 1e15 && n == math.Floor(n):
		return fmt.Sprintf("%0*d", min(f.digits, 100), int64(n))
	case !strings.ContainsAny(number, ".eE"):
		return number
	case n != 0 && (math.Abs(n) < 1e-6 || math.Abs(n) >= 1e18):
		return strconv.FormatFloat(n, 'e', -1, 64)
	}
	return strconv.FormatFloat(n, 'f', -1, 64) // Excel writes 0.1 as 0.10000000000000001
}
