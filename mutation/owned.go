package mutation

import (
	"context"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/fault"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// Implied contains the deletions that follow from the statements of a request, and that no statement names.
type Implied struct {
	// Owned contains the graph nodes that are deleted because of @owns, in ascending order.
	Owned []graph.UID
	// Edges contains the deletions of incoming edges, except in the fields whose edges are all deleted.
	Edges []graph.Edge

	hasFurther bool // further relationships are deleted
}

// Conceal returns err, unless it is a denial that may name graph nodes of the implied deletions. It then returns one that names none.
func (i *Implied) Conceal(err error) error {
	if (len(i.Owned)+len(i.Edges) > 0 || i.hasFurther) && fault.ClassOf(err) == fault.Denied {
		return errImplied
	}
	return err
}

// findOwned returns the graph nodes that a step deletes because of @owns, in ascending order. roots are the subjects of its deletions
// S * *. A root is among the results only if it is owned too.
func (e *expansion) findOwned(ctx context.Context, s Step, roots []graph.UID) ([]graph.UID, error) {
	if !e.schema.HasOwners() || len(roots) == 0 && !s.DeletesOwned {
		return nil, nil
	}
	owning := e.predicatesWhere(func(p *schema.Predicate) bool { return p.Owns })
	changed := newOverlay(e.edges, func(p graph.Predicate) bool { return e.owningPredicate(p) != nil })
	batch, err := e.clearedFields(ctx, s)
	if err != nil {
		return nil, err
	}
	var owned []graph.UID
	seen := e.adopted() // these are skipped, with what they own
	earlier := newEarlierOwners(e, changed, batch, roots)
	for level := roots; len(level)+len(batch) > 0; batch = nil {
		for _, p := range owning {
			if len(level) > 0 {
				batch = append(batch, fieldTask(p, level))
			}
		}
		if level, err = e.targetsOf(ctx, batch, changed); err != nil {
			return nil, err
		}
		level = earlier.deleted(slices.DeleteFunc(level, func(u graph.UID) bool { return seen[u] }))
		for _, u := range level {
			seen[u] = true
		}
		if owned = append(owned, level...); len(owned) > e.b.MaxEdges {
			return nil, e.tooManyImplied()
		}
	}
	return distinct(owned), nil
}

// owningPredicate returns the definition of p if it has @owns, otherwise nil.
func (e *expansion) owningPredicate(p graph.Predicate) *schema.Predicate {
	if def, ok := e.schema.Unlimited().Predicate(p); ok && def.Owns {
		return def
	}
	return nil
}

// clearedFields returns the tasks that read the owning edges of the deletions S P *, if the step deletes their targets.
func (e *expansion) clearedFields(ctx context.Context, s Step) (batch []task.Task, err error) {
	if !s.DeletesOwned {
		return nil, nil
	}
	for i := range s.Delete {
		q := &s.Delete[i]
		p := e.owningPredicate(e.schema.Resolve(q.Predicate))
		if p == nil || q.StarPredicate || !q.IsStar() {
			continue
		}
		subjects, err := e.b.resolve(ctx, q.Subject, true, &e.subject)
		if err != nil {
			return nil, err
		}
		k := slices.IndexFunc(batch, func(t task.Task) bool { return t.Predicate == p.Name })
		if k < 0 {
			k, batch = len(batch), append(batch, fieldTask(p, nil))
		}
		batch[k].Frontier = append(batch[k].Frontier, subjects...)
	}
	for i := range batch {
		batch[i].Frontier = distinct(batch[i].Frontier)
	}
	return batch, nil
}

// targetsOf returns the distinct targets of tasks that read owning edges. A concurrent transaction must not change these edges: it would
// add a target that stays without an owner, or rescue one that is deleted.
func (e *expansion) targetsOf(ctx context.Context, batch []task.Task, changed overlay) (targets []graph.UID, err error) {
	for i := range batch {
		batch[i].Limits = e.limits()
		e.b.sealer().SealOutgoing(batch[i].Predicate, batch[i].Frontier)
	}
	res, err := read(ctx, e.b.Resolver, batch)
	if err != nil {
		return nil, err
	}
	for i, t := range batch {
		isList := e.owningPredicate(t.Predicate).List
		for k, u := range t.Frontier {
			for _, v := range changed.apply(nodeField{t.Predicate, u}, isList, rowOf(&res[i], k)) {
				targets = append(targets, graph.UID(v.UID()))
			}
		}
	}
	return distinct(targets), nil
}

// deleteOwned deletes owned graph nodes with all their values and edges, also those that their types do not list, and with the edges that
// point to them.
func (e *expansion) deleteOwned(ctx context.Context, owned []graph.UID) error {
	if len(owned) == 0 {
		return nil
	}
	fields, err := e.fieldsWithData(ctx, owned, e.allPredicates())
	if err != nil {
		return err
	}
	for _, f := range fields {
		if schema.IsReserved(f.predicate.Name) && f.predicate.Name != schema.TypePredicate {
			return fmt.Errorf("an edge with @owns leads to node %s, which belongs to the system: delete that edge first", f.uid)
		}
		if err := e.addImplied(graph.Edge{Subject: f.uid, Predicate: f.predicate, Op: graph.DeleteAll}); err != nil {
			return err
		}
	}
	e.implied.Owned = uidset.Union(nil, e.implied.Owned, owned)
	if err := e.sealFields(ctx, owned); err != nil {
		return err
	}
	predicates := e.predicatesWhere((*schema.Predicate).IsUID)
	e.loseAll(owned, predicates, false)
	return e.deleteEdgesTo(ctx, owned, predicates)
}

// sealFields keeps concurrent transactions from changing any value or edge of deleted graph nodes. It also seals the fields of their types
// one by one, because a group that runs an earlier version does not write the marks of mark.AnyField.
func (e *expansion) sealFields(ctx context.Context, nodes []graph.UID) error {
	e.b.sealer().SealOutgoing(mark.AnyField(e.namespace()), nodes)
	typePredicate := e.schema.Resolve(schema.TypePredicate)
	res, err := e.b.Resolver.Read(ctx, []task.Task{{Kind: task.Values, Predicate: typePredicate, Frontier: nodes}})
	if err != nil {
		return err
	}
	byField := map[graph.Predicate][]graph.UID{}
	for i, u := range nodes {
		for _, p := range e.fieldsOf(rowOf(&res[0], i)) {
			byField[p] = append(byField[p], u)
		}
	}
	byField[typePredicate] = nodes
	for p, some := range byField {
		e.b.sealer().SealOutgoing(p, some)
	}
	return nil
}

// fieldsWithData returns the fields of some predicates in which graph nodes have stored values or edges, or get some from an earlier step.
func (e *expansion) fieldsWithData(ctx context.Context, nodes []graph.UID, predicates []*schema.Predicate) (fields []nodeField, err error) {
	var all []task.Task
	isWanted := map[graph.Predicate]bool{}
	for _, p := range predicates {
		isWanted[p.Name] = true
		t := task.Task{Kind: task.Match, Predicate: p.Name, Frontier: nodes, Func: task.Func{Name: task.Has}}
		if p.Lang {
			t.Langs = []string{"."}
		}
		all = append(all, t)
	}
	for batch := range slices.Chunk(all, 1+scanNodes/len(nodes)) {
		res, err := read(ctx, e.b.Resolver, batch)
		if err != nil {
			return nil, err
		}
		for i, t := range batch {
			for u := range res[i].Set.All() {
				fields = append(fields, nodeField{t.Predicate, u})
			}
		}
		if len(fields) > e.b.MaxEdges {
			return nil, e.tooManyImplied()
		}
	}
	for _, x := range e.edges {
		if x.Op == graph.Set && isWanted[x.Predicate] && contains(nodes, x.Subject) {
			fields = append(fields, nodeField{x.Predicate, x.Subject})
		}
	}
	return fields, nil
}
