package change

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/graphql/model"
	"dragg/mutation/nquad"
)

// note records the first error of a change. The translation continues, so that the rules can judge the rest; see Change.Step.
func (c *Change) note(err error) { c.failure = cmp.Or(c.failure, err) }

// resolveInput determines whether a node at the top of an input exists. After an error, the node counts as new.
func (c *Change) resolveInput(n *node) {
	s, err := c.existing(n)
	c.note(err)
	if s != nil && !c.options.Upsert {
		x := n.xids[0]
		for _, x = range n.xids {
			if len(c.find(x)) > 0 {
				break
			}
		}
		c.note(alreadyExists(x, s, n.t))
		s = nil
	}
	n.stored = s
	c.resolve(n)
}

// resolve registers a new or changed node, and determines which nodes below it exist.
func (c *Change) resolve(n *node) {
	c.note(c.register(n))
	if n.same == nil {
		c.resolveBelow(n)
	}
}

func alreadyExists(x xid, s *stored, t *model.Type) error {
	if !s.is(t) {
		return fmt.Errorf("the id %s exists already in %s.%s of another type", x.text, x.field.Owner.Name, x.field.Name)
	}
	return errTaken(x.text, t, x.field)
}

func errTaken(text string, t *model.Type, f *model.Field) error {
	return fmt.Errorf("the id %s exists already in %s.%s", text, t.Name, f.Name)
}

// existing returns the node that the identifiers of n name, or nil.
func (c *Change) existing(n *node) (*stored, error) {
	if n.uid != "" {
		uid, err := strconv.ParseUint(n.uid, 0, 64)
		if err != nil {
			return nil, err
		}
		if s := c.found[graph.UID(uid)]; s != nil && s.is(n.t) {
			return s, nil
		}
		return nil, fmt.Errorf("the node %s does not have the type %s", n.uid, n.t.Name)
	}
	var found *stored
	for _, x := range n.xids {
		for _, s := range c.find(x) {
			if !s.is(n.t) {
				return nil, alreadyExists(x, s, n.t)
			}
			if found != nil && found != s {
				return nil, errSeveralNodes(n.t)
			}
			found = s
		}
	}
	return found, nil
}

// register records the identifiers that a new or changed node gets. Objects that describe the same new node must be equal. Others
// contain only its identifiers, and linkReferences finds their node.
func (c *Change) register(n *node) error {
	n.isNew = n.stored == nil
	if !n.describes() {
		c.references = append(c.references, n)
		return nil
	}
	for _, x := range n.allXIDs() {
		switch other := c.xids[x]; {
		case other == nil || other.isSame(n):
			c.xids[x] = n
		case n.repeats(other):
			n.same, other.isRoot = other, other.isRoot || n.isRoot
			return nil
		default:
			return fmt.Errorf("the input describes the %s with the id %s twice: describe it once, and refer to it elsewhere", n.t.Name, x.text)
		}
	}
	return nil
}

// allXIDs returns the identifiers of an object. If it names an existing node by an interface, they also apply within the node's own type.
func (n *node) allXIDs() []xid {
	all := slices.Clip(n.xids)
	for _, t := range n.t.Objects {
		if t == n.t || n.stored == nil || !n.stored.is(t) {
			continue
		}
		for _, x := range n.xids {
			all = append(all, xid{xidSet{x.field, t}, x.text})
		}
	}
	return all
}

// repeats reports whether n describes a new node like another object. At the top of an input, each object must be a node of its own.
func (n *node) repeats(other *node) bool {
	return n.isNew && other.isNew && n.t == other.t && (!n.isRoot || !other.isRoot) && reflect.DeepEqual(n.in, other.in)
}

// isSame reports whether two registered objects describe the same node.
func (n *node) isSame(other *node) bool {
	return n == other || n.stored != nil && n.stored == other.stored
}

// linkReferences finds the nodes of the objects that contain only identifiers. If no object describes a node, the one with the most
// identifiers does.
func (c *Change) linkReferences() error {
	slices.SortStableFunc(c.references, func(a, b *node) int { return len(b.xids) - len(a.xids) })
	for _, n := range c.references {
		for _, x := range n.xids {
			other := c.xids[x]
			switch {
			case other == nil:
				continue
			case other.t != n.t && (other.stored == nil || !other.stored.is(n.t)):
				return fmt.Errorf("the id %s belongs to a %s, not to a %s", x.text, other.t.Name, n.t.Name)
			case n.same != nil && !n.same.isSame(other):
				return errSeveralNodes(n.t)
			}
			n.same = other
		}
		if n.same != nil {
			continue
		}
		for _, x := range n.xids {
			c.xids[x] = n
		}
	}
	return nil
}

func errSeveralNodes(t *model.Type) error {
	return fmt.Errorf("the ids in an input for %s belong to several nodes", t.Name)
}

// describes reports whether an object of an input is at the top, or contains more than the identifiers of a node.
func (n *node) describes() bool {
	if n.isRoot || n.isUpdated {
		return true
	}
	for name, v := range n.in {
		if f := n.t.Field(name); v != nil && (f == nil || !f.XID) {
			return true
		}
	}
	return false
}

