package graphql

import (
	"context"
	"fmt"
	"slices"

	"dragg/dql"
	"dragg/graph"
	gql "dragg/graphql"
	"dragg/graphql/compile"
	"dragg/graphql/model"
	"dragg/internal/fault"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/query"
	"dragg/schema"
)

const (
	// sourcesPerPage is the number of nodes whose inverse edges one transaction adds.
	sourcesPerPage = 1_000
	// edgesPerWrite is the maximum number of edges in one request of such a transaction.
	edgesPerWrite = 10_000
	// maxFillAttempts is the maximum number of attempts of such a transaction.
	maxFillAttempts = 20
)

// newInverse is a field of an object type that gets an inverse, and may have edges already.
type newInverse struct {
	*model.Field
	source *model.Type
}

// newInverses returns the fields whose edges the API before, which may be nil, has written without their inverse in api.
func newInverses(before, api *gql.API, ns graph.Namespace, current schema.Snapshot) (list []newInverse) {
	if before == nil {
		return nil
	}
	for _, t := range api.Model.Types {
		for _, f := range t.Fields {
			if t.IsAbstract() || f.Inverse == nil || f.Reverse || f.Inverse.Reverse {
				continue
			}
			def, exists := current.Predicate(graph.Predicate{Namespace: ns, Name: f.Predicate})
			if exists && def.IsUID() && !hasInverse(before.Model, t, f) {
				list = append(list, newInverse{f, t})
			}
		}
	}
	return list
}

// hasInverse reports whether m stores the field f of t with the same inverse.
func hasInverse(m *model.Model, t *model.Type, f *model.Field) bool {
	return slices.ContainsFunc(m.Types, func(own *model.Type) bool {
		return own.StoredName == t.StoredName && slices.ContainsFunc(own.Fields, func(o *model.Field) bool {
			return o.Predicate == f.Predicate && o.Inverse != nil && o.Inverse.Predicate == f.Inverse.Predicate
		})
	})
}

// checkInverses returns an error if an inverse with a single value would need several.
func checkInverses(ctx context.Context, db database, list []newInverse) error {
	type start struct {
		predicate string
		node      graph.UID
	}
	partners := map[start]graph.UID{}
	for _, f := range list {
		for after, more := graph.UID(0), !f.Inverse.List; more; more = after != 0 {
			txn, err := db.Begin(ctx)
			if err != nil {
				return err
			}
			p, err := f.read(ctx, txn, after)
			if err != nil {
				return err
			}
			for _, e := range slices.Concat(p.inverses, p.missing) {
				at := start{f.Inverse.Predicate, e.Subject}
				if other, ok := partners[at]; ok && other != e.Object {
					return fault.New(fault.Invalid, "%s.%s cannot be the inverse of %s.%s: it has one value, but the node %s would have %s and %s; "+
						"remove one of the edges, or use a list", f.Target.Name, f.Inverse.Name, f.source.Name, f.Name, e.Subject, other, e.Object)
				}
				partners[at] = e.Object
			}
			after = p.next
		}
	}
	return nil
}

// fillInverses adds the missing inverse edges.
func fillInverses(ctx context.Context, db database, list []newInverse) error {
	for _, f := range list {
		for after, attempts := graph.UID(0), 1; ; attempts++ {
			next, err := f.fill(ctx, db, after)
			if c := fault.ClassOf(err); (c == fault.Aborted || c == fault.Conflict) && attempts < maxFillAttempts {
				continue
			}
			if err != nil {
				return fmt.Errorf("the schema is in use, but %s.%s lacks edges: upload it without @hasInverse, and then with it: %w",
					f.Target.Name, f.Inverse.Name, err)
			}
			if after, attempts = next, 0; after == 0 {
				break
			}
		}
	}
	return nil
}

