package mutation

import (
	"dragg/graph/types"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// joinLists replaces the statements of each JSON array for a predicate of the type any by one statement with a list. It does not modify
// quads. An array that is no such list remains apart, and checkKind refuses it.
func joinLists(quads []nquad.Quad, s schema.Snapshot) []nquad.Quad {
	var out []nquad.Quad
	copied := 0
	for i := range quads {
		if quads[i].Origin != nquad.FromArray || quads[i].ArrayIndex > 0 {
			continue
		}
		if def, ok := s.Predicate(s.Resolve(quads[i].Predicate)); !ok || def.Type != types.Any {
			continue
		}
		if list, n := nquad.JoinList(len(quads)-i, func(k int) *nquad.Quad { return &quads[i+k] }); n > 0 {
			q := quads[i]
			q.Origin, q.Value, q.Digits = nquad.FromObject, list, ""
			out, copied = append(append(out, quads[copied:i]...), q), i+n
		}
	}
	if out == nil {
		return quads
	}
	return append(out, quads[copied:]...)
}
