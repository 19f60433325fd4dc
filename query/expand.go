package query

import (
	"fmt"
	"slices"

	"dragg/dql"
	"dragg/query/plan"
	"dragg/query/task"
)

// expand determines the fields that an expand stands for, and fetches their data (docs/dql-facts.md, facts 22 and 92).
func (r *execution) expand(c *level) error {
	e := c.Field.Expand
	switch {
	case e.Var != "":
		v := r.variable(e.Var)
		var names []string
		for _, x := range slices.Concat(v.Values, v.names) {
			names = append(names, x.Text())
		}
		slices.Sort(names)
		return r.expandTo(c, slices.Compact(names))
	case !e.All:
		return r.expandTo(c, plan.TypeFields(r.plan.Schema, e.Types))
	}
	pred := r.plan.Schema.Resolve(plan.TypePredicate)
	if !r.plan.Schema.Has(pred) {
		return r.expandTo(c, nil)
	}
	t := task.Task{Kind: task.Values, Predicate: pred, Frontier: c.parent.rows.uids}
	return r.rounds.enqueue(c, []task.Task{t}, func(_ *level, res []task.Result) error {
		var names []string
		seen := map[string]bool{}
		for _, v := range res[0].Values {
			if name := v.Text(); !seen[name] {
				seen[name] = true
				names = append(names, name)
			}
		}
		slices.Sort(names)
		return r.expandTo(c, plan.TypeFields(r.plan.Schema, names))
	})
}

// expandTo adds levels for the named fields below the expand. The new levels have the same rows as the parent of the expand.
func (r *execution) expandTo(c *level, fields []string) error {
	c.fetched = true
	c.rows = c.parent.rows // the fields are children of the expand, but belong to the graph nodes above it
	for _, name := range fields {
		n, err := r.expanded(c, name)
		if err != nil {
			return err
		}
		if n == nil {
			continue
		}
		if c.parent.requests(n.Attr.Key()) {
			return fmt.Errorf("Repeated subgraph: [%s] while using expand()", n.Attr.Key())
		}
		f := c.addChild(n)
		f.depth = c.depth
		if c.block.recursion != nil {
			err = c.block.recursion.fetch(r, f)
		} else {
			err = r.fetch(f)
		}
		if err != nil {
			return err
		}
	}
	if c.block.recursion != nil {
		return c.block.recursion.recordResult(r)
	}
	return nil
}

// expansion identifies the field that an expand creates for a predicate.
type expansion struct {
	expand *plan.Node
	name   string
}

// expanded returns the plan node of the field that the expand c creates for a predicate, or nil if there is no such field.
// Repeated calls return the same node.
func (r *execution) expanded(c *level, name string) (*plan.Node, error) {
	at := expansion{c.Node, name}
	if n, ok := r.expansions[at]; ok {
		return n, nil
	}
	b := &plan.Builder{Schema: r.plan.Schema, Memory: new(plan.Memory), Recurse: c.block.recursion != nil, Searches: r.plan.Searches}
	n, ok, err := b.Expanded(c.Node, name)
	if err != nil {
		return nil, err
	}
	if !ok {
		n = nil
	} else if c.block.Document.IgnoreReflex && c.block.recursion == nil {
		n.WidenPages(c.depth - 1)
	}
	if r.expansions == nil {
		r.expansions = map[expansion]*plan.Node{}
	}
	r.expansions[at] = n
	return n, nil
}

// requests reports whether a predicate is one of the fields below l, including those of an expand. It ignores fields that show
// certain languages, such as name@fr, because an expand also shows the others.
func (l *level) requests(key string) bool {
	return slices.ContainsFunc(l.children, func(c *level) bool {
		return c.Kind == dql.PredicateField && c.Attr.Key() == key && (len(c.Attr.Langs) == 0 || c.HasAllLanguages()) ||
			c.Kind == dql.ExpandField && c.requests(key)
	})
}
