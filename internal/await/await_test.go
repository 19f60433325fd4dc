package await

import (
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"
)

func TestUntil(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		due := time.Now().Add(time.Minute)
		Until(t, "a minute has passed", func() bool { return time.Now().After(due) })
		if late := time.Since(due); late < 0 || late > 100*time.Millisecond {
			t.Errorf("Until returned %v after the condition held", late)
		}
	})
}

func TestPollReportsTheLastError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		err := Poll("read", func() error { return io.EOF })
		if !errors.Is(err, io.EOF) || err.Error() != "read: not reached in 3m0s: EOF" {
			t.Errorf("got %v", err)
		}
	})
}
