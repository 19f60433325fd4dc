package systest

import (
	"context"
	"flag"
	"testing"
	"time"

	"dragg/internal/await"
	"dragg/internal/seed"
)

// The sizes of the tests with faults.
var (
	chaosRounds = flag.Int("chaos", seed.Rounds(4, 12), "number of faults in the tests that count them")
	chaosTime   = flag.Duration("chaos-time", seed.Rounds(15*time.Second, time.Minute), "duration of the faults in the other tests")
)

// guarded returns the context of a test, with a deadline that only a test that hangs reaches.
func guarded(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), 2*await.Limit+*chaosTime+time.Duration(*chaosRounds)*5*time.Second)
	t.Cleanup(cancel)
	return ctx
}

// briefly returns the context of a request that is expected to fail, or that the test repeats until it succeeds.
func briefly(ctx context.Context, t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	t.Cleanup(cancel)
	return ctx
}

// longOnly skips a test unless this is a long run.
func longOnly(t *testing.T, reason string) {
	t.Helper()
	if !seed.Long() {
		t.Skipf("%s: runs in make test-long, or with TEST_LONG=1", reason)
	}
}
