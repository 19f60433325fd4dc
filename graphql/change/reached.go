package change

import (
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/graphql/model"
	"dragg/mutation/nquad"
)

// Reached returns the existing nodes that the mutation does not select, but whose fields it changes, because they are at the other end of
// an edge. It is complete after Step.
func (c *Change) Reached() map[*model.Type][]graph.UID {
	selected := make(map[nquad.Node]bool, len(c.roots))
	for _, n := range c.roots {
		selected[n] = true
	}
	nodes := map[*model.Type][]graph.UID{}
	for _, end := range c.ends {
		if uid, err := strconv.ParseUint(end.node.Name, 0, 64); err == nil && !selected[end.node] {
			nodes[end.t] = append(nodes[end.t], graph.UID(uid))
		}
	}
	for t, uids := range nodes {
		slices.Sort(uids)
		nodes[t] = slices.Compact(uids)
	}
	return nodes
}

// edgeEnd is an existing node with a field that shows a changed edge.
type edgeEnd struct {
	node nquad.Node
	t    *model.Type
}

// noteEnds records the existing nodes that show an edge: its subject, and its object if that has a field with the reverse edges.
func (c *Change) noteEnds(subject nquad.Node, f *model.Field, object nquad.Node) {
	if subject.Kind == nquad.Named {
		c.ends = append(c.ends, edgeEnd{subject, f.Owner})
	}
	if object.Kind != nquad.Named {
		return
	}
	for _, t := range f.Target.Objects {
		if slices.ContainsFunc(t.Fields, func(o *model.Field) bool { return o.Reverse && o.Predicate == f.Predicate }) {
			c.ends = append(c.ends, edgeEnd{object, t})
		}
	}
}
