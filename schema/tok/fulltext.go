package tok

import (
	"strings"

	"github.com/blevesearch/bleve/v2/analysis"
	"golang.org/x/text/unicode/norm"

	"dragg/graph/types"
)

// fullTextTokens appends the stems of the words in the language of the text, without stop words.
func fullTextTokens(dst []string, v types.Value, lang string) []string {
	start := len(dst)
	dst = appendStems(dst, v.Str(), lang)
	return distinct(dst, start)
}

// ngramTokens appends the stems and the pairs of neighbouring stems, without stop words. A search for a longer phrase combines
// pairs and checks the stored value.
func ngramTokens(dst []string, v types.Value, lang string) []string {
	start := len(dst)
	stems := appendStems(nil, v.Str(), lang)
	dst = append(dst, stems...)
	for i := 1; i < len(stems); i++ {
		dst = append(dst, pair(stems[i-1], stems[i]))
	}
	return distinct(dst, start)
}

// pair joins two stems. Stems contain no blanks.
func pair(a, b string) string { return a + " " + b }

// phraseStems is the maximum number of consecutive stems in a phrase.
const phraseStems = 3

// row contains consecutive stems. In a shorter text, the last ones are empty.
type row [phraseStems]string

// Phrases contains the phrases that ngram(text) searches for: the consecutive stems of the text or, in a longer text, any three
// neighbouring stems.
type Phrases struct {
	rows  []row
	known map[row]bool
}

// NewPhrases returns the phrases of a text. A text that consists of stop words has none.
func NewPhrases(text, lang string) Phrases {
	stems := appendStems(nil, text, lang)
	p := Phrases{known: map[row]bool{}}
	for i := 0; i == 0 && len(stems) > 0 || i+phraseStems <= len(stems); i++ {
		var r row
		copy(r[:], stems[i:])
		if !p.known[r] {
			p.known[r] = true
			p.rows = append(p.rows, r)
		}
	}
	return p
}

// Tokens returns, for each phrase, the tokens that all values with this phrase have. exact reports whether only these values
// have them.
func (p Phrases) Tokens() (tokens [][]string, exact bool) {
	exact = true
	for _, r := range p.rows {
		switch {
		case r[1] == "":
			tokens = append(tokens, []string{r[0]})
		case r[2] == "":
			tokens = append(tokens, []string{pair(r[0], r[1])})
		default:
			tokens, exact = append(tokens, distinct([]string{pair(r[0], r[1]), pair(r[1], r[2])}, 0)), false
		}
	}
	return tokens, exact
}

// In reports whether a text in the language lang contains one of the phrases.
func (p Phrases) In(text, lang string) bool {
	if len(p.rows) == 0 {
		return false
	}
	n := phraseStems
	for p.rows[0][n-1] == "" {
		n--
	}
	words := appendStems(nil, text, lang)
	for i := 0; i+n <= len(words); i++ {
		var r row
		copy(r[:n], words[i:])
		if p.known[r] {
			return true
		}
	}
	return false
}

// appendStems appends the stems of text in order, without stop words. Text without a language tag is treated as English. For a
// language without a stemmer, words are only converted to lower case.
func appendStems(dst []string, text, lang string) []string {
	text = norm.NFKC.String(strings.ToValidUTF8(text, "\ufffd"))
	stems, ok := dst, false
	switch analyzer := analyzerFor(lang).(type) {
	case nil:
	case *english:
		stems, ok = analyzer.appendStems(dst, text)
	default:
		stems, ok = appendAnalyzed(dst, func() analysis.TokenStream { return analyzer.Analyze([]byte(text)) })
	}
	if ok {
		return stems
	}
	eachWord(text, func(word string) { dst = append(dst, foldWord(word)) })
	return dst
}

// appendAnalyzed appends the result of an analyzer of the library. It returns false if a stemmer panics. The caller then indexes the words
// without stemming. All replicas derive the same tokens, because a panic depends only on the text.
func appendAnalyzed(dst []string, analyze func() analysis.TokenStream) (stems []string, ok bool) {
	defer func() {
		if recover() != nil {
			stems, ok = nil, false
		}
	}()
	for _, token := range analyze() {
		if len(token.Term) > 0 {
			dst = append(dst, string(token.Term))
		}
	}
	return dst, true
}
