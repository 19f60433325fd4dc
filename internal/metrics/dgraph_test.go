package metrics

import (
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
)

// Dgraph's families have its labels and units.
func TestDgraphNames(t *testing.T) {
	r, s := New("v"), NewSet(map[string]string{"group": "1"})
	s.Gauge("dragg_ready", "Help.", func() float64 { return 1 })
	s.Counters("dragg_requests_failed_total", "Help.", []string{"kind", "class"}, func(emit Emit) {
		emit(2, "mutate", "aborted")
		emit(3, "mutate", "invalid")
		emit(9, "login", "denied")
	})
	took := prometheus.NewHistogramVec(prometheus.HistogramOpts{Name: "dragg_request_duration_seconds", Help: "Help.", Buckets: []float64{0.25}}, []string{"kind"})
	took.WithLabelValues("query").Observe(0.125)
	s.Add(took)
	if err := r.Register(s); err != nil {
		t.Fatal(err)
	}
	w := httptest.NewRecorder()
	r.Handler().ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), "GET", "/metrics", nil))
	for _, want := range []string{
		`dgraph_alpha_health_status{group="1"} 1`, `dgraph_num_mutations_total{method="Server.Mutate",status="error"} 5`,
		`dgraph_num_queries_total{method="Server.Query",status="ok"} 1`, `dgraph_latency_bucket{method="Server.Query",status="ok",le="250"} 1`,
		`dgraph_latency_sum{method="Server.Query",status="ok"} 125`, "# TYPE dgraph_memory_inuse_bytes gauge",
	} {
		if strings.Count(w.Body.String(), want+"\n") != 1 {
			t.Errorf("the metrics do not have this line once: %s", want)
		}
	}
}
