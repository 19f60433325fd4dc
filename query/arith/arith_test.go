package arith

import (
	"errors"
	"fmt"
	"math"
	"testing"
	"time"

	"dragg/graph/types"
)

func parse(t *testing.T, text string, id types.ID) types.Value {
	t.Helper()
	v, err := types.Parse(text, id)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func TestBinary(t *testing.T) {
	i, f := types.OfInt, types.OfFloat
	big := func(s string) types.Value { return parse(t, s, types.BigFloat) }
	vec := func(x ...float32) types.Value { return types.OfVector(x) }
	text, date := types.OfString("b"), types.OfTime(time.Unix(5, 0))
	for _, c := range []struct {
		op   string
		a, b types.Value
		want types.Value
		err  error
	}{
		{"+", i(1), i(2), i(3), nil},
		{"+", i(0), i(math.MinInt64), i(math.MinInt64), nil},
		{"+", i(math.MaxInt64), i(1), i(0), ErrOverflow},
		{"+", i(math.MinInt64), i(-1), i(0), ErrOverflow},
		{"-", i(0), i(math.MinInt64), i(0), ErrOverflow},
		{"-", i(-1), i(math.MinInt64), i(math.MaxInt64), nil},
		{"*", i(math.MinInt64), i(-1), i(0), ErrOverflow},
		{"*", i(-1), i(math.MinInt64), i(0), ErrOverflow},
		{"*", i(1 << 40), i(1 << 40), i(0), ErrOverflow},
		{"*", i(-3), i(7), i(-21), nil},
		{"/", i(7), i(2), i(3), nil},
		{"/", i(7), i(0), i(0), ErrDivision},
		{"/", i(math.MinInt64), i(-1), i(0), ErrOverflow},
		{"%", i(-7), i(3), i(-1), nil},
		{"%", f(2.5), f(0), i(0), ErrDivision},
		{"%", f(2.5), i(2), f(0.5), nil},
		{"pow", i(7), i(2), i(49), nil},
		{"pow", i(2), i(-1), f(0.5), nil},
		{"pow", i(10), i(30), i(0), ErrOverflow},
		{"pow", i(-1), i(math.MaxInt64), i(-1), nil},
		{"pow", f(-8), f(0.5), i(0), ErrDomain},
		{"logbase", i(8), i(2), f(3), nil},
		{"logbase", i(8), i(1), i(0), ErrDomain},
		{"logbase", i(0), i(2), f(math.Inf(-1)), nil},
		{"logbase", i(-1), i(2), i(0), ErrDomain},
		{"min", i(7), f(2.5), f(2.5), nil},
		{"max", text, types.OfString("a"), text, nil},
		{"<", i(2), f(2.5), types.OfBool(true), nil},
		{"!=", i(2), big("2"), types.OfBool(false), nil},
		{"==", types.OfBool(true), types.OfBool(true), types.OfBool(true), nil},
		{"<", types.OfBool(true), types.OfBool(true), i(0), ErrType},
		{">=", date, date, types.OfBool(true), nil},
		{"<", text, i(1), i(0), ErrType},
		{"+", text, i(1), i(0), ErrType},
		{"+", i(1), date, i(0), ErrType},
		{"+", big("1.5"), i(1), big("2.5"), nil},
		{"/", big("1"), big("0"), i(0), ErrDivision},
		{"dot", vec(1, 2), vec(3, 4), f(11), nil},
		{"dot", vec(1, 2), vec(3), i(0), ErrType},
		{"-", vec(1, 2), vec(3, 4), vec(-2, -2), nil},
		{"*", i(2), vec(1, 2), vec(2, 4), nil},
		{"/", vec(1, 2), i(0), i(0), ErrDivision},
		{"/", i(2), vec(1, 2), i(0), ErrType},
		{"+", vec(1), i(1), i(0), ErrType},
	} {
		t.Run(c.a.Text()+" "+c.op+" "+c.b.Text(), func(t *testing.T) {
			got, err := Binary(c.op, c.a, c.b)
			if !errors.Is(err, c.err) || c.err == nil && !types.Equal(got, c.want) {
				t.Errorf("%s %s %s: got %s %v, want %s %v", c.a.Text(), c.op, c.b.Text(), got.Text(), err, c.want.Text(), c.err)
			}
		})
	}
}

func TestUnary(t *testing.T) {
	for _, c := range []struct {
		op   string
		in   types.Value
		want types.Value
		err  error
	}{
		{"neg", types.OfInt(3), types.OfInt(-3), nil},
		{"neg", types.OfInt(math.MinInt64), types.Value{}, ErrOverflow},
		{"neg", types.OfFloat(3), types.OfFloat(-3), nil},
		{"neg", types.OfString("x"), types.Value{}, ErrType},
		{"exp", types.OfInt(0), types.OfFloat(1), nil},
		{"ln", types.OfInt(0), types.OfFloat(math.Inf(-1)), nil},
		{"ln", types.OfInt(-1), types.Value{}, ErrDomain},
		{"sqrt", types.OfInt(-1), types.Value{}, ErrDomain},
		{"sqrt", types.OfInt(16), types.OfFloat(4), nil},
		{"floor", types.OfInt(7), types.OfInt(7), nil},
		{"floor", types.OfFloat(-2.5), types.OfFloat(-3), nil},
		{"ceil", types.OfFloat(-2.5), types.OfFloat(-2), nil},
	} {
		t.Run(c.op+" "+c.in.Type().String()+" "+c.in.Text(), func(t *testing.T) {
			got, err := Unary(c.op, c.in)
			if !errors.Is(err, c.err) || c.err == nil && !types.Equal(got, c.want) {
				t.Errorf("%s %s: got %s, error %v", c.op, c.in.Text(), got.Text(), err)
			}
		})
	}
	at := time.Unix(100, 0)
	if v, err := Since(types.OfTime(at), at.Add(1500*time.Millisecond)); err != nil || v.Float() != 1.5 {
		t.Errorf("Since: got %v, error %v", v, err)
	}
	if _, err := Since(types.OfInt(1), at); !errors.Is(err, ErrType) {
		t.Errorf("Since of an int: got error %v", err)
	}
}

func TestFinite(t *testing.T) { // docs/dql-facts.md, fact 12
	for in, want := range map[float64]float64{
		math.Inf(1): math.MaxFloat64, math.Inf(-1): -math.MaxFloat64, 2: 2,
	} {
		t.Run(fmt.Sprint(in), func(t *testing.T) {
			if got := Finite(types.OfFloat(in)).Float(); got != want {
				t.Errorf("Finite(%g): got %g", in, got)
			}
		})
	}
	if got := Finite(types.OfFloat(math.NaN())).Float(); got != 0 {
		t.Errorf("Finite(NaN): got %g", got)
	}
}

func TestAggregate(t *testing.T) { // docs/dql-facts.md, fact 62
	i, f, s := types.OfInt, types.OfFloat, types.OfString
	for _, c := range []struct {
		name, op string
		in       []types.Value
		want     string
	}{
		{"sum of ints", "sum", []types.Value{i(1), i(2)}, "3"},
		{"sum of mixed types", "sum", []types.Value{i(1), s("x"), f(2.5)}, "3.5"},
		{"sum above the int range", "sum", []types.Value{i(math.MaxInt64), i(math.MaxInt64)}, "1.8446744073709552E+19"},
		{"sum below the int range", "sum", []types.Value{i(-1), i(0), i(math.MinInt64)}, "-9.223372036854776E+18"},
		{"sum that returns to the int range", "sum", []types.Value{i(math.MaxInt64), i(math.MaxInt64), i(-math.MaxInt64), i(-2)}, "9223372036854775805"},
		{"avg", "avg", []types.Value{i(1), i(2), s("x")}, "1.5"},
		{"avg of nothing", "avg", nil, ""},
		{"sum of strings", "sum", []types.Value{s("x")}, ""},
		{"min of strings", "min", []types.Value{s("b"), s("a"), i(1)}, "a"},
		{"max of mixed numbers", "max", []types.Value{i(1), f(2.5), i(2)}, "2.5"},
		{"max of bools", "max", []types.Value{types.OfBool(true)}, ""},
		{"avg of vectors", "avg", []types.Value{types.OfVector([]float32{1, 2}), types.OfVector([]float32{3, 4})}, "[2,3]"},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := Aggregate{Op: c.op}
			for _, v := range c.in {
				a.Add(v)
			}
			got := ""
			if v, ok := a.Value(); ok {
				got = v.Text()
			}
			if got != c.want {
				t.Errorf("%s: got %q, want %q", c.op, got, c.want)
			}
			all := Aggregate{Op: c.op}
			all.AddAll(c.in)
			if v, _ := all.Value(); all.n != a.n || all.n > 0 && v.Text() != c.want {
				t.Errorf("AddAll: got %q of %d values, want %q of %d", v.Text(), all.n, c.want, a.n)
			}
		})
	}
}

func BenchmarkSum(b *testing.B) {
	b.ReportAllocs()
	for b.Loop() {
		a := Aggregate{Op: "sum"}
		for i := range int64(1000) {
			a.Add(types.OfInt(i))
		}
	}
}
