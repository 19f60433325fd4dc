package cputime

import (
	"time"

	"golang.org/x/sys/windows"
)

// Used returns the processor time that this process has used, or 0 if it is unknown.
func Used() time.Duration {
	var created, exited, kernel, user windows.Filetime
	if windows.GetProcessTimes(windows.CurrentProcess(), &created, &exited, &kernel, &user) != nil {
		return 0
	}
	return durationOf(kernel) + durationOf(user)
}

// durationOf converts a number of intervals of 100 ns.
func durationOf(t windows.Filetime) time.Duration {
	return 100 * time.Duration(int64(t.HighDateTime)<<32|int64(t.LowDateTime))
}
