package access

import (
	"slices"

	"dragg/cluster/noderule"
	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/query"
)

// nodeRules contains the rules of a namespace that apply to a user, by type. If a type has rules, but none for the user's
// groups, its list is empty, and the user sees no graph node of this type.
type nodeRules struct {
	types []string // types that have rules, in ascending order
	rules map[string][]noderule.Rule
}

// nodeRulesFor returns the rules for a user who is a member of the given groups, or nil if the namespace has no rules.
func nodeRulesFor(state *pb.Access, ns graph.Namespace, user string, groups []string) (*nodeRules, error) {
	var all *nodeRules
	for _, r := range state.GetNodeRules() {
		if r.Namespace != uint64(ns) {
			continue
		}
		if all == nil {
			all = &nodeRules{rules: map[string][]noderule.Rule{}}
		}
		if !slices.Contains(all.types, r.Type) {
			all.types = append(all.types, r.Type)
		}
		if !slices.Contains(groups, r.Group) {
			continue
		}
		parsed, err := noderule.Parse(r, user, groups)
		if err != nil {
			return nil, err
		}
		all.rules[r.Type] = append(all.rules[r.Type], parsed)
	}
	if all != nil {
		slices.Sort(all.types)
	}
	return all, nil
}

// withVariables returns a copy of the filter in which the variables are replaced by their values.
func withVariables(f *dql.Filter, vars map[string]*query.Var) *dql.Filter {
	if f == nil || len(vars) == 0 {
		return f
	}
	out := &dql.Filter{Op: f.Op}
	for _, c := range f.Children {
		out.Children = append(out.Children, withVariables(c, vars))
	}
	if f.Func == nil {
		return out
	}
	fn := *f.Func
	fn.Args = nil
	for _, a := range f.Func.Args {
		v := vars[a.Text]
		switch {
		case a.Kind == dql.UIDVarArg && v != nil:
			for _, u := range v.UIDs {
				fn.Args = append(fn.Args, dql.Arg{Kind: dql.UIDArg, UID: u})
			}
		case a.Kind == dql.ValVarArg && v != nil:
			fn.Args = append(fn.Args, textsOf(v)...)
		case a.Kind != dql.UIDVarArg && a.Kind != dql.ValVarArg:
			fn.Args = append(fn.Args, a)
		}
	}
	if len(fn.Args) == 0 && len(f.Func.Args) > 0 && fn.Name != "uid" && fn.Name != "uid_in" {
		return &dql.Filter{Op: dql.FilterOr} // a comparison with a variable without values is false
	}
	out.Func = &fn
	return out
}

// textsOf returns the distinct values of a variable as arguments of a function.
func textsOf(v *query.Var) []dql.Arg {
	values := v.Values
	if v.IsConstant {
		values = []types.Value{v.Constant}
	}
	var texts []string
	for _, x := range values {
		texts = append(texts, x.Text())
	}
	slices.Sort(texts)
	var args []dql.Arg
	for _, text := range slices.Compact(texts) {
		args = append(args, dql.Arg{Kind: dql.TextArg, Text: text})
	}
	return args
}
