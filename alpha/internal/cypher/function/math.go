package function

import (
	"cmp"
	"math"
	"math/big"
	"math/rand/v2"
	"strconv"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

func mathFunctions() []*Function {
	const number, float = value.Numbers, value.Floats
	ofFloat := func(name, result string, compute func(float64) float64) *Function {
		body := unary(func(v value.Value) value.Value { return value.OfFloat(compute(v.Float())) })
		return define(name, float, "Returns "+result+".", body, number)
	}
	nullary := func(name, result string, compute func() float64) *Function {
		body := func(*Context, []value.Value) (value.Value, error) { return value.OfFloat(compute()), nil }
		return define(name, float, "Returns "+result+".", body)
	}
	return []*Function{
		define("abs", number, "Returns the absolute value.", abs, number),
		define("sign", value.Ints, "Returns -1, 0 or 1.", unary(sign), number),
		define("isNaN", value.Bools, "Reports whether a number is NaN.",
			unary(func(v value.Value) value.Value { return value.OfBool(math.IsNaN(v.Float())) }), number),
		define("round", float, "Rounds a number, optionally to a number of decimals and with a mode such as HALF_EVEN.", round,
			number, number, value.Strings).optional(2),
		define("atan2", float, "Returns the angle of the point with the coordinates y and x.", atan2, number, number),
		ofFloat("ceil", "the smallest whole number that is not less", math.Ceil),
		ofFloat("floor", "the largest whole number that is not greater", math.Floor),
		ofFloat("sqrt", "the square root", math.Sqrt),
		ofFloat("exp", "e to the power of a number", math.Exp),
		ofFloat("log", "the natural logarithm", math.Log),
		ofFloat("log10", "the logarithm to the base 10", math.Log10),
		ofFloat("sin", "the sine", math.Sin),
		ofFloat("cos", "the cosine", math.Cos),
		ofFloat("tan", "the tangent", math.Tan),
		ofFloat("cot", "the cotangent", func(x float64) float64 { return 1 / math.Tan(x) }),
		ofFloat("asin", "the arcsine", math.Asin),
		ofFloat("acos", "the arccosine", math.Acos),
		ofFloat("atan", "the arctangent", math.Atan),
		ofFloat("haversin", "half of the versine", func(x float64) float64 { return (1 - math.Cos(x)) / 2 }),
		ofFloat("degrees", "an angle in degrees", func(x float64) float64 { return x * (180 / math.Pi) }),
		ofFloat("radians", "an angle in radians", func(x float64) float64 { return x * (math.Pi / 180) }),
		nullary("pi", "the number π", func() float64 { return math.Pi }),
		nullary("e", "the number e", func() float64 { return math.E }),
		nullary("rand", "a random number from 0 to below 1", rand.Float64).volatile(),
		define("vector.similarity.cosine", float, "Returns the similarity of two directions, from 0 to 1.", similarity(cosine),
			value.Lists, value.Lists),
		define("vector.similarity.euclidean", float, "Returns 1 / (1 + d²) for the distance d of two vectors.", similarity(euclidean),
			value.Lists, value.Lists),
	}
}

func abs(_ *Context, args []value.Value) (value.Value, error) {
	switch v := args[0]; {
	case v.Kind() == value.Float:
		return value.OfFloat(math.Abs(v.Float())), nil
	case v.Int() < 0:
		return Negate(v)
	}
	return args[0], nil
}

func sign(v value.Value) value.Value {
	if math.IsNaN(v.Float()) {
		return value.OfInt(0)
	}
	return value.OfInt(int64(cmp.Compare(v.Float(), 0)))
}

func atan2(_ *Context, args []value.Value) (value.Value, error) {
	return value.OfFloat(math.Atan2(args[0].Float(), args[1].Float())), nil
}

// maxDecimals is more than the decimals of any float.
const maxDecimals = 350

// round rounds the decimal form of a number, so that 1.005 becomes 1.01 although the nearest float is a little less.
func round(_ *Context, args []value.Value) (value.Value, error) {
	x, decimals, mode := args[0].Float(), 0.0, "HALF_UP"
	if len(args) > 1 {
		decimals = args[1].Float()
	}
	if len(args) > 2 {
		mode = args[2].Str()
	}
	switch {
	case !(decimals >= 0):
		return value.Value{}, status.New(status.Argument, "the precision of round must not be negative")
	case math.IsNaN(x) || math.IsInf(x, 0):
		return value.OfFloat(x), nil
	case len(args) < 3 && decimals < 1: // without a mode, halves round towards positive infinity
		whole := math.Floor(x)
		if x-whole >= 0.5 {
			whole++
		}
		return value.OfFloat(whole + 0), nil
	}
	exact, _ := new(big.Rat).SetString(strconv.FormatFloat(x, 'g', -1, 64))
	scale := new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(min(decimals, maxDecimals))), nil)
	whole, rest := new(big.Int).QuoRem(new(big.Int).Mul(exact.Num(), scale), exact.Denom(), new(big.Int))
	half := rest.Lsh(rest.Abs(rest), 1).Cmp(exact.Denom())
	isAway, ok := map[string]bool{
		"UP": true, "DOWN": false, "CEILING": x > 0, "FLOOR": x < 0,
		"HALF_UP": half >= 0, "HALF_DOWN": half > 0, "HALF_EVEN": half > 0 || half == 0 && whole.Bit(0) == 1,
	}[mode]
	if !ok {
		return value.Value{}, status.New(status.Argument, "the mode of round must be UP, DOWN, CEILING, FLOOR, HALF_UP, HALF_DOWN or HALF_EVEN")
	}
	if isAway && rest.Sign() != 0 {
		whole.Add(whole, big.NewInt(int64(exact.Sign())))
	}
	rounded, _ := new(big.Rat).SetFrac(whole, scale).Float64()
	return value.OfFloat(rounded), nil
}

// VectorOf returns the components of a list of finite numbers.
func VectorOf(list value.Value) ([]float32, error) {
	vector := make([]float32, len(list.List()))
	for i, v := range list.List() {
		vector[i] = float32(v.Float())
		if !v.IsNumber() || math.IsNaN(v.Float()) || math.IsInf(float64(vector[i]), 0) {
			return nil, status.New(status.Argument, "a vector contains only finite numbers, but element %d is %s", i, describe(v))
		}
	}
	return vector, nil
}

func similarity(measure func(a, b []float32) float64) Body {
	return func(_ *Context, args []value.Value) (value.Value, error) {
		a, errA := VectorOf(args[0])
		b, errB := VectorOf(args[1])
		if err := cmp.Or(errA, errB); err != nil {
			return value.Value{}, err
		}
		if len(a) != len(b) || len(a) == 0 {
			return value.Value{}, status.New(status.Argument, "the vectors need the same length above 0, but have %d and %d", len(a), len(b))
		}
		result := measure(a, b)
		if math.IsNaN(result) {
			return value.Value{}, status.New(status.Argument, "a vector of zeros has no direction")
		}
		return value.OfFloat(float64(float32(result))), nil
	}
}

func cosine(a, b []float32) float64 {
	var product, squaresA, squaresB float64
	for i := range a {
		x, y := float64(a[i]), float64(b[i])
		product, squaresA, squaresB = product+x*y, squaresA+x*x, squaresB+y*y
	}
	return max(0, min(1, (1+product/math.Sqrt(squaresA*squaresB))/2))
}

func euclidean(a, b []float32) float64 {
	squares := 0.0
	for i := range a {
		difference := float64(a[i]) - float64(b[i])
		squares += difference * difference
	}
	return 1 / (1 + squares)
}
