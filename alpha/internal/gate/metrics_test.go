package gate

import (
	"testing"
	"time"
)

// BenchmarkObserve measures how long it takes to count a request in the metrics.
func BenchmarkObserve(b *testing.B) {
	m := newMetrics()
	for b.Loop() {
		m.Observe(Query, time.Now(), nil)
	}
}
