package compile

import (
	"slices"

	"dragg/dql"
	"dragg/graphql/generate"
	"dragg/graphql/model"
)

// Permissions describes what the sender of a request may read.
type Permissions interface {
	// MayRead reports whether the sender may read a predicate.
	MayRead(predicate string) bool
}

// fromRelated returns a function uid for a superset of the nodes that match a valid filter, or nil. If the filter identifies related
// nodes, it adds the blocks that follow their edges back, so that the query need not test every node of the type.
func (c *Compiler) fromRelated(t *model.Type, filter map[string]any) (*dql.Filter, error) {
	for _, part := range necessaryParts(filter) {
		for _, f := range t.Fields {
			nested, ok := part[f.Name].(map[string]any)
			if !ok || !generate.HasNestedFilter(f) || c.Permissions == nil {
				continue
			}
			back, ok := c.wayBack(t, f)
			if !ok || !c.Permissions.MayRead(back.Name) {
				continue
			}
			targets, err := c.identifiedBy(f.Target, nested)
			if err != nil {
				return nil, err
			}
			if targets != nil {
				return c.follow(f.Target, targets.Func, back)
			}
		}
	}
	return nil, nil
}

// identifiedBy is like fromRelated, but prefers a function on the ID or on a field with @id.
func (c *Compiler) identifiedBy(t *model.Type, filter map[string]any) (*dql.Filter, error) {
	for _, part := range necessaryParts(filter) {
		if t.ID != nil && part[t.ID.Name] != nil {
			return idFilter(part[t.ID.Name]), nil
		}
		for _, f := range t.XIDs() {
			where, err := c.fieldFilter(f, part[f.Name])
			if err != nil || where != nil && where.Op == dql.FilterFunc && where.Func.Name == "eq" {
				return where, err
			}
		}
	}
	return c.fromRelated(t, filter)
}

// follow adds a block that reads the edges of the visible nodes of type t that root finds. It returns a function uid for their targets.
func (c *Compiler) follow(t *model.Type, root *dql.Func, edges dql.Attr) (*dql.Filter, error) {
	allowed, err := c.allowed(Query, t)
	if err != nil {
		return nil, err
	}
	b := c.newVariable()
	name := b.Var
	b.Var, b.Func, b.Filter = "", root, allowed
	b.Fields = []*dql.Field{{Kind: dql.PredicateField, Attr: edges, Var: name}}
	c.document.Blocks = append(c.document.Blocks, b)
	return function(&dql.Func{Name: "uid", Args: []dql.Arg{{Kind: dql.UIDVarArg, Text: name}}}), nil
}

// necessaryParts returns the objects of a filter whose fields all matching nodes satisfy: the filter and those in "and", unless they have
// alternatives.
func necessaryParts(filter map[string]any) []map[string]any {
	if len(filter) == 0 || len(list(filter["or"])) > 0 {
		return nil
	}
	parts := []map[string]any{filter}
	for _, x := range list(filter["and"]) {
		part, _ := x.(map[string]any)
		parts = append(parts, necessaryParts(part)...)
	}
	return parts
}

// wayBack returns the edges that lead from the targets of the field f to the nodes of t. It does not rely on an inverse if @dgraph names
// one of the predicates, because other programs may write only one side.
func (c *Compiler) wayBack(t *model.Type, f *model.Field) (_ dql.Attr, ok bool) {
	isReverse := func(o *model.Field) bool { return o.Reverse && o.Predicate == f.Predicate }
	if f.Reverse || slices.ContainsFunc(f.Target.Fields, isReverse) {
		return dql.Attr{Name: f.Predicate, Reverse: !f.Reverse}, true
	}
	if f.Inverse == nil || f.Named || f.Inverse.Named || !isUniform(t, f) || !isUniform(f.Target, f.Inverse) || !c.alwaysHasInverse(f) {
		return dql.Attr{}, false
	}
	return attr(f.Inverse), true
}

// isUniform reports whether all object types of t store the field f and its inverse in the same predicates.
func isUniform(t *model.Type, f *model.Field) bool {
	return !slices.ContainsFunc(t.Objects, func(o *model.Type) bool {
		own := o.Field(f.Name)
		return own == nil || own.Predicate != f.Predicate || own.Inverse == nil || own.Inverse.Predicate != f.Inverse.Predicate
	})
}

// alwaysHasInverse reports whether each field of the schema that writes the predicate of f also writes its inverse.
func (c *Compiler) alwaysHasInverse(f *model.Field) bool {
	for _, t := range c.Model.Types {
		for _, o := range t.Fields {
			if o.Predicate == f.Predicate && !t.IsAbstract() && (o.Inverse == nil || o.Inverse.Predicate != f.Inverse.Predicate) {
				return false
			}
		}
	}
	return true
}
