package mutation

import (
	"context"
	"maps"
	"slices"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/mutation/nquad"
	"dragg/query/task"
	"dragg/schema"
)

// Rules for graph nodes depend on types, and S * * deletes the types. So the data that it leaves would become visible. Users of DQL choose
// the fields of their types, but Cypher also writes predicates that no type lists. A database with its forms refuses such a deletion.

// noteProtected records a graph node that S * * deletes, if it loses a type with rules. fields contains the deleted predicates.
func (e *expansion) noteProtected(u graph.UID, typeNames []types.Value, fields []graph.Predicate) {
	losesTypes := len(fields) > 0 && fields[0].Name == schema.TypePredicate
	if losesTypes && e.schema.ExpectsFurther() && !e.remaining[0].DeletesRest && slices.ContainsFunc(typeNames, e.b.hasRules) {
		e.protected = append(e.protected, u)
	}
}

// completeRemoval is like noteProtected for a deletion in GraphQL, which names the types and fields of its graph nodes one by one.
// A node that loses all its types also loses its values of the type any, as after S * *.
func (e *expansion) completeRemoval(ctx context.Context) error {
	if !e.remaining[0].DeletesOwned || !e.schema.ExpectsFurther() {
		return nil
	}
	if e.removed == nil {
		e.removed = map[nodeField]bool{}
	}
	lost := map[graph.UID][]string{}
	for _, x := range e.edges[e.stepStart:] {
		e.removed[nodeField{x.Predicate, x.Subject}] = true
		if x.Op == graph.Delete && x.Predicate.Name == schema.TypePredicate {
			lost[x.Subject] = append(lost[x.Subject], x.Value.Text())
		}
	}
	if len(lost) == 0 {
		return nil
	}
	nodes := slices.Sorted(maps.Keys(lost))
	res, err := e.b.Resolver.Read(ctx, []task.Task{{Kind: task.Values, Predicate: e.schema.Resolve(schema.TypePredicate), Frontier: nodes}})
	if err != nil {
		return err
	}
	properties, err := e.propertiesOf(ctx, nodes)
	for i, u := range nodes {
		all := rowOf(&res[0], i)
		kept := slices.DeleteFunc(slices.Clone(all), func(t types.Value) bool {
			return t.Text() == schema.UnlabeledType || slices.Contains(lost[u], t.Text())
		})
		if slices.ContainsFunc(all, func(t types.Value) bool { return e.b.hasRules(t) && slices.Contains(lost[u], t.Text()) }) {
			e.protected = append(e.protected, u)
		}
		rest := append(slices.Clip(properties[u]), e.schema.Resolve(schema.TypePredicate)) // which may still have schema.UnlabeledType
		for k := 0; k < len(rest) && len(kept) == 0 && err == nil; k++ {
			err = e.add(graph.Edge{Subject: u, Predicate: rest[k], Op: graph.DeleteAll})
		}
	}
	return err
}

func (b *Builder) hasRules(typeName types.Value) bool {
	return b.HasRules != nil && b.HasRules(typeName.Text())
}

// checkProtected returns an error if a graph node of noteProtected keeps a value or an edge, and gets no new type with rules.
func (e *expansion) checkProtected(ctx context.Context) error {
	if len(e.protected) == 0 {
		return nil
	}
	isCleared, isProtected := map[nodeField]bool{}, map[graph.UID]bool{}
	for i := range e.edges {
		switch x := &e.edges[i]; {
		case x.Op == graph.DeleteAll && x.Lang == "":
			isCleared[nodeField{x.Predicate, x.Subject}] = true
			isProtected[x.Subject] = isProtected[x.Subject] && x.Predicate.Name != schema.TypePredicate
		case x.Op == graph.Set && x.Predicate.Name == schema.TypePredicate && e.b.hasRules(x.Value):
			isProtected[x.Subject] = true
		}
	}
	nodes := distinct(e.protected)
	e.b.sealer().SealOutgoing(mark.AnyField(e.namespace()), nodes)
	fields, err := e.fieldsWithData(ctx, nodes, e.predicatesWhere(func(p *schema.Predicate) bool { return !schema.IsReserved(p.Name.Name) }))
	if err != nil {
		return err
	}
	for _, f := range fields {
		switch name := f.predicate.Name; {
		case isCleared[f] || e.removed[f] || isProtected[f.uid]:
		case e.b.hides(name) || e.schema.Forbids(name):
			return errHiddenRest
		case e.deletesExposed():
			e.exposed.Delete = append(e.exposed.Delete, nquad.Quad{Subject: namedNode(f.uid), Predicate: name, Object: nquad.Node{Kind: nquad.Star}})
		default:
			return fault.New(fault.Invalid, "node %s cannot be deleted, because it would keep its data in %s, which no rule would protect "+
				"afterwards: add this predicate to its type, or also delete <%[1]s> <%[2]s> *", f.uid, name)
		}
	}
	return e.checkIncoming(ctx, slices.DeleteFunc(nodes, func(u graph.UID) bool { return isProtected[u] }), isCleared)
}

