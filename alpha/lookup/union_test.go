package lookup

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// The union contains every uid once and in ascending order, for dense and sparse sets.
func TestUnion(t *testing.T) {
	rng := seed.Rand(t)
	for _, spread := range []uint64{1 << 10, 1 << 20, 1 << 40, 1 << 63} {
		for range 20 {
			var u uidUnion
			var all []graph.UID
			base := graph.UID(rng.Uint64N(1 << 62))
			for range 1 + rng.IntN(200) {
				set := make([]graph.UID, rng.IntN(400))
				for i := range set {
					set[i] = base + graph.UID(rng.Uint64N(spread)>>rng.IntN(12))
				}
				all = append(all, set...)
				u.add(uidset.FromUnsorted(set))
			}
			slices.Sort(all)
			if all = slices.Compact(all); !slices.Equal(u.uids(), all) {
				t.Fatalf("spread %d: %d uids, want %d", spread, len(u.uids()), len(all))
			}
			if u.bytes() > 32*u.added+1<<17 {
				t.Errorf("spread %d: %d bytes for %d uids", spread, u.bytes(), u.added)
			}
		}
	}
}

// A task for distinct targets must return the same graph nodes, and report the same number of edges, as a task for all edges.
func TestDistinctTargets(t *testing.T) {
	const nodes = 300
	w := newTestStore(t, "e: [uid] @reverse .")
	rng := seed.Rand(t)
	var quads strings.Builder
	for range 10 * nodes {
		fmt.Fprintf(&quads, "%d e %d\n", 1+rng.IntN(nodes), 1+rng.IntN(nodes))
	}
	w.set(quads.String())
	for _, n := range []int{1, maxScratchNodes, maxScratchNodes + 1, nodes} {
		for _, reverse := range []bool{false, true} {
			rows := task.Task{Kind: task.Edges, Predicate: graph.Pred("e"), Frontier: upTo(n), Reverse: reverse}
			distinct := rows
			distinct.Distinct = true
			res, err := w.run(nil, rows, distinct)
			if err != nil {
				t.Fatal(err)
			}
			got := res[1].Targets
			if withRows := res[1].Offsets != nil; withRows {
				got = uidset.FromUnsorted(slices.Clone(got)).Slice()
			} else if res[1].Counts[0] != int64(len(res[0].Targets)) {
				t.Errorf("%d edges, want %d", res[1].Counts[0], len(res[0].Targets))
			}
			if want := uidset.FromUnsorted(slices.Clone(res[0].Targets)).Slice(); !slices.Equal(got, want) {
				t.Errorf("%d nodes, reverse %v: %v, want %v", n, reverse, got, want)
			}
			rows.Distinct, rows.Limits.Edges = true, task.Quota{Limit: len(res[0].Targets) - 1}
			if _, err := w.run(nil, rows); err == nil {
				t.Errorf("%d nodes, reverse %v: more edges than the limit", n, reverse)
			}
		}
	}
}
