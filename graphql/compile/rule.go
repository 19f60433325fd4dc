package compile

import (
	"strconv"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/dql"
	"dragg/graph"
	"dragg/graphql/model"
	"dragg/graphql/request"
)

// FailField returns an error that concerns only the field of the response that is being compiled.
func FailField(err error) error { return fieldError{err} }

// And joins filters. A nil filter is true.
func And(list ...*dql.Filter) *dql.Filter { return and(list...) }

// Or joins filters, none of which may be nil.
func Or(list ...*dql.Filter) *dql.Filter { return joinFilters(dql.FilterOr, list) }

// Not negates a filter.
func Not(f *dql.Filter) *dql.Filter { return not(f) }

// None returns the filter that no node matches.
func None() *dql.Filter { return uidFilter() }

// HasType returns the condition that a node has a type.
func HasType(t *model.Type) *dql.Filter { return typeFilter(t) }

// Rule translates a query of a type to a filter for its nodes. A node matches if the query returns it with a value for each selected
// field at every level. The rules of other types do not apply. A nil filter is true.
func (c *Compiler) Rule(op *request.Operation, t *model.Type) (*dql.Filter, error) {
	r := &Compiler{Operation: op, Model: c.Model}
	root := op.SelectionSet[0].(*ast.Field)
	filter, _ := op.Arguments(root)["filter"].(map[string]any)
	where, err := r.filter(t, filter)
	if err != nil {
		return nil, err
	}
	complete, err := r.complete(t, []ast.SelectionSet{root.SelectionSet}, 1)
	return and(where, complete), err
}

// complete returns the condition that a node has a value for each selected field.
func (c *Compiler) complete(t *model.Type, sets []ast.SelectionSet, depth int) (*dql.Filter, error) {
	if depth > c.Operation.Limits.Depth {
		return nil, requestError(c.Operation.Position, "the rule is nested more than %d levels deep", c.Operation.Limits.Depth)
	}
	var members []*dql.Filter
	limited := false
	for _, o := range t.Objects {
		selected, err := c.Operation.Select(o.Name, sets, &c.visited)
		if err != nil {
			return nil, err
		}
		var all []*dql.Filter
		for _, s := range selected {
			f := o.Field(s.Field().Name)
			switch {
			case f == nil || f == o.ID:
			case f.Target != nil:
				below, err := c.leadsTo(f, s, depth)
				if err != nil {
					return nil, err
				}
				all = append(all, below)
			case !f.Required:
				all = append(all, has(f))
			}
		}
		condition := and(all...)
		if !t.IsAbstract() {
			return condition, nil
		}
		limited = limited || condition != nil
		members = append(members, and(typeFilter(o), condition))
	}
	if !limited {
		return nil, nil
	}
	return joinFilters(dql.FilterOr, members), nil
}

// leadsTo returns the condition that a node has an edge f to a node that matches the filter of s and has all fields selected in s.
func (c *Compiler) leadsTo(f *model.Field, s request.Selected, depth int) (*dql.Filter, error) {
	filter, _ := c.Operation.Arguments(s.Field())["filter"].(map[string]any)
	c.filterDepth++ // it selects the node that has the edge, like a filter on related nodes
	where, err := c.filter(f.Target, filter)
	c.filterDepth--
	if err != nil {
		return nil, err
	}
	complete, err := c.complete(f.Target, s.Sets(), depth+1)
	if err != nil {
		return nil, err
	}
	return hasEdgeTo(f, and(where, complete)), nil
}

// hasEdgeTo returns the condition that a node has an edge f to a node that matches where.
func hasEdgeTo(f *model.Field, where *dql.Filter) *dql.Filter {
	return function(&dql.Func{Name: dql.LeadsTo, Subject: dql.OnPredicate, Attr: attr(f), Where: and(typeFilter(f.Target), where)})
}

// newVariable returns a block that assigns nodes to a variable.
func (c *Compiler) newVariable() *dql.Block {
	c.vars++
	return &dql.Block{Kind: dql.VarBlock, Var: "r" + strconv.Itoa(c.vars), Fields: []*dql.Field{{Kind: dql.UIDField}}}
}

// Check returns a query for the nodes among uids for which the guard permits an action.
func (c *Compiler) Check(action Action, t *model.Type, uids []graph.UID) (*dql.Document, error) {
	c.document = &dql.Document{}
	allowed, err := c.allowed(action, t)
	if err != nil {
		return nil, err
	}
	c.document.Blocks = append(c.document.Blocks, &dql.Block{
		Kind: dql.ResultBlock, Alias: alias(0), Func: uidFilter(uids...).Func, Filter: allowed, Fields: []*dql.Field{{Kind: dql.UIDField}},
	})
	return c.document, nil
}

// Hidden returns a query for the nodes of a type among uids that the guard permits neither to query nor to update. It returns nil if there
// can be none.
func (c *Compiler) Hidden(t *model.Type, uids []graph.UID) (*dql.Document, error) {
	return c.Forbidden(t, uids, Query, Update)
}

// Forbidden is like Hidden, for the nodes for which the guard permits none of the actions.
func (c *Compiler) Forbidden(t *model.Type, uids []graph.UID, actions ...Action) (*dql.Document, error) {
	c.document = &dql.Document{}
	hidden := typeFilter(t)
	for _, action := range actions {
		allowed, err := c.allowed(action, t)
		if err != nil || allowed == nil {
			return nil, err
		}
		hidden = and(hidden, not(allowed))
	}
	c.document.Blocks = append(c.document.Blocks, &dql.Block{
		Kind: dql.ResultBlock, Alias: alias(0), Func: uidFilter(uids...).Func, Filter: hidden, Fields: []*dql.Field{{Kind: dql.UIDField}},
	})
	return c.document, nil
}
