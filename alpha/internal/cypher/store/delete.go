package store

import (
	"slices"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/storedname"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/query/task"
	"dragg/schema"
)

func deletedError(v value.Value) error {
	return status.New(status.EntityNotFound, "the %s %s is deleted: use it before DELETE", v.Kind(), v.ElementID())
}

// deletionNodes is the number of nodes whose data a deletion reads in one round.
const deletionNodes = 4096

// DeleteNodes deletes nodes, and with detaches their relationships. Otherwise, Finish fails if a relationship remains.
func (g *Graph) DeleteNodes(nodes []graph.UID, detaches bool) error {
	nodes = slices.DeleteFunc(sorted(nodes), func(u graph.UID) bool { return g.changes.deletedNodes[u] && !detaches })
	if len(nodes) == 0 {
		return nil
	}
	if err := g.flush(); err != nil {
		return err
	}
	ns := g.Schema.Resolve("").Namespace
	g.Writer.SealIncoming(ns, nodes)
	g.Writer.SealOutgoing(mark.AnyField(ns), nodes)
	var relationships []value.Value
	var cleared []field
	for some := range slices.Chunk(nodes, deletionNodes) {
		if err := g.checkReadable(some); err != nil {
			return err
		}
		mark := g.Meter.Mark()
		own, err := g.relationshipsOf(some, &Relationships{})
		if err == nil {
			cleared, err = g.appendFields(cleared, some)
		}
		if err != nil {
			return err
		}
		g.Meter.ReturnTo(mark)
		if detaches {
			relationships = append(relationships, own...)
		} else if len(own) > 0 {
			g.changes.mustBeBare = append(g.changes.mustBeBare, some...)
		}
		if err := g.Meter.Borrow(4 * value.Size * len(own)); err != nil {
			return err
		}
	}
	if err := g.deleteOwned(nodes, detaches); err != nil {
		return err
	}
	if err := g.deleteShadowed(nodes); err != nil {
		return err
	}
	if err := g.deleteRelationships(relationships); err != nil {
		return err
	}
	if err := g.deleteStandIns(nodes); err != nil {
		return err
	}
	return g.markDeleted(nodes, cleared)
}

// checkReadable returns an error if the deletion of nodes would leave data that the user may not read. Without its labels, no rule for
// nodes would protect that data any more.
func (g *Graph) checkReadable(nodes []graph.UID) error {
	hasMore, err := g.Writer.HasUnreadableData(g.ctx, nodes)
	if err == nil && hasMore {
		return status.New(status.Forbidden, "a node cannot be deleted, because it has properties or relationships that you may not read: "+
			"ask a user with these permissions to delete it")
	}
	return err
}

// deleteStandIns deletes the stand-ins at some nodes. A stand-in can remain without a relationship after a merge (decision 29), or
// after DQL has deleted from a companion.
func (g *Graph) deleteStandIns(nodes []graph.UID) error {
	var batch []task.Task
	for _, p := range g.Types(nil) {
		if g.companion(p, false) == nil {
			continue
		}
		t := task.Task{Kind: task.Edges, Predicate: p.Name, Frontier: nodes, Facets: &task.Facets{Filter: onlyStandIns}}
		batch = append(batch, t)
		if t.Reverse = g.hasReverse(p); t.Reverse {
			batch = append(batch, t)
		}
	}
	if len(batch) == 0 {
		return nil
	}
	g.Rounds++
	results, err := g.Runner.Run(g.ctx, g.ReadTs, batch) // without a flush
	for i := 0; i < len(results) && err == nil; i++ {
		eachEdge(&batch[i], &results[i], func(e edge, _ []graph.Facet) {
			if batch[i].Reverse {
				e.start, e.end = e.end, e.start
			}
			if name := batch[i].Predicate.Name; err == nil && !g.changes.edges[name].has(e) {
				err = g.setEdge(name, e, edgeChange{isDeleted: true})
			}
		})
	}
	return err
}

func (g *Graph) markDeleted(nodes []graph.UID, cleared []field) error {
	if g.changes.deletedNodes == nil {
		g.changes.deletedNodes = map[graph.UID]bool{}
	}
	for _, u := range nodes {
		if !g.changes.deletedNodes[u] {
			g.Counters.NodesDeleted++
		}
		g.changes.deletedNodes[u] = true
	}
	g.changes.cleared = append(g.changes.cleared, cleared...)
	for range cleared {
		if err := g.account(0); err != nil {
			return err
		}
	}
	return nil
}

