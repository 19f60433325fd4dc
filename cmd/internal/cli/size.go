package cli

import (
	"fmt"
	"math"
	"strconv"
	"strings"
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

var sizeUnits = []struct { //nolint:gochecknoglobals // a table
	suffix string
	bytes  float64
}{
	{"KIB", 1 << 10},
	{"MIB", 1 << 20},
	{"GIB", 1 << 30},
	{"TIB", 1 << 40},
	{"KB", 1e3},
	{"MB", 1e6},
	{"GB", 1e9},
	{"TB", 1e12},
	{"K", 1 << 10},
	{"M", 1 << 20},
	{"G", 1 << 30},
	{"T", 1 << 40},
	{"B", 1},
}

func parseSize(text string) (int64, error) {
	number, unit := strings.ToUpper(strings.TrimSpace(text)), 1.0
	for _, u := range sizeUnits {
		if rest, ok := strings.CutSuffix(number, u.suffix); ok {
			number, unit = strings.TrimSpace(rest), u.bytes
			break
		}
	}
	f, err := strconv.ParseFloat(number, 64)
	if err != nil || f < 0 || f*unit > math.MaxInt64 || math.IsNaN(f) {
		return 0, fmt.Errorf("%q is not a size: write a number of bytes, or a value such as 512MiB", text)
	}
	return int64(f * unit), nil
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
