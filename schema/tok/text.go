package tok

import (
	"crypto/sha256"
	"strings"
	"unicode/utf8"

	"github.com/blevesearch/segment"
	"golang.org/x/text/unicode/norm"

	"dragg/graph/types"
)

func exactTokens(dst []string, v types.Value, _ string) []string { return append(dst, v.Str()) }

// hashTokens appends the SHA-256 hash of the text, which is assumed to be unique (docs/dql-facts.md, fact 86).
func hashTokens(dst []string, v types.Value, _ string) []string {
	sum := sha256.Sum256([]byte(v.Str()))
	return append(dst, string(sum[:]))
}

// termTokens appends the words of the text, normalized and in lower case. Accents are kept.
func termTokens(dst []string, v types.Value, _ string) []string {
	start := len(dst)
	eachWord(v.Str(), func(word string) { dst = append(dst, foldWord(word)) })
	return distinct(dst, start)
}

// Words returns the words of a text in their order and with repetitions, as the tokenizer term has them.
func Words(text string) (words []string) {
	eachWord(text, func(word string) { words = append(words, foldWord(word)) })
	return words
}

// foldWord returns the normalized form of a word. Lower-case ASCII words, which are the most frequent, cause no allocation.
func foldWord(word string) string {
	for i := range len(word) {
		if word[i] >= utf8.RuneSelf {
			return norm.NFKC.String(strings.ToLower(norm.NFKC.String(word)))
		}
	}
	return strings.ToLower(word)
}

// eachWord calls fn for the words of text, as defined by the Unicode rules for word boundaries (UAX #29). It skips blanks and
// punctuation. An ideograph is a separate word. Invalid UTF-8 is treated as U+FFFD.
func eachWord(text string, fn func(word string)) {
	if isPlain(text) {
		for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !isAlphanumeric(byte(r)) }) {
			fn(word)
		}
		return
	}
	words := segment.NewWordSegmenterDirect([]byte(strings.ToValidUTF8(text, "\ufffd")))
	for words.Segment() {
		if words.Type() != segment.None {
			fn(words.Text())
		}
	}
}

// isPlain reports whether the words of text are its sequences of ASCII letters and digits. This check is faster than the Unicode
// rules for word boundaries, which are needed for punctuation within a word, as in "isn't".
func isPlain(text string) bool {
	for i := range len(text) {
		switch c := text[i]; {
		case c >= utf8.RuneSelf || c == '_':
			return false
		case c == '\'' || c == '.' || c == ',' || c == ':' || c == ';':
			if 0 < i && i+1 < len(text) && isAlphanumeric(text[i-1]) && isAlphanumeric(text[i+1]) {
				return false
			}
		}
	}
	return true
}

func isAlphanumeric(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9'
}

// trigramTokens appends all sequences of three characters, without changing their case.
func trigramTokens(dst []string, v types.Value, _ string) []string {
	start := len(dst)
	dst = appendTrigrams(dst, v.Str())
	return distinct(dst, start)
}

// appendTrigrams appends every sequence of three characters of text, in order. Like package regexp, it treats an invalid byte
// as U+FFFD.
func appendTrigrams(dst []string, text string) []string {
	if !utf8.ValidString(text) {
		text = string([]rune(text))
	}
	first, second, seen := 0, 0, 0
	for i := 0; i < len(text); {
		_, size := utf8.DecodeRuneInString(text[i:])
		if seen++; seen >= 3 {
			dst = append(dst, text[first:i+size])
		}
		first, second = second, i
		i += size
	}
	return dst
}
