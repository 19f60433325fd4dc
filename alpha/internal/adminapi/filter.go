package adminapi

import (
	"slices"

	"dragg/internal/fault"
)

// condition reports whether a user or group with the given name satisfies a part of a filter. A nil condition has no effect.
type condition func(name string) bool

// compileFilter returns the condition of a GraphQL filter, which is not nil. Filters have the same meaning as those of /graphql, which
// package compile compiles.
func compileFilter(f arguments) (condition, error) {
	c, err := compilePart(f)
	if c == nil {
		c = func(string) bool { return true }
	}
	return c, err
}

// compilePart compiles a filter, which may be a part of another one. Its fields are joined by "and"; the list "or" contains alternatives to
// all of them.
func compilePart(f arguments) (condition, error) {
	all, err := compileParts(f.list("and"))
	if err != nil {
		return nil, err
	}
	c, err := compileName(f.nested("name"))
	if err != nil {
		return nil, err
	}
	all = append(all, c)
	if part := f.nested("not"); part != nil {
		c, err := compilePart(part)
		if err != nil {
			return nil, err
		}
		if c == nil {
			return nil, fault.New(fault.Invalid, "the filter \"not\" needs a condition")
		}
		all = append(all, func(name string) bool { return !c(name) })
	}
	alternatives, err := compileParts(f.list("or"))
	if err != nil {
		return nil, err
	}
	return joinConditions(append(alternatives, joinConditions(all, false)), true), nil
}

func compileParts(filters []any) ([]condition, error) {
	var out []condition
	for _, x := range filters {
		part, _ := x.(map[string]any)
		c, err := compilePart(part)
		if err != nil {
			return nil, err
		}
		out = append(out, c)
	}
	return out, nil
}

// compileName compiles the filter of the field name. Every user and group has a name, so none satisfies eq: null.
func compileName(f arguments) (condition, error) {
	if len(f) > 1 {
		return nil, fault.New(fault.Invalid, "the filter of name has %d functions: join several filters by \"and\"", len(f))
	}
	if want, ok := f["eq"]; ok {
		return func(name string) bool { return want == any(name) }, nil
	}
	if names, ok := f["in"].([]any); ok {
		return func(name string) bool { return slices.Contains(names, any(name)) }, nil
	}
	return nil, nil
}

// joinConditions joins conditions by "or" if isOr is true, and by "and" otherwise.
func joinConditions(list []condition, isOr bool) condition {
	list = slices.DeleteFunc(list, func(c condition) bool { return c == nil })
	if len(list) == 0 {
		return nil
	}
	return func(name string) bool {
		return slices.ContainsFunc(list, func(c condition) bool { return c(name) == isOr }) == isOr
	}
}
