package shard

import (
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/schema"
)

// checkSchemaTs returns an error if the edges of a prewrite were checked for duplicates with an older schema or snapshot than the
// definition of one of their tablets. The check may then have missed a directive @unique, or a write from before it.
func (st *State) checkSchemaTs(r *PrewriteRequest) error {
	if r.SchemaTs == 0 {
		return nil
	}
	var last graph.Predicate
	for _, edges := range r.Steps {
		for i := range edges {
			if edges[i].Predicate == last || edges[i].Op != graph.Set {
				continue
			}
			last = edges[i].Predicate
			t := st.tablets[last]
			if t == nil || graph.Timestamp(t.source.Ts) <= r.SchemaTs {
				continue
			}
			name := graph.Predicate{Namespace: last.Namespace, Name: schema.PredicateOf(last.Name)}
			isPartlyApplied := graph.Timestamp(t.source.Ts) > st.Watermark() // the types of the same change may follow
			if t.def.Unique || isPartlyApplied || len(st.Schema().UniqueRulesOf(name)) > 0 {
				return fault.New(fault.Aborted, "the schema of predicate %s has changed since the transaction began. Please retry", name)
			}
		}
	}
	return nil
}
