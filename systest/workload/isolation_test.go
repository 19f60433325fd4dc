package workload

import (
	"strings"
	"testing"

	"dragg/systest/depgraph"
)

// Write skew and too few commits are violations only for a serializable workload.
func TestSerializableChecks(t *testing.T) {
	skew := []*depgraph.Txn{txn(1, 2, ok, seen("x", 0), write("y", 1)), txn(1, 2, ok, seen("y", 0), write("x", 2))}
	starved := []*depgraph.Txn{txn(1, 2, ok, write("x", 1))}
	for v := range int64(99) {
		starved = append(starved, txn(1, 2, fail, write("x", 2+v)))
	}
	for want, txns := range map[string][]*depgraph.Txn{"G2-item": skew, "only 1 of 100 writers": starved} {
		if wrong, _ := (isolation{}).check(txns, depgraph.CheckRegister); len(wrong) > 0 {
			t.Errorf("violations under snapshot isolation: %q", wrong)
		}
		wrong, _ := isolation{isSerializable: true}.check(txns, depgraph.CheckRegister)
		if len(wrong) != 1 || !strings.Contains(wrong[0], want) {
			t.Errorf("violations %q, want one with %q", wrong, want)
		}
	}
}
