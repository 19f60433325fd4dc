package storedname

import (
	"fmt"
	"testing"

	"dragg/schema"
)

func TestStoredNamesNeverChange(t *testing.T) {
	for name, want := range map[string]string{
		"name": "name", "Person.name": "Person.name", "größe": "größe", "100%": "100%", "a%41": "a%41",
		"first name": "first%20name", "uid": "%75id", "dgraph.type": "%64graph.type", "e@mail": "e%40mail", "5 %": "5%20%25",
		"first%20name": "first%2520name", "x%edge": "x%25edge",
	} {
		if got := Of(name); got != want {
			t.Errorf("Of(%q) = %q, want %q", name, got, want)
		}
	}
}

func FuzzEachNameHasOneValidStoredName(f *testing.F) {
	for _, name := range []string{"a", "a b", "a%20b", "a%2520b", "uid", "%75id", "DGRAPH.x", "x%value", "x%25value", "\xff", "%", "\u2028"} {
		f.Add(name)
	}
	f.Fuzz(func(t *testing.T, name string) {
		if name == "" || len(name) > 1000 {
			return
		}
		stored := Of(name)
		if err := schema.CheckPredicateName(stored); err != nil || schema.IsReserved(stored) {
			t.Errorf("%q is stored as %q: %v", name, stored, err)
		}
		for _, suffix := range []string{"", ValueSuffix, EdgeSuffix} {
			if got := Name(stored + suffix); got != name {
				t.Errorf("%q is stored as %q, and read as %q", name, stored+suffix, got)
			}
		}
		if got := FacetName(OfFacet(name)); got != name {
			t.Errorf("the facet %q is read as %q", name, got)
		}
	})
}

// An operator can write a name in either form.
func TestNamesOfOperators(t *testing.T) {
	for name, want := range map[string]string{
		"name":    "name [name]",
		"a b":     "a%20b [a b a%20b]; Cypher stores this name as a%20b",
		"a%20b":   "a%20b [a%20b a b]",
		"a%2520b": "a%2520b [a%2520b]",
		"uid":     "%75id [uid %75id]; Cypher stores this name as %75id",
		"x%edge":  "x%edge [x%edge x%25edge]",
	} {
		if got := fmt.Sprintf("%s %s%s", Resolve(name), Spellings(name), Hint(name)); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestNameWithEscapeAndSuffix(t *testing.T) {
	const given, stored = "first name%value", "first%20name%value"
	if got := Resolve(given); got != stored || !Covers([]string{given}, stored) || Covers([]string{given}, "first%20name") {
		t.Errorf("%s is resolved to %s, or covers other predicates", given, got)
	}
}
