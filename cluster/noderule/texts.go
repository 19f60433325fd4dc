package noderule

import (
	"slices"
	"strconv"

	"dragg/dql"
	"dragg/graph/types"
	"dragg/query"
	"dragg/schema"
	"dragg/schema/tok"
)

// For a predicate of the type any, an argument of DQL means each value that is written like it. The users 007, 7.0 and 7 would then see
// the same graph nodes. So a rule compares names, and the strings in its variables, only with strings. The exception is an int in its usual
// form, which no other text shares.

// Bind returns the rule for the schema of its namespace.
func (r Rule) Bind(s schema.Snapshot) (Rule, error) {
	r.schema, r.Filter = s, withSuffixes(r.Filter, s, false)
	if r.text == nil || !slices.ContainsFunc(r.functions(), func(f *dql.Func) bool { return comparesAny(f, s) }) {
		return r, nil
	}
	// Requests share r, so the changes need a new syntax tree. The arguments that differ for other names come from $user or $groups.
	bound, err := Parse(r.text, r.user, r.groups)
	if err != nil {
		return r, err
	}
	var otherGroups []string
	for _, g := range r.groups {
		otherGroups = append(otherGroups, g+"0")
	}
	other, err := Parse(r.text, r.user+"0", otherGroups)
	if err != nil {
		return r, err
	}
	otherFunctions := other.functions()
	for i, f := range bound.functions() {
		for k := 0; comparesAny(f, s) && k < len(f.Args); k++ {
			if f.Args[k] != otherFunctions[i].Args[k] {
				f.Args[k].Text = exactArgument(f.Args[k].Text)
			}
		}
	}
	bound.schema, bound.Filter = s, withSuffixes(bound.Filter, s, false)
	return bound, nil
}

// FilterWith is like WithVariables, for the filter of a result of Bind.
func (r Rule) FilterWith(vars map[string]*query.Var) *dql.Filter {
	return withVariables(r.Filter, vars, r.schema)
}

// functions returns the functions of the variables and of the filter.
func (r Rule) functions() (all []*dql.Func) {
	add := func(f *dql.Func) error {
		all = append(all, f)
		return nil
	}
	_, _ = eachFunction(r.Variables, add), eachFilterFunction(r.Filter, add) // they fail only if add does
	return all
}

// comparesAny reports whether a function compares its arguments with the values of a predicate of the type any.
func comparesAny(f *dql.Func, s schema.Snapshot) bool {
	if f.Subject != dql.OnPredicate || !slices.Contains([]string{"eq", "le", "lt", "ge", "gt", "between"}, f.Name) {
		return false
	}
	p, ok := s.Attr(f.Attr.Name, false)
	return ok && p.Type == types.Any
}

// exactArgument returns the argument that compares a predicate of the type any with a string.
func exactArgument(text string) string {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil && strconv.FormatInt(n, 10) == text {
		return text
	}
	return tok.Argument(types.OfString(text))
}
