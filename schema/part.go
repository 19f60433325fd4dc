package schema

import (
	"strconv"
	"strings"

	"dragg/graph"
)

// A predicate can be split into parts, so that several groups store it. Each part contains a range of graph nodes, and is stored like a
// predicate of its own. The first part keeps the name of the predicate. The name of any other one also contains the first uid of its
// range, as in friend@0x4e21. Clients cannot use such names, because @ begins a language there.

// partMark separates the name of a predicate and the first uid of a part.
const partMark = "@"

// PartName returns the name of the part of a predicate that begins with first. predicate may also be the name of another part.
func PartName(predicate string, first graph.UID) string {
	return PredicateOf(predicate) + partMark + first.String()
}

// PredicateOf returns the name of the predicate to which a part belongs. If a predicate is not split, its name is returned
// unchanged.
func PredicateOf(part string) string {
	name, _, _ := strings.Cut(part, partMark)
	return name
}

// FirstUID returns the first uid of a part's range. It is 0 for the first part.
func FirstUID(part string) graph.UID {
	_, first, _ := strings.Cut(part, partMark)
	u, _ := strconv.ParseUint(first, 0, 64) // 0 if the name contains no uid
	return graph.UID(u)
}

// isLaterPart reports whether a name belongs to a part that is not the first one.
func isLaterPart(name string) bool { return strings.Contains(name, partMark) }

// IsDivisible reports whether the predicate can be split. Predicates of the system, predicates with a CRDT and their merge
// predicates cannot.
func (p *Predicate) IsDivisible() bool {
	_, isMerged := MergedPredicate(p.Name.Name)
	return !IsOfSystem(p.Name.Name) && !isMerged && p.CRDT == LastWriterWins
}
