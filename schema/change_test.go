package schema

import (
	"fmt"
	"strings"
	"testing"
)

// A predicate with @upsert becomes @unique only with both directives (fact 120), and the error says so.
func TestUpsertBecomesUnique(t *testing.T) {
	define := func(directives string) *Predicate {
		u, err := Parse("email: string @index(exact) " + directives + " .")
		if err != nil {
			t.Fatal(err)
		}
		return u.Predicates[0]
	}
	const advised = "@upsert @unique"
	if err := CheckChange(define("@upsert"), define("@unique"), true); !strings.Contains(fmt.Sprint(err), advised) {
		t.Errorf("got %v, want the advice %s", err, advised)
	}
	if err := CheckChange(define("@upsert"), define(advised), true); err != nil {
		t.Error(err)
	}
}