// fill adds the missing inverse edges of one page. It returns inversePage.next.
func (f newInverse) fill(ctx context.Context, db database, after graph.UID) (graph.UID, error) {
	txn, err := db.Begin(ctx)
	if err != nil {
		return 0, err
	}
	defer txn.Discard(ctx)
	p, err := f.read(ctx, txn, after)
	if err != nil {
		return 0, err
	}
	named := func(u graph.UID) nquad.Node { return nquad.Node{Kind: nquad.Named, Name: u.String()} }
	for edges := range slices.Chunk(p.missing, edgesPerWrite) {
		var step mutation.Step
		for _, e := range edges {
			step.Set = append(step.Set,
				nquad.Quad{Subject: named(e.Subject), Predicate: f.Inverse.Predicate, Object: named(e.Object), Facets: e.Facets},
				// Writing the edge itself causes a conflict with a transaction that removes it.
				nquad.Quad{Subject: named(e.Object), Predicate: f.Predicate, Object: named(e.Subject), Facets: e.Facets})
		}
		if _, err := txn.Write(ctx, step, false); err != nil {
			return 0, err
		}
	}
	return p.next, txn.Commit(ctx)
}

// inversePage describes the edges of up to sourcesPerPage nodes.
type inversePage struct {
	// inverses contains the existing inverse edges that begin at their targets, and missing the other ones.
	inverses, missing []graph.Edge
	// next is the last node of the page; 0 if no page follows.
	next graph.UID
}

// read reads the page that follows the node after.
func (f newInverse) read(ctx context.Context, txn gql.Txn, after graph.UID) (p inversePage, err error) {
	sources, edges, err := readEdges(ctx, txn, f.Field, compile.HasType(f.Target), &dql.Block{
		Func: compile.HasType(f.source).Func, Page: dql.Page{First: sourcesPerPage, After: after},
	})
	if len(sources) == sourcesPerPage {
		p.next = sources[len(sources)-1]
	}
	if err != nil || len(edges) == 0 {
		return p, err
	}
	var targets []graph.UID
	for _, e := range edges {
		targets = append(targets, e.Object)
	}
	back := compile.HasType(f.Inverse.Target)
	if f.Inverse.List {
		back = &dql.Filter{Op: dql.FilterFunc, Func: uidFunction(sources)}
	}
	if _, p.inverses, err = readEdges(ctx, txn, f.Inverse, back, &dql.Block{Func: uidFunction(targets)}); err != nil {
		return p, err
	}
	exists := map[[2]graph.UID]bool{}
	for _, e := range p.inverses {
		exists[[2]graph.UID{e.Subject, e.Object}] = true
	}
	for _, e := range edges {
		if e.Subject, e.Object = e.Object, e.Subject; !exists[[2]graph.UID{e.Subject, e.Object}] {
			p.missing = append(p.missing, e)
		}
	}
	return p, nil
}

func uidFunction(uids []graph.UID) *dql.Func {
	f := &dql.Func{Name: "uid"}
	for _, u := range slices.Compact(slices.Sorted(slices.Values(uids))) {
		f.Args = append(f.Args, dql.Arg{Kind: dql.UIDArg, UID: u})
	}
	return f
}

// readEdges returns the nodes that b selects, and their edges f to the nodes that match a filter.
func readEdges(
	ctx context.Context, txn gql.Txn, f *model.Field, filter *dql.Filter, b *dql.Block,
) (nodes []graph.UID, edges []graph.Edge, err error) {
	b.Kind, b.Alias = dql.ResultBlock, "nodes"
	b.Fields = []*dql.Field{{
		Kind: dql.PredicateField, Alias: "edges", Attr: dql.Attr{Name: f.Predicate}, Braces: true, Filter: filter,
		Facets: &dql.Facets{All: true}, Fields: []*dql.Field{{Kind: dql.UIDField}},
	}}
	err = txn.Query(ctx, &dql.Document{Blocks: []*dql.Block{b}}, func(r *query.Result, _ int, _ func(int) error) error {
		root := &r.Output.Blocks[0].Root
		nodes, edges = slices.Clone(root.Targets), nil
		for i, u := range nodes {
			row := int(root.Index[i])
			if len(root.Children) == 0 || row+1 >= len(root.Children[0].Offsets) {
				continue
			}
			column := &root.Children[0]
			for j := column.Offsets[row]; j < column.Offsets[row+1]; j++ {
				e := graph.Edge{Subject: u, Object: column.Targets[j]}
				if column.Facets != nil {
					e.Facets = slices.Clone(column.Facets[j])
				}
				edges = append(edges, e)
			}
		}
		return nil
	})
	return nodes, edges, err
}
