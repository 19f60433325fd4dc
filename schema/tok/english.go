package tok

import (
	"hash/maphash"
	"strings"
	"sync/atomic"

	"github.com/blevesearch/bleve/v2/analysis"
)

// knownStem is the result of the English analyzer for one word. It is immutable.
type knownStem struct {
	word  string
	stems []string // none for a stop word
}

// knownStems caches the stems of recent words by their hash, because a few thousand words make up most texts, and the stemmer takes most
// of the time of a full-text index. It needs at most 5 MiB.
var (
	knownStems     [1 << 15]atomic.Pointer[knownStem]
	knownStemsSeed = maphash.MakeSeed()
)

// maxKnownWord is the maximum size of a word in knownStems, in bytes.
const maxKnownWord = 24

// appendEnglishStems is like appendAnalyzed with the English analyzer, whose filters treat each word by itself.
func appendEnglishStems(dst []string, text string) (stems []string, ok bool) {
	ok = true
	eachWord(text, func(word string) {
		slot := &knownStems[maphash.String(knownStemsSeed, word)%uint64(len(knownStems))]
		known := slot.Load()
		if known == nil || known.word != word {
			stems, isStemmed := appendAnalyzed(nil, func() analysis.TokenStream { return filterEnglish(word) })
			known, ok = &knownStem{strings.Clone(word), stems}, ok && isStemmed
			if isStemmed && len(word) <= maxKnownWord {
				slot.Store(known)
			}
		}
		dst = append(dst, known.stems...)
	})
	return dst, ok
}

// filterEnglish applies the filters of the English analyzer to a word.
func filterEnglish(word string) analysis.TokenStream {
	stream := analysis.TokenStream{{Term: []byte(word)}}
	for _, f := range englishAnalyzer().(*analysis.DefaultAnalyzer).TokenFilters {
		stream = f.Filter(stream)
	}
	return stream
}
