package mutation

import (
	"cmp"
	"strings"

	"dragg/graph/types"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// joinVectors replaces the statements for the numbers of a JSON array by one statement, if their predicate holds one vector. A response
// shows a vector as such an array. It does not modify quads.
func joinVectors(quads []nquad.Quad, s schema.Snapshot) []nquad.Quad {
	var out []nquad.Quad
	copied := 0
	for i := range quads {
		q := quads[i]
		if q.Origin != nquad.FromArray || q.ArrayIndex > 0 || !isNumber(q) {
			continue
		}
		if def, ok := s.Predicate(s.Resolve(q.Predicate)); !ok || def.Type != types.Vector || def.List {
			continue
		}
		if text, ok := vectorText(quads[i:]); ok {
			q.Origin, q.Value, q.Digits = nquad.FromObject, types.OfString(text), ""
			out, copied = append(append(out, quads[copied:i]...), q), i+int(q.ArrayLength)
		}
	}
	if out == nil {
		return quads
	}
	return append(out, quads[copied:]...)
}

// vectorText returns the text of the array with which quads begins. ok is false unless all its elements are numbers with the same
// facets. The statements then remain apart, and are refused.
func vectorText(quads []nquad.Quad) (text string, ok bool) {
	first := &quads[0]
	if first.ArrayLength == 0 || len(quads) < int(first.ArrayLength) {
		return "", false
	}
	var numbers []string
	for i, q := range quads[:first.ArrayLength] {
		if int(q.ArrayIndex) != i || q.Subject != first.Subject || q.Predicate != first.Predicate || !isNumber(q) || !q.HasFacetsOf(first) {
			return "", false
		}
		numbers = append(numbers, cmp.Or(q.Digits, q.Value.Text()))
	}
	return "[" + strings.Join(numbers, ",") + "]", true
}

func isNumber(q nquad.Quad) bool { return q.Value.Type() == types.Int || q.Value.Type() == types.Float }
