package schema_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"dragg/schema"
)

func mustParseTypes(t *testing.T, text string) schema.Update {
	t.Helper()
	u, err := schema.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

// The directives @named return unchanged from the stored form, whose bytes are fixed, from schema text and from JSON.
func TestNamedSurvivesEachForm(t *testing.T) {
	const text = "type T @unique(a) @named(u: unique(a)) @named(<v%20w>: vector(b), d: \"3\", s: \"x\") {\n\ta\n}"
	typ := mustParseTypes(t, text).Types[0]
	const stored = "\x01\x01T\x01\x01a\x01\x01a\x00\x02\x01u\x06unique\x01\x01a\x00\x05v%20w\x06vector\x01\x01b\x02\x01d\x013\x01s\x01x"
	if got := string(typ.AppendBinary(nil)); got != stored {
		t.Errorf("stored as %q", got)
	}
	if decoded, err := schema.DecodeType([]byte(stored)); err != nil || !decoded.Equal(typ) || string(decoded.AppendText(nil)) != text {
		t.Errorf("decoded as %+v, %v", decoded, err)
	}
	for n := strings.IndexByte(stored, 0) + 1; n < len(stored); n++ {
		if _, err := schema.DecodeType([]byte(stored[:n])); err == nil {
			t.Errorf("the first %d bytes are accepted", n)
		}
	}
	named, _ := json.Marshal(typ.Named)
	answer, err := schema.ParseJSON(fmt.Appendf(nil, `{"types":[{"name":"T","fields":[{"name":"a"}],"unique":[["a"]],"named":%s}]}`, named))
	if err != nil || !mustParseTypes(t, answer.Text()).Types[0].Equal(typ) {
		t.Errorf("JSON gives %s, %v", answer.Text(), err)
	}
}

func TestNamedRefusesWrongText(t *testing.T) {
	for text, want := range map[string]string{
		"type T @named(u: unique(a)) { a }":                   "DROP CONSTRAINT",
		"type T @named(u: btree(a)) { a }":                    "the kinds are",
		"type T @named(u: range()) { a }":                     "expected a name",
		"type T @named(u: range(a), x: y) { a }":              "quoted text",
		"type T @named(u: range(a)) @named(u: text(a)) { a }": "twice",
	} {
		if _, err := schema.Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", text, err, want)
		}
	}
}

func TestNewDefinitionKeepsNamed(t *testing.T) {
	s := schema.Snapshot{}.With(mustParseTypes(t, "type T @unique(a) @unique(b) @named(u: unique(a)) @named(r: range(b)) {\na\nb\n}"))
	got := s.KeepingNamed(mustParseTypes(t, "type T @named(r: range(c)) { c }")).Types[0].AppendText(nil)
	if want := "type T @unique(a) @named(r: range(c)) @named(u: unique(a)) {\n\tc\n\ta\n}"; string(got) != want {
		t.Errorf("got %s", got)
	}
}
