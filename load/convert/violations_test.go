package convert_test

import (
	"bytes"
	"context"
	"slices"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/load/convert"
)

// Duplicates are listed for each language and each value of a list. The test plants them by reporting a stricter schema than the database
// has.
func TestViolations(t *testing.T) {
	stored := load(t, "name: string @index(hash) @lang .\ncodes: [int] @index(int) .\ntype T {\ncodes\n}", &api.Mutation{SetNquads: []byte(`
		<0x1> <name> "a"@de .
		<0x2> <name> "a"@en .
		<0x2> <name> "a" .
		<0x3> <name> "a"@de .
		<0x1> <codes> "1" .
		<0x1> <codes> "2" .
		<0x2> <codes> "2" .
		<0x3> <codes> "3" .`)})
	source := func(ctx context.Context, text string, maxBytes int) ([]byte, error) {
		raw, err := stored(ctx, text, maxBytes)
		for _, name := range []string{`"predicate":"name",`, `"predicate":"codes",`} {
			raw = bytes.Replace(raw, []byte(name), []byte(name+`"unique":true,`), 1)
		}
		return bytes.Replace(raw, []byte(`"name":"T"`), []byte(`"name":"T","unique":[["codes"]]`), 1), err
	}
	var got []string
	_, err := convert.Violations(t.Context(), source, func(text string) { got = append(got, text) })
	want := []string{
		"@unique of predicate codes: nodes 0x1 and 0x2 have the value 2",
		`@unique of predicate name@de: nodes 0x1 and 0x3 have the value "a"`,
		"@unique(codes) of type T needs a single text, number, time, bool or uid without @crdt in codes: change the predicate or the directive",
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v", got, err)
	}
}
