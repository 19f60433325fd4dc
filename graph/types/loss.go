package types

import (
	"math/big"
	"strconv"
)

// IsLossless reports whether converted, the result of Convert, has the meaning of v. A text may be spelled differently, as "007" and 7.
func IsLossless(v, converted Value) bool {
	from, to := v.typ, converted.typ
	switch {
	case to == Float && (from == BigFloat || from.IsString()):
		exact, err := Convert(v, BigFloat)
		return err != nil || hasDigits(converted.Float(), exact.BigFloat()) // an infinite number is no bigfloat
	case from == List && to == Vector:
		return Order(v, converted) == 0
	case from == to || from.IsString() || to.IsString():
		return true
	}
	back, err := Convert(converted, from)
	return err == nil && Equal(v, back)
}

// hasDigits reports whether f is the number exact, in one of the decimal forms in which programs write a float.
func hasDigits(f float64, exact *big.Float) bool {
	if exact == nil {
		return f == 0
	}
	for _, digits := range []int{-1, 16, 17} {
		if written, err := parseBigFloat(strconv.FormatFloat(f, 'g', digits, 64)); err == nil && written.Cmp(exact) == 0 {
			return true
		}
	}
	return big.NewFloat(f).Cmp(exact) == 0
}
