package adapter

import (
	"encoding/json"
	"testing"

	"dragg/internal/storedname"
	"dragg/schema"
)

// A type that gets a further field keeps the directives that a user has added.
func TestTypeTextKeepsUnique(t *testing.T) {
	var s graphSchema
	if err := json.Unmarshal([]byte(`{"types": [{"name": "T", "fields": [{"name": "a"}, {"name": "b"}], "unique": [["a", "b"]]}]}`), &s); err != nil {
		t.Fatal(err)
	}
	if got := s.typeText("T", []string{"c"}); got != "type <T> @unique(<a>, <b>) {\n\t<a>\n\t<b>\n\t<c>\n}\n" {
		t.Errorf("got %q", got)
	}
}

// A predicate that needs reverse edges keeps the directives that a user has added.
func TestRedefinitionKeepsOwns(t *testing.T) {
	var s graphSchema
	if err := json.Unmarshal([]byte(`{"schema": [{"predicate": "p", "type": "uid", "list": true, "owns": true, "count": true}]}`), &s); err != nil {
		t.Fatal(err)
	}
	if edges, text := s.edgeDirectives("p", "[uid]"), s.edgeDirectives("p", "string"); edges != " @count @owns" || text != "" {
		t.Errorf("got %q and %q", edges, text)
	}
}

// A predicate that gets another type keeps the @unique that a user has added, or its definition is one that the graph refuses.
func TestRedefinitionKeepsUnique(t *testing.T) {
	var s graphSchema
	if err := json.Unmarshal([]byte(`{"schema": [{"predicate": "p", "type": "int", "unique": true}, {"predicate": "q"}]}`), &s); err != nil {
		t.Fatal(err)
	}
	for typ, want := range map[string]string{"string": "@index(exact) @unique", "[int]": "@index(int) @unique", "float": "@unique"} {
		if got, other := s.uniqueDirectives("p", typ), s.uniqueDirectives("q", typ); got != want || other != "" {
			t.Errorf("%s: got %q and %q, want %q for p only", typ, got, other, want)
		}
	}
}

func TestStateIsHiddenFromCypher(t *testing.T) {
	defs, err := schema.Parse(new(Mapping).schemaText(&graphSchema{}))
	if err != nil || len(defs.Predicates) == 0 {
		t.Fatalf("got %d predicates, %v", len(defs.Predicates), err)
	}
	for _, p := range defs.Predicates {
		if !storedname.IsAdapterState(p.Name.Name) {
			t.Errorf("storedname.IsAdapterState lacks %s", p.Name.Name)
		}
	}
}
