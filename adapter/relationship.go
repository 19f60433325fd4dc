package adapter

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/grpc/metadata"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema"
)

// The graph can know more about a link than the database: facets without a column, and further relationships of Cypher (decision 29).
// A mutation replaces all facets of an edge, so the adapter reads the relationship before it writes it, in the same transaction.

// pair identifies an edge.
type pair struct {
	predicate string
	from, to  graph.UID
}

func (p pair) compare(q pair) int {
	return cmp.Or(strings.Compare(p.predicate, q.predicate), cmp.Compare(p.from, q.from), cmp.Compare(p.to, q.to))
}

// relationship is the relationship of a pair that a row describes. That is the edge itself. If the edge is a stand-in, it is the further
// relationship with the lowest uid.
type relationship struct {
	further graph.UID // 0 for the edge itself
	facets  []graph.Facet
}

// columns returns the values that the relationship has for the columns of a join table.
func (rel relationship) columns(t *TableMapping) map[string]Value {
	return t.facetColumns(func(_ int, key string) (string, bool) {
		if i := slices.IndexFunc(rel.facets, func(f graph.Facet) bool { return f.Key == key }); i >= 0 {
			return rel.facets[i].Value.Text(), true
		}
		return "", false
	})
}

// facetColumns returns the columns of a join table. facet returns the text for the index of a column and the key of its facet.
func (t *TableMapping) facetColumns(facet func(column int, key string) (text string, ok bool)) map[string]Value {
	out := map[string]Value{}
	for i, c := range t.table.Columns {
		if key := t.Facets[c.Name]; key != "" {
			text, ok := facet(i, key)
			if c.Type == "datetime" { // databases do not understand the [Europe/Oslo] after it
				text, _, _ = strings.Cut(text, "[")
			}
			out[c.Name] = Value{Text: text, Null: !ok}
		}
	}
	return out
}

// pairsPerQuery limits the text of a query, because readBlocks does not divide the filter with the ends.
const pairsPerQuery = 1000

// relationships returns the relationships of some pairs. It omits the pairs that have none.
func (r *reader) relationships(ctx context.Context, pairs []pair) (map[pair]relationship, error) {
	ctx = metadata.AppendToOutgoingContext(ctx, "float-facets", "true") // the response then shows the types of facets
	pairs = slices.SortedFunc(slices.Values(pairs), pair.compare)
	out := map[pair]relationship{}
	for some := range slices.Chunk(slices.Compact(pairs), pairsPerQuery) {
		standIns, err := r.readFirst(ctx, some, out)
		if err == nil {
			err = r.readFurther(ctx, standIns, out)
		}
		if err != nil {
			return nil, err
		}
	}
	return out, nil
}

// readFirst adds the edges of some ascending pairs to out. It returns the stand-ins instead of adding them, in ascending order.
func (r *reader) readFirst(ctx context.Context, pairs []pair, out map[pair]relationship) (standIns []pair, _ error) {
	groups := groupByStart(pairs)
	blocks := make([]block, len(groups))
	for i, group := range groups {
		ends := make([]string, len(group))
		for k, p := range group {
			ends[k] = p.to.String()
		}
		body := fmt.Sprintf("uid e: <%s> @filter(uid(%s)) @facets { uid }", group[0].predicate, strings.Join(ends, ","))
		blocks[i] = byUID([]graph.UID{group[0].from}, body)
	}
	err := r.readEdges(ctx, blocks, func(i int, from, to graph.UID, facets []graph.Facet) {
		p := pair{groups[i][0].predicate, from, to}
		if schema.IsStandIn(facets) {
			standIns = append(standIns, p)
		} else {
			out[p] = relationship{facets: facets}
		}
	})
	slices.SortFunc(standIns, pair.compare)
	return standIns, err
}

// readFurther adds the further relationship with the lowest uid to out, for each of some ascending pairs.
func (r *reader) readFurther(ctx context.Context, pairs []pair, out map[pair]relationship) error {
	groups := groupByStart(pairs)
	blocks := make([]block, len(groups))
	for i, group := range groups {
		ends := make([]int64, len(group)) // as in schema.UIDFacet
		for k, p := range group {
			ends[k] = int64(p.to)
		}
		blocks[i] = byUID([]graph.UID{group[0].from}, fmt.Sprintf("uid e: <%s> @facets(ge(<%s>, %d) AND le(<%[2]s>, %[4]d)) @facets { uid }",
			schema.FromName(group[0].predicate), schema.EndFacet, slices.Min(ends), slices.Max(ends)))
	}
	return r.readEdges(ctx, blocks, func(i int, from, further graph.UID, facets []graph.Facet) {
		p := pair{groups[i][0].predicate, from, schema.UIDInFacets(facets, schema.EndFacet)}
		if other, ok := out[p]; containsPair(pairs, p) && (!ok || further < other.further) {
			out[p] = relationship{further, facets}
		}
	})
}

// groupByStart divides ascending pairs by their predicate and start. A block for several starts would return their edges to all ends.
func groupByStart(pairs []pair) (groups [][]pair) {
	for i, p := range pairs {
		if i == 0 || p.predicate != pairs[i-1].predicate || p.from != pairs[i-1].from {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], p)
	}
	return groups
}

func containsPair(ascending []pair, p pair) bool {
	_, ok := slices.BinarySearchFunc(ascending, p, pair.compare)
	return ok
}

// readEdges calls visit for the edges that some blocks select as the field e. Its first argument is the index of the block.
func (r *reader) readEdges(ctx context.Context, blocks []block, visit func(i int, from, to graph.UID, facets []graph.Facet)) error {
	found, err := readBlocks[struct {
		UID string
		E   targetList
	}](ctx, r, blocks)
	for i, starts := range found {
		for _, start := range starts {
			for _, end := range start.E {
				facets, err := end.facets()
				if err != nil {
					return fmt.Errorf("an edge of node %s: %w", start.UID, err)
				}
				visit(i, parseUID(start.UID), end.ref().uid, facets)
			}
		}
	}
	return err
}

// targetList contains the targets of a predicate in the result of a query.
type targetList []fields

// UnmarshalJSON accepts the array of a predicate with the type [uid], and the object of a predicate with the type uid.
func (l *targetList) UnmarshalJSON(raw []byte) error {
	if raw[0] == '{' {
		*l = targetList{nil}
		return json.Unmarshal(raw, &(*l)[0])
	}
	return json.Unmarshal(raw, (*[]fields)(l))
}

// facets returns the facets of the edge that leads to f, in no order.
func (f fields) facets() (out []graph.Facet, _ error) {
	for name, raw := range f {
		if _, key, ok := strings.Cut(name, "|"); ok {
			v, err := types.ParseFacetJSON(raw)
			if err != nil {
				return nil, fmt.Errorf("facet %s: %w", key, err)
			}
			out = append(out, graph.Facet{Key: key, Value: v})
		}
	}
	return out, nil
}
