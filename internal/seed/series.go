package seed

import "testing"

// Series returns n consecutive numbers that depend only on the seed. Use it for a test whose runs each start from a number. The
// series of two seeds have no number in common.
func Series(t testing.TB, n int) []uint64 {
	t.Helper()
	first := (Of(t) - 1) << 24
	series := make([]uint64, n)
	for i := range series {
		series[i] = first + uint64(i)
	}
	return series
}
