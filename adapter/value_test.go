package adapter

import (
	"slices"
	"strings"
	"testing"

	"dragg/graph/types"
)

func TestCheck(t *testing.T) {
	for typ, texts := range map[string][2][]string{ // those that the graph stores, and others
		"string":   {{"", "NaN", "ü\x00"}, {"\xfc"}},
		"int":      {{"-9223372036854775808"}, {"9223372036854775808", "1.5", ""}},
		"float":    {{"1e308", "-0"}, {"NaN", "Infinity", "-inf", "1e999"}},
		"bigfloat": {{"-1.50", "1e400", "1" + strings.Repeat("0", 80), "0." + strings.Repeat("7", 59)}, {"NaN", ".", "-", "0." + strings.Repeat("7", 60)}},
		"datetime": {{"0001-01-01", "2020-06-01T12:00:00+02:00"}, {"infinity", "10000-01-01", "0044-03-15 BC"}},
	} {
		for i, list := range texts {
			for _, text := range list {
				if err := (Column{Type: typ}).Check(text); (err == nil) != (i == 0) {
					t.Errorf("%s %q: %v", typ, text, err)
				}
			}
		}
	}
}

// The graph accepts each number that passes Check.
func FuzzCheckNumber(f *testing.F) {
	for _, text := range []string{"-1.50", "1.", ".5", "1..", "1e5", "--1"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if _, err := types.Parse(text, types.BigFloat); err != nil && (Column{Type: "bigfloat"}).Check(text) == nil {
			t.Error(err)
		}
	})
}

// The text of a combined key keeps its values apart.
func FuzzKeyText(f *testing.F) {
	f.Add(`x,y\`, `,z`)
	f.Add("", "")
	f.Fuzz(func(t *testing.T, a, b string) {
		if got := keyValues(keyText([]string{a, b}), 2); !slices.Equal(got, []string{a, b}) {
			t.Errorf("got %q", got)
		}
	})
}
