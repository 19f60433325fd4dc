package shard

import (
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/schema"
)

// checkSchemaTs returns an error if the edges of a prewrite were checked for duplicates with an older schema or snapshot than the
// definition of one of their tablets. The check may then have missed a directive @unique, or a write from before it. Likewise, the deletion
// of a graph node may have missed @owns, and any change may lack the state of a new @crdt.
func (st *State) checkSchemaTs(r *PrewriteRequest) error {
	if r.SchemaTs == 0 {
		return nil
	}
	var last *graph.Edge
	for _, edges := range r.Steps {
		for i := range edges {
			e := &edges[i]
			if last != nil && e.Predicate == last.Predicate && e.Op == last.Op {
				continue
			}
			last = e
			t := st.tablets[e.Predicate]
			if t == nil || graph.Timestamp(t.source.Ts) <= r.SchemaTs {
				continue
			}
			name := graph.Predicate{Namespace: e.Predicate.Namespace, Name: schema.PredicateOf(e.Predicate.Name)}
			isPartlyApplied := graph.Timestamp(t.source.Ts) > st.Watermark() // the other definitions of the same change may follow
			missesUnique := e.Op == graph.Set && (t.def.Unique || isPartlyApplied || len(st.Schema().UniqueRulesOf(name)) > 0)
			missesOwns := e.Op == graph.DeleteAll && name.Name == schema.TypePredicate && (isPartlyApplied || st.Schema().HasOwners())
			if missesUnique || missesOwns || t.def.CRDT != schema.LastWriterWins {
				return fault.New(fault.Aborted, "the schema of predicate %s has changed since the transaction began. Please retry", name)
			}
		}
	}
	return nil
}
