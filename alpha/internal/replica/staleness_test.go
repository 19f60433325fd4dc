package replica

import (
	"testing"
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
