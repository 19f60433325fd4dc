package adapter

import (
	"sync/atomic"

	"dragg/internal/metrics"
)

// meter has the values of the metrics of an adapter.
type meter struct {
	toGraph, toDatabase           atomic.Int64 // rows
	asideByGraph, asideByDatabase atomic.Int64 // rows
	lastChange                    atomic.Int64 // Unix time
	isFailing                     atomic.Bool
}

func (m *meter) collector(name string) *metrics.Set {
	bySide := func(graph, database *atomic.Int64) func(metrics.Emit) {
		return func(emit metrics.Emit) {
			emit(float64(graph.Load()), sideGraph)
			emit(float64(database.Load()), sideDatabase)
		}
	}
	s := metrics.NewSet(map[string]string{"adapter": name})
	s.Counters("dragg_adapter_rows_total", "Changes of rows that the adapter has written to a side.", []string{"to"},
		bySide(&m.toGraph, &m.toDatabase))
	s.Gauges("dragg_adapter_rows_set_aside", "Rows that a side has refused.", []string{"by"}, bySide(&m.asideByGraph, &m.asideByDatabase))
	s.Gauge("dragg_adapter_failing", "1 if the adapter cannot read or write a side.",
		func() float64 { return metrics.Bool(m.isFailing.Load()) })
	s.Gauge("dragg_adapter_last_change_timestamp_seconds", "Time up to which the graph has the changes of the database.",
		func() float64 { return float64(m.lastChange.Load()) })
	return s
}
