package exec

import (
	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
)

// Delete deletes the nodes, relationships and paths that some expressions have in any row.
type Delete struct {
	Targets  []*syntax.Expr
	Detaches bool
}

func (o *Delete) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		var nodes []graph.UID
		var relationships []value.Value
		for _, e := range o.Targets {
			targets, err := f.eval(b, e)
			if err != nil {
				return err
			}
			for _, v := range targets {
				if kinds := value.Entities | value.Paths; !v.IsNull() && !kinds.Has(v.Kind()) {
					return status.Near(e.Pos, function.Mismatch("DELETE", kinds, v))
				}
				store.EachEntity(v, func(v value.Value) {
					if v.Kind() == value.Node {
						nodes = append(nodes, v.UID())
					} else {
						relationships = append(relationships, v)
					}
				})
			}
		}
		if err := f.Graph.DeleteRelationships(relationships); err != nil {
			return err
		}
		if err := f.Graph.DeleteNodes(nodes, o.Detaches); err != nil {
			return err
		}
		b.forgetFields()
		return out.send(b)
	}}, nil
}
