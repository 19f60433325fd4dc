package lookup

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// An index search and a test of all values must return the same graph nodes, for random functions and data. The data includes
// several languages, updates, deletions and pending changes.
func TestSearchAgreesWithTest(t *testing.T) {
	const nodes = 60
	rng := seed.Rand(t)
	w := newTestStore(t, `
		s: string @index(exact, term, trigram, ngram) @lang .
		h: string @index(hash, fulltext) @lang .
		t: string @index(term) .
		r: string @index(search) @lang .
		l: [string] @index(exact, term, fulltext, trigram) .
		i: int @index(int) .
		li: [int] @index(int) .
		f: float @index(float) .
		d: datetime @index(month) .
		e: [uid] @reverse @count .
	`)
	for range 8 {
		w.set(randomQuads(rng, nodes, 80))
	}
	ownChanges := w.pending(nil, randomQuads(rng, nodes, 60))
	all, points := upTo(nodes), 0
	for n := range 1500 {
		fn := randomFunc(rng)
		a := w.ask(ownChanges, fn)
		matches := a.tested(all)
		if a.c.search == nil {
			t.Fatalf("%s has no search", fn)
		}
		everywhere, err := a.root()
		if err != nil {
			t.Fatalf("%s: %v", fn, err)
		}
		if !slices.Equal(everywhere.Slice(), matches) {
			t.Fatalf("%d: %s: search %v, test %v", n, fn, everywhere.Slice(), matches)
		}
		if known, ok := a.point(); ok {
			points++
			if !slices.Equal(known.Slice(), matches) {
				t.Fatalf("%d: %s: fast path %v, test %v", n, fn, known.Slice(), matches)
			}
		}
		a.c.maxTested = 0
		search := a.c.search
		a.c.search = func(ctx context.Context, _ int) (candidates, bool, error) { return search(ctx, unlimited) }
		within, err := a.filter(all[10:50])
		if err != nil || !uidset.Equal(within, uidset.And(everywhere, uidset.FromSorted(slices.Clone(all[10:50])))) {
			t.Fatalf("%d: %s: filter %v, root %v, %v", n, fn, within.Slice(), everywhere.Slice(), err)
		}
		a.r.view.Close()
	}
	if points < 50 {
		t.Errorf("the fast path executed only %d functions", points)
	}
}

// compiledFunc is a compiled function over a testStore. It can be executed by a search or by a test, until its view is closed.
type compiledFunc struct {
	w    *testStore
	fn   string
	task task.Task
	r    runner
	p    Tablet
	tags tagSet
	c    condition
}

func (w *testStore) ask(ownChanges *posting.Pending, fn string) *compiledFunc {
	w.t.Helper()
	k := match(w.t, fn)
	def, _ := w.schema.Predicate(k.Predicate)
	a := &compiledFunc{
		w: w, fn: fn, task: k, r: runner{view: w.store.View(w.ts, ownChanges), scratch: new(Scratch)},
		p: Tablet{Predicate: def, Incarnation: w.incs[k.Predicate], Exists: true},
	}
	var err error
	if a.tags, err = functionTags(k.Langs); err != nil {
		w.t.Fatal(err)
	}
	if a.c, err = a.r.compile(&k, a.p, a.tags); err != nil {
		w.t.Fatalf("%s: %v", fn, err)
	}
	return a
}

// tested returns the graph nodes with values that pass the function's test.
func (a *compiledFunc) tested(nodes []graph.UID) []graph.UID {
	a.w.t.Helper()
	matches, err := a.r.test(context.Background(), nodes, a.p, a.tags, a.c.test)
	if err != nil {
		a.w.t.Fatalf("%s: %v", a.fn, err)
	}
	return matches
}

func (a *compiledFunc) root() (uidset.Set, error) {
	return a.r.root(context.Background(), a.p, a.tags, a.c, graph.Page{})
}

func (a *compiledFunc) point() (uidset.Set, bool) {
	a.w.t.Helper()
	t := a.task
	t.Root = true
	set, ok, err := a.r.searchSingleValue(&t, a.p)
	if err != nil {
		a.w.t.Fatalf("%s: %v", a.fn, err)
	}
	return set, ok
}

func (a *compiledFunc) filter(nodes []graph.UID) (uidset.Set, error) {
	return a.r.filter(context.Background(), nodes, a.p, a.tags, a.c)
}

var (
	dictionary = strings.Fields("fox foxes run running the quick brown café Haus Häuser maison 8 steel")
	languages  = []string{"", "", "", "@de", "@fr", "@en"}
)

func randomText(rng *rand.Rand) string {
	var words []string
	for range rng.IntN(4) {
		words = append(words, dictionary[rng.IntN(len(dictionary))])
	}
	return strings.Join(words, " ")
}

