package query

import (
	"dragg/graph"
	"dragg/query/plan"
)

// stageCandidates is the minimum number of candidates for which the cheap and the expensive operands of an "and" are evaluated in
// separate rounds. For fewer candidates, the additional round costs more than it saves.
const stageCandidates = 128

// filterStages filters candidates. It evaluates the cheap operands first, so that the expensive ones have fewer candidates.
func (l *level) filterStages(r *execution, f *plan.Filter, cands []graph.UID, continuation func(passed []graph.UID) error) error {
	cheap, dear := f.SplitByCost()
	if len(cands) < stageCandidates || cheap == nil || dear == nil {
		return l.filterUIDs(r, f, cands, continuation)
	}
	return l.filterUIDs(r, cheap, cands, func(passed []graph.UID) error {
		if len(passed) == 0 {
			return continuation(nil)
		}
		return l.filterUIDs(r, dear, passed, continuation)
	})
}
