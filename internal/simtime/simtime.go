// Package simtime runs tests of nodes in simulated time, so that their timeouts and elections do not depend on the speed of the
// machine.
//
// Simulated time advances only while all goroutines of a test wait for a channel or a timer. So the nodes must use connections in
// memory, and a loop that retries must sleep between its attempts.
package simtime

import (
	"testing"
	"testing/cryptotest"
	"testing/synctest"
	"time"

	"dragg/internal/seed"
)

// Test runs f in simulated time, like synctest.Test. The election timeouts of Raft follow the seed of the run. The test fails if it
// leaves a goroutine behind. It must not be parallel.
func Test(t *testing.T, f func(*testing.T)) {
	t.Helper()
	cryptotest.SetGlobalRandom(t, seed.Of(t))
	synctest.Test(t, func(t *testing.T) {
		// Time stops after the last cleanup, but some goroutines of gRPC end only after a timer.
		t.Cleanup(func() { time.Sleep(time.Minute) })
		f(t)
	})
}
