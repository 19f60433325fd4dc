package serve

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/spf13/pflag"
)

// No value of --limit-request-size keeps a server from starting.
func TestRequestLimit(t *testing.T) {
	for limit, want := range map[int]int{0: 64 << 20, 1000: 1000, 128 << 20: 128 << 20, 1 << 30: 128 << 20} {
		var log strings.Builder
		got := requestLimit(limit, slog.New(slog.NewTextHandler(&log, nil)))
		if got != want || (log.Len() > 0) != (limit > want) {
			t.Errorf("%d: %d, log %q", limit, got, log.String())
		}
	}
}

// Flags reach the configuration. Limits that are a share of the memory remain open, and 0 disables what a zero field would enable.
func TestAlphaConfig(t *testing.T) {
	a, set := &AlphaFlags{}, pflag.NewFlagSet("", pflag.ContinueOnError)
	a.Add(set)
	args := "--max-history 0 --max-staleness 0 --compare-interval 0 --move-rate 1 --limit-query-text 1K --graphql-introspection=false"
	if err := set.Parse(strings.Fields(args)); err != nil {
		t.Fatal(err)
	}
	c := a.Config(&Flags{}, "dir", 2<<30, slog.New(slog.DiscardHandler))
	if c.MaxHistory >= 0 || c.MaxStaleness >= 0 || c.CompareInterval >= 0 || c.MoveBytesPerSecond != 1<<20 || !c.GraphQL.HideSchema {
		t.Errorf("%+v", c)
	}
	if l := c.Limits; l.Query.TextBytes != 1024 || l.Query.MemoryBytes != 0 || l.Query.ResponseBytes != 0 || l.MutationBytes != 0 {
		t.Errorf("%+v", l)
	}
}
