package shard

import (
	"fmt"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/schema"
)

// TestDuplicatesAreFound searches 1,000 values for a duplicate, with memory for all hashes and with memory for ten.
func TestDuplicatesAreFound(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds in one goroutine")
	}
	r := newRig(t, crashable(), "name: string .\nnote: string @lang .")
	var edits []string
	for i := range 1000 {
		edits = append(edits, fmt.Sprintf("%d name n%d", i+1, i))
	}
	r.do(strings.Join(edits, "; "))
	parse := func(text string) *schema.Predicate {
		t.Helper()
		u, err := schema.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		return u.Predicates[0]
	}
	def := parse("name: string @index(exact) @unique .")
	search := func(most int) error {
		s := newUniqueSearch(def, most)
		err := r.s.searchDuplicates(t.Context(), r.s.State().tablets[def.Name], s)
		if many := most < 1000; many != (s.parts > 1) {
			t.Errorf("%d passes with memory for %d hashes", s.parts, most)
		}
		return err
	}
	for _, most := range []int{10, 10_000} {
		if err := search(most); err != nil {
			t.Errorf("search without duplicates: %v", err)
		}
	}
	r.do("0x5000 name n17")
	const want = `predicate name cannot be @unique: nodes 0x12 and 0x5000 both have the value "n17"`
	for _, most := range []int{10, 10_000} {
		if err := search(most); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Error(err)
		}
	}
	if err := r.s.CheckValues(t.Context(), def, 0); fault.ClassOf(err) != fault.Invalid ||
		!strings.HasSuffix(err.Error(), "{ q(func: has(<name>)) @groupby(<name>) { count(uid) } }") {
		t.Error(err)
	}
	if err := newUniqueSearch(&schema.Predicate{Name: graph.Pred("note")}, 1).duplicate(1, 2, "x", "en"); !strings.Contains(err.Error(), "@groupby(<note>@en)") {
		t.Error(err)
	}
}

// If a predicate has an index, a check of the latest changes compares only these with the other values. So it is fast enough for a fence.
func TestOnlyChangedValuesAreCompared(t *testing.T) {
	for name, c := range map[string]struct{ schema, next, old, other string }{
		"exact": {"p: string @index(exact) .", "p: string @index(exact) @unique .", "a", "b"},
		"hash":  {"p: string @index(hash) .", "p: string @index(hash) @unique .", "a", "b"},
		"int":   {"p: int @index(int) .", "p: int @index(int) @unique .", "1", "2"},
		"lang":  {"p: string @lang @index(exact) .", "p: string @lang @index(exact) @unique .", "a", "b"},
		"list":  {"p: [string] @index(exact) .", "p: [string] @index(exact) @unique .", "a", "b"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t, crashable(), c.schema)
			u, err := schema.Parse(c.next)
			if err != nil {
				t.Fatal(err)
			}
			r.do(fmt.Sprintf("1 p %s; 2 p %s", c.old, c.old)) // the first check finds these duplicates
			sinceTs := r.s.Watermark()
			r.do("3 p " + c.other)
			if err := r.s.CheckValues(t.Context(), u.Predicates[0], sinceTs); err != nil {
				t.Error(err)
			}
			r.do("4 p " + c.old)
			if err := r.s.CheckValues(t.Context(), u.Predicates[0], sinceTs); fault.ClassOf(err) != fault.Invalid ||
				!strings.HasPrefix(err.Error(), "predicate p cannot be @unique: nodes 0x1 and 0x4 both have") {
				t.Error(err)
			}
		})
	}
}
