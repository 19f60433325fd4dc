// Package cell reads numbers, booleans and times as spreadsheets and databases write them.
package cell

import (
	"math"
	"strconv"
	"strings"

	"dragg/graph/types"
)

// Number returns an int, a float, or a bigfloat if a float would lose digits. mark is the decimal mark, a point or a comma; the other one,
// apostrophes and no-break spaces may separate thousands. isExpected reports that the text must be a number. Otherwise 007, +49 and
// 30 123 are none, because they are usually codes.
func Number(text string, mark byte, isExpected bool) (types.Value, bool) {
	sign, rest := "", text
	if rest != "" && (rest[0] == '-' || rest[0] == '+') {
		sign, rest = rest[:1], rest[1:]
	} else if after, ok := strings.CutPrefix(rest, "−"); ok {
		sign, rest = "-", after
	}
	if rest == "" || !isDigit(rest[0]) && rest[0] != mark {
		return infinity(sign, rest)
	}
	exponent := ""
	if at := strings.IndexAny(rest, "eE"); at >= 0 {
		rest, exponent = rest[:at], rest[at:]
	}
	whole, fraction, hasMark := strings.Cut(rest, string(mark))
	isInteger := !hasMark && exponent == ""
	whole, ok := ungroup(whole, mark, hasMark || isExpected)
	isCode := len(whole) > 1 && whole[0] == '0' || isInteger && sign == "+" || hasMark && fraction == ""
	if !ok || !areDigits(fraction) || whole+fraction == "" || isCode && !isExpected {
		return types.Value{}, false
	}
	if isInteger {
		if n, err := strconv.ParseInt(sign+whole, 10, 64); err == nil {
			return types.OfInt(n), true
		}
	}
	plain := sign + whole + "." + fraction + "0" + exponent
	f, err := strconv.ParseFloat(plain, 64)
	if err != nil {
		return types.Value{}, false
	}
	isShort := len(whole)+len(fraction) <= 15 && len(exponent) < len("e-100")
	if isShort || !isInteger && types.IsLossless(types.OfString(plain), types.OfFloat(f)) {
		return types.OfFloat(f), true
	}
	v, err := types.Parse(plain, types.BigFloat)
	return v, err == nil && len(whole)+len(fraction) <= maxBigDigits
}

// maxBigDigits is the number of decimal digits that a bigfloat keeps.
const maxBigDigits = 59

func infinity(sign, word string) (types.Value, bool) {
	if word != "inf" && word != "Inf" && word != "INF" && word != "Infinity" {
		return types.Value{}, false
	}
	if sign == "-" {
		return types.OfFloat(math.Inf(-1)), true
	}
	return types.OfFloat(math.Inf(1)), true
}

// ungroup removes the separators of thousands. It returns false unless the result consists of digits.
func ungroup(text string, mark byte, withSpaces bool) (string, bool) {
	if areDigits(text) {
		return text, true
	}
	for _, separator := range []string{",", ".", "'", "’", "\u00a0", "\u202f", " "} {
		groups := strings.Split(text, separator)
		if len(groups) == 1 || separator[0] == mark || separator == " " && !withSpaces {
			continue
		}
		for i, g := range groups {
			if g == "" || len(g) > 3 || i > 0 && len(g) != 3 || i == 0 && g[0] == '0' || !areDigits(g) {
				return "", false
			}
		}
		return strings.Join(groups, ""), true
	}
	return "", false
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

func areDigits(text string) bool {
	for i := range len(text) {
		if !isDigit(text[i]) {
			return false
		}
	}
	return true
}

// Bool returns a boolean, and its spelling: the word for true in the same pair of words.
func Bool(text string) (v bool, spelling string, ok bool) {
	if len(text) > len("verdadero") {
		return false, "", false
	}
	for _, pair := range [...][2]string{
		{"true", "false"},
		{"yes", "no"},
		{"t", "f"},
		{"y", "n"},
		{"on", "off"},
		{"1", "0"},
		{"wahr", "falsch"},
		{"vrai", "faux"},
		{"verdadero", "falso"},
	} {
		if v = strings.EqualFold(text, pair[0]); v || strings.EqualFold(text, pair[1]) {
			return v, pair[0], true
		}
	}
	return false, "", false
}

// IsMissing reports whether a text is a usual word for a missing value.
func IsMissing(text string) bool {
	switch text {
	case "NULL", "null", "Null", `\N`, "NA", "N/A", "n/a", "#N/A", "<NA>", "NaN", "nan", "NaT", "None", "-":
		return true
	}
	return false
}