// resolveBelow determines which nodes below n exist.
func (c *Change) resolveBelow(n *node) {
	for _, f := range n.t.Fields {
		for _, child := range n.edges[f] {
			s, err := c.existing(child)
			c.note(err)
			switch child.stored = s; {
			case s != nil:
				c.note(c.resolveNested(child))
			case child.uid != "" || child.t.IsInterface():
				c.note(fmt.Errorf("%s.%s refers to a %s that does not exist", n.t.Name, f.Name, child.t.Name))
				child.isMissing = true
			default:
				c.resolve(child)
			}
		}
	}
}

// write adds the statements for a node at the top of an input.
func (c *Change) write(n *node) error {
	c.roots = append(c.roots, c.nodeOf(n))
	if n.stored == nil {
		c.writeNew(n)
		return nil
	}
	return c.writeSet(n.stored, n, nil)
}

// nodeOf returns the subject or object that stands for n in statements.
func (c *Change) nodeOf(n *node) nquad.Node {
	for n.same != nil {
		n = n.same
	}
	if n.stored != nil {
		return named(n.stored.uid)
	}
	if n.name == "" {
		n.name = "n" + strconv.Itoa(len(c.New))
		c.New = append(c.New, NewNode{n.name, n.t})
	}
	return nquad.Node{Kind: nquad.Blank, Name: n.name}
}

// writeNew adds the statements for a new node and the new nodes below it.
func (c *Change) writeNew(n *node) {
	if n.same != nil || n.isWritten {
		return // another object describes the node, or several nodes have an edge to it
	}
	n.isWritten = true
	subject := c.nodeOf(n)
	for _, t := range append([]*model.Type{n.t}, n.t.Interfaces...) {
		c.set(subject, typeField(), types.OfString(t.StoredName))
	}
	for _, f := range append(n.t.Fields[:len(n.t.Fields):len(n.t.Fields)], n.t.Secret) {
		if f == nil || !f.IsWritable() {
			continue
		}
		c.note(c.writeField(n, subject, f))
	}
}

func (c *Change) writeField(n *node, subject nquad.Node, f *model.Field) error {
	v, given := n.in[f.Name]
	switch {
	case n.hasFacetsOf(f, nil):
		return c.writeWithFacets(subject, nil, n, f)
	case v == nil && !given && f.DefaultAdd != nil:
		value, err := defaultOf(f, *f.DefaultAdd, c.options.Now)
		if err == nil {
			c.set(subject, f, value)
		}
		return err
	case v == nil && f.Required && !n.hasInverse(f):
		return errNoValue(n.t, f)
	case v == nil:
		return nil
	case f.Target != nil:
		return c.linkAll(subject, nil, f, n.edges[f])
	}
	values, err := valuesOf(f, v)
	if err != nil {
		return err
	}
	for _, value := range values {
		c.set(subject, f, value)
	}
	return nil
}

// hasInverse reports whether the edge that leads to a node also gives a value to its field f.
func (n *node) hasInverse(f *model.Field) bool { return n.from != nil && n.from.Inverse == f }

// linkAll adds edges from a node to the nodes of an input. s is the node if it exists.
func (c *Change) linkAll(subject nquad.Node, s *stored, f *model.Field, list []*node) error {
	for _, child := range list {
		if child.isMissing {
			continue
		}
		err := c.link(subject, s, f, child)
		switch {
		case child.isNew:
			c.note(err)
			c.writeNew(child) // link has put it into Change.New, so it needs statements also after an error
		case err != nil:
		case child.isUpdated && !child.isWritten:
			child.isWritten = true
			err = c.writeSet(child.stored, child, nil)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// target returns the existing node of an input object, or nil.
func (n *node) target() *stored {
	for n.same != nil {
		n = n.same
	}
	return n.stored
}

// link adds an edge and its inverse. If the field or its inverse can have only one edge, link also removes the old edge and its
// inverse. from is nil for a new node.
func (c *Change) link(subject nquad.Node, from *stored, f *model.Field, child *node) error {
	object, to, inverse := c.nodeOf(child), child.target(), f.Inverse
	facets, err := c.edgeFacets(edgeKey{subject, object, f.Predicate}, from, f, child)
	if err := cmp.Or(err, c.partners.add(subject, f, object), c.partners.add(object, inverse, subject)); err != nil {
		return err
	}
	if from != nil && isPartner(f) {
		for _, old := range from.edges[f] {
			if to == nil || old != to.uid {
				c.replaceEdge(named(old), inverse, subject)
			}
		}
	}
	if to != nil && inverse != nil && isPartner(inverse) {
		for _, old := range to.edges[inverse] {
			if from == nil || old != from.uid {
				c.replaceEdge(named(old), f, object)
			}
		}
	}
	c.clearList(from, f)
	c.setEdge(subject, f, object, facets)
	if inverse != nil {
		c.clearList(to, inverse)
		c.setEdge(object, inverse, subject, facets)
	}
	return nil
}

// replaceEdge deletes an edge of a node that loses its partner to another node.
func (c *Change) replaceEdge(subject nquad.Node, f *model.Field, object nquad.Node) {
	c.deleteEdge(subject, f, object)
	if f.Required && isPartner(f) {
		c.partners.replaced = append(c.partners.replaced, edgeStart{subject, f})
	}
}
