package model

import (
	"strings"
	"testing"

	"dragg/schema"
)

// A new GraphQL schema keeps @owns and @unique that the query language has added, as long as their fields exist.
func TestUpdateKeepsAddedIntegrity(t *testing.T) {
	added, err := schema.Parse("A.n: int @index(int) .\nA.m: int .\nA.a: uid @owns .\ntype A @unique(A.n) @unique(A.n, A.m) {\nA.n\nA.m\nA.a\n}")
	if err != nil {
		t.Fatal(err)
	}
	m, errs := Parse("type A { n: Int  a: A }")
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	u, err := m.Update(0, schema.Snapshot{}.With(added))
	if got := (schema.Snapshot{}).With(u).Text(); err != nil || !strings.HasPrefix(got, "A.a: uid @owns .\nA.n: int @index(int) .\ntype A @unique(A.n) {") {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestIntegrityErrors(t *testing.T) {
	for text, want := range map[string]string{
		`type A { a: A @dgraph(pred: "p") @owns } type B { a: A @dgraph(pred: "p") }`: "B.a shares the predicate p with A.a",
		`type A { n: Int @owns }`: "only for stored edges",
		`type A { a: A @dgraph(pred: "p")  b: [A] @dgraph(pred: "~p") @owns }`: "only for stored edges",
		`interface I { b: A } type A implements I { b: A @owns }`:              "put the directive there",
		`type A @unique(fields: ["id", "n"]) { id: ID!  n: Int }`:              "lists id, which is not one of its stored fields",
		`type A @unique(fields: ["n"]) { n: [Int] }`:                           "cannot contain lists",
		`type A @unique(fields: ["n", "n"]) { n: Int }`:                        "twice",
		`type A @unique(fields: []) { n: Int }`:                                "at least one field",
	} {
		if _, errs := Parse(text); !strings.Contains(errs.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, errs, want)
		}
	}
}

// The directives that the stored definitions lack are named, and @unique is removed from the text. Everything else stays.
func TestUnenforced(t *testing.T) {
	const lacking = "@unique(fields: [\"n\", # ä)\n\"m\"])"
	const text = `"Größe @unique" type A @unique(fields: ["n"]) ` + lacking + ` { n: Int  m: Int  a: A @owns } type B @unique(fields: "n") { n: Int }`
	defined, err := schema.Parse("A.n: int .\nA.m: int .\nA.a: uid .\ntype A @unique(A.n) {\nA.n\nA.m\nA.a\n}")
	m, errs := Parse(text)
	if err != nil || len(errs) > 0 {
		t.Fatal(err, errs)
	}
	stored := schema.Snapshot{}.With(defined)
	if got := strings.Join(m.Unenforced(stored), "; "); got != "@unique(n, m) of type A; @owns of A.a" {
		t.Errorf("got %s", got)
	}
	if got, names := m.WithoutUnenforcedUnique(stored); got != strings.Replace(text, lacking, "", 1) || len(names) != 1 {
		t.Errorf("got %s without %q", got, names)
	}
}
