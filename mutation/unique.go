package mutation

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/query/task"
	"dragg/schema"
)

// uniqueValue is a value of a @unique predicate that a request sets.
type uniqueValue struct {
	predicate graph.Predicate
	text      string // see schema.Predicate.EqArgument
	lang      string
}

// checkUnique returns an error if a request would assign the same value of a @unique predicate to two graph nodes
// (docs/dql-facts.md, fact 112). Conflict keys of the index entries detect concurrent transactions with the same value.
func (b *Builder) checkUnique(ctx context.Context, s schema.Snapshot, edges []graph.Edge) error {
	changes := uniqueChangesOf(s, edges)
	holders := map[uniqueValue]graph.UID{}
	var claims []uniqueValue
	for _, h := range changes.finalValues() {
		if other, ok := holders[h.uniqueValue]; ok && other != h.uid {
			return b.duplicate(&edges[changes.set[h]])
		}
		holders[h.uniqueValue] = h.uid
		claims = append(claims, h.uniqueValue)
	}
	if len(claims) == 0 {
		return nil
	}
	batch := make([]task.Task, len(claims))
	for i, c := range claims {
		batch[i] = task.Task{
			Kind: task.Match, Root: true, Predicate: c.predicate, Langs: langsOf(c.lang),
			Func: task.Func{Name: task.Eq, Args: []string{c.text}},
		}
	}
	res, err := b.Resolver.Read(ctx, batch)
	if err != nil {
		return err
	}
	for i, c := range claims {
		found := res[i].Set.AppendTo(nil)
		if len(found) > 1 {
			return fmt.Errorf("could not insert duplicate value: there are duplicates in existing data for predicate [%s]."+
				"Please drop the unique constraint and re-add it after fixing the predicate data", c.predicate)
		}
		for _, u := range found {
			if u != holders[c] && !changes.removes(heldValue{u, c}) {
				return b.duplicate(&edges[changes.set[heldValue{holders[c], c}]])
			}
		}
	}
	return nil
}

func (b *Builder) duplicate(e *graph.Edge) error {
	text := e.Value.Text()
	if b.hides(e.Predicate.Name) {
		text = "hidden"
	}
	return newDuplicateError("", "could not insert duplicate value [%s] for predicate [%s]", text, e.Predicate)
}

func langsOf(lang string) []string {
	if lang == "" {
		return nil
	}
	return []string{lang}
}

// heldValue is a value of a graph node.
type heldValue struct {
	uid graph.UID
	uniqueValue
}

func (h heldValue) compare(o heldValue) int {
	return cmp.Or(cmp.Compare(h.uid, o.uid), h.predicate.Compare(o.predicate), cmp.Compare(h.lang, o.lang), cmp.Compare(h.text, o.text))
}

// node returns h without the text. It identifies all values of the graph node in the predicate and language.
func (h heldValue) node() heldValue {
	h.text = ""
	return h
}

// uniqueChanges contains the changes of a request to the values of @unique predicates. All maps are nil if there are none.
type uniqueChanges struct {
	set     map[heldValue]int      // index of the last edge that sets the value
	deleted map[heldValue]struct{} // values that an edge deletes
	cleared map[heldValue]int      // index of the last edge that removes all earlier values of a node
}

func uniqueChangesOf(s schema.Snapshot, edges []graph.Edge) (c uniqueChanges) {
	for i := range edges {
		e := &edges[i]
		def, ok := s.Predicate(e.Predicate)
		if !ok || !def.Unique {
			continue
		}
		if c.set == nil {
			c = uniqueChanges{map[heldValue]int{}, map[heldValue]struct{}{}, map[heldValue]int{}}
		}
		h := heldValue{e.Subject, uniqueValue{predicate: e.Predicate, lang: e.Lang}}
		if e.Op == graph.DeleteAll || e.Op == graph.Set && !def.List {
			c.cleared[h] = i
		}
		switch h.text = def.EqArgument(e.Value); e.Op {
		case graph.Set:
			c.set[h] = i
		case graph.Delete:
			c.deleted[h] = struct{}{}
			delete(c.set, h)
		default:
		}
	}
	return c
}

// finalValues returns the values that the request sets and does not remove again, in a fixed order.
func (c uniqueChanges) finalValues() []heldValue {
	var final []heldValue
	for h, i := range c.set {
		if i >= c.cleared[h.node()] {
			final = append(final, h)
		}
	}
	slices.SortFunc(final, heldValue.compare)
	return final
}

// removes reports whether the request removes a value that was stored before.
func (c uniqueChanges) removes(h heldValue) bool {
	_, cleared := c.cleared[h.node()]
	_, deleted := c.deleted[h]
	return cleared || deleted
}
