package mutation

import (
	"context"
	"maps"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// ages is a Reader of graph nodes with the type T and an age.
type ages map[graph.UID]int64

func (a ages) Read(_ context.Context, batch []task.Task) (results []task.Result, err error) {
	for _, t := range batch {
		r := task.Result{Offsets: []uint32{0}, Set: uidset.FromSorted(slices.Sorted(maps.Keys(a)))}
		for _, u := range t.Frontier {
			if age, ok := a[u]; ok && t.Predicate.Name == "age" {
				r.Values = append(r.Values, types.OfInt(age))
			} else if ok {
				r.Values = append(r.Values, types.OfString("T"))
			}
			r.Offsets = append(r.Offsets, uint32(len(r.Values)))
		}
		results = append(results, r)
	}
	return results, nil
}

// After each round of random changes, a scan fails exactly if two graph nodes have the same value.
func TestUniqueScanFollowsChanges(t *testing.T) {
	rng := seed.Rand(t)
	u, err := schema.Parse("age: int .\ntype T @unique(age) { age }")
	if err != nil {
		t.Fatal(err)
	}
	for range 300 {
		data := ages{1: 1, 2: 2, 3: rng.Int64N(8)}
		scan, err := NewUniqueScan(schema.Snapshot{}.With(u), u.Types[0].UniqueRules()[0])
		if err != nil {
			t.Fatal(err)
		}
		for err = scan.CheckAll(t.Context(), data); ; {
			if isUnique := len(slices.Compact(slices.Sorted(maps.Values(data)))) == len(data); isUnique != (err == nil) {
				t.Fatalf("%v: %v", data, err)
			}
			if err != nil {
				break
			}
			var changed []graph.UID
			for range 1 + rng.IntN(3) {
				uid := graph.UID(1 + rng.IntN(4))
				if changed, data[uid] = append(changed, uid), rng.Int64N(8); rng.IntN(4) == 0 {
					delete(data, uid)
				}
			}
			err = scan.CheckChanged(t.Context(), data, uidset.FromUnsorted(changed))
		}
	}
}
