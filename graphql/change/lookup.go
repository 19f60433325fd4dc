package change

import (
	"slices"
	"strconv"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/graphql/model"
	"dragg/query/output"
	"dragg/schema"
)

// stored is a node that exists.
type stored struct {
	uid   graph.UID
	types []string
	// edges contains the targets of the edges that a lookup has read.
	edges map[*model.Field][]graph.UID
	// values contains the values that a lookup has read.
	values map[*model.Field][]types.Value
	// lists contains the fields with a single value whose predicate is a list.
	lists map[*model.Field]bool
	// facets contains the facets of the edges and values that a lookup has read.
	facets map[facetHolder][]graph.Facet
}

// is reports whether the node has the type t.
func (s *stored) is(t *model.Type) bool {
	return slices.ContainsFunc(t.Objects, func(o *model.Type) bool { return slices.Contains(s.types, o.StoredName) })
}

// fieldOf returns the field of the node's own type that corresponds to the field f of t. Both have the same predicate, but types of an
// interface can have different inverses.
func (s *stored) fieldOf(t *model.Type, f *model.Field) *model.Field {
	for _, o := range t.Objects {
		if own := o.Field(f.Name); own != nil && slices.Contains(s.types, o.StoredName) {
			return own
		}
	}
	return f
}

// lookup is a block that finds nodes. Its first column contains the types, the others the fields.
type lookup struct {
	block  *dql.Block
	fields []*model.Field
	found  []*stored
	// byValue contains the found nodes by the values of key, the field with @id; nil without a key.
	key     *model.Field
	byValue map[string][]*stored
	// texts contains the values of key that the block searches for.
	texts map[string]bool
}

// newLookup returns a lookup with the given fields.
func newLookup(block *dql.Block, fields []*model.Field) *lookup {
	l := &lookup{block: block, fields: fields}
	block.Kind = dql.ResultBlock
	block.Fields = []*dql.Field{{Kind: dql.PredicateField, Alias: "0", Attr: dql.Attr{Name: schema.TypePredicate}}}
	for i, f := range fields {
		d := &dql.Field{Kind: dql.PredicateField, Alias: strconv.Itoa(i + 1), Attr: attrOf(f)}
		if f.Target != nil {
			d.Braces, d.Fields = true, []*dql.Field{{Kind: dql.UIDField}}
		}
		if len(facetsOf(f)) > 0 {
			d.Facets = &dql.Facets{All: true}
		}
		block.Fields = append(block.Fields, d)
	}
	return l
}

func attrOf(f *model.Field) dql.Attr {
	return dql.Attr{Name: f.Predicate, Reverse: f.Reverse, Langs: f.Langs}
}

// read converts the block of the result. For a node that another lookup has also found, it uses the existing element of nodes.
func (l *lookup) read(b *output.Block, nodes map[graph.UID]*stored) {
	columns := map[string]*output.Field{}
	for i := range b.Root.Children {
		columns[b.Root.Children[i].Key] = &b.Root.Children[i]
	}
	for i, uid := range b.Root.Targets {
		row := int(b.Root.Index[i])
		n := nodes[uid]
		if n == nil {
			n = &stored{uid: uid, edges: map[*model.Field][]graph.UID{}, values: map[*model.Field][]types.Value{}, lists: map[*model.Field]bool{}}
			nodes[uid] = n
		}
		l.found = append(l.found, n)
		if from, to := rowOf(columns["0"], row); len(n.types) == 0 {
			for j := from; j < to; j++ {
				n.types = append(n.types, columns["0"].Values[j].Str())
			}
		}
		for j, f := range l.fields {
			if f == l.key {
				for k, end := rowOf(columns[strconv.Itoa(j+1)], row); k < end; k++ {
					text := columns[strconv.Itoa(j+1)].Values[k].Text()
					l.byValue[text] = append(l.byValue[text], n)
				}
			}
			c := columns[strconv.Itoa(j+1)]
			from, to := rowOf(c, row)
			if from == to {
				continue
			}
			n.lists[f] = c.List && !f.List
			n.readFacets(f, c, from, to)
			if f.Target != nil {
				n.edges[f] = slices.Clone(c.Targets[from:to])
			} else {
				n.values[f] = slices.Clone(c.Values[from:to])
			}
		}
	}
}

func rowOf(f *output.Field, row int) (from, to int) {
	if f == nil || row+1 >= len(f.Offsets) {
		return 0, 0
	}
	return int(f.Offsets[row]), int(f.Offsets[row+1])
}

// fieldsWhere returns the fields that satisfy a condition, of a type and of all types that it stands for.
func fieldsWhere(t *model.Type, condition func(*model.Field) bool) (list []*model.Field) {
	for _, o := range append([]*model.Type{t}, t.Objects...) {
		for _, f := range o.Fields {
			if condition(f) && !slices.Contains(list, f) {
				list = append(list, f)
			}
		}
	}
	return list
}

// isPartner reports whether a node has at most one edge of the field, and this edge has an inverse. A new edge replaces both.
func isPartner(f *model.Field) bool { return f.Inverse != nil && !f.List }
