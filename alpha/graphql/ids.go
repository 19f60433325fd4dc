package graphql

import (
	"context"
	"crypto/sha256"
	"slices"

	"dragg/dql"
	"dragg/graph"
	gql "dragg/graphql"
	"dragg/graphql/model"
	"dragg/internal/fault"
	"dragg/query"
)

// idField is a field with @id, and the type among whose nodes its values are unique.
type idField struct {
	*model.Field
	scope *model.Type
}

func (f idField) isSame(other idField) bool {
	return f.Predicate == other.Predicate && f.scope.StoredName == other.scope.StoredName && slices.Equal(f.Langs, other.Langs)
}

// idFields returns the fields with @id of an API, which may be nil.
func idFields(api *gql.API) (list []idField) {
	if api == nil {
		return nil
	}
	for _, t := range api.Model.Types {
		for _, f := range t.XIDs() {
			id := idField{f, t}
			if f.InterfaceXID {
				id.scope = f.Owner
			}
			if !t.IsAbstract() && !slices.ContainsFunc(list, id.isSame) {
				list = append(list, id)
			}
		}
	}
	return list
}

// idsPerQuery is the number of nodes that check reads at once.
const idsPerQuery = 10_000

// check returns an error if two nodes have the same value.
func (f idField) check(ctx context.Context, db database) error {
	txn, err := db.Begin(ctx)
	if err != nil {
		return err
	}
	defer txn.Discard(ctx)
	holders := map[[16]byte]graph.UID{} // by the hash of the value
	for after, more := graph.UID(0), true; more; {
		doc := &dql.Document{Blocks: []*dql.Block{{
			Kind: dql.ResultBlock, Alias: "nodes", Page: dql.Page{First: idsPerQuery, After: after},
			Func:   &dql.Func{Name: "type", Args: []dql.Arg{{Kind: dql.TextArg, Text: f.scope.StoredName}}},
			Fields: []*dql.Field{{Kind: dql.PredicateField, Alias: "id", Attr: dql.Attr{Name: f.Predicate, Langs: f.Langs}}},
		}}}
		err := txn.Query(ctx, doc, func(r *query.Result, _ int, _ func(int) error) error {
			nodes := r.Output.Blocks[0].Root.Targets
			if more = len(nodes) == idsPerQuery; more {
				after = nodes[len(nodes)-1]
			}
			return f.record(holders, r)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// record adds the values of a result to holders. It returns an error if another node has one of them.
func (f idField) record(holders map[[16]byte]graph.UID, r *query.Result) error {
	root := &r.Output.Blocks[0].Root
	for i, uid := range root.Targets {
		row := int(root.Index[i])
		if len(root.Children) == 0 || row+1 >= len(root.Children[0].Offsets) {
			continue
		}
		column := &root.Children[0]
		for _, v := range column.Values[column.Offsets[row]:column.Offsets[row+1]] {
			sum := sha256.Sum256([]byte(v.Text()))
			key := [16]byte(sum[:16])
			if other, ok := holders[key]; ok && other != uid {
				return fault.New(fault.Invalid,
					"%s.%s cannot have @id: the nodes %s and %s both have the value %.80q; change or delete one first",
					f.scope.Name, f.Name, other, uid, v.Text())
			}
			holders[key] = uid
		}
	}
	return nil
}
