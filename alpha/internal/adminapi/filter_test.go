package adminapi

import (
	"encoding/json"
	"math/rand/v2"
	"testing"

	"dragg/internal/seed"
)

// Filters combine their conditions as those of /graphql do.
func TestFilter(t *testing.T) {
	for filter, want := range map[string]string{
		`{}`: "abc",
		`{"name": null, "and": [], "or": [{}, null]}`:             "abc",
		`{"name": {"eq": "a"}}`:                                   "a",
		`{"name": {"eq": null}}`:                                  "",
		`{"name": {"in": ["b", "a", null]}}`:                      "ab",
		`{"name": {"in": []}}`:                                    "",
		`{"name": {"eq": "a"}, "or": [{}]}`:                       "a",
		`{"name": {"eq": "a"}, "or": [{"name": {"eq": "c"}}]}`:    "ac",
		`{"or": [{"name": {"eq": "a"}}, {"name": {"eq": "c"}}]}`:  "ac",
		`{"not": {"or": [{"name": {"eq": "a"}}]}}`:                "bc",
		`{"and": [{"name": {"eq": "a"}}, {"name": {"eq": "b"}}]}`: "",
		`{"not": {}}`:                        "error",
		`{"name": {"eq": "a", "in": ["a"]}}`: "error",
		`{"and": [{"or": [{"name": {"eq": "a"}}]}, {"not": null}]}`: "a",
	} {
		var f arguments
		if err := json.Unmarshal([]byte(filter), &f); err != nil {
			t.Fatal(err)
		}
		if got := selected(f); got != want {
			t.Errorf("%s: %q, want %q", filter, got, want)
		}
	}
}

// selected returns those of the names a, b and c that satisfy a filter.
func selected(f arguments) (names string) {
	matches, err := compileFilter(f)
	if err != nil {
		return "error"
	}
	for _, name := range []string{"a", "b", "c"} {
		if matches(name) {
			names += name
		}
	}
	return names
}

// Random filters select the same names as a model with sets.
func TestRandomFilters(t *testing.T) {
	r := seed.Rand(t)
	for range 20_000 {
		f := randomFilter(r, 3)
		want := ""
		set, _, valid := modelFilter(f)
		for i, name := range []string{"a", "b", "c"} {
			if set&(1<<i) != 0 {
				want += name
			}
		}
		if !valid {
			want = "error"
		}
		if got := selected(f); got != want {
			text, err := json.Marshal(f)
			t.Fatalf("%s: %q, want %q (%v)", text, got, want, err)
		}
	}
}

func randomFilter(r *rand.Rand, depth int) map[string]any {
	f := map[string]any{}
	if r.IntN(2) == 0 {
		f["name"] = []any{
			nil,
			map[string]any{},
			map[string]any{"eq": nil},
			map[string]any{"eq": "a"},
			map[string]any{"eq": "b"},
			map[string]any{"in": nil},
			map[string]any{"in": []any{}},
			map[string]any{"in": []any{"b", "c"}},
		}[r.IntN(8)]
	}
	if depth == 0 {
		return f
	}
	for _, key := range []string{"and", "or"} {
		if r.IntN(2) == 0 {
			parts := []any{}
			for range r.IntN(3) {
				parts = append(parts, randomFilter(r, depth-1))
			}
			f[key] = parts
		}
	}
	if r.IntN(4) == 0 {
		f["not"] = randomFilter(r, depth-1)
	}
	return f
}

// modelFilter returns the selected names as a set of bits, and whether the filter has a condition.
func modelFilter(f map[string]any) (set int, hasCondition, valid bool) {
	const all = 0b111
	set, valid = all, true
	narrow := func(other int) { set, hasCondition = set&other, true }
	name, _ := f["name"].(map[string]any)
	if eq, ok := name["eq"]; ok {
		narrow(map[any]int{"a": 0b001, "b": 0b010}[eq])
	}
	if in, ok := name["in"].([]any); ok {
		narrow(map[int]int{0: 0, 2: 0b110}[len(in)])
	}
	parts, _ := f["and"].([]any)
	for _, x := range parts {
		part, has, ok := modelFilter(x.(map[string]any))
		valid = valid && ok
		if has {
			narrow(part)
		}
	}
	if not, ok := f["not"].(map[string]any); ok {
		part, has, ok := modelFilter(not)
		valid = valid && ok && has
		narrow(all &^ part)
	}
	alternatives, _ := f["or"].([]any)
	for _, x := range alternatives {
		part, has, ok := modelFilter(x.(map[string]any))
		valid = valid && ok
		switch {
		case has && hasCondition:
			set |= part
		case has:
			set, hasCondition = part, true
		}
	}
	return set, hasCondition, valid
}
