package replica

import (
	"testing"
	"testing/synctest"
	"time"
)

// Without a limit, best-effort reads succeed at any age.
func TestBestEffortWithoutALimit(t *testing.T) {
	f := Staleness{limit: -1, base: time.Now().Add(-time.Hour)}
	if err := f.Check(); err != nil || f.Age() < time.Hour {
		t.Errorf("error %v at an age of %v", err, f.Age())
	}
	f.limit = 2 * time.Hour
	if err := f.Check(); err != nil {
		t.Error(err)
	}
	f.limit = time.Minute
	if err := f.Check(); err == nil {
		t.Error("data of an hour ago passed a limit of one minute")
	}
	f.markCurrent(time.Now())
	f.markCurrent(time.Now().Add(-time.Hour)) // a probe that began earlier and finishes later has no effect
	if err := f.Check(); err != nil {
		t.Error(err)
	}
}

// The time between two measurements is no lag.
func TestLagBeginsAfterTheProbeInterval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := NewStaleness(nil, time.Hour)
		for age, want := range map[time.Duration]time.Duration{maxProbeInterval: 0, time.Minute: time.Minute - maxProbeInterval} {
			f.base = time.Now().Add(-age)
			if got := f.Lag(); got != want {
				t.Errorf("at an age of %v, the lag is %v, want %v", age, got, want)
			}
		}
	})
}
