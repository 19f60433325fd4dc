package arith

import (
	"errors"
	"math"
	"math/big"

	"dragg/graph/types"
)

// Aggregate computes the minimum, maximum, sum or average of values. Op must be set before the first use.
type Aggregate struct {
	// Op is min, max, sum or avg.
	Op    string
	value types.Value
	n     int64
	// carry is the multiple of 2^64 that a sum of ints has in addition to value. So the sum does not depend on the order of the values.
	carry int64
}

// Reset removes all values.
func (a *Aggregate) Reset() { a.value, a.n, a.carry = types.Value{}, 0, 0 }

// Add adds a value. It ignores a value without an order in a minimum or maximum, and one that is not a number in a sum or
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
			a.carry += y>>63 | 1 // the sign of y
		}
		sum += y
	}
	a.value, a.n = types.OfInt(sum), a.n+int64(n)
	return n
}

// Partial returns the sum or extreme of the values so far, and their number. A sum of ints that is too large for an int is a text with
// its decimal digits.
func (a *Aggregate) Partial() (v types.Value, n int64) {
	if a.carry != 0 {
		return types.OfString(a.wideSum().String()), a.n
	}
	return a.value, a.n
}

func (a *Aggregate) wideSum() *big.Int {
	sum := big.NewInt(a.carry)
	return sum.Add(sum.Lsh(sum, 64), big.NewInt(a.value.Int()))
}

// total returns the sum or extreme. A sum of ints that is too large for an int is a float (docs/dql-facts.md, fact 62).
func (a *Aggregate) total() types.Value {
	if a.carry == 0 {
		return a.value
	}
	f, _ := a.wideSum().Float64()
	return types.OfFloat(f)
}

// AddPartial adds the values of another aggregate with the same Op, given the results of its method Partial.
func (a *Aggregate) AddPartial(v types.Value, n int64) {
	if a.Op != "min" && a.Op != "max" && v.Type() == types.String {
		if sum, ok := new(big.Int).SetString(v.Str(), 10); ok {
			low := int64(new(big.Int).And(sum, new(big.Int).SetUint64(math.MaxUint64)).Uint64())
			a.carry += sum.Rsh(sum.Sub(sum, big.NewInt(low)), 64).Int64()
			v = types.OfInt(low)
		}
	}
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
	if err != nil && (v.Type() == types.Vector || a.value.Type() == types.Vector) {
		return
	} else if err != nil {
		c = types.Order(v, a.value)
	}
	a.n++
	if c < 0 && a.Op == "min" || c > 0 && a.Op == "max" {
		a.value = v
	}
}

func (a *Aggregate) addSum(v types.Value) {
	if !number(v.Type()) && v.Type() != types.Vector {
		return
	}
	if a.n == 0 {
		a.value, a.n = v, 1
		return
	}
	if a.addInts([]types.Value{v}) == 1 {
		return
	}
	sum, err := Binary("+", a.total(), v)
	if errors.Is(err, ErrOverflow) {
		sum, err = floats("+", toFloat(a.total()), toFloat(v))
	}
	if err != nil {
		return
	}
	a.value, a.carry = sum, 0
	a.n++
}

// Value returns the result. ok is false if there were no values.
func (a *Aggregate) Value() (v types.Value, ok bool) {
	if a.n == 0 {
		return types.Value{}, false
	}
	if a.Op != "avg" {
		return Finite(a.total()), true
	}
	switch a.value.Type() {
	case types.BigFloat, types.Vector:
		avg, err := Binary("/", a.value, types.OfInt(a.n))
		return avg, err == nil
	}
	return Finite(types.OfFloat(toFloat(a.total()) / float64(a.n))), true
}
