package tok

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"dragg/internal/seed"
)

// Every second string of the result is a hit.
func TestHighlight(t *testing.T) {
	long := strings.Repeat("Nothing is here, really. ", 20)
	for _, tt := range []struct {
		name, search, lang, text string
		want                     []string
	}{
		{"stem", "filters", "", "The pump stops when the filter is blocked.", []string{"The pump stops when the ", "filter", " is blocked."}},
		{"first and last word", "pump filter", "", "Pump without filters", []string{"", "Pump", " without ", "filters"}},
		{"phrase, prefix, exclusion", `"low pressure" block* -pump`, "", "Low pressure: pump blocked", []string{
			"", "Low", " ", "pressure", ": pump ", "blocked",
		}},
		{"no hit", "valve", "", "A pump", []string{"A pump"}},
		{"empty text", "valve", "", "", []string{""}},
		{"language", "Haus", "de", "Die Häuser", []string{"Die ", "Häuser"}},
		{"no blanks", "東京", "ja", "私は東京に住む", []string{"私は", "東京", "に住む"}},
		{"far behind", "pump filter", "", "A pump. " + long + "The pump has a filter. " + long, nil},
	} {
		t.Run(tt.name, func(t *testing.T) {
			got := NewHighlighter([]string{tt.search}, tt.lang).Highlight(tt.text)
			if tt.want != nil && !slices.Equal(got, tt.want) {
				t.Errorf("got %q, want %q", got, tt.want)
			}
			all := strings.Join(got, "")
			if !strings.Contains(tt.text, all) || utf8.RuneCountInString(all) > extractRunes {
				t.Errorf("%d characters: %q", utf8.RuneCountInString(all), all)
			}
			if tt.want == nil && (len(got) != 5 || got[1] != "pump" || got[3] != "filter" || utf8.RuneCountInString(all) < extractRunes*3/4) {
				t.Errorf("extract %q", got)
			}
		})
	}
}

// The extract has as many different hits as any part of the text with its length.
func TestHighlightMostHits(t *testing.T) {
	words := strings.Fields("anna bert cleo dora emil fritz gerda and of something somewhere")
	for _, seed := range seed.Series(t, 50) {
		rng := rand.New(rand.NewPCG(seed, 1))
		text := ""
		for range rng.IntN(500) {
			text += words[min(rng.IntN(len(words)*int(1+seed%9)), len(words)-1)] + strings.Repeat(" ", 1+rng.IntN(3))
		}
		parts := NewHighlighter([]string{strings.Join(words[:7], " ")}, "").Highlight(text)
		got, want := map[string]bool{}, 0
		for i := 1; i < len(parts); i += 2 {
			got[parts[i]] = true
		}
		for from := range text {
			hits := 0
			for _, w := range words[:7] {
				if strings.Contains(text[from:min(len(text), from+extractRunes)], w) {
					hits++
				}
			}
			want = max(want, hits)
		}
		if len(got) != want {
			t.Fatalf("seed %d: %d different hits in %q, want %d", seed, len(got), parts, want)
		}
	}
}

// manySearches returns a search for n words and n prefixes, and a text of 100,000 words of which only the last is a hit.
func manySearches(n int) (search, text string) {
	var s, t strings.Builder
	for i := range n {
		fmt.Fprintf(&s, "found%d found%d* ", i, i)
	}
	for i := range 100_000 {
		fmt.Fprintf(&t, "text%d ", i)
	}
	return s.String(), t.String() + "found7"
}

// A hit is found among more different words than the Highlighter remembers.
func TestHighlightManySearches(t *testing.T) {
	search, text := manySearches(10_000)
	if got := NewHighlighter([]string{search}, "").Highlight(text); len(got) != 2 || got[1] != "found7" {
		t.Errorf("got %q", got)
	}
}

// The time must not depend on the number of words in the searches.
func BenchmarkHighlightManySearches(b *testing.B) {
	for _, words := range []int{10, 100_000} {
		b.Run(fmt.Sprint("words=", words), func(b *testing.B) {
			search, text := manySearches(words)
			h := NewHighlighter([]string{search}, "")
			for b.Loop() {
				h.Highlight(text)
			}
		})
	}
}

// Any text can be highlighted.
func FuzzHighlight(f *testing.F) {
	f.Add("pump filt*", "The pump stops when the filter is blocked.", "")
	f.Add("東京 \xff", "私は東京\xff\xffに住む", "ja")
	f.Fuzz(func(t *testing.T, search, text, lang string) {
		all := strings.Join(NewHighlighter([]string{search}, lang).Highlight(text), "")
		if !strings.Contains(strings.ToValidUTF8(text, "\ufffd"), all) || utf8.RuneCountInString(all) > extractRunes {
			t.Fatalf("extract %q", all)
		}
	})
}