var errHiddenRest = fault.New(fault.Denied, "a node cannot be deleted, because it has data that you may not read or change, and that no "+
	"rule would protect afterwards: ask a user with these permissions to delete it")

// checkIncoming returns an error if an edge with facets still points to one of some graph nodes after the request. It checks the
// predicates with @reverse, which include all that Cypher defines. isCleared contains the fields that the request empties.
func (e *expansion) checkIncoming(ctx context.Context, nodes []graph.UID, isCleared map[nodeField]bool) error {
	if len(nodes) == 0 {
		return nil
	}
	e.b.sealer().SealIncoming(e.namespace(), nodes)
	var batch []task.Task
	for _, p := range e.predicatesWhere(func(p *schema.Predicate) bool { return p.Reverse && e.b.Schema.Has(p.Name) }) {
		edges := task.Task{Kind: task.Edges, Predicate: p.Name, Reverse: true, Optional: true, Frontier: nodes}
		edges.Facets, edges.Limits = &task.Facets{All: true}, e.limits()
		batch = append(batch, edges)
		if to := e.schema.Resolve(schema.ToName(p.Name.Name)); e.b.Schema.Has(to) { // the first relationship of a pair may have no facets
			batch = append(batch, task.Task{Kind: task.Edges, Predicate: to, Frontier: nodes, Facets: edges.Facets, Limits: edges.Limits})
		}
	}
	isDeleted := map[pairEdge]bool{}
	for _, x := range e.edges {
		if x.Object == 0 {
			continue
		}
		field := nodeField{x.Predicate, x.Subject}
		if x.Op == graph.Delete {
			isDeleted[pairEdge{field, x.Object}] = true
		} else if def, _ := e.schema.Predicate(x.Predicate); !def.List && !contains(nodes, x.Object) { // it replaces the stored edge
			isCleared[field] = true
		}
	}
	results, err := read(ctx, e.b.Resolver, batch)
	for i, res := range results {
		name, isFurther := schema.Accompanied(batch[i].Predicate.Name)
		for k := 0; k < len(nodes) && res.Facets != nil; k++ {
			for j := res.Offsets[k]; j < res.Offsets[k+1]; j++ {
				edge := pairEdge{nodeField{e.schema.Resolve(name), res.Targets[j]}, nodes[k]}
				if isFurther {
					edge.uid = schema.UIDInFacets(res.Facets[j], schema.StartFacet)
				}
				switch {
				case len(res.Facets[j]) == 0 || isCleared[edge.nodeField] || isDeleted[edge]:
				case e.b.hides(name) || e.schema.Forbids(name):
					return errHiddenRest
				case e.deletesExposed():
					isDeleted[edge] = true
					e.deleteExposedEdge(edge)
				default:
					return fault.New(fault.Invalid, "node %s cannot be deleted, because an edge of %s with facets would still point to it, which "+
						"no rule would protect afterwards: also delete * * <%[1]s>, or use detach: true in GraphQL", edge.end, name)
				}
			}
		}
	}
	return err
}

func (e *expansion) deletesExposed() bool {
	return e.remaining[0].DeletesExposed && !e.b.HidesNodes && !e.schema.IsLimited()
}

// deleteExposedEdge adds the deletion of an incoming edge to e.exposed. In a predicate of the type uid, the edge only loses its facets,
// because an adapter follows it to the rows that a foreign key has changed.
func (e *expansion) deleteExposedEdge(edge pairEdge) {
	q := nquad.Quad{Subject: namedNode(edge.uid), Predicate: edge.predicate.Name, Object: namedNode(edge.end)}
	e.exposed.Delete = append(e.exposed.Delete, q)
	if def, _ := e.schema.Predicate(edge.predicate); !def.List {
		e.exposed.Set = append(e.exposed.Set, q)
	}
}

func namedNode(u graph.UID) nquad.Node { return nquad.Node{Kind: nquad.Named, Name: u.String()} }
