package raftgroup

import (
	"bytes"
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/time/rate"
)

// A throttledWriter does not change the data. It writes at most at the configured rate, and stops when its context ends.
func TestThrottledSnapshot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const perSecond = 1 << 20
		var out bytes.Buffer
		sent := bytes.Repeat([]byte("0123456789abcdef"), 40<<10/16)
		p := &throttledWriter{ctx: t.Context(), w: &out, limiter: rate.NewLimiter(perSecond, 8<<10), totalBytes: new(atomic.Int64)}
		start := time.Now()
		if n, err := p.Write(sent); n != len(sent) || err != nil {
			t.Fatal(n, err)
		}
		if elapsed, least := time.Since(start), 30*time.Millisecond; elapsed < least { // less than 40 ms, because the first bytes are not delayed
			t.Errorf("%d bytes were sent in %v, want at least %v", len(sent), elapsed, least)
		}
		if p.totalBytes.Load() != int64(len(sent)) || p.n != int64(len(sent)) {
			t.Errorf("the counters show %d and %d bytes, want %d", p.totalBytes.Load(), p.n, len(sent))
		}
		if !bytes.Equal(out.Bytes(), sent) {
			t.Error("the received data differ from the sent data")
		}
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		p.ctx = ctx
		if _, err := p.Write(sent); !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
	})
}
