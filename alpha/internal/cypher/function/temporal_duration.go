package function

import (
	"math/big"
	"strconv"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph/temporal"
)

func durationFunctions() []*Function {
	difference := func(name, unit string, compute func(a, b temporal.Instant) temporal.Duration) *Function {
		return define("duration."+name, value.Durations, "Returns the duration between two instants in "+unit+".",
			func(_ *Context, args []value.Value) (value.Value, error) {
				return value.OfDuration(compute(args[0].Instant(), args[1].Instant())), nil
			}, value.Instants, value.Instants)
	}
	return []*Function{
		define("duration", value.Durations, "Creates a duration from a text or a map of amounts.", createDuration, value.Strings|value.Maps),
		difference("between", "months, days and seconds", temporal.Between),
		difference("inMonths", "whole months", temporal.InMonths),
		difference("inDays", "whole days", temporal.InDays),
		difference("inSeconds", "seconds", temporal.InSeconds),
	}
}

func durationResult(d temporal.Duration, err error) (value.Value, error) {
	if err != nil {
		return value.Value{}, temporalError(err)
	}
	return value.OfDuration(d), nil
}

func createDuration(_ *Context, args []value.Value) (value.Value, error) {
	if args[0].Kind() == value.String {
		return durationResult(temporal.ParseDuration(args[0].Str()))
	}
	units, amounts := args[0].Entries()
	if len(units) == 0 {
		return value.Value{}, status.New(status.Argument, "duration needs at least one field, such as days")
	}
	var sum temporal.Amount
	for i, unit := range units {
		if !amounts[i].IsNumber() {
			return value.Value{}, Mismatch("the field "+unit, value.Numbers, amounts[i])
		}
		n, err := fractionOf(amounts[i])
		if err != nil {
			return value.Value{}, err
		}
		if !sum.Add(unit, n) {
			return value.Value{}, status.New(status.Argument, "a duration has no field %.40s: its fields are in the plural, such as days", unit)
		}
	}
	return durationResult(sum.Duration())
}

// fractionOf returns a number as it is written, so that 0.3 seconds are not a little less than 300 milliseconds.
func fractionOf(number value.Value) (*big.Rat, error) {
	if number.Kind() == value.Int {
		return big.NewRat(number.Int(), 1), nil
	}
	n, ok := new(big.Rat).SetString(strconv.FormatFloat(number.Float(), 'e', -1, 64))
	if !ok {
		return nil, status.New(status.Arithmetic, "a duration cannot be computed from %s", number)
	}
	return n, nil
}

// temporalArithmetic returns the result of an arithmetic operator for instants and durations. ok is false for other operands.
func temporalArithmetic(op syntax.Op, a, b value.Value) (result value.Value, ok bool, err error) {
	if op == syntax.Add && b.Kind() != value.Duration || op == syntax.Multiply && a.Kind() != value.Duration {
		a, b = b, a
	}
	sign := int64(1)
	if op == syntax.Subtract {
		sign = -1
	}
	switch isSum := (op == syntax.Add || op == syntax.Subtract) && b.Kind() == value.Duration; {
	case isSum && a.Kind() == value.Duration:
		result, err = durationResult(a.Duration().Plus(b.Duration(), sign))
	case isSum && value.Instants.Has(a.Kind()):
		result, err = instantResult(a.Instant().Plus(b.Duration(), sign))
	case (op == syntax.Multiply || op == syntax.Divide) && a.Kind() == value.Duration && b.IsNumber():
		result, err = scaleDuration(op, a.Duration(), b)
	default:
		return value.Value{}, false, nil
	}
	return result, true, err
}

func scaleDuration(op syntax.Op, d temporal.Duration, number value.Value) (value.Value, error) {
	factor, err := fractionOf(number)
	switch {
	case err != nil:
		return value.Value{}, err
	case op == syntax.Divide && factor.Sign() == 0:
		return value.Value{}, status.New(status.Arithmetic, "/ by zero")
	case op == syntax.Divide:
		factor.Inv(factor)
	}
	return durationResult(d.Times(factor))
}
