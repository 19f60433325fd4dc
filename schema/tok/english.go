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

// english is the analyzer for English. It remembers the stems of recent words, because a few thousand words make up most texts, and the
// stemmer takes most of the time of a full-text index. It needs at most 5 MiB, and is safe for concurrent use.
type english struct {
	*analysis.DefaultAnalyzer
	seed  maphash.Seed
	known [1 << 15]atomic.Pointer[knownStem] // by the hash of the word
}

// maxKnownWord is the maximum size of a word in english.known, in bytes.
const maxKnownWord = 24

// appendStems is like appendAnalyzed. The filters for English treat each word by itself, so a word always has the same stem.
func (e *english) appendStems(dst []string, text string) (stems []string, ok bool) {
	ok = true
	eachWord(text, func(word string) {
		slot := &e.known[maphash.String(e.seed, word)%uint64(len(e.known))]
		known := slot.Load()
		if known == nil || known.word != word {
			stems, isStemmed := appendAnalyzed(nil, func() analysis.TokenStream { return e.filter(word) })
			known, ok = &knownStem{strings.Clone(word), stems}, ok && isStemmed
			if isStemmed && len(word) <= maxKnownWord {
				slot.Store(known)
			}
		}
		dst = append(dst, known.stems...)
	})
	return dst, ok
}

// filter applies the filters of the analyzer to a word.
func (e *english) filter(word string) analysis.TokenStream {
	stream := analysis.TokenStream{{Term: []byte(word)}}
	for _, f := range e.TokenFilters {
		stream = f.Filter(stream)
	}
	return stream
}
