package transaction

import (
	"sync/atomic"

	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/shapes"
	"dragg/internal/metrics"
	"dragg/protos/pb"
)

// counts are the counters of a Runner.
type counts struct {
	edges               atomic.Int64 // edges that queries have traversed
	warnings            atomic.Int64
	forwarded, declined atomic.Int64 // requests that another group has executed or declined
}

// AddMetrics adds the metrics of transactions.
func (r *Runner) AddMetrics(s *metrics.Set) {
	s.Counters("dragg_user_requests_refused_total", "Client requests that exceeded a limit of their user, by limit.",
		[]string{"limit"}, r.usage.EmitRefused)
	s.Counter("dragg_query_edges_traversed_total", "Edges that queries traversed.", func() float64 { return float64(r.counts.edges.Load()) })
	s.Counters("dragg_requests_forwarded_total", "Client requests that were sent to the group with all their tablets, by outcome.",
		[]string{"outcome"}, func(emit metrics.Emit) {
			emit(float64(r.counts.forwarded.Load()), "executed")
			emit(float64(r.counts.declined.Load()), "declined")
		})
	s.Counter("dragg_request_warnings_total", "Warnings of client requests, which strict would turn into errors.",
		func() float64 { return float64(r.counts.warnings.Load()) })
	s.Gauge("dragg_query_memory_bytes", "Memory of running queries.", func() float64 { return float64(r.QueryMemory()) })
}

// QueryMemory returns the memory of the running queries in bytes.
func (r *Runner) QueryMemory() int64 { return r.queryMemory.Used() }

// RequestMemory returns the memory budget of client requests.
func (r *Runner) RequestMemory() *admission.RequestMemory { return r.memory }

// Shapes returns the sums of the queries that clients have sent to this node, the shape with the most total time first.
func (r *Runner) Shapes() []shapes.Sums { return r.shapes.List() }

// TakeSamples returns the predicates that requests have used together since its last call. It also turns the sampling on or off.
func (r *Runner) TakeSamples(on bool) []*pb.PredicateSet { return r.sampler.Take(on) }
