package lookup

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/query/task"
	"dragg/schema/tok"
)

// texts contains the texts of graph nodes by their language.
type texts map[graph.UID]map[string]string

func (ts texts) clone() texts {
	out := texts{}
	for u, byLang := range ts {
		out[u] = maps.Clone(byLang)
	}
	return out
}

// naiveTerm is a part of a query, with the stems that it stands for. If it is a phrase, they must follow one another.
type naiveTerm struct {
	stems                []string
	prefix               string
	isPhrase, isExcluded bool
}

// score returns the scores of all texts in one language, according to the definition in docs/search.md.
func (ts texts) score(lang string, terms []naiveTerm, stemsOf func(text, lang string) []string) map[graph.UID]float64 {
	stems, mean := map[graph.UID][]string{}, 0.0
	for u, byLang := range ts {
		if text, ok := byLang[lang]; ok {
			if list := stemsOf(text, lang); len(list) > 0 {
				stems[u], mean = list, mean+tok.LengthOf(tok.LengthClass(len(list)))
			}
		}
	}
	mean /= float64(max(len(stems), 1))
	scores := map[graph.UID]float64{}
	isScored := map[string]bool{}
	add := func(key string, count func(u graph.UID) int) {
		if isScored[key] {
			return
		}
		isScored[key] = true
		n := 0
		for u := range stems {
			if count(u) > 0 {
				n++
			}
		}
		for u, list := range stems {
			if c := count(u); c > 0 {
				often, length := tok.CountOf(tok.CountLevel(c)), tok.LengthOf(tok.LengthClass(len(list)))
				rarity := math.Log(1 + (float64(len(stems)-n)+0.5)/(float64(n)+0.5))
				scores[u] += rarity * often * 2.2 / (often + 1.2*(0.25+0.75*length/mean))
			}
		}
	}
	for _, t := range terms {
		if t.isExcluded {
			continue
		}
		for _, stem := range t.stems {
			add(stem, func(u graph.UID) int { return countOf(stems[u], stem) })
		}
		if t.prefix != "" {
			add(t.prefix+"*", func(u graph.UID) int { return countPrefix(ts[u][lang], stems[u], t.prefix, lang) })
		}
	}
	for _, t := range terms {
		for u, list := range stems {
			has := len(t.stems) > 0 && strings.Contains(" "+strings.Join(list, " ")+" ", " "+strings.Join(t.stems, " ")+" ") ||
				t.prefix != "" && countPrefix(ts[u][lang], list, t.prefix, lang) > 0
			if t.isExcluded && has || !t.isExcluded && t.isPhrase && len(t.stems) > 0 && !has {
				delete(scores, u)
			}
		}
	}
	return scores
}

// countPrefix returns how often a prefix counts in a text with the given stems: as often as the most frequent stem that begins with it. If
// only a word does, all stems count that such a word can have.
func countPrefix(text string, stems []string, prefix, lang string) int {
	mostFrequent := func(selects func(stem string) bool) (most int) {
		for _, s := range stems {
			if selects(s) {
				most = max(most, countOf(stems, s))
			}
		}
		return most
	}
	own := tok.Stems(prefix, lang)
	n := mostFrequent(func(s string) bool { return strings.HasPrefix(s, prefix) || slices.Contains(own, s) })
	if n > 0 || !slices.ContainsFunc(strings.Fields(strings.ToLower(text)), func(w string) bool { return strings.HasPrefix(w, prefix) }) {
		return n
	}
	spelling, shorter := tok.StemsOfPrefix(prefix, lang)
	return mostFrequent(func(s string) bool { return strings.HasPrefix(s, spelling) || slices.Contains(shorter, s) })
}

func countOf(list []string, stem string) (n int) {
	for _, s := range list {
		if s == stem {
			n++
		}
	}
	return n
}

