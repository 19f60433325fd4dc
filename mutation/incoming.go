package mutation

import (
	"context"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/mutation/nquad"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// deleteIncoming expands the deletions * * O and * P O.
func (e *expansion) deleteIncoming(ctx context.Context, quads []nquad.Quad) error {
	var names []string // in the order of the statements; "" stands for all predicates
	objects := map[string][]graph.UID{}
	for i := range quads {
		q := &quads[i]
		if q.Subject.Kind != nquad.Star {
			continue
		}
		uids, err := e.b.resolve(ctx, q.Object, true, &e.object)
		if err != nil {
			return err
		}
		name := q.Predicate
		if q.StarPredicate {
			name = ""
		}
		if _, ok := objects[name]; !ok {
			names = append(names, name)
		}
		objects[name] = append(objects[name], uids...)
	}
	for _, name := range names {
		predicates := e.predicatesWhere(func(p *schema.Predicate) bool { return p.IsUID() && (name == "" || p.Name.Name == name) })
		if err := e.deleteEdgesTo(ctx, distinct(objects[name]), predicates); err != nil {
			return err
		}
	}
	return nil
}

// predicatesWhere returns the predicates of the namespace that satisfy a condition, also if the user may not write them.
func (e *expansion) predicatesWhere(condition func(*schema.Predicate) bool) []*schema.Predicate {
	return slices.DeleteFunc(e.schema.Unlimited().Predicates(), func(p *schema.Predicate) bool {
		return p.Name.Namespace != e.namespace() || schema.IsInternal(p.Name.Name) || schema.IsCompanion(p.Name.Name) || !condition(p)
	})
}

func (e *expansion) allPredicates() []*schema.Predicate {
	return e.predicatesWhere(func(*schema.Predicate) bool { return true })
}

func (e *expansion) namespace() graph.Namespace { return e.schema.Resolve("").Namespace }

// deleteEdgesTo deletes the edges of the predicates that point to the graph nodes, which are in ascending order. These are the stored
// edges, and those of earlier steps.
func (e *expansion) deleteEdgesTo(ctx context.Context, nodes []graph.UID, predicates []*schema.Predicate) error {
	if len(nodes) == 0 {
		return nil
	}
	e.b.sealer().SealIncoming(e.namespace(), nodes)
	e.loseAll(nodes, predicates, true)
	selected := make(map[graph.Predicate]bool, len(predicates))
	for _, p := range predicates {
		selected[p.Name] = true
	}
	e.cleared = map[nodeField]bool{}
	for _, x := range e.edges[e.stepStart:] {
		if x.Op == graph.DeleteAll && x.Lang == "" && selected[x.Predicate] {
			e.cleared[nodeField{x.Predicate, x.Subject}] = true
		}
	}
	for _, x := range e.edges[:e.stepStart] {
		if x.Op == graph.Set && selected[x.Predicate] && contains(nodes, x.Object) {
			if err := e.deleteEdge(x.Subject, x.Predicate, x.Object); err != nil {
				return err
			}
		}
	}
	unindexed, err := e.deleteByReverse(ctx, nodes, predicates)
	if err != nil {
		return err
	}
	return e.deleteByScan(ctx, nodes, unindexed)
}

// deleteByReverse deletes the edges that reverse edges lead to. It returns the predicates without complete reverse edges.
func (e *expansion) deleteByReverse(
	ctx context.Context, nodes []graph.UID, predicates []*schema.Predicate,
) (unindexed []graph.Predicate, err error) {
	var batch []task.Task
	for _, p := range predicates {
		if !p.Reverse {
			unindexed = append(unindexed, p.Name)
			continue
		}
		batch = append(batch, task.Task{Kind: task.Edges, Reverse: true, Optional: true, Predicate: p.Name, Frontier: nodes, Limits: e.limits()})
	}
	res, err := read(ctx, e.b.Resolver, batch)
	if err != nil {
		return nil, err
	}
	for i, r := range res {
		if r.Offsets == nil {
			unindexed = append(unindexed, batch[i].Predicate)
			continue
		}
		for k, object := range nodes {
			for _, subject := range r.Targets[r.Offsets[k]:r.Offsets[k+1]] {
				if err := e.deleteEdge(subject, batch[i].Predicate, object); err != nil {
					return nil, err
				}
			}
		}
	}
	return unindexed, nil
}

// scanNodes is the number of subjects from which on a batch of a scan is full.
const scanNodes = 1 << 16

// deleteByScan tests all subjects of the predicates, and deletes their edges to the graph nodes.
func (e *expansion) deleteByScan(ctx context.Context, nodes []graph.UID, predicates []graph.Predicate) error {
	all := make([]task.Task, len(predicates))
	for i, p := range predicates {
		all[i] = task.Task{Kind: task.Match, Root: true, Predicate: p, Func: task.Func{Name: task.Has}}
	}
	subjects, err := read(ctx, e.b.Resolver, all)
	if err != nil {
		return err
	}
	var batch []task.Task
	size := 0
	for i, p := range predicates {
		for piece := range pieces(subjects[i].Set, scanNodes) {
			batch = append(batch, task.Task{Kind: task.Match, Predicate: p, Frontier: piece, Func: task.Func{Name: task.UIDIn, UIDs: nodes}})
			if size += len(piece) + len(nodes); size < scanNodes {
				continue
			}
			if err := e.deleteMatches(ctx, batch); err != nil {
				return err
			}
			batch, size = nil, 0
		}
	}
	return e.deleteMatches(ctx, batch)
}

// deleteMatches deletes the edges because of which graph nodes match tasks with uid_in.
func (e *expansion) deleteMatches(ctx context.Context, matches []task.Task) error {
	res, err := read(ctx, e.b.Resolver, matches)
	if err != nil {
		return err
	}
	var batch []task.Task
	for i, t := range matches {
		if t.Kind, t.Frontier = task.Edges, res[i].Set.AppendTo(nil); len(t.Frontier) > 0 {
			batch = append(batch, t)
		}
	}
	if res, err = read(ctx, e.b.Resolver, batch); err != nil {
		return err
	}
	for i, t := range batch {
		for k, subject := range t.Frontier {
			for _, object := range uidset.Intersect(nil, res[i].Targets[res[i].Offsets[k]:res[i].Offsets[k+1]], t.Func.UIDs) {
				if err := e.deleteEdge(subject, t.Predicate, object); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// deleteEdge adds the deletion of an edge that no statement names.
func (e *expansion) deleteEdge(subject graph.UID, p graph.Predicate, object graph.UID) error {
	if e.cleared[nodeField{p, subject}] {
		return nil
	}
	// The deletion of a single edge clears its list. Without conflict keys, it would also delete a concurrent edge to another graph node.
	if def, ok := e.schema.Predicate(p); ok && def.NoConflict && !def.List {
		e.b.sealer().SealOutgoing(p, []graph.UID{subject})
	}
	edge := graph.Edge{Subject: subject, Predicate: p, Op: graph.Delete, Object: object}
	e.implied.Edges = append(e.implied.Edges, edge)
	return e.addImplied(edge)
}

// errImplied names no predicate and no graph node, because the user may not be allowed to know them.
var errImplied = fault.New(fault.Denied, "unauthorized to complete the deletion: it includes incoming edges or owned nodes that the user "+
	"may not write; ask a guardian to delete them")

// addImplied adds a deletion that no statement names. It returns an error if the user may not write its predicate.
func (e *expansion) addImplied(edge graph.Edge) error {
	switch {
	case !e.schema.Shows(edge.Predicate):
		return errImplied
	case len(e.edges) >= e.b.MaxEdges:
		return e.tooManyImplied()
	}
	return e.add(edge)
}

func (e *expansion) tooManyImplied() error {
	return fmt.Errorf("the mutation has more than %d N-Quads with its incoming edges and owned nodes: delete some of them first", e.b.MaxEdges)
}

// limits returns the limits of a task whose edges are all deleted.
func (e *expansion) limits() task.Limits { return task.Limits{Edges: task.Quota{Limit: e.b.MaxEdges}} }
