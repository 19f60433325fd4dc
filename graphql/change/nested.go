package change

import (
	"fmt"
	"slices"

	"dragg/graphql/model"
)

// resolveNested determines the changes of an existing node below the top of an input.
func (c *Change) resolveNested(n *node) error {
	if !c.changes(n) {
		return nil
	}
	c.nested = append(c.nested, n)
	switch {
	case !c.options.UpdateNested:
		return nil
	case !n.t.Generate.Update:
		return fmt.Errorf("the schema permits no update of %s: refer to the node only by its id", n.t.Name)
	}
	for _, x := range n.xids {
		for _, other := range c.find(x) {
			if other != n.stored {
				return alreadyExists(x, other, n.t)
			}
		}
	}
	n.isUpdated = true
	c.resolve(n)
	return nil
}

// changes reports whether an object contains more than the identifiers that its existing node has.
func (c *Change) changes(n *node) bool {
	for name, v := range n.in {
		f := n.t.Field(name)
		if f == nil || v != nil && f != n.t.ID && (!f.XID || len(n.xids) == 0) {
			return true
		}
	}
	return slices.ContainsFunc(n.xids, func(x xid) bool { return !slices.Contains(c.find(x), n.stored) })
}

// Ignored returns the types of the existing nested nodes whose fields the change does not set. It is complete after Step.
func (c *Change) Ignored() (list []*model.Type) {
	for _, n := range c.nested {
		if !n.isUpdated && !slices.Contains(list, n.t) {
			list = append(list, n.t)
		}
	}
	return list
}