func randomQuads(rng *rand.Rand, nodes, n int) string {
	var b strings.Builder
	for range n {
		node := 1 + rng.IntN(nodes)
		sign := ""
		if rng.IntN(6) == 0 {
			sign = "-"
		}
		switch rng.IntN(9) {
		case 0, 1:
			fmt.Fprintf(&b, "%s%d s \"%s\"%s\n", sign, node, randomText(rng), languages[rng.IntN(len(languages))])
		case 2:
			fmt.Fprintf(&b, "%s%d h \"%s\"%s\n", sign, node, randomText(rng), languages[rng.IntN(len(languages))])
			fmt.Fprintf(&b, "%s%d r \"%s\"%s\n", sign, node, randomText(rng), languages[rng.IntN(len(languages))])
		case 3:
			fmt.Fprintf(&b, "%s%d l \"%s\"\n", sign, node, randomText(rng))
		case 4:
			fmt.Fprintf(&b, "%s%d i \"%d\"\n", sign, node, rng.IntN(20)-10)
			fmt.Fprintf(&b, "%s%d t \"%s\"\n", sign, node, randomText(rng))
		case 5:
			fmt.Fprintf(&b, "%s%d li \"%d\"\n", sign, node, rng.IntN(20)-10)
		case 6:
			fmt.Fprintf(&b, "%s%d f \"%g\"\n", sign, node, float64(rng.IntN(40)-20)/4)
		case 7:
			fmt.Fprintf(&b, "%s%d d \"20%02d-%02d-15\"\n", sign, node, rng.IntN(5), 1+rng.IntN(12))
		case 8:
			fmt.Fprintf(&b, "%s%d e %d\n", sign, node, 1+rng.IntN(nodes))
		}
	}
	return b.String()
}

func randomFunc(rng *rand.Rand) string {
	lang := []string{"", "@de", "@.", "@fr:en"}[rng.IntN(4)]
	ineq := []string{"le", "lt", "ge", "gt"}[rng.IntN(4)]
	text := randomText(rng)
	switch rng.IntN(14) {
	case 13:
		return fmt.Sprintf(`eq(%s, %d)`, []string{"i", "li"}[rng.IntN(2)], rng.IntN(20)-10)
	case 0:
		return fmt.Sprintf(`eq(s%s, "%s", "%s")`, lang, text, randomText(rng))
	case 1:
		return fmt.Sprintf(`eq(%s%s, "%s")`, []string{"h", "r"}[rng.IntN(2)], lang, text)
	case 2:
		return fmt.Sprintf(`eq(t, "%s")`, text)
	case 3:
		return fmt.Sprintf(`%s(s%s, "%s")`, ineq, lang, text)
	case 4:
		return fmt.Sprintf(`%s(%s, %d)`, ineq, []string{"i", "li"}[rng.IntN(2)], rng.IntN(20)-10)
	case 5:
		return fmt.Sprintf(`%s(f, %g)`, ineq, float64(rng.IntN(40)-20)/4)
	case 6:
		return fmt.Sprintf(`between(d, 20%02d-%02d, 20%02d-%02d-20)`,
			rng.IntN(5), 1+rng.IntN(12), rng.IntN(5), 1+rng.IntN(12))
	case 7:
		return fmt.Sprintf(`%s(s%s, "%s")`, []string{"anyofterms", "allofterms"}[rng.IntN(2)], lang, text)
	case 8:
		return fmt.Sprintf(`%s(%s%s, "%s")`, []string{"anyoftext", "alloftext"}[rng.IntN(2)], []string{"h", "r"}[rng.IntN(2)], lang, text)
	case 9:
		return fmt.Sprintf(
			`%s(l, "%s")`,
			[]string{"anyoftext", "alloftext", "anyofterms", "allofterms"}[rng.IntN(4)],
			text,
		)
	case 10:
		return fmt.Sprintf(`ngram(s%s, "%s")`, lang, text)
	case 11:
		return fmt.Sprintf(
			`regexp(s%s, /%s/i)`,
			lang,
			[]string{"fox", "run*ing", "brown|steel", "quick.*fox", "^maison", "afé"}[rng.IntN(6)],
		)
	default:
		text += "fox" // texts of fewer than three characters cannot be searched by trigrams
		return fmt.Sprintf(`match(l, "%s", %d)`, text, rng.IntN(utf8.RuneCountInString(text)/3))
	}
}

// The Levenshtein distance from a band of the table must agree with that from the full table.
func TestDistance(t *testing.T) {
	rng := seed.Rand(t)
	word := func() string {
		r := make([]rune, rng.IntN(9))
		for i := range r {
			r[i] = []rune("abé")[rng.IntN(3)]
		}
		return string(r)
	}
	for range 20_000 {
		a, b := word(), word()
		want := levenshtein([]rune(a), []rune(b))
		d := distance{want: []rune(a)}
		for limit := range 10 {
			if got := d.within(b, limit); got != (want <= limit) {
				t.Fatalf("%q and %q within %d: %v, distance %d", a, b, limit, got, want)
			}
		}
	}
}

func levenshtein(a, b []rune) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range a {
		corner := row[0]
		row[0] = i + 1
		for j := range b {
			cost := corner
			if a[i] != b[j] {
				cost = 1 + min(corner, row[j], row[j+1])
			}
			corner, row[j+1] = row[j+1], cost
		}
	}
	return row[len(b)]
}
