package metrics

import (
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// Registry holds the metrics of one node. It is safe for concurrent use.
type Registry struct{ all *prometheus.Registry }

// New returns a registry with metrics of the Go runtime, the process and the running version.
func New(version string) *Registry {
	r := &Registry{all: prometheus.NewRegistry()}
	build := NewSet(nil)
	build.Gauges("dragg_build_info", "Always 1. The label is the running version.", []string{"version"}, func(emit Emit) { emit(1, version) })
	// This does not panic, because no name occurs twice.
	r.all.MustRegister(
		collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}), build,
	)
	return r
}

// Register adds collectors. It returns an error if a metric with the same name and labels is already registered.
func (r *Registry) Register(all ...prometheus.Collector) error {
	for _, c := range all {
		if err := r.all.Register(c); err != nil {
			return err
		}
	}
	return nil
}

// Gatherer returns the interface with which the values of all metrics can be read.
func (r *Registry) Gatherer() prometheus.Gatherer { return r.all }

// Handler serves all metrics in the text format of Prometheus, renamed ones also under their earlier names. It does not
// compress the response; a surrounding handler can do so.
func (r *Registry) Handler() http.Handler {
	return promhttp.HandlerFor(prometheus.GathererFunc(r.gatherWithOldNames), promhttp.HandlerOpts{DisableCompression: true})
}
