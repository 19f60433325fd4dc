package mutation

import (
	"fmt"
	"math/big"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// maxWarnings is the maximum number of warnings of a request.
const maxWarnings = 10

// warn adds a warning. It must contain no value, because the user may be unable to read the source of a variable.
func (e *expansion) warn(format string, args ...any) {
	if len(e.warnings) == maxWarnings {
		return
	}
	if w := fmt.Sprintf(format, args...); !slices.Contains(e.warnings, w) {
		e.warnings = append(e.warnings, w)
	}
}

// convert is like the function convert, and adds a warning if the value changes its meaning. digits is the text from which a float was
// parsed, or "".
func (e *expansion) convert(v types.Value, digits string, def *schema.Predicate, deletes bool) (types.Value, error) {
	out, err := convert(v, def, deletes)
	if err == nil && v.Type() != out.Type() && !v.Type().Textual() && (!types.IsLossless(v, out) || lacksDigits(out, digits)) {
		e.warn("predicate %s has the type %s, which cuts or rounds a value of type %s: round the value first, or change the type",
			def.Name.Name, def.Type, v.Type())
	}
	return out, err
}

// lacksDigits reports whether an int or a text is another number than digits, because it was converted from a float of 64 bits.
func lacksDigits(v types.Value, digits string) bool {
	if digits == "" || v.Type() != types.Int && !v.Type().Textual() {
		return false
	}
	given, _, err := big.ParseFloat(digits, 10, types.BigFloatBits, big.ToNearestEven)
	if err != nil {
		return false
	}
	stored, _, err := big.ParseFloat(v.Text(), 10, types.BigFloatBits, big.ToNearestEven)
	return err == nil && given.Cmp(stored) != 0
}

// warnIfSeveral adds a warning if a statement, or its JSON array, sets several objects of a predicate that holds only one.
func (e *expansion) warnIfSeveral(q *nquad.Quad, def *schema.Predicate, isSeveral bool) {
	if !def.List && (isSeveral || q.ArrayIndex > 0) {
		e.warn("predicate %s is no list, and keeps only the last of several objects: give it one, or change its type to [%s]",
			def.Name.Name, def.Type)
	}
}

// repeatsSubject reports whether several edges have the same subject.
func repeatsSubject(edges []graph.Edge) bool {
	subjects := make([]graph.UID, len(edges))
	for i := range edges {
		subjects[i] = edges[i].Subject
	}
	return len(distinct(subjects)) < len(edges)
}
