package workload

import (
	"strings"
	"testing"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// The checker accepts whole transactions, and reports each other state. The transaction has the acknowledged mutations 1 and 2, and the
// mutation 3 in two predicates, whose response was lost.
func TestCarelessChecker(t *testing.T) {
	for name, c := range map[string]struct {
		outcome history.Outcome
		a, b    []int64 // receipts
		lost    int64   // increments that the counters of a lack
		want    string
	}{
		"all":                   {history.OK, []int64{1, 3}, []int64{2, 3}, 0, ""},
		"only the acknowledged": {history.OK, []int64{1}, []int64{2}, 0, ""},
		"nothing after doubt":   {history.Unknown, nil, nil, 0, ""},
		"nothing after success": {history.OK, nil, nil, 0, "half of a transaction"},
		"one group":             {history.Unknown, nil, []int64{2}, 0, "half of a transaction"},
		"half of a mutation":    {history.OK, []int64{1, 3}, []int64{2}, 0, "half of the mutation 3"},
		"after an abort":        {history.Fail, []int64{1}, []int64{2}, 0, "aborted transaction"},
		"twice":                 {history.OK, []int64{1, 1}, []int64{2}, 0, "twice"},
		"lost increment":        {history.OK, []int64{1}, []int64{2}, 1, "lost update"},
	} {
		violations, _ := checkCareless([]*depgraph.Txn{
			{Return: 1, Outcome: c.outcome, Ops: []depgraph.Op{
				{Does: acknowledged, Key: "a", Value: 1},
				{Does: acknowledged, Key: "b", Value: 2},
				{Does: unacknowledged, Key: "a", Value: 3},
				{Does: unacknowledged, Key: "b", Value: 3},
			}},
			{Invoke: 2, Return: 3, Outcome: history.OK, Ops: []depgraph.Op{
				{Does: depgraph.Read, Key: "a", List: c.a, Value: int64(len(c.a)) - c.lost},
				{Does: depgraph.Read, Key: "b", List: c.b, Value: int64(len(c.b))},
			}},
		})
		if got := strings.Join(violations, "\n"); (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
