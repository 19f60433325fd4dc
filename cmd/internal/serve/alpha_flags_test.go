package serve

import (
	"log/slog"
	"strings"
	"testing"

	"dragg/cmd/internal/cli"
)

// No value of --limit-request-size keeps a server from starting.
func TestRequestLimit(t *testing.T) {
	for limit, want := range map[cli.Size]int{0: 64 << 20, 1000: 1000, 128 << 20: 128 << 20, 1 << 30: 128 << 20} {
		var log strings.Builder
		got := (&AlphaFlags{requestBytes: limit}).requestLimit(slog.New(slog.NewTextHandler(&log, nil)))
		if got != want || (log.Len() > 0) != (int(limit) > want) {
			t.Errorf("%d: %d, log %q", limit, got, log.String())
		}
	}
}
