package store

import (
	"slices"

	"dragg/alpha/internal/cypher/value"
)

// Present is like Resolve, for values whose nodes and relationships the statement may have changed since it has found them. A deleted one
// is an error, except in a result, which is the only use of Nested.
func (g *Graph) Present(detail Detail, columns ...[]value.Value) ([][]value.Value, error) {
	if len(g.changes.relationships)+len(g.changes.deletedNodes) == 0 {
		return g.Resolve(detail, columns...)
	}
	present := make([][]value.Value, len(columns))
	for c, column := range columns {
		if err := g.Meter.Borrow(value.Size * len(column)); err != nil {
			return nil, err
		}
		present[c] = make([]value.Value, len(column))
		for i, v := range column {
			var err error
			if i > 0 && v == column[i-1] {
				present[c][i] = present[c][i-1]
			} else if present[c][i], err = g.present(v, detail); err != nil {
				return nil, err
			}
		}
	}
	return g.Resolve(detail, present...)
}

func (g *Graph) present(v value.Value, detail Detail) (_ value.Value, err error) {
	isResult := detail&Nested != 0
	switch k := v.Kind(); {
	case k == value.Node && !isResult && detail&NodeLabels != 0 && g.changes.deletedNodes[v.UID()]:
		return v, deletedError(v)
	case k == value.Relationship && detail&RelationshipProperties != 0:
		switch properties, ok := g.changes.relationships[idOf(v)]; {
		case !ok:
			return v, nil
		case !properties.IsNull():
			return v.WithProperties(properties), nil
		case isResult:
			return v.WithProperties(emptyMap), nil
		}
		return v, deletedError(v)
	case !isResult || v.Depth() == 0:
		return v, g.ctx.Err()
	}
	parts := slices.Clone(partsOf(v))
	err = g.Meter.Borrow(value.Size * len(parts))
	for i := 0; i < len(parts) && err == nil; i++ {
		parts[i], err = g.present(parts[i], detail)
	}
	switch keys, _ := v.Entries(); v.Kind() {
	case value.Map:
		return value.OfSortedMap(keys, parts), err
	case value.Path:
		return value.OfPath(parts), err
	}
	return value.OfList(parts), err
}

// EachEntity calls visit for each node and relationship in a value.
func EachEntity(v value.Value, visit func(value.Value)) {
	if value.Entities.Has(v.Kind()) {
		visit(v)
	} else if v.Depth() > 0 {
		parts := partsOf(v)
		for i, part := range parts {
			if i == 0 || part != parts[i-1] {
				EachEntity(part, visit)
			}
		}
	}
}
