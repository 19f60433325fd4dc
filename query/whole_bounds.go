package query

import (
	"math"
	"strconv"

	"dragg/graph/types"
	"dragg/query/plan"
)

// comparesInts reports whether a function compares counts, or the values of a predicate of type int.
func (r *execution) comparesInts(fn *plan.Function) bool {
	switch fn.Name {
	case "eq", "lt", "le", "gt", "ge", "between":
		def, _ := r.plan.Schema.Predicate(fn.Pred)
		return fn.Count || def != nil && def.Type == types.Int
	}
	return false
}

// wholeBounds replaces the floats among the arguments of a comparison by ints that select the same ints: gt 3.75 becomes gt 3, and ge 3.75
// becomes ge 4. No int equals a fraction, so eq loses such arguments. Other texts stay, and the tablet reports them.
func wholeBounds(function string, args []string) []string {
	out := args[:0]
	for i, text := range args {
		if _, err := strconv.ParseInt(text, 10, 64); err == nil {
			out = append(out, text)
			continue
		}
		f, err := strconv.ParseFloat(text, 64)
		switch {
		case err != nil || math.IsNaN(f) || math.Abs(f) > 1<<53: // larger floats lack digits
		case function == "eq" && f != math.Trunc(f):
			continue
		case function == "ge" || function == "lt" || function == "between" && i == 0:
			text = strconv.FormatInt(int64(math.Ceil(f)), 10)
		default:
			text = strconv.FormatInt(int64(math.Floor(f)), 10)
		}
		out = append(out, text)
	}
	return out
}