// appendFields appends the predicates in which nodes have values, including their labels and passwords.
func (g *Graph) appendFields(fields []field, nodes []graph.UID) ([]field, error) {
	var batch []task.Task
	for _, p := range g.Schema.ListForRead() {
		if name := p.Name.Name; !p.IsUID() && (!schema.IsReserved(name) || name == schema.TypePredicate) {
			t := hasTask(p, false)
			t.Root, t.Frontier = false, nodes
			batch = append(batch, t)
		}
	}
	results, err := g.Run(batch...)
	for i := range results {
		for u := range results[i].Set.All() {
			fields = append(fields, field{u, batch[i].Predicate.Name})
		}
	}
	for i := 0; i < len(nodes) && !g.ListsLabels(); i++ { // the write then needs the permission
		fields = append(fields, field{nodes[i], schema.TypePredicate})
	}
	return fields, err
}

// deleteOwned lets DQL's deletion of the nodes delete those that they own.
func (g *Graph) deleteOwned(nodes []graph.UID, detaches bool) error {
	if !detaches || !g.Schema.HasOwners() {
		return nil
	}
	var owned []graph.UID
	all := nquad.Node{Kind: nquad.Star}
	step := mutation.Step{DeletesRest: true, CheckImplied: func(implied *mutation.Implied) error {
		owned = implied.Owned
		for some := range slices.Chunk(sorted(slices.Clone(owned)), deletionNodes) {
			if err := g.checkReadable(some); err != nil {
				return err
			}
		}
		return nil
	}}
	for _, u := range nodes {
		step.Delete = append(step.Delete, nquad.Quad{Subject: named(u), Predicate: "*", StarPredicate: true, Object: all})
	}
	if err := g.write([]mutation.Step{step}, nil); err != nil {
		return err
	}
	g.transposed = nil
	return g.markDeleted(owned, nil)
}

// deleteShadowed deletes the edges of nodes in the predicates that Cypher does not show; see isShadowed.
func (g *Graph) deleteShadowed(nodes []graph.UID) error {
	var step mutation.Step
	all := nquad.Node{Kind: nquad.Star}
	for _, p := range g.Types(nil) {
		name := storedname.Base(p.Name.Name)
		if plain := g.predicate(name); name == p.Name.Name || plain == nil || !plain.IsUID() {
			continue
		}
		for _, u := range nodes {
			step.Delete = append(step.Delete,
				nquad.Quad{Subject: named(u), Predicate: name, Object: all}, nquad.Quad{Subject: all, Predicate: name, Object: named(u)})
		}
	}
	if step.Delete == nil {
		return nil
	}
	return g.write([]mutation.Step{step}, nil)
}

// relationshipsOf returns relationships of nodes, which are ascending without duplicates. It returns those among them twice.
func (g *Graph) relationshipsOf(nodes []graph.UID, r *Relationships) (list []value.Value, err error) {
	lists, err := g.Edges(nodes, r, &Hints{})
	for _, a := range lists {
		for row, u := range nodes {
			for i := a.Offsets[row]; i < a.Offsets[row+1]; i++ {
				start, end, further := u, a.Targets[i], graph.UID(0)
				if a.IsIncoming {
					start, end = end, start
				}
				if a.Further != nil {
					further = a.Further[i]
				}
				list = append(list, value.OfFurther(a.Type, start, end, further, value.Value{}))
			}
		}
	}
	return list, err
}

// checkBare returns an error if a deleted node still has a relationship.
func (g *Graph) checkBare() error {
	for nodes := range slices.Chunk(sorted(g.changes.mustBeBare), deletionNodes) {
		list, err := g.relationshipsOf(nodes, &Relationships{})
		if err != nil {
			return err
		}
		if len(list) > 0 {
			u, other := list[0].Ends()
			if !g.changes.deletedNodes[u] {
				u = other
			}
			return status.New(status.Constraint, "the node %s cannot be deleted, because it still has relationships: "+
				"delete them too, or write DETACH DELETE", u)
		}
	}
	return nil
}
