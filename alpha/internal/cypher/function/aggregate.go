package function

import (
	"iter"
	"maps"
	"math"
	"slices"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// Aggregate is a function that computes a value from the rows of a group.
type Aggregate struct {
	Name        string
	Description string
	Args        []value.Kinds
	Result      value.Kinds
	// KeepsValues reports that the memory of a group grows with each value.
	KeepsValues bool
	// IgnoresDuplicates reports that DISTINCT does not change the result.
	IgnoresDuplicates bool

	add    func(a *Accumulator, v, parameter value.Value) error
	result func(a *Accumulator) (value.Value, error)
}

// Accumulator is the state of an aggregate for one group. The zero Accumulator has seen no row.
type Accumulator struct {
	// Count is the number of values that were not null.
	Count int64
	value value.Value
	// For a deviation, x is the mean and y the sum of the squared differences from it. For a percentile, x is the fraction.
	x, y float64
	list []value.Value
}

// AccumulatorBytes is the approximate size of an Accumulator.
const AccumulatorBytes = 72

var aggregates = func() map[string]*Aggregate {
	const summable = value.Numbers | value.Durations
	anything, number, fraction := []value.Kinds{value.Any}, []value.Kinds{value.Numbers}, []value.Kinds{value.Numbers, value.Numbers}
	return map[string]*Aggregate{
		"count": {
			Name: "count", Description: "Counts the rows, or the values that are not null.", Args: anything, Result: value.Ints,
			add:    func(*Accumulator, value.Value, value.Value) error { return nil },
			result: func(a *Accumulator) (value.Value, error) { return value.OfInt(a.Count), nil },
		},
		"collect": {
			Name: "collect", Description: "Returns the values that are not null as a list.", Args: anything, Result: value.Lists,
			KeepsValues: true, add: addToList, result: func(a *Accumulator) (value.Value, error) { return value.OfList(a.list), nil },
		},
		"min": {
			Name: "min", Description: "Returns the first value in the order of ORDER BY.", Args: anything, Result: value.Any,
			IgnoresDuplicates: true, add: keepExtreme(-1), result: kept,
		},
		"max": {
			Name: "max", Description: "Returns the last value in the order of ORDER BY.", Args: anything, Result: value.Any,
			IgnoresDuplicates: true, add: keepExtreme(1), result: kept,
		},
		"sum": {Name: "sum", Description: "Returns the sum.", Args: []value.Kinds{summable}, Result: summable, add: addToSum, result: sum},
		"avg": {
			Name: "avg", Description: "Returns the mean.", Args: []value.Kinds{summable}, Result: value.Floats | value.Durations,
			add: addToMean, result: mean,
		},
		"stdev": {
			Name: "stDev", Description: "Returns the standard deviation of a sample.", Args: number, Result: value.Floats,
			add: addToDeviation, result: deviation(1),
		},
		"stdevp": {
			Name: "stDevP", Description: "Returns the standard deviation of a population.", Args: number, Result: value.Floats,
			add: addToDeviation, result: deviation(0),
		},
		"percentilecont": {
			Name: "percentileCont", Description: "Returns a percentile, interpolated between two values.", Args: fraction,
			Result: value.Numbers, KeepsValues: true, add: addToPercentile, result: continuousPercentile,
		},
		"percentiledisc": {
			Name: "percentileDisc", Description: "Returns the nearest value to a percentile.", Args: fraction,
			Result: value.Numbers, KeepsValues: true, add: addToPercentile, result: discretePercentile,
		},
	}
}()

// LookupAggregate returns the aggregate with a name in lower case, or nil.
func LookupAggregate(name string) *Aggregate { return aggregates[name] }

// AllAggregates returns all aggregates in no particular order.
func AllAggregates() iter.Seq[*Aggregate] { return maps.Values(aggregates) }

// Add adds the value of a row to a group. parameter is the second argument of a percentile.
func (f *Aggregate) Add(a *Accumulator, v, parameter value.Value) error {
	if v.IsNull() {
		return nil
	}
	if !f.Args[0].Has(v.Kind()) {
		return Mismatch(f.Name, f.Args[0], v)
	}
	a.Count++
	return f.add(a, v, parameter)
}

// Finish returns the result for a group. The accumulator must not be used afterwards.
func (f *Aggregate) Finish(a *Accumulator) (value.Value, error) { return f.result(a) }

func addToList(a *Accumulator, v, _ value.Value) error {
	a.list = append(a.list, v)
	return nil
}

func keepExtreme(direction int) func(a *Accumulator, v, _ value.Value) error {
	return func(a *Accumulator, v, _ value.Value) error {
		if a.Count == 1 || value.Order(v, a.value) == direction {
			a.value = v
		}
		return nil
	}
}

func kept(a *Accumulator) (value.Value, error) { return a.value, nil }

func addToSum(a *Accumulator, v, _ value.Value) (err error) {
	switch {
	case a.Count == 1:
		a.value = v
	case v.Kind() == value.Int && a.value.Kind() == value.Int:
		a.value, err = intArithmetic(syntax.Add, a.value.Int(), v.Int())
	default:
		a.value, err = Binary(nil, syntax.Add, a.value, v)
	}
	return err
}

func sum(a *Accumulator) (value.Value, error) {
	if a.Count == 0 {
		return value.OfInt(0), nil
	}
	return a.value, nil
}

// addToMean adds numbers as floats, so that large integers do not overflow.
func addToMean(a *Accumulator, v, _ value.Value) error {
	if v.IsNumber() && a.value.Kind() != value.Duration {
		a.x += v.Float()
		a.value = v
		return nil
	}
	return addToSum(a, v, v)
}

func mean(a *Accumulator) (value.Value, error) {
	if a.value.IsNumber() {
		return value.OfFloat(a.x / float64(a.Count)), nil
	}
	return Binary(nil, syntax.Divide, a.value, value.OfInt(a.Count))
}

// addToDeviation uses Welford's method, which stays precise if the deviation is much smaller than the mean.
func addToDeviation(a *Accumulator, v, _ value.Value) error {
	difference := v.Float() - a.x
	a.x += difference / float64(a.Count)
	a.y += difference * (v.Float() - a.x)
	return nil
}

func deviation(correction int64) func(*Accumulator) (value.Value, error) {
	return func(a *Accumulator) (value.Value, error) {
		if a.Count < 2 {
			return value.OfFloat(0), nil
		}
		return value.OfFloat(math.Sqrt(a.y / float64(a.Count-correction))), nil
	}
}

func addToPercentile(a *Accumulator, v, fraction value.Value) error {
	if !fraction.IsNumber() {
		return Mismatch("a percentile", value.Numbers, fraction)
	}
	if a.Count == 1 {
		a.x = fraction.Float()
	}
	if !(a.x >= 0 && a.x <= 1) {
		return status.New(status.Argument, "a percentile must be from 0.0 to 1.0, but is %s", fraction)
	}
	return addToList(a, v, v)
}

func continuousPercentile(a *Accumulator) (value.Value, error) {
	if a.Count == 0 {
		return value.Value{}, nil
	}
	slices.SortFunc(a.list, value.Order)
	position := a.x * float64(a.Count-1)
	below, above := math.Floor(position), math.Ceil(position)
	if below == above {
		return a.list[int(below)], nil
	}
	return value.OfFloat(a.list[int(below)].Float()*(above-position) + a.list[int(above)].Float()*(position-below)), nil
}

func discretePercentile(a *Accumulator) (value.Value, error) {
	if a.Count == 0 {
		return value.Value{}, nil
	}
	slices.SortFunc(a.list, value.Order)
	return a.list[max(0, int(math.Ceil(a.x*float64(a.Count)))-1)], nil
}
