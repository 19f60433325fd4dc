// Package await lets a test wait for a condition, in real or in simulated time.
package await

import (
	"errors"
	"fmt"
	"testing"
	"time"
)

// Limit is the time after which a test gives up. It only ends a test that hangs: it is far above the time that any condition
// needs, also on a busy machine, so that no verdict depends on speed.
const Limit = 3 * time.Minute

// Condition holds if it returns true or nil. An error explains in the failure why it does not hold.
type Condition interface {
	func() bool | func() error
}

// Until calls condition until it holds. After Limit, it fails the test with a message that begins with goal. Like t.Fatal, it
// must be called on the goroutine of the test.
func Until[C Condition](t testing.TB, goal string, condition C) {
	t.Helper()
	if err := Poll(goal, condition); err != nil {
		t.Fatal(err)
	}
}

// Poll is Until for other goroutines, and for code that has no test at hand.
func Poll[C Condition](goal string, condition C) error {
	start := time.Now()
	for {
		err := check(condition)
		if err == nil {
			return nil
		}
		waited := time.Since(start)
		if waited > Limit {
			return fmt.Errorf("%s: not reached in %v: %w", goal, Limit, err)
		}
		// The pauses grow, so that a long wait leaves the processors to the code under test.
		time.Sleep(min(time.Millisecond+waited/10, 100*time.Millisecond))
	}
}

func check(condition any) error {
	if holds, ok := condition.(func() bool); ok {
		if holds() {
			return nil
		}
		return errors.New("the condition is false")
	}
	return condition.(func() error)()
}
