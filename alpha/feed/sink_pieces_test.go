package feed

import (
	"bytes"
	"strings"
	"testing"
)

// A transaction becomes several messages only if one message would exceed the limit.
func TestTransactionAboveTheLimit(t *testing.T) {
	txn := transaction(1)
	for _, c := range txn.Changes {
		c.After.Text = strings.Repeat("x", 400_000)
	}
	d := &destination{format: (*encoder).transaction}
	for maxBytes, want := range map[int]int{1 << 20: 1, 600_000: 2} {
		all, err := d.messagesWithin(txn, maxBytes)
		if err != nil || len(all) != want {
			t.Fatalf("%d messages within %d bytes, error %v", len(all), maxBytes, err)
		}
		for i, m := range all {
			if bytes.Contains(m.value, []byte(`"continued":true`)) != (i < want-1) {
				t.Errorf("message %d of %d has the wrong mark", i+1, want)
			}
		}
	}
}
