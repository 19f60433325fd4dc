package gate

import (
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"

	"dragg/internal/fault"
	"dragg/internal/metrics"
	"dragg/protos/pb"
)

// Kind is the kind of a client request.
type Kind uint8

// The kinds of requests.
const (
	Query  Kind = iota // requests without mutations
	Mutate             // requests with mutations, including upserts and, if requested, the commit
	Commit
	Alter
	Login
	authentication // requests that were refused because of a missing or invalid token, before they were read
	kinds
)

// String returns the name of the kind in metrics and in the audit log.
func (k Kind) String() string {
	return [...]string{"query", "mutate", "commit", "alter", "login", "authenticate"}[k]
}

// Metrics measures the client requests of a node.
type Metrics struct {
	seconds [kinds]prometheus.Observer
	failed  [kinds][fault.NotFound + 1]atomic.Int64

	requests *prometheus.HistogramVec
}

func newMetrics() *Metrics {
	m := &Metrics{requests: prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name: "dragg_request_duration_seconds", Help: "Duration of successful client requests by kind.",
		Buckets: metrics.DurationBuckets(0.0001, 20),
	}, []string{"kind"})}
	for k := range m.seconds {
		m.seconds[k] = m.requests.WithLabelValues(Kind(k).String())
	}
	return m
}

// Observe counts a finished request.
func (m *Metrics) Observe(k Kind, startTime time.Time, err error) {
	if err != nil {
		m.failed[k][fault.ClassOf(err)].Add(1)
		return
	}
	m.seconds[k].Observe(time.Since(startTime).Seconds())
}

// failures emits the counts. It omits zeros, except for the classes with alerts: an alert on an increase would miss the first ones.
func (m *Metrics) failures(emit metrics.Emit) {
	for k := range m.failed {
		for c := range m.failed[k] {
			if n := m.failed[k][c].Load(); n > 0 || fault.Class(c) == fault.Internal || fault.Class(c) == fault.Exhausted {
				emit(float64(n), Kind(k).String(), fault.Class(c).String())
			}
		}
	}
}

// histogram returns the durations of the successful requests of a kind, or nil if they cannot be read.
func (m *Metrics) histogram(k Kind) *dto.Histogram {
	var out dto.Metric
	if h, ok := m.seconds[k].(prometheus.Metric); !ok || h.Write(&out) != nil {
		return nil
	}
	return out.GetHistogram()
}

// RequestCounts returns the numbers of client requests since the start of the node.
func (m *Metrics) RequestCounts() *pb.RequestCounts {
	out := &pb.RequestCounts{Changes: m.histogram(Mutate).GetSampleCount() + m.histogram(Commit).GetSampleCount()}
	m.failures(func(n float64, _ ...string) { out.Failures += uint64(n) })
	queries, faster := m.histogram(Query), uint64(0)
	for _, b := range queries.GetBucket() {
		out.Queries, faster = append(out.Queries, b.GetCumulativeCount()-faster), b.GetCumulativeCount()
	}
	out.Queries = append(out.Queries, queries.GetSampleCount()-faster)
	return out
}

// AddMetrics adds the metrics of client requests.
func (g *Gate) AddMetrics(s *metrics.Set) {
	s.Counters("dragg_requests_failed_total", "Failed client requests by kind and class of the error.",
		[]string{"kind", "class"}, g.Metrics.failures)
	s.Gauge("dragg_requests_in_flight", "Client requests in flight.", func() float64 { return float64(g.InFlight()) })
	s.Add(g.Metrics.requests)
}
