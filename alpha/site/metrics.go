package site

import (
	"slices"
	"time"

	"dragg/internal/metrics"
)

// AddMetrics adds the metrics of the links that this node runs.
func (x *Exchange) AddMetrics(s *metrics.Set) {
	each := func(read func(*link) float64) func(metrics.Emit) {
		return func(emit metrics.Emit) {
			x.mu.Lock()
			links := slices.Clone(x.links)
			x.mu.Unlock()
			for _, l := range links {
				l.mu.Lock()
				emit(read(l), l.peer.Name)
				l.mu.Unlock()
			}
		}
	}
	labels := []string{"site"}
	s.Gauges("dragg_site_lag_seconds", "Age of the last changes that were merged from the site. Without writes, it grows to about 10 seconds.",
		labels, each(func(l *link) float64 {
			if l.arrived == 0 {
				return 0
			}
			return max(0, time.Since(l.arrived.Time()).Seconds())
		}))
	s.Gauges("dragg_site_failing", "1 if the last exchange with the site failed, otherwise 0; dragg site status prints the error.", labels,
		each(func(l *link) float64 { return metrics.Bool(l.err != "") }))
	s.Gauges("dragg_site_equal_timestamp_seconds", "Time at which all data was last found equal to that of the site; 0 if it never was.",
		labels, each(func(l *link) float64 { return float64(l.compared.Equal) / 1e6 }))
	s.Gauges("dragg_site_predicate_differs", "1 for each predicate whose data differs from that of the site.", []string{"site", "predicate"},
		func(emit metrics.Emit) {
			x.mu.Lock()
			links := slices.Clone(x.links)
			x.mu.Unlock()
			for _, l := range links {
				for _, p := range l.comparison().Differing {
					emit(1, l.peer.Name, p)
				}
			}
		})
	s.Counters("dragg_site_merged_total", "Values and edges that were merged from the site since this node runs the link.", labels,
		each(func(l *link) float64 { return float64(l.merged) }))
	s.Counters("dragg_site_lost_total", "Concurrent writes that lost when changes of the site were merged, since this node runs the link.",
		labels, each(func(l *link) float64 { return float64(l.lost) }))
}
