package metrics

import (
	"net/http/httptest"
	"strings"
	"testing"
)

// A renamed family or label value has the same value under both names.
func TestOldNames(t *testing.T) {
	r, s := New("v"), NewSet(map[string]string{"group": "1"})
	s.Counter("dragg_raft_snapshot_restores_failed_total", "Help.", func() float64 { return 3 })
	s.Counters("dragg_zero_moves_ended_total", "Help.", []string{"outcome"}, func(emit Emit) { emit(5, "digest_mismatch") })
	if err := r.Register(s); err != nil {
		t.Fatal(err)
	}
	w := httptest.NewRecorder()
	r.Handler().ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), "GET", "/metrics", nil))
	for _, want := range []string{
		`dragg_raft_snapshot_restores_failed_total{group="1"} 3`,
		`# TYPE dragg_raft_snapshots_failed_total counter`,
		`dragg_raft_snapshots_failed_total{group="1"} 3`,
		`dragg_zero_moves_ended_total{group="1",outcome="digest_mismatch"} 5`,
		`dragg_zero_moves_ended_total{group="1",outcome="differed"} 5`,
	} {
		if strings.Count(w.Body.String(), want+"\n") != 1 {
			t.Errorf("the metrics do not have this line once: %s", want)
		}
	}
}
