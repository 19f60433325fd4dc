package lucene

import (
	"math"
	"strings"
	"testing"
)

// No query makes the parser or the comparison fail, and a score is finite and within its bound.
func FuzzParse(f *testing.F) {
	for _, text := range []string{`a AND (b OR -c) NOT d`, `t:"a b"~2^3 /a.*/ [a TO b}`, `a\:b* ?c~1 *:*`, `a - b \`, `((a)`, `+a^ "`} {
		f.Add(text, "a b c a:b")
	}
	f.Fuzz(func(t *testing.T, query, text string) {
		q, err := Parse(query, Analyzer{Split: strings.Fields, Words: strings.Fields})
		if err != nil {
			return
		}
		frequency := func(leaf *Query) float64 { return leaf.Frequency(strings.Fields(text)) }
		if score := q.Score(frequency); !(score >= 0 && score <= q.Bound(frequency)) || math.IsInf(score, 0) {
			t.Errorf("the score is %v, and its bound %v", score, q.Bound(frequency))
		}
	})
}
