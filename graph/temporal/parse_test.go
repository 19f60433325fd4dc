package temporal

import (
	"errors"
	"math"
	"math/big"
	"testing"
	"time"
)

// FuzzParse checks that a text which parses prints as a text with the same value, and that no operation on the value panics.
func FuzzParse(f *testing.F) {
	for _, text := range []string{
		"2015-07-21", "2015W302", "2015-202", "2015-Q2-60", "+999999999-12-31T23:59:59.999999999-18:00", "-999999999-01-01", "214032,142Z",
		"1818-07-21T21:40[Europe/Stockholm]", "2020-10-25T02:30+01:00[Europe/Berlin]", "2020-03-29T02:30[Europe/Berlin]", "T1:2:3", "[]",
		"P1Y2M3W4DT5H6M7.8S", "-P0.75M", "P2012-02-02T14:37:21.545", "PT9223372036854775807S", "PT-9223372036854775807.5S", "P010D",
	} {
		f.Add(text, int64(math.MinInt64))
		f.Add(text, int64(12))
	}
	f.Fuzz(func(t *testing.T, text string, n int64) {
		for kind := Date; kind <= DateTime; kind++ {
			a, err := Parse(kind, text)
			if !succeeded(t, err) {
				continue
			}
			checkPrinted(t, a)
			for _, d := range []Duration{{Months: n}, {Days: n}, {Seconds: n, Nanos: 1}} {
				if b, err := a.Plus(d, -1); succeeded(t, err) {
					checkPrinted(t, b)
					Between(a, b)
				}
			}
			for field := range fieldCount {
				p := Parts{Date: &a}
				p.Set(field, n)
				if b, err := p.Build(DateTime, time.Time{}); succeeded(t, err) {
					checkPrinted(t, b)
				}
			}
		}
		if d, err := ParseDuration(text); succeeded(t, err) {
			if again, err := ParseDuration(d.String()); err != nil || again != d {
				t.Errorf("%q prints as %s, which parses as %s, %v", text, d, again, err)
			}
			_, err = d.Times(big.NewRat(n, 7))
			succeeded(t, err)
		}
	})
}

// succeeded reports whether err is nil. It fails the test for an error of another type than Error.
func succeeded(t *testing.T, err error) bool {
	t.Helper()
	if _, ok := errors.AsType[*Error](err); err != nil && !ok {
		t.Errorf("%v has the type %[1]T", err)
	}
	return err == nil
}

func checkPrinted(t *testing.T, a Instant) {
	t.Helper()
	if again, err := Parse(a.Kind, a.String()); err != nil || again.Compare(a) != 0 {
		t.Errorf("the %s %s parses as %s, %v", a.Kind, a, again, err)
	}
}

// TestZonesDoNotDependOnTheMachine asks for the names that only the files or the settings of a machine have.
func TestZonesDoNotDependOnTheMachine(t *testing.T) {
	for _, name := range []string{"", "Local", "localtime", "posixrules", "posix/Europe/Berlin", "Europe"} {
		if zone, err := LoadZone(name); err == nil {
			t.Errorf("%q is the zone %v", name, zone)
		}
	}
}
