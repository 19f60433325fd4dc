package noderule

import (
	"slices"

	"dragg/dql"
	"dragg/graph/types"
	"dragg/query"
	"dragg/schema"
)

// WithVariables returns a copy of the filter in which the variables are replaced by their values.
func WithVariables(f *dql.Filter, vars map[string]*query.Var) *dql.Filter {
	return withVariables(f, vars, schema.Snapshot{})
}

func withVariables(f *dql.Filter, vars map[string]*query.Var, s schema.Snapshot) *dql.Filter {
	if f == nil || len(vars) == 0 {
		return f
	}
	out := &dql.Filter{Op: f.Op}
	for _, c := range f.Children {
		out.Children = append(out.Children, withVariables(c, vars, s))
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
			fn.Args = append(fn.Args, textsOf(v, comparesAny(f.Func, s))...)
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

// textsOf returns the distinct values of a variable as arguments of a function. If isExact is set, strings pass exactArgument.
func textsOf(v *query.Var, isExact bool) []dql.Arg {
	values := v.Values
	if v.IsConstant {
		values = []types.Value{v.Constant}
	}
	var texts []string
	for _, x := range values {
		text := x.Text()
		if isExact && x.Type().IsString() {
			text = exactArgument(text)
		}
		texts = append(texts, text)
	}
	slices.Sort(texts)
	var args []dql.Arg
	for _, text := range slices.Compact(texts) {
		args = append(args, dql.Arg{Kind: dql.TextArg, Text: text})
	}
	return args
}
