package tok

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// unstemmed is an ending that no stemmer removes or changes. It protects the letters before it.
const unstemmed = "qxqxq"

// changedEndings contains the letters that stemmers put in the place of an ending, as in "hoping" → "hope" and "lápices" → "lapiz".
const changedEndings = "aefilz"

// Limits for the stems that StemsOfPrefix considers, in characters.
const (
	minStem   = 2
	maxEnding = 12 // longest sequence of endings that a stemmer removes, without its last letter
)

// StemsOfPrefix describes the stems that the words with a prefix can have in a language. Such a stem begins with spelling, which is the
// prefix without the accents that the stemmer removes, or is one of shorter. Other words have these stems too.
func StemsOfPrefix(prefix, lang string) (spelling string, shorter []string) {
	if analyzerFor(lang) == nil {
		return prefix, nil
	}
	spelling = prefix
	if stems := Stems(prefix+unstemmed, lang); len(stems) == 1 && len(stems[0]) > len(unstemmed) {
		if rest, ok := strings.CutSuffix(stems[0], unstemmed); ok {
			spelling = rest
		}
	}
	shorter = appendShorterStems(nil, spelling)
	if spelling != prefix { // a stemmer may keep the accents of a short stem
		shorter = appendShorterStems(shorter, prefix)
	}
	return spelling, distinct(shorter, 0)
}

func appendShorterStems(shorter []string, prefix string) []string {
	letters := []rune(prefix)
	for n := max(minStem, len(letters)-maxEnding, len(letters)/3); n < len(letters); n++ {
		stem := string(letters[:n])
		shorter = append(shorter, stem)
		for _, ending := range changedEndings {
			if ending != letters[n] {
				shorter = append(shorter, stem+string(ending))
			}
		}
	}
	return shorter
}

// HasWordWithPrefix reports whether a word of a text begins with a prefix that SearchTerm.Split has returned.
func HasWordWithPrefix(text, prefix string) bool {
	text = foldWord(text)
	for from := 0; ; from++ {
		i := strings.Index(text[from:], prefix)
		if i < 0 {
			return false
		}
		from += i
		if before, _ := utf8.DecodeLastRuneInString(text[:from]); !unicode.IsLetter(before) && !unicode.IsNumber(before) {
			return true
		}
	}
}
