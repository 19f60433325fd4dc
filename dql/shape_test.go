package dql

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestShape(t *testing.T) {
	for text, want := range map[string]string{
		"{q(func:eq(name@en,\"Ann\"),first:3){ # of Ann\n name ~friend{uid}}}": "{ q(func: eq(name@en, ?), first: ?) { name ~friend { uid } } }",

		`{ q(func: uid(0x1, 0x2, <0x3>), orderasc: age) { uid } }`:       `{ q(func: uid(?), orderasc: age) { uid } }`,
		`{ q(func: eq(name, [Ann, "Bo"])) @filter(regexp(a, /x/i)) {a}}`: `{ q(func: eq(name, [?])) @filter(regexp(a, ?)) { a } }`,
		`{ q(func: eq(name, Ann)) { checkpwd(password, secret) } }`:      `{ q(func: eq(name, ?)) { checkpwd(password, ?) } }`,
		`{ q(func: eq(first, Ann)) @filter(eq(a, <Bo>)) { a } }`:         `{ q(func: eq(first, ?)) @filter(eq(a, ?)) { a } }`,
		`{ q(func: type(Film)) @filter(gt(a, val(b))) { a } }`:           `{ q(func: type(Film)) @filter(gt(a, val(b))) { a } }`,
		`query q($a: string = Ann, $b: int = 1) { q(func: uid(x, y)) }`:  `query q($a: string = ?, $b: int = ?) { q(func: uid(x, y)) }`,
		`{ q(func: uid(1)) { m: math(max(a, b) * 2) f @facets(a, b) } }`: `{ q(func: uid(?)) { m: math(max(a, b) * ?) f@facets(a, b) } }`,
		`{ q(func: eq(name, "Ann)) }`:                                    ``,
	} {
		if got := Shape(text); got != want {
			t.Errorf("%s\ngot  %s\nwant %s", text, got, want)
		}
	}
}

// A shape is short, and does not depend on a quoted value.
func FuzzShape(f *testing.F) {
	f.Add(`{ q(func: eq(a, [1, 2])) { ` + strings.Repeat("<é> ", 1000) + "} }")
	f.Add(`]) , = (`)
	f.Fuzz(func(t *testing.T, text string) {
		if got := Shape(text); len(got) > maxShapeBytes+len("…") {
			t.Errorf("the shape has %d bytes", len(got))
		}
		if got := Shape("{ q(func: eq(a, " + quote(text) + ")) }"); utf8.ValidString(text) && got != "{ q(func: eq(a, ?)) }" {
			t.Errorf("got %s", got)
		}
	})
}
