package zero

import (
	"time"

	"golang.org/x/sys/unix"
)

// sinceBoot returns the time since the machine has started, including the time in which it slept.
func sinceBoot() time.Duration {
	var t unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_BOOTTIME, &t) // fails only for an unknown clock
	return time.Duration(t.Nano())
}
