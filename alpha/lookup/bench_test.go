package lookup

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/posting"
	"dragg/query/task"
)

// benchStore returns 20,000 graph nodes with a name, a score and two edges each.
func benchStore(b *testing.B) *testStore {
	w := newTestStore(
		b,
		"name: string @index(exact, term) .\nscore: int @index(int) .\nfriend: [uid] @reverse @count .",
	)
	const nodes = 20_000
	var quads strings.Builder
	for i := 1; i <= nodes; i++ {
		fmt.Fprintf(&quads, "%d name \"person %d\"\n%d score \"%d\"\n%d friend %d\n%d friend %d\n",
			i, i, i, i%1000, i, i%nodes+1, i, (i*7)%nodes+1)
		if i%2000 == 0 {
			w.set(quads.String())
			quads.Reset()
		}
	}
	return w
}

func BenchmarkRun(b *testing.B) {
	w := benchStore(b)
	big, some := upTo(10_000), upTo(100)
	pred := graph.Pred
	root := func(text string) task.Task {
		k := match(b, text)
		k.Root = true
		return k
	}
	over := func(src []graph.UID, text string) task.Task {
		k := match(b, text)
		k.Frontier = src
		return k
	}
	for _, bm := range []struct {
		name       string
		task       task.Task
		uidsPerRun int // uids that one iteration processes
	}{
		{"point", task.Task{Kind: task.Values, Predicate: pred("name"), Frontier: []graph.UID{4711}}, 1},
		{"eq", root(`eq(name, "person 4711")`), 1},
		{"eq-term", root(`anyofterms(name, "4711")`), 1},
		{"values", task.Task{Kind: task.Values, Predicate: pred("name"), Frontier: big}, len(big)},
		{"edges", task.Task{Kind: task.Edges, Predicate: pred("friend"), Frontier: big}, len(big)},
		{"reverse", task.Task{Kind: task.Edges, Predicate: pred("friend"), Reverse: true, Frontier: big}, len(big)},
		{"counts", task.Task{Kind: task.Counts, Predicate: pred("friend"), Frontier: big}, len(big)},
		{"has", root("has(name)"), 20_000},
		{"has-first-10", func() task.Task { k := root("has(name)"); k.Page.First = 10; return k }(), 10},
		{"ge-root", root("ge(score, 900)"), 2000},
		{"ge-filter-small", over(some, "ge(score, 900)"), len(some)},
		{"ge-filter-large", over(big, "ge(score, 900)"), len(big)},
		{"term-filter-large", over(big, `anyofterms(name, "4711")`), len(big)},
	} {
		b.Run(bm.name, func(b *testing.B) {
			view := w.store.View(w.ts, nil)
			defer view.Close()
			batch := []task.Task{bm.task}
			m := new(Scratch)
			b.ReportAllocs()
			for b.Loop() {
				if _, err := Run(context.Background(), m, view, w, batch); err != nil {
					b.Fatal(err)
				}
				m.Reset()
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/float64(bm.uidsPerRun), "ns/uid")
		})
	}
}

// BenchmarkSearch measures searches for the 10 best of 200,000 texts. The words have the frequencies of a natural language without stop
// words: the most frequent one is in a third of the texts.
func BenchmarkSearch(b *testing.B) {
	const nodes = 200_000
	rng := rand.New(rand.NewPCG(1, 2))
	zipf := rand.NewZipf(rng, 1.05, 30, 50_000)
	randomWords := func(n int) string {
		var text strings.Builder
		for range n {
			fmt.Fprintf(&text, "w%dx ", zipf.Uint64())
		}
		return text.String()
	}
	w := newTestStore(b, "text: string .")
	var quads strings.Builder
	for i := 1; i <= nodes; i++ {
		fmt.Fprintf(&quads, "%d text \"%s\"\n", i, randomWords(10+rng.IntN(60)))
		if i%5000 == 0 {
			w.set(quads.String())
			quads.Reset()
		}
	}
	w.alter("text: string @index(search) .")
	text, _ := w.schema.Predicate(graph.Pred("text"))
	if err := w.store.BuildIndex(b.Context(), w.ts, text, w.incs[text.Name], posting.BuildOptions{Tokenizers: text.Index}); err != nil {
		b.Fatal(err)
	}
	some := task.Task{Kind: task.Match, Root: true, Predicate: text.Name, Func: task.Func{Name: task.Has}}
	all, err := w.run(nil, some)
	if err != nil {
		b.Fatal(err)
	}
	for _, words := range []int{1, 2, 3, 5} {
		for _, filtered := range []bool{false, true} {
			name := fmt.Sprintf("words=%d", words)
			t := task.Task{
				Kind: task.Search, Root: true, Predicate: text.Name, Func: task.Func{Name: task.SearchText}, Page: graph.Page{First: 10},
			}
			if filtered {
				name += "/filtered"
				t.Root, t.Frontier = false, all[0].Set.Slice()[nodes/2:]
			}
			b.Run(name, func(b *testing.B) {
				view, m := w.store.View(w.ts, nil), new(Scratch)
				defer view.Close()
				b.ReportAllocs()
				for b.Loop() {
					t.Func.Args = []string{randomWords(words)}
					if _, err := Run(b.Context(), m, view, w, []task.Task{t}); err != nil {
						b.Fatal(err)
					}
					m.Reset()
				}
				b.ReportMetric(b.Elapsed().Seconds()*1000/float64(b.N), "mean-ms")
			})
		}
	}
}
