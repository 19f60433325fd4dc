//go:build !linux && !darwin

package zero

import "time"

// sinceBoot returns 0 on this system, so that a sleep of the machine counts as a jump of its clock.
func sinceBoot() time.Duration { return 0 }
