package tok

import (
	"slices"
	"testing"

	"github.com/blevesearch/bleve/v2/analysis/lang/en"
	"github.com/blevesearch/bleve/v2/registry"
	"github.com/blevesearch/segment"

	"dragg/internal/seed"
)

// TestPlainWords compares the words and English stems of random texts with those that the libraries find by the Unicode rules.
func TestPlainWords(t *testing.T) {
	rng := seed.Rand(t)
	library := named(registry.NewCache(), en.AnalyzerName)
	letters := []rune("aAbesinngS019  \t\n.,:;'’_-!\"&/\x00é東")
	plain := 0
	for range 50_000 {
		text := make([]rune, rng.IntN(12))
		alphabet := letters[:len(letters)-rng.IntN(12)] // some texts have only plain characters
		for i := range text {
			text[i] = alphabet[rng.IntN(len(alphabet))]
		}
		if isPlain(string(text)) {
			plain++
		}
		var got, want []string
		eachWord(string(text), func(word string) { got = append(got, word) })
		words := segment.NewWordSegmenterDirect([]byte(string(text)))
		for words.Segment() {
			if words.Type() != segment.None {
				want = append(want, words.Text())
			}
		}
		if !slices.Equal(got, want) {
			t.Fatalf("%q has the words %q, want %q", string(text), got, want)
		}
		want = nil
		for _, token := range library.Analyze([]byte(string(text))) {
			if len(token.Term) > 0 {
				want = append(want, string(token.Term))
			}
		}
		if stems := appendStems(nil, string(text), "en"); !slices.Equal(stems, want) && isPlain(string(text)) {
			t.Fatalf("%q has the stems %q, want %q", string(text), stems, want)
		}
	}
	if plain < 10_000 || plain > 40_000 {
		t.Errorf("%d of 50,000 texts are plain", plain)
	}
}
