package lookup

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/query/task"
)

const pagedSchema = `
	t: string @index(term, fulltext, ngram) .
	i: int @index(int) .
	f: float @index(float) .
	e: [uid] @reverse @count .`

// A page of long lists equals the same part of the complete result, also with committed and pending changes and in an older snapshot.
func TestPagesOfLongLists(t *testing.T) {
	const nodes = 3000
	rnd, w := seed.Rand(t), newTestStore(t, pagedSchema)
	quads := func(n int, node func(i int) int) string {
		var b strings.Builder
		for i := range n {
			u, words := node(i), "all"
			for rarity, word := range []string{"red", "green", "blue", "pink"} {
				if rnd.IntN(2+rarity*rarity*rarity) == 0 {
					words += " " + word
				}
			}
			fmt.Fprintf(&b, "%[1]d t %[2]q\n%[1]d i \"%[3]d\"\n%[1]d f \"%[3]d.%[4]d\"\n%[1]d e %[5]d\n", u, words, rnd.IntN(4), rnd.IntN(9), 1+rnd.IntN(3))
		}
		return b.String()
	}
	early := func(int) int { return 1 + rnd.IntN(1+rnd.IntN(nodes/10)) }
	w.set(quads(nodes, func(i int) int { return i + 1 }))
	functions := []string{
		`allofterms(t, "red all")`, `alloftext(t, "green red all")`, `allofterms(t, "blue green")`, `anyofterms(t, "red pink")`,
		`anyoftext(t, "green")`, `ngram(t, "all red")`, `eq(i, 1)`, `eq(i, 1, 3)`, `ge(i, 2)`, `between(f, 0.5, 2.5)`, `eq(f, 1.5)`,
		`eq(count(e), 1)`, `ge(count(e), 1)`,
	}
	for range 8 {
		w.set(quads(15, early))
		var own *posting.Pending
		newest := w.ts
		if rnd.IntN(2) == 0 {
			own = w.pending(nil, quads(30, early))
		} else {
			w.set(quads(15, early))
			w.ts, newest = newest, w.ts
		}
		tasks := []task.Task{{Kind: task.Edges, Predicate: graph.Pred("e"), Reverse: true, Frontier: []graph.UID{2}}}
		for _, fn := range functions {
			tasks = append(tasks, match(t, fn))
			tasks[len(tasks)-1].Root = true
		}
		for _, all := range tasks {
			paged := all
			paged.Page = graph.Page{First: 1 + rnd.IntN(12), Offset: rnd.IntN(3), After: graph.UID([]int{0, 0, 20, nodes - 9}[rnd.IntN(4)])}
			res, err := w.run(own, all, paged)
			if err != nil {
				t.Fatal(err)
			}
			want, got := append(res[0].Set.AppendTo(nil), res[0].Targets...), append(res[1].Set.AppendTo(nil), res[1].Targets...)
			if lo, hi := PageBounds(paged.Page, want); !slices.Equal(got, want[lo:hi]) {
				t.Fatalf("%+v, %+v: got %v, want %v", all.Func, paged.Page, got, want[lo:hi])
			}
		}
		w.ts = newest
	}
}

// A first page copies no long list, even if the list has pending changes. The uids are far apart, so that each takes eight bytes.
func TestPagesCopyNoLists(t *testing.T) {
	const nodes = 10_000
	w := newTestStore(t, "t: string @index(term) .\ni: int @index(int) .")
	var b strings.Builder
	for u := 1; u <= nodes; u++ {
		fmt.Fprintf(&b, "%[1]d t \"all %[2]s\"\n%[1]d i \"%[3]d\"\n", u<<16, []string{"red", "red", "green"}[u%3], u%2)
	}
	w.set(b.String())
	own := w.pending(nil, "1 t \"all red\"\n1 i \"1\"")
	for _, fn := range []string{`allofterms(t, "all red")`, `anyofterms(t, "green red")`, `eq(i, 1)`, `eq(i, 0, 1)`, `ge(i, 0)`} {
		k := match(t, fn)
		k.Root, k.Page = true, graph.Page{First: 10}
		var before, after runtime.MemStats
		for range 2 { // the first run fills the cache
			runtime.ReadMemStats(&before)
			if res, err := w.run(own, k); err != nil || res[0].Set.Len() != 10 {
				t.Fatal(fn, res, err)
			}
			runtime.ReadMemStats(&after)
		}
		if bytes := after.TotalAlloc - before.TotalAlloc; bytes > 2*nodes {
			t.Errorf("%s allocates %d bytes for 10 of %d graph nodes", fn, bytes, nodes)
		}
	}
}
