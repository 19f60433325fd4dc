package shard

import (
	"strings"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/schema"
	"dragg/storage/memkv"
)

// The limit for other sites applies to the changes of each list, not to those of the whole transaction.
func TestCheckMergeable(t *testing.T) {
	view := posting.NewStore(memkv.New(memkv.Config{}), posting.Config{}).View(1, nil)
	defer view.Close()
	p := &schema.Predicate{Name: graph.Pred("p"), Type: types.String, List: true}
	for second, isRefused := range map[graph.UID]bool{1: true, 2: false} {
		d, err := posting.Derive(view, p, 1, []graph.Edge{
			{Subject: 1, Value: types.OfString(strings.Repeat("a", 600))}, {Subject: second, Value: types.OfString(strings.Repeat("b", 600))},
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := checkMergeable(d.Pending, 1000); (err != nil && fault.ClassOf(err) == fault.Invalid) != isRefused {
			t.Errorf("the second value at node %s: %v", second, err)
		}
	}
}
