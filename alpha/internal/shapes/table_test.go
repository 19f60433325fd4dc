package shapes

import (
	"strconv"
	"testing"
	"time"

	"dragg/dql"
)

// run offers a query to a table, and reports whether the table took it.
func run(t *Table, q Query) bool {
	weight := t.Weigh(q.Start, q.Duration)
	if weight > 0 {
		t.Add(q, weight)
	}
	return weight > 0
}

// Few of many fast queries are examined, their number is estimated, and they do not hide a slow one. The tolerance is 9 deviations.
func TestSampling(t *testing.T) {
	table, now, taken := &Table{}, time.Unix(1e9, 0), 0
	const count = 2_000_000
	for range count {
		if run(table, Query{Shape: "fast", Start: now, Duration: time.Millisecond, Edges: 2}) {
			taken++
		}
	}
	run(table, Query{Shape: "slow", Start: now, Duration: time.Second, Failed: true})
	run(table, Query{Shape: "later", Start: now.Add(time.Second), Duration: time.Millisecond})
	all := table.List()
	if s := all[0]; taken > count/200 || s.Count < count*0.9 || s.Count > count*1.1 || s.Edges != 2*s.Count || !s.IsEstimated {
		t.Errorf("%d queries were examined: %+v", taken, s)
	}
	if len(all) != 3 || all[1] != (Sums{Shape: "slow", Count: 1, Failures: 1, Total: time.Second, Max: time.Second, Last: now}) {
		t.Errorf("got %+v", all)
	}
}

// Many cheap shapes replace each other and idle ones, but not an expensive one.
func TestLimit(t *testing.T) {
	table, now := &Table{}, time.Unix(1e9, 0)
	table.Add(Query{Shape: "idle", Start: now.Add(-2 * maxIdle), Duration: time.Minute}, 1)
	table.Add(Query{Shape: "expensive", Start: now, Duration: time.Second}, 1)
	for i := range 2 * maxShapes {
		table.Add(Query{Shape: strconv.Itoa(i), Start: now, Duration: time.Millisecond}, 1)
	}
	if all := table.List(); len(all) != maxShapes || all[0].Shape != "expensive" {
		t.Errorf("%d shapes, the first is %+v", len(all), all[0])
	}
}

// BenchmarkPointRead measures what a table adds to a point read, at 20,000 of them a second.
func BenchmarkPointRead(b *testing.B) {
	table, now := &Table{}, time.Unix(1e9, 0)
	for b.Loop() {
		now = now.Add(50 * time.Microsecond)
		if weight := table.Weigh(now, time.Microsecond); weight > 0 {
			table.Add(Query{Shape: dql.Shape(`{ q(func: eq(name, "Ann")) { uid name age } }`), Start: now}, weight)
		}
	}
}
