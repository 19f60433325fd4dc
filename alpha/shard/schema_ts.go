package shard

import (
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/schema"
)

// checkSchemaTs returns an error if the edges of a prewrite were checked for duplicates with an older schema or snapshot than the
// definition of one of their tablets. The check may then have missed a directive @unique, or a write from before it. Likewise, the deletion
// of a graph node may have missed @owns, and any change may lack the state of a new @crdt. A value may also have been converted for an
// older definition, after the schema change had checked the stored values.
func (st *State) checkSchemaTs(r *PrewriteRequest) error {
	if r.SchemaTs == 0 {
		return nil
	}
	var last *graph.Edge
	var changed *schema.Predicate // definition of the predicate of last if the writer did not know it, otherwise nil
	for _, edges := range r.Steps {
		for i := range edges {
			e := &edges[i]
			if last != nil && e.Predicate == last.Predicate && e.Op == last.Op {
				if changed != nil && !fits(e, changed) {
					return schemaChanged(e.Predicate)
				}
				continue
			}
			last, changed = e, nil
			t := st.tablets[e.Predicate]
			if t == nil || graph.Timestamp(t.source.Ts) <= r.SchemaTs {
				continue
			}
			changed = t.def
			name := graph.Predicate{Namespace: e.Predicate.Namespace, Name: schema.PredicateOf(e.Predicate.Name)}
			isPartlyApplied := graph.Timestamp(t.source.Ts) > st.Watermark() // the other definitions of the same change may follow
			missesUnique := e.Op == graph.Set && (t.def.Unique || isPartlyApplied || len(st.Schema().UniqueRulesOf(name)) > 0)
			missesOwns := e.Op == graph.DeleteAll && name.Name == schema.TypePredicate && (isPartlyApplied || st.Schema().HasOwners())
			if missesUnique || missesOwns || t.def.CRDT != schema.LastWriterWins || !fits(e, t.def) {
				return schemaChanged(e.Predicate)
			}
		}
	}
	return nil
}

func schemaChanged(p graph.Predicate) error {
	p.Name = schema.PredicateOf(p.Name)
	return fault.New(fault.Aborted, "the schema of predicate %s has changed since the transaction began. Please retry", p)
}

// fits reports whether queries can read the value that an edge sets, without loss, under a definition. Values of other sites and of backups
// cannot be refused.
func fits(e *graph.Edge, def *schema.Predicate) bool {
	switch {
	case e.Op != graph.Set || e.Object != 0 || e.Accepted || e.Stamp != (graph.Stamp{}):
		return true
	case e.Lang != "" && !def.Lang:
		return false
	case e.Value.Type() == def.Type:
		return true
	case def.Type == types.Password || e.Value.Type() == types.Password:
		return false
	}
	converted, err := types.Convert(e.Value, def.Type)
	return err == nil && types.IsLossless(e.Value, converted)
}
