package adminapi

import (
	"slices"

	"dragg/dql"
	"dragg/graphql/compile"
	"dragg/internal/fault"
)

// compileFilter returns a function that reports whether a user or group with the given name satisfies a filter.
func compileFilter(f arguments) (func(name string) bool, error) {
	tree, err := compile.FilterTree("", f, nameConditions)
	return func(name string) bool { return tree == nil || holds(tree, name) }, fault.Wrap(fault.Invalid, err)
}

// nameConditions compiles the field name of a filter. Every user and group has a name, so none satisfies eq: null.
func nameConditions(filter map[string]any) ([]*dql.Filter, error) {
	f := arguments(filter).nested("name")
	if len(f) > 1 {
		return nil, fault.New(fault.Invalid, "the filter of name has %d functions: join several filters by \"and\"", len(f))
	}
	names, hasCondition := f["in"].([]any)
	if name, ok := f["eq"]; ok {
		names, hasCondition = []any{name}, true
	}
	if !hasCondition {
		return nil, nil
	}
	eq := &dql.Func{Name: "eq"}
	for _, name := range names {
		if text, ok := name.(string); ok {
			eq.Args = append(eq.Args, dql.Arg{Kind: dql.TextArg, Text: text})
		}
	}
	return []*dql.Filter{{Op: dql.FilterFunc, Func: eq}}, nil
}

// holds reports whether a name satisfies a filter whose functions come from nameConditions.
func holds(f *dql.Filter, name string) bool {
	if f.Op == dql.FilterFunc {
		return slices.ContainsFunc(f.Func.Args, func(a dql.Arg) bool { return a.Text == name })
	}
	if f.Op == dql.FilterAnd {
		return !slices.ContainsFunc(f.Children, func(c *dql.Filter) bool { return !holds(c, name) })
	}
	return slices.ContainsFunc(f.Children, func(c *dql.Filter) bool { return holds(c, name) }) == (f.Op == dql.FilterOr)
}
