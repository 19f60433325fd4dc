package diskspace

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"math"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestFree(t *testing.T) {
	free, err := FreeBytes(t.TempDir())
	if err != nil || free <= 0 {
		t.Errorf("FreeBytes returned %d, error %v", free, err)
	}
	if _, err := FreeBytes(filepath.Join(t.TempDir(), "nowhere")); err == nil {
		t.Error("a missing directory has free space")
	}
}

// WaitForSpace checks the nearest existing directory, logs once that it is waiting, and stops when its context ends.
func TestAwait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log bytes.Buffer
		lg := slog.New(slog.NewTextHandler(&log, nil))
		dir := filepath.Join(t.TempDir(), "not", "made", "yet")
		if err := WaitForSpace(t.Context(), dir, 1, lg); err != nil || log.Len() > 0 {
			t.Errorf("WaitForSpace: error %v, log %s", err, &log)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 3*checkInterval)
		defer cancel()
		start := time.Now()
		if err := WaitForSpace(ctx, dir, math.MaxInt64, lg); !errors.Is(err, context.DeadlineExceeded) || time.Since(start) < checkInterval {
			t.Errorf("%v", err)
		}
		if strings.Count(log.String(), "the disk is full") != 1 {
			t.Errorf("unexpected log: %s", &log)
		}
	})
}
