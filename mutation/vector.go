package mutation

import (
	"cmp"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// joinVectors replaces the statements for the numbers of a JSON array by one statement, if their predicate holds one vector. A response
// shows a vector as such an array. It does not modify quads.
func joinVectors(quads []nquad.Quad, s schema.Snapshot) []nquad.Quad {
	beginsVector := func(q nquad.Quad) bool {
		if q.Origin != nquad.FromArray || q.ContinuesArray || !isNumber(q) {
			return false
		}
		def, ok := s.Predicate(s.Resolve(q.Predicate))
		return ok && def.Type == types.Vector && !def.List
	}
	first := slices.IndexFunc(quads, beginsVector)
	if first < 0 {
		return quads
	}
	out := slices.Clone(quads[:first])
	for rest := quads[first:]; len(rest) > 0; {
		q, n := rest[0], 1
		if beginsVector(q) {
			numbers := []string{cmp.Or(q.Digits, q.Value.Text())}
			for ; n < len(rest) && rest[n].ContinuesArray && rest[n].Predicate == q.Predicate && isNumber(rest[n]); n++ {
				numbers = append(numbers, cmp.Or(rest[n].Digits, rest[n].Value.Text()))
			}
			q.Origin, q.Value, q.Digits = nquad.FromObject, types.OfString("["+strings.Join(numbers, ",")+"]"), ""
		}
		out, rest = append(out, q), rest[n:]
	}
	return out
}

func isNumber(q nquad.Quad) bool { return q.Value.Type() == types.Int || q.Value.Type() == types.Float }
