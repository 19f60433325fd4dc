package cyphertext

import (
	"strings"
	"testing"
)

func TestOnlyBareSemicolonsEndStatements(t *testing.T) {
	for script, want := range map[string]string{
		"a; b":                        "a|b|open",
		"\uFEFF;; a ;\r\n// b; it's":  "a |",
		"a ';\\';' \";\" `;\\`; b;":   "a ';\\';' \";\" `;\\`|b|",
		"/* ; */ a // ;\rb /*/;*/; c": "a // ;\rb /*/;*/|c|open",
		"a 'http://b'; c ';":          "a 'http://b'|c ';|open",
		"a; /* b;":                    "a|/* b;|open",
	} {
		statements, isEnded := Split(script)
		got := ""
		for _, s := range statements {
			got += script[s.Offset:][:len(s.Text)] + "|"
		}
		if !isEnded {
			got += "open"
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", script, got, want)
		}
	}
}

func TestTypedParametersAreJSONOrText(t *testing.T) {
	for text, want := range map[string]string{
		"1.0": "1.0", "Ada L": `"Ada L"`, "007": `"007"`, `'it\'s'`: `"it's"`, `"1"`: `"1"`, "": `""`, `[1, "a"]`: `[1, "a"]`, "['a']": "", "{a: 1}": "",
	} {
		if got, err := ParameterJSON(text); got != want || (err != nil) != (want == "") {
			t.Errorf("%s: got %s, %v", text, got, err)
		}
	}
}

func TestCompletionFitsThePlace(t *testing.T) {
	n := &Names{
		Labels: []string{"Film"}, Types: []string{"director.film"}, Properties: []string{"name", "name@en"},
		Functions: []string{"toUpper", "date.truncate"}, Procedures: []string{"db.labels"},
	}
	for before, want := range map[string]string{
		"mat": "|MATCH", "MATCH (f:": "MATCH (f:|Film", "()<-[r:d": "()<-[r:|`director.film`", "WHERE f.n": "WHERE f.|`name@en` name",
		"f.`name@": "f.|`name@en`", "(f {name@": "(f {name@|", "(f {a: 1, name": "(f {a: 1, |`name@en` name", "(f {a: tou": "(f {a: |toUpper(",
		"call db.l": "call |db.labels(", "RETURN date.t": "RETURN |date.truncate(", "RETURN 'ma": "RETURN 'ma|", "  ": "  |",
	} {
		if kept, words := n.Complete(before); kept+"|"+strings.Join(words, " ") != want {
			t.Errorf("%q: got %q, %q", before, kept, words)
		}
	}
}
