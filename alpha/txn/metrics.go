package txn

import (
	"sync/atomic"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"

	"dragg/internal/fault"
	"dragg/internal/metrics"
	"dragg/protos/pb"
)

// kind is the kind of a client request.
type kind uint8

const (
	kindQuery  kind = iota // requests without mutations
	kindMutate             // requests with mutations, including upserts and, if requested, the commit
	kindCommit
	kindAlter
	kindLogin
	kindAuthenticate // requests that were refused because of a missing or invalid token, before they were read
	kinds
)

func (k kind) String() string {
	return [...]string{"query", "mutate", "commit", "alter", "login", "authenticate"}[k]
}

func kindOf(r *api.Request, p *Program) kind {
	if len(r.Mutations) > 0 || p != nil && len(p.Steps) > 0 {
		return kindMutate
	}
	return kindQuery
}

// instruments measures the client requests of a node.
type instruments struct {
	seconds [kinds]prometheus.Observer
	failed  [kinds][fault.NotFound + 1]atomic.Int64
	edges   atomic.Int64 // edges that queries have traversed
	// Numbers of requests that another group has executed or declined.
	forwarded, declined atomic.Int64

	requests *prometheus.HistogramVec
}

func newInstruments() *instruments {
	m := &instruments{requests: prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name: "dragg_request_duration_seconds", Help: "Duration of successful client requests by kind.",
		Buckets: metrics.DurationBuckets(0.0001, 20),
	}, []string{"kind"})}
	for k := range m.seconds {
		m.seconds[k] = m.requests.WithLabelValues(kind(k).String())
	}
	return m
}

// observe counts a finished request.
func (m *instruments) observe(k kind, startTime time.Time, err error) {
	if err != nil {
		m.failed[k][fault.ClassOf(err)].Add(1)
		return
	}
	m.seconds[k].Observe(time.Since(startTime).Seconds())
}

func (m *instruments) failures(emit metrics.Emit) {
	for k := range m.failed {
		for c := range m.failed[k] {
			if n := m.failed[k][c].Load(); n > 0 {
				emit(float64(n), kind(k).String(), fault.Class(c).String())
			}
		}
	}
}

// histogram returns the durations of the successful requests of a kind, or nil if they cannot be read.
func (m *instruments) histogram(k kind) *dto.Histogram {
	var out dto.Metric
	if h, ok := m.seconds[k].(prometheus.Metric); !ok || h.Write(&out) != nil {
		return nil
	}
	return out.GetHistogram()
}

// RequestCounts returns the numbers of client requests since the start of the node.
func (e *Executor) RequestCounts() *pb.RequestCounts {
	m := e.instruments
	out := &pb.RequestCounts{Changes: m.histogram(kindMutate).GetSampleCount() + m.histogram(kindCommit).GetSampleCount()}
	m.failures(func(n float64, _ ...string) { out.Failures += uint64(n) })
	queries, faster := m.histogram(kindQuery), uint64(0)
	for _, b := range queries.GetBucket() {
		out.Queries, faster = append(out.Queries, b.GetCumulativeCount()-faster), b.GetCumulativeCount()
	}
	out.Queries = append(out.Queries, queries.GetSampleCount()-faster)
	return out
}

// AddMetrics adds the metrics of client requests.
func (e *Executor) AddMetrics(s *metrics.Set) {
	s.Counters("dragg_requests_failed_total", "Failed client requests by kind and class of the error.",
		[]string{"kind", "class"}, e.instruments.failures)
	s.Gauge("dragg_requests_in_flight", "Client requests in flight.", func() float64 { return float64(e.InFlight()) })
	s.Counters("dragg_user_requests_refused_total", "Client requests that exceeded a limit of their user, by limit.",
		[]string{"limit"}, e.requests.usage.EmitRefused)
	s.Counter("dragg_query_edges_traversed_total", "Edges that queries traversed.", func() float64 {
		return float64(e.instruments.edges.Load())
	})
	s.Counters("dragg_requests_forwarded_total", "Client requests that were sent to the group with all their tablets, by outcome.",
		[]string{"outcome"}, func(emit metrics.Emit) {
			emit(float64(e.instruments.forwarded.Load()), "executed")
			emit(float64(e.instruments.declined.Load()), "declined")
		})
	s.Counters("dragg_conflicts_total", "Transactions that were aborted because of another one, by kind of conflict and predicate.",
		[]string{"kind", "predicate"}, e.commits.conflicts.emit)
	s.Gauge("dragg_query_memory_bytes", "Memory of running queries.", func() float64 { return float64(e.QueryMemory()) })
	s.Add(e.instruments.requests)
}
