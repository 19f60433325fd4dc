package admin

import (
	"log/slog"
	"strings"
	"testing"
)

// A request can change the policy under both names of a field, also if it is an edited response. The policy has the gain 30 and 100
// bytes before.
func TestPolicyWithOldNames(t *testing.T) {
	for body, want := range map[string]string{
		`{"least_gain":7,"least_bytes":0}`:                                 `"min_gain":7,"min_bytes":0,"split":false,"together":true,"max_moves":8,"least_gain":7,"least_bytes":0}`,
		`{"min_gain":30,"min_bytes":100,"least_gain":7,"least_bytes":100}`: `"min_gain":7,"min_bytes":100,"split":false,"together":true,"max_moves":8,"least_gain":7,"least_bytes":100}`,
		`{"min_gain":8,"min_bytes":100,"least_gain":30,"least_bytes":100}`: `"min_gain":8,"min_bytes":100,"split":false,"together":true,"max_moves":8,"least_gain":8,"least_bytes":100}`,
		`{"min_gain":8,"least_gain":7}`:                                    `"min_gain":8,"min_bytes":100,"split":false,"together":true,"max_moves":8,"least_gain":8,"least_bytes":100}`,
	} {
		var log strings.Builder
		code, got := request(someZeros(), slog.New(slog.NewTextHandler(&log, nil)), here, "PUT", "/v1/rebalance/policy", body)
		if code != 200 || !strings.HasSuffix(got, want) {
			t.Errorf("%s: %d %s, want %s", body, code, got, want)
		}
		if strings.Contains(log.String(), "deprecated") != strings.Contains(want, `"min_gain":7`) {
			t.Errorf("%s: the log is %s", body, log.String())
		}
	}
}
