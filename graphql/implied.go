package graphql

import (
	"errors"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/graphql/compile"
	"dragg/graphql/model"
	"dragg/internal/fault"
	"dragg/mutation"
	"dragg/query"
)

var errUnchecked = errors.New("the rules must be checked for the owned nodes and incoming edges of the deletion")

// writeDeletion executes and commits a deletion, if the rules permit all that it implies.
//
// Only the database finds the owned nodes and incoming edges. So the first write only reports them, if there are any. The second one finds
// the same in the same snapshot, unless the schema has changed.
func (m *mutate) writeDeletion(step mutation.Step) error {
	var checked, found mutation.Implied
	isChecked := func() bool {
		return slices.Equal(found.Owned, checked.Owned) && slices.EqualFunc(found.Edges, checked.Edges, func(a, b graph.Edge) bool {
			return a.Subject == b.Subject && a.Predicate == b.Predicate
		})
	}
	if m.rules != nil || slices.ContainsFunc(m.Model.Types, func(t *model.Type) bool { return len(t.NotOwning) > 0 }) {
		step.CheckImplied = func(i *mutation.Implied) error {
			if found = *i; !isChecked() {
				return errUnchecked
			}
			return nil
		}
	}
	for {
		_, err := m.txn.Write(m.ctx, step, true)
		if err == nil || isChecked() {
			return err
		}
		if err := m.checkImplied(&found); err != nil {
			return err
		}
		if err := m.checkNotOwning(found.Owned); err != nil {
			return err
		}
		checked = found
	}
}

// checkImplied returns an error unless the rules permit the deletion of the owned nodes, and the update of the nodes that lose an edge.
// Like each deletion, it ignores the edges that both of their nodes show.
func (m *mutate) checkImplied(i *mutation.Implied) error {
	if m.rules == nil {
		return nil
	}
	isShared := map[string]bool{}
	for _, t := range m.Model.Types {
		for _, f := range t.Fields {
			isShared[f.Predicate] = isShared[f.Predicate] || f.Inverse != nil || f.Reverse
		}
	}
	var subjects []graph.UID
	for _, e := range i.Edges {
		if !isShared[e.Predicate.Name] {
			subjects = append(subjects, e.Subject)
		}
	}
	slices.Sort(subjects)
	subjects = slices.Compact(subjects)
	for _, t := range m.Model.Types {
		if err := m.checkNoneForbidden(compile.Delete, t, i.Owned, "deletes an owned node"); err != nil {
			return err
		}
		if err := m.checkNoneForbidden(compile.Update, t, subjects, "removes an edge of a node"); err != nil {
			return err
		}
	}
	return nil
}

// checkNoneForbidden returns an error if one of the nodes has the object type t, and the rules do not permit an action for it.
func (m *mutate) checkNoneForbidden(action compile.Action, t *model.Type, uids []graph.UID, effect string) error {
	if len(uids) == 0 || t.IsAbstract() || !m.rules.IsLimited(action, t) {
		return nil
	}
	doc, err := m.compiler().Forbidden(t, uids, action)
	if err != nil || doc == nil {
		return err
	}
	forbidden, err := m.count(doc)
	if err == nil && forbidden > 0 {
		err = fault.New(fault.Denied, "the rules of %s do not permit this change: it %s that they protect", t.Name, effect)
	}
	return err
}

// checkNotOwning returns an error if an owned node has an edge of model.Type.NotOwning. The database would also delete its target.
func (m *mutate) checkNotOwning(owned []graph.UID) error {
	for _, t := range m.Model.Types {
		for _, f := range t.NotOwning {
			n, err := m.count(compile.WithEdges(t, f, owned))
			if err != nil {
				return err
			}
			if n > 0 {
				return fault.New(fault.Invalid, "the deletion of an owned %[1]s would also delete the targets of %[1]s.%[2]s, because another "+
					"field gives @owns to the predicate %[3]s: delete the %[1]s first", t.Name, f.Name, f.Predicate)
			}
		}
	}
	return nil
}

// count returns the number of nodes in the last block of a document.
func (m *mutate) count(doc *dql.Document) (n int, err error) {
	err = m.txn.Find(m.ctx, doc, func(r *query.Result, _ int, _ func(int) error) error {
		n = len(r.Output.Blocks[len(r.Output.Blocks)-1].Root.Targets)
		return nil
	})
	return n, err
}
