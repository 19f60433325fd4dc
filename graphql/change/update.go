package change

import (
	"fmt"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/graphql/model"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// Patch is the change of existing nodes.
type Patch struct {
	*Change
	set, remove *node
}

// Update returns the change of the nodes that block selects.
func (o Options) Update(t *model.Type, block *dql.Block, set, remove map[string]any) (*Patch, error) {
	p := &Patch{Change: newChange(t, o)}
	p.markGiven(set)
	for _, f := range t.Facets {
		if _, ok := remove[f.Name]; ok {
			return nil, fmt.Errorf("%s.%s is a facet, which remove cannot contain: set it to null", t.Name, f.Name)
		}
	}
	read := fieldsWhere(t, func(f *model.Field) bool {
		_, removed := remove[f.Name]
		return isPartner(f) || p.needsOld(f) || removed && (f.Required || f.Target != nil || p.hasTranslations(f))
	})
	p.target = newLookup(block, read)
	p.lookups = append(p.lookups, p.target)
	var err error
	if p.set, err = p.collect(t, set, nil); err != nil {
		return nil, err
	}
	p.remove, err = p.collect(t, remove, nil)
	return p, err
}

// Step returns the statements of the change, like Change.Step.
func (p *Patch) Step() (mutation.Step, error) {
	c := p.Change
	if len(p.set.in)+len(p.remove.in) == 0 {
		p.target.found = nil // without a change, no node counts as changed
		return c.step, nil
	}
	if err := p.checkXIDs(); err != nil {
		return c.step, err
	}
	c.resolveBelow(p.set)
	c.note(c.linkReferences())
	for _, s := range p.target.found {
		c.roots = append(c.roots, named(s.uid))
		c.note(p.removeFrom(s))
		c.note(c.writeSet(s, p.set, p.remove.in))
	}
	c.note(c.partners.check())
	return c.step, c.failure
}

// Count returns the number of nodes that the change has found.
func (p *Patch) Count() int { return len(p.target.found) }

// checkXIDs checks that no other node has the new identifiers, and registers them.
func (p *Patch) checkXIDs() error {
	switch {
	case len(p.set.xids) == 0 || len(p.target.found) == 0:
		return nil
	case len(p.target.found) > 1:
		return fmt.Errorf("the filter finds %d nodes, but only one can get a new id: use a narrower filter", len(p.target.found))
	}
	p.set.isRoot, p.set.stored = true, p.target.found[0]
	for _, x := range p.set.xids {
		for _, other := range p.find(x) {
			if other != p.set.stored {
				return alreadyExists(x, other, p.t)
			}
		}
	}
	return p.register(p.set)
}

// writeSet sets the fields of an existing node. It adds to lists and replaces other values. The fields in removed get no default.
func (c *Change) writeSet(s *stored, n *node, removed map[string]any) error {
	subject := named(s.uid)
	for _, f := range append(slices.Clip(n.t.Fields), n.t.Secret) {
		if f == nil || !f.IsWritable() {
			continue
		}
		v := n.in[f.Name]
		_, isRemoved := removed[f.Name]
		switch {
		case n.hasFacetsOf(f, s) && (v != nil || !isRemoved) || v != nil && f.Target == nil && len(facetsOf(f)) > 0:
			if err := c.writeWithFacets(subject, s, n, f); err != nil {
				return err
			}
		case v == nil && f.DefaultUpdate != nil && !isRemoved:
			value, err := defaultOf(f, *f.DefaultUpdate, c.options.Now)
			if err != nil {
				return err
			}
			c.setDefault(s, f, value)
		case v == nil:
		case f.Target != nil:
			if err := c.linkAll(subject, s, s.fieldOf(n.t, f), n.edges[f]); err != nil {
				return err
			}
		default:
			values, err := valuesOf(f, v)
			if err != nil {
				return err
			}
			c.clearList(s, f)
			for _, value := range values {
				c.set(subject, f, value)
			}
		}
	}
	return nil
}

// removeFrom removes values and edges from an existing node. Those that the change also sets remain, because deletions come first.
func (p *Patch) removeFrom(s *stored) error {
	subject := named(s.uid)
	for _, f := range append(slices.Clip(p.t.Fields), p.t.Secret) {
		if f == nil {
			continue
		}
		v, given := p.remove.in[f.Name]
		if !given || !f.IsWritable() {
			continue
		}
		if f.Target != nil {
			if err := p.removeEdges(s, f, v); err != nil {
				return err
			}
			continue
		}
		if v == nil {
			if p.mustStay(f) {
				return errNoValue(p.t, f)
			}
			p.removeAll(s, f)
			continue
		}
		values, err := valuesOf(f, v)
		if err != nil {
			return err
		}
		for _, value := range values {
			if p.mustStay(f) && slices.ContainsFunc(s.values[f], func(o types.Value) bool { return o.Text() == value.Text() }) {
				return errNoValue(p.t, f)
			}
			p.Change.delete(subject, f, value)
		}
	}
	return nil
}

// mustStay reports whether a node must keep the only value of a field, because the change does not set another one.
func (p *Patch) mustStay(f *model.Field) bool {
	return f.Required && !f.List && p.set.in[f.Name] == nil
}

func errNoValue(t *model.Type, f *model.Field) error {
	return fmt.Errorf("%s.%s must have a value", t.Name, f.Name)
}

// removeAll removes all values of a field, but not their translations.
func (p *Patch) removeAll(s *stored, f *model.Field) {
	if !p.hasTranslations(f) {
		p.deleteAll(named(s.uid), f)
		return
	}
	for _, v := range s.values[f] {
		p.Change.delete(named(s.uid), f, v)
	}
}

// hasTranslations reports whether f has no language, but its predicate may have values with one. deleteAll would also delete these.
func (p *Patch) hasTranslations(f *model.Field) bool {
	return f.Stored == types.String && !f.List && f.Langs == nil && (p.options.Schema == nil || p.options.Schema.HasLanguages(f.Predicate))
}

// removeEdges removes the edges to the nodes of an input, or all edges if the input is null. Nodes that do not exist are ignored.
func (p *Patch) removeEdges(s *stored, f *model.Field, v any) error {
	targets := p.remove.edges[f]
	f = s.fieldOf(p.t, f)
	var gone []graph.UID
	if v == nil {
		gone = s.edges[f]
	}
	for _, n := range targets {
		if found, err := p.existing(n); err == nil && found != nil {
			gone = append(gone, found.uid)
		}
	}
	for _, u := range gone {
		if !slices.Contains(s.edges[f], u) {
			continue
		}
		if p.mustStay(f) {
			return errNoValue(p.t, f)
		}
		p.deleteEdge(named(s.uid), f, named(u))
		if f.Inverse != nil {
			if f.Inverse.Required && !f.Inverse.List {
				return errNoValue(f.Target, f.Inverse)
			}
			p.deleteEdge(named(u), f.Inverse, named(s.uid))
		}
	}
	return nil
}

// Removal deletes nodes.
type Removal struct{ *Change }

// Delete returns the change that deletes the nodes that block selects.
func Delete(t *model.Type, block *dql.Block) *Removal {
	r := &Removal{newChange(t, Options{})}
	r.target = newLookup(block, fieldsWhere(t, func(f *model.Field) bool {
		isNotOwning := slices.ContainsFunc(t.Objects, func(o *model.Type) bool { return slices.Contains(o.NotOwning, f) })
		return f.Inverse != nil || f.Reverse || isNotOwning
	}))
	r.lookups = append(r.lookups, r.target)
	return r
}

// Found returns the nodes to delete.
func (r *Removal) Found() (uids []graph.UID) {
	for _, s := range r.target.found {
		uids = append(uids, s.uid)
	}
	return uids
}

// Detach makes the change also delete all edges that point to its nodes. Call it after Read.
func (r *Removal) Detach() {
	for _, s := range r.target.found {
		r.step.Delete = append(r.step.Delete, nquad.Quad{
			Subject: nquad.Node{Kind: nquad.Star}, Predicate: "*", StarPredicate: true, Object: named(s.uid),
		})
	}
}

// Step returns the statements of the change. They delete only the fields of the type that the mutation deletes, and the nodes that these
// fields own. A node that has other values keeps them.
func (r *Removal) Step() (mutation.Step, error) {
	r.step.DeletesOwned = true
	for _, s := range r.target.found {
		subject, isKnown := named(s.uid), false
		for _, t := range r.t.Objects {
			if slices.Contains(s.types, t.StoredName) || !r.t.IsAbstract() { // the sender may not see the types
				r.deleteNode(s, subject, t)
				isKnown = true
			}
		}
		if !isKnown {
			return r.step, fmt.Errorf("the types of the node %s are not visible: you need the permission to read %s", s.uid, schema.TypePredicate)
		}
	}
	return r.step, nil
}

func (r *Removal) deleteNode(s *stored, subject nquad.Node, t *model.Type) {
	for _, o := range append([]*model.Type{t}, t.Interfaces...) {
		r.Change.delete(subject, typeField(), types.OfString(o.StoredName))
	}
	for _, f := range append(slices.Clip(t.Fields), t.Secret) {
		switch {
		case f == nil || f.IsPreference():
			continue
		case f.Reverse:
			for _, u := range s.edges[f] {
				r.deleteEdge(named(u), f, subject)
			}
			continue
		case f.Inverse != nil:
			for _, u := range s.edges[f] {
				r.deleteEdge(named(u), f.Inverse, subject)
			}
		}
		if !slices.Contains(t.NotOwning, f) {
			r.deleteAll(subject, f)
			continue
		}
		for _, u := range s.edges[f] { // deleteAll would also delete the targets
			r.deleteEdge(subject, f, named(u))
		}
	}
}
