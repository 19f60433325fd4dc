package storedname

import "strings"

// IsAdapterState reports whether adapters keep their state in a predicate. Cypher does not see these predicates, so that a statement such
// as MATCH (n) WHERE NOT (n)--() DELETE n spares the state. The prefix alone does not suffice, because a table may be called adapter.
func IsAdapterState(predicate string) bool {
	field, ok := strings.CutPrefix(predicate, "adapter.")
	switch field {
	case "name", "position", "time", "written", "error", "stopped", "own_rows", "echoed", "partial", "doubts", "tables",
		"refusal_of", "refusal", "request_of", "request", "response":
		return ok
	}
	return false
}
