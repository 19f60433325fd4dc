package tok

import (
	"slices"
	"strings"
	"testing"
)

// mayHavePrefix reports whether a search for a prefix considers the texts with a stem.
func mayHavePrefix(stem, prefix, lang string) bool {
	spelling, shorter := StemsOfPrefix(prefix, lang)
	return strings.HasPrefix(stem, prefix) || strings.HasPrefix(stem, spelling) || slices.Contains(shorter, stem) ||
		slices.Contains(Stems(prefix, lang), stem)
}

// A word must not vanish from the results while a user types it.
func TestEachBeginningFindsItsWord(t *testing.T) {
	for lang, words := range map[string]string{
		"": "configuration university management possibilities generalizations hoping running happiness easily using flies " +
			"nationalizations sensibility relational studies agreed",
		"de": "Häuser Straßen Größe Möglichkeiten schönsten Übungen Bäuerinnen Feuer",
		"fr": "université généralement chevaux développements françaises nationalisation heureusement",
		"es": "universidades configuración rápidamente canciones lápices",
		"it": "università configurazioni velocemente amiche",
		"pt": "configurações universidades rapidamente",
		"nl": "mogelijkheden huizen lichamelijke",
		"ru": "университетами возможностями красивейшая ёлками",
		"xx": "unknown",
	} {
		for word := range strings.FieldsSeq(words) {
			stem, letters := Stems(word, lang)[0], []rune(foldWord(word))
			for n := 1; n <= len(letters); n++ {
				if prefix := string(letters[:n]); !mayHavePrefix(stem, prefix, lang) || !HasWordWithPrefix("x, "+word, prefix) {
					t.Errorf("%s*@%s does not find %s, whose stem is %s", prefix, lang, word, stem)
				}
			}
		}
	}
}

func TestHasWordWithPrefix(t *testing.T) {
	for text, want := range map[string]bool{
		"Häuser": true, "die (HÄUSER)": true, "Ha\u0308user": true, "Rathäuser, Häute": true, "Rathäuser": false, "Haus": false, "": false,
	} {
		if got := HasWordWithPrefix(text, "häu"); got != want {
			t.Errorf("HasWordWithPrefix(%q, häu) = %v, want %v", text, got, want)
		}
	}
}
