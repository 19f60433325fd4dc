package arith

import (
	"errors"

	"dragg/graph/types"
)

// Aggregate computes the minimum, maximum, sum or average of values. Op must be set before the first use.
type Aggregate struct {
	// Op is min, max, sum or avg.
	Op    string
	value types.Value
	n     int64
}

// Reset removes all values.
func (a *Aggregate) Reset() { a.value, a.n = types.Value{}, 0 }

// Add adds a value. It ignores a value that cannot be combined with the earlier values, or that is not a number in a sum or
// average.
func (a *Aggregate) Add(v types.Value) {
	switch a.Op {
	case "min", "max":
		a.addExtreme(v)
	default:
		a.addSum(v)
	}
}

// AddAll adds values, like Add for each of them.
func (a *Aggregate) AddAll(values []types.Value) {
	if a.Op == "min" || a.Op == "max" {
		for _, v := range values {
			a.addExtreme(v)
		}
		return
	}
	for len(values) > 0 {
		a.addSum(values[0])
		values = values[1+a.addInts(values[1:]):]
	}
}

// addInts is a shortcut for addSum. It adds values as long as they and the sum are ints, and returns their number.
func (a *Aggregate) addInts(values []types.Value) (n int) {
	if a.value.Type() != types.Int {
		return 0
	}
	sum := a.value.Int()
	for ; n < len(values) && values[n].Type() == types.Int; n++ {
		y := values[n].Int()
		if (sum+y > sum) != (y > 0) {
			break
		}
		sum += y
	}
	a.value, a.n = types.OfInt(sum), a.n+int64(n)
	return n
}

// Partial returns the sum or extreme of the values so far, and their number.
func (a *Aggregate) Partial() (v types.Value, n int64) { return a.value, a.n }

// AddPartial adds the values of another aggregate with the same Op, given the results of its method Partial.
func (a *Aggregate) AddPartial(v types.Value, n int64) {
	if before := a.n; n > 0 {
		if a.Add(v); a.n > before {
			a.n = before + n
		}
	}
}

// addExtreme keeps the first of several vectors, because they have no order.
func (a *Aggregate) addExtreme(v types.Value) {
	if !types.Comparable(v.Type()) && v.Type() != types.Vector {
		return
	}
	if a.n == 0 {
		a.value, a.n = v, 1
		return
	}
	c, err := Order(v, a.value)
	if err != nil {
		return
	}
	a.n++
	if c < 0 && a.Op == "min" || c > 0 && a.Op == "max" {
		a.value = v
	}
}

// addSum adds ints as ints until the sum overflows, and as floats from then on (docs/dql-facts.md, fact 62).
func (a *Aggregate) addSum(v types.Value) {
	if !number(v.Type()) && v.Type() != types.Vector {
		return
	}
	if a.n == 0 {
		a.value, a.n = v, 1
		return
	}
	if a.value.Type() == types.Int && v.Type() == types.Int {
		// Fast path without Binary, because most sums are sums of ints.
		if x, y := a.value.Int(), v.Int(); (x+y > x) == (y > 0) {
			a.value = types.OfInt(x + y)
			a.n++
			return
		}
	}
	sum, err := Binary("+", a.value, v)
	if errors.Is(err, ErrOverflow) {
		sum, err = floats("+", toFloat(a.value), toFloat(v))
	}
	if err != nil {
		return
	}
	a.value = sum
	a.n++
}

// Value returns the result. ok is false if there were no values.
func (a *Aggregate) Value() (v types.Value, ok bool) {
	if a.n == 0 {
		return types.Value{}, false
	}
	if a.Op != "avg" {
		return Finite(a.value), true
	}
	switch a.value.Type() {
	case types.BigFloat, types.Vector:
		avg, err := Binary("/", a.value, types.OfInt(a.n))
		return avg, err == nil
	}
	return Finite(types.OfFloat(toFloat(a.value) / float64(a.n))), true
}