// randomSearch returns the text of a search, and its terms for each language.
func randomSearch(rng *rand.Rand) (text string, terms func(lang string) []naiveTerm) {
	var parts []string
	var makers []func(lang string) naiveTerm
	for range 1 + rng.IntN(4) {
		word := searchWords[rng.IntN(len(searchWords))]
		sign, isExcluded := "", rng.IntN(6) == 0
		if isExcluded {
			sign = "-"
		}
		switch rng.IntN(6) {
		case 0:
			phrase := word + " " + searchWords[rng.IntN(len(searchWords))]
			parts = append(parts, sign+`"`+phrase+`"`)
			makers = append(makers, func(lang string) naiveTerm {
				return naiveTerm{stems: tok.Stems(phrase, lang), isPhrase: true, isExcluded: isExcluded}
			})
		case 1:
			prefix := strings.ToLower(string([]rune(word)[:2]))
			parts = append(parts, sign+prefix+"*")
			makers = append(makers, func(string) naiveTerm { return naiveTerm{prefix: prefix, isExcluded: isExcluded} })
		default:
			parts = append(parts, sign+word)
			makers = append(makers, func(lang string) naiveTerm {
				return naiveTerm{stems: tok.Stems(word, lang), isExcluded: isExcluded}
			})
		}
	}
	return strings.Join(parts, " "), func(lang string) (out []naiveTerm) {
		for _, m := range makers {
			out = append(out, m(lang))
		}
		return out
	}
}

var searchWords = strings.Fields("pump pumps filter filters filtering low lower pressure Häuser Haus canteen running runner steel café 42 valve valves the")

// TestSearchEqualsScoringEveryText compares searches with a naive implementation, while texts are added, changed and deleted. The searches use
// old snapshots, pending changes of a transaction, several languages, and the root or a part of the graph nodes.
func TestSearchEqualsScoringEveryText(t *testing.T) {
	rng := seed.Rand(t)
	w := newTestStore(t, "text: string @index(search) @lang .")
	uids := []graph.UID{1, 2, 3, math.MaxUint64 - 1}
	for range 300 {
		uids = append(uids, graph.UID(1+rng.Uint64N(40_000)))
	}
	change := func(ts texts, n int) (quads string) {
		for range n {
			u, lang := uids[rng.IntN(len(uids))], []string{"", "", "", "de"}[rng.IntN(4)]
			if ts[u] == nil {
				ts[u] = map[string]string{}
			}
			if rng.IntN(6) == 0 {
				clear(ts[u])
				w.set(quads) // separately, because a transaction deletes before it sets
				w.set(fmt.Sprintf("-%d text *\n", u))
				quads = ""
				continue
			}
			var words []string
			for range 1 << rng.IntN(6) {
				words = append(words, searchWords[int(float64(len(searchWords))*rng.Float64()*rng.Float64())])
			}
			ts[u][lang] = strings.Join(words, " ")
			tag := ""
			if lang != "" {
				tag = "@" + lang
			}
			quads += fmt.Sprintf("%d text \"%s\"%s\n", u, ts[u][lang], tag)
		}
		return quads
	}
	stored := texts{}
	w.set(change(stored, 400))
	known := map[string][]string{}
	stemsOf := func(text, lang string) []string {
		if known[lang+text] == nil {
			known[lang+text] = tok.Stems(text, lang)
		}
		return known[lang+text]
	}
	type snapshot struct {
		ts    graph.Timestamp
		texts texts
	}
	var old []snapshot
	for n := range 150 {
		if rng.IntN(4) == 0 {
			old = append(old, snapshot{w.ts, stored.clone()})
			w.set(change(stored, 1+rng.IntN(30)))
		}
		visible, own, ts := stored, (*posting.Pending)(nil), w.ts
		switch {
		case rng.IntN(3) == 0:
			visible = stored.clone()
			quads := ""
			for range 5 {
				u := uids[rng.IntN(len(uids))]
				if visible[u] == nil {
					visible[u] = map[string]string{}
				}
				visible[u][""] = "pump " + searchWords[rng.IntN(len(searchWords))]
				quads += fmt.Sprintf("%d text \"%s\"\n", u, visible[u][""])
			}
			own = w.pending(nil, quads)
		case rng.IntN(3) == 0 && len(old) > 0:
			s := old[max(0, len(old)-1-rng.IntN(3))]
			visible, ts = s.texts, s.ts
		}
		text, terms := randomSearch(rng)
		k := task.Task{
			Kind: task.Search, Predicate: graph.Pred("text"), Root: true, Func: task.Func{Name: task.SearchText, Args: []string{text}},
			Page: graph.Page{First: 1 + rng.IntN(40)},
		}
		langs := []string{""}
		switch rng.IntN(4) {
		case 0:
			k.Langs, langs = []string{"de"}, []string{"de"}
		case 1:
			k.Langs, langs = []string{"."}, []string{"", "de"}
		}
		if rng.IntN(2) == 0 {
			k.Root = false
			part := texts{}
			for _, u := range slices.Compact(slices.Sorted(slices.Values(uids))) {
				if rng.IntN(3) > 0 {
					k.Frontier = append(k.Frontier, u)
					part[u] = nil
				}
			}
		}
		want := map[graph.UID]float64{}
		for _, lang := range langs {
			for u, score := range visible.score(lang, terms(lang), stemsOf) {
				if k.Root || slices.Contains(k.Frontier, u) {
					want[u] = max(want[u], score)
				}
			}
		}
		now := w.ts
		w.ts = ts
		res, err := w.run(own, k)
		w.ts = now
		if err != nil {
			t.Fatal(err)
		}
		checkRanking(t, fmt.Sprintf("%d: %s in %q at %d of %d, own changes %t", n, text, langs, ts, now, own != nil), &res[0], want, k.Page.First)
	}
}

