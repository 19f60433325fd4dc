package retry

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"dragg/internal/fault"
)

// Do stops at success, at an error that is not retried, and when both limits are reached. Progress starts the limits again.
func TestLimits(t *testing.T) {
	away := fault.New(fault.Unavailable, "away")
	for name, c := range map[string]struct {
		policy            Policy
		progressAt, calls int
		want              error
	}{
		"no limit":      {Policy{}, 0, 50, nil},
		"other class":   {Policy{If: Classes(fault.Aborted)}, 0, 1, away},
		"attempts":      {Policy{Attempts: 3, If: Classes(fault.Aborted, fault.Unavailable)}, 0, 3, away},
		"timeout":       {Policy{Timeout: 144 * time.Second}, 0, 4, away},
		"both":          {Policy{Attempts: 6, Timeout: 144 * time.Second}, 0, 6, away},
		"with progress": {Policy{Attempts: 3}, 3, 5, away},
	} {
		synctest.Test(t, func(t *testing.T) {
			calls := 0
			c.policy.Delay = time.Minute
			err := c.policy.Do(t.Context(), func(a *Attempt) error {
				if calls++; calls == c.progressAt {
					a.Failures = 0
				}
				if calls == 50 {
					return nil
				}
				return away
			})
			if !errors.Is(err, c.want) || calls != c.calls {
				t.Errorf("%s: %v after %d calls", name, err, calls)
			}
		})
	}
}
