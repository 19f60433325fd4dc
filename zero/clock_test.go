package zero

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"dragg/internal/simtime"
)

// Timestamps ignore a wrong jump of the clock, and follow a jump that lasts.
func TestClockJumps(t *testing.T) {
	dir := t.TempDir()
	simtime.Test(t, func(t *testing.T) {
		var offset atomic.Int64
		s, err := Open(t.Context(), Config{Dir: dir, Clock: func() time.Time { return time.Now().Add(time.Duration(offset.Load())) }})
		if err != nil {
			t.Fatal(err)
		}
		ended := make(chan error)
		go func() { ended <- s.Run(t.Context()) }()
		t.Cleanup(func() { <-ended })
		<-s.Ready()
		const year = 365 * 24 * time.Hour
		for _, step := range []struct {
			name              string
			wait, clock, want time.Duration // the last two are differences from the true time
		}{
			{"a wrong jump", 0, year, 0},
			{"the wrong time lasts", time.Minute, year, 0},
			{"the clock is corrected", time.Minute, 0, 0},
			{"a jump back", 0, -year, 0},
			{"the clock returns", time.Minute, 0, 0},
			{"a small step", 0, time.Minute, time.Minute},
			{"a larger jump", 0, 8 * time.Minute, time.Minute},
			{"it has lasted for as long as it was", 8 * time.Minute, 8 * time.Minute, 8 * time.Minute},
		} {
			time.Sleep(step.wait)
			offset.Store(int64(step.clock))
			ts, _, err := s.Timestamps(t.Context(), 1)
			if got := time.Until(ts.Time()); err != nil || (got-step.want).Abs() > 2*time.Second {
				t.Errorf("%s: the timestamp is %v ahead, want %v; error %v", step.name, got, step.want, err)
			}
			warnings := strings.Join(s.Readiness().Warnings, "; ")
			if strings.Contains(warnings, "has jumped ahead") != (step.clock > step.want) {
				t.Errorf("%s: the warnings are %q", step.name, warnings)
			}
		}
	})
}