// checkRanking checks that a result has the n best scores of want in order. Scores may differ by rounding.
func checkRanking(t *testing.T, name string, res *task.Result, want map[graph.UID]float64, n int) {
	t.Helper()
	best := slices.Sorted(maps.Values(want))
	slices.Reverse(best)
	if len(res.Targets) != min(n, len(best)) {
		t.Fatalf("%s: %d results, want %d", name, len(res.Targets), min(n, len(best)))
	}
	for i, u := range res.Targets {
		if score := res.Values[i].Float(); math.Abs(score-best[i]) > 1e-9 || math.Abs(score-want[u]) > 1e-9 {
			t.Fatalf("%s: result %d is %s with score %g, want %g; the place needs %g", name, i, u, score, want[u], best[i])
		}
		if i > 0 && res.Values[i].Float() == res.Values[i-1].Float() && u < res.Targets[i-1] {
			t.Fatalf("%s: %s comes before %s, which has the same score", name, res.Targets[i-1], u)
		}
	}
}

// A phrase is found although many texts with its words have higher scores.
func TestSearchPhraseInTheWorstText(t *testing.T) {
	w := newTestStore(t, "text: string @index(search) .")
	quads := `9999 text "this text is longer and has the low pressure in one place"` + "\n"
	for u := range 5 * minChecked {
		quads += fmt.Sprintf("%d text \"pressure low\"\n", u+1)
	}
	w.set(quads)
	for _, tt := range []struct {
		text string
		want []graph.UID
	}{
		{`"low pressure"`, []graph.UID{9999}},
		{`low pressure -"pressure low"`, []graph.UID{9999}},
		{`"pressure low" -"low pressure"`, []graph.UID{1, 2}},
	} {
		res, err := w.run(nil, task.Task{
			Kind: task.Search, Root: true, Predicate: graph.Pred("text"), Page: graph.Page{First: 2},
			Func: task.Func{Name: task.SearchText, Args: []string{tt.text}},
		})
		if err != nil || !slices.Equal(res[0].Targets, tt.want) {
			t.Errorf("%s: %v %v, want %v", tt.text, res[0].Targets, err, tt.want)
		}
	}
}
