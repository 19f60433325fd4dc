package seed

import "os"

// Long reports whether this is a long run, in which the environment variable TEST_LONG is set. make test-long sets it.
func Long() bool { return os.Getenv("TEST_LONG") != "" }

// Rounds returns the size of a random test, as a number of rounds or a duration: long in a long run, and short otherwise.
func Rounds[N ~int | ~int64](short, long N) N {
	if Long() {
		return long
	}
	return short
}
