package temporal

import (
	"math/big"
	"strings"
)

// Amount is a duration whose parts are exact fractions of any size. The zero Amount is no time. An Amount must not be copied.
type Amount struct{ months, days, seconds big.Rat }

// Add adds n units, such as "weeks", and reports whether it knows the unit. It ignores the case.
func (a *Amount) Add(unit string, n *big.Rat) bool {
	part, times, divisor := &a.seconds, int64(1), int64(1)
	switch strings.ToLower(unit) {
	case "years":
		part, times = &a.months, 12
	case "quarters":
		part, times = &a.months, 3
	case "months":
		part = &a.months
	case "weeks":
		part, times = &a.days, 7
	case "days":
		part = &a.days
	case "hours":
		times = 3600
	case "minutes":
		times = 60
	case "seconds":
	case "milliseconds":
		divisor = 1e3
	case "microseconds":
		divisor = 1e6
	case "nanoseconds":
		divisor = 1e9
	default:
		return false
	}
	part.Add(part, scale(n, times, divisor))
	return true
}

func scale(n *big.Rat, times, divisor int64) *big.Rat {
	factor := big.NewRat(times, divisor)
	return factor.Mul(factor, n)
}

// split returns the whole part of n, rounded toward zero, and the rest.
func split(n *big.Rat) (whole *big.Int, rest *big.Rat) {
	whole, remainder := new(big.Int).QuoRem(n.Num(), n.Denom(), new(big.Int))
	return whole, new(big.Rat).SetFrac(remainder, n.Denom())
}

// Duration returns the amount with whole months and days. A fraction of a month becomes days, of which an average month has 30.436875,
// and a fraction of a day becomes seconds. A fraction of a nanosecond is dropped.
func (a *Amount) Duration() (Duration, error) {
	months, rest := split(&a.months)
	days, rest := split(rest.Add(&a.days, scale(rest, secondsPerMonth, secondsPerDay)))
	nanos, _ := split(scale(rest.Add(&a.seconds, scale(rest, secondsPerDay, 1)), nanosPerSecond, 1))
	seconds, nanos := new(big.Int).DivMod(nanos, big.NewInt(nanosPerSecond), new(big.Int))
	if !months.IsInt64() || !days.IsInt64() || !seconds.IsInt64() {
		return Duration{}, errTooLong()
	}
	return Duration{months.Int64(), days.Int64(), seconds.Int64(), int32(nanos.Int64())}.checked()
}

func errTooLong() error { return fail(Overflow, "the duration is longer than 2^63 seconds") }

// checked returns d, unless its average length in seconds does not fit into an int64.
func (d Duration) checked() (Duration, error) {
	var c checkedInts
	c.add(c.add(c.multiply(d.Months, secondsPerMonth), c.multiply(d.Days, secondsPerDay)), d.Seconds)
	if c.overflows {
		return Duration{}, errTooLong()
	}
	return d, nil
}

// checkedInts computes with integers, and records whether a result was out of range.
type checkedInts struct{ overflows bool }

func (c *checkedInts) add(a, b int64) int64 {
	c.overflows = c.overflows || a+b > a != (b > 0)
	return a + b
}

// multiply requires a factor that is not 0.
func (c *checkedInts) multiply(a, factor int64) int64 {
	product := a * factor
	c.overflows = c.overflows || product/factor != a || factor < 0 && a < 0 && product < 0
	return product
}

// Plus returns d + sign × e. sign is 1 or -1.
func (d Duration) Plus(e Duration, sign int64) (Duration, error) {
	var c checkedInts
	nanos := int64(d.Nanos) + sign*int64(e.Nanos) + nanosPerSecond
	sum := Duration{
		Months:  c.add(d.Months, c.multiply(e.Months, sign)),
		Days:    c.add(d.Days, c.multiply(e.Days, sign)),
		Seconds: c.add(c.add(d.Seconds, c.multiply(e.Seconds, sign)), nanos/nanosPerSecond-1),
		Nanos:   int32(nanos % nanosPerSecond),
	}
	if c.overflows {
		return Duration{}, errTooLong()
	}
	return sum.checked()
}

// Times returns d multiplied by a factor. It treats fractions like Amount.Duration.
func (d Duration) Times(factor *big.Rat) (Duration, error) {
	var a Amount
	a.Add("months", scale(factor, d.Months, 1))
	a.Add("days", scale(factor, d.Days, 1))
	a.Add("seconds", scale(factor, d.Seconds, 1))
	a.Add("nanoseconds", scale(factor, int64(d.Nanos), 1))
	return a.Duration()
}
