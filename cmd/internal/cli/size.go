package cli

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode"

	"github.com/dustin/go-humanize"
)

// Size is the value of a flag for a number of bytes, such as 512MiB, 2GiB or 1073741824.
type Size int64

// String implements pflag.Value.
func (s *Size) String() string { return FormatSize(int64(*s)) }

// Type implements pflag.Value.
func (s *Size) Type() string { return "size" }

// Set implements pflag.Value.
func (s *Size) Set(text string) error {
	n, err := parseSize(text)
	*s = Size(n)
	return err
}

// IntSize is a Size for a variable of type int.
type IntSize int

// String implements pflag.Value.
func (s *IntSize) String() string { return FormatSize(int64(*s)) }

// Type implements pflag.Value.
func (s *IntSize) Type() string { return "size" }

// Set implements pflag.Value.
func (s *IntSize) Set(text string) error {
	n, err := parseSize(text)
	*s = IntSize(min(n, math.MaxInt))
	return err
}

// parseSize parses a number with an optional unit. humanize gets only the unit, because it would refuse 1e+09, which a number in a YAML
// file becomes, and would read 1,5GiB as 15GiB.
func parseSize(text string) (int64, error) {
	trimmed := strings.TrimSpace(text)
	number := strings.TrimRightFunc(trimmed, unicode.IsLetter)
	unit := trimmed[len(number):]
	if len(unit) == 1 && !strings.EqualFold(unit, "B") {
		unit += "iB" // K is 1024
	}
	factor, unitErr := humanize.ParseBytes("1" + unit)
	f, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
	if f *= float64(factor); err != nil || unitErr != nil || f < 0 || f >= math.MaxInt64 {
		return 0, fmt.Errorf("%q is not a size: write a number of bytes, or a value such as 512MiB", text)
	}
	return int64(f), nil
}

// FormatSize formats a size such that parsing it gives the same number.
func FormatSize(n int64) string {
	switch {
	case n >= 1<<30 && n%(1<<30) == 0:
		return fmt.Sprintf("%dGiB", n>>30)
	case n >= 1<<20 && n%(1<<20) == 0:
		return fmt.Sprintf("%dMiB", n>>20)
	}
	return strconv.FormatInt(n, 10)
}
