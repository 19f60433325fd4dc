package noderule

import (
	"context"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/query"
	"dragg/query/plan"
	"dragg/schema"
)

// Findings describes a rule that can be evaluated.
type Findings struct {
	// UnknownPredicates contains the predicates of the rule that do not exist. No graph node satisfies a condition on them.
	UnknownPredicates []string
	// NeedsNumericUser reports that the rule works only for users whose names are numbers.
	NeedsNumericUser bool
}

// Verify returns an error if a rule cannot be evaluated under a schema, whatever the data is. all has the definitions of all namespaces.
//
// It executes the rule on an invented graph, so it knows as much about indexes and types as queries do. Other data can still make the
// rule fail, for example by several values for a function that takes one.
func Verify(ctx context.Context, r *pb.NodeRule, all schema.Snapshot, c TaskChecker) (Findings, error) {
	own := &trial{schema: all.In(&schema.View{Namespace: graph.Namespace(r.Namespace)}), checker: c}
	unknown, err := own.evaluate(ctx, r, "user")
	if err == nil {
		return Findings{UnknownPredicates: unknown}, nil
	}
	if unknown, numericErr := own.evaluate(ctx, r, "2001"); numericErr == nil {
		return Findings{UnknownPredicates: unknown, NeedsNumericUser: true}, nil
	}
	return Findings{}, err
}

// evaluate executes a rule for a user, and returns its unknown predicates.
func (r *trial) evaluate(ctx context.Context, text *pb.NodeRule, user string) (unknown []string, err error) {
	rule, err := Parse(text, user, []string{text.Group})
	if err != nil {
		return nil, err
	}
	execute := func(blocks ...*dql.Block) (map[string]*query.Var, error) {
		for _, b := range blocks {
			b.Filter = exhaustive(b.Filter)
			makeExhaustive(b.Fields)
		}
		p, err := plan.Build(&dql.Document{Blocks: blocks}, r.schema)
		if err != nil {
			return nil, err
		}
		unknown = append(unknown, p.UnknownPredicates()...)
		res, err := query.Execute(ctx, p, r, 1, query.Options{})
		if err != nil {
			return nil, err
		}
		return res.Vars, nil
	}
	var vars map[string]*query.Var
	if len(rule.Variables) > 0 {
		if vars, err = execute(rule.Variables...); err != nil {
			return nil, err
		}
	}
	root := &dql.Func{Name: "uid", Args: []dql.Arg{{Kind: dql.UIDArg, UID: onlyNode}}}
	if _, err := execute(&dql.Block{Kind: dql.VarBlock, Var: "visible", Func: root, Filter: WithVariables(rule.Filter, vars)}); err != nil {
		return nil, err
	}
	_ = eachFilterFunction(rule.Filter, func(f *dql.Func) error { // WithVariables has removed the comparisons with empty variables
		if f.Attr.Name != "" && !r.schema.Has(r.schema.Resolve(f.Attr.Name)) {
			unknown = append(unknown, f.Attr.Name)
		}
		return nil
	})
	slices.Sort(unknown)
	return slices.Compact(unknown), nil
}

// exhaustive returns a filter that evaluates every function of f, and that every graph node satisfies.
func exhaustive(f *dql.Filter) *dql.Filter {
	all := &dql.Filter{Op: dql.FilterAnd}
	_ = eachFilterFunction(f, func(fn *dql.Func) error { // fails only if this function does
		one := &dql.Filter{Op: dql.FilterFunc, Func: fn}
		negated := &dql.Filter{Op: dql.FilterNot, Children: []*dql.Filter{one}}
		all.Children = append(all.Children, &dql.Filter{Op: dql.FilterOr, Children: []*dql.Filter{one, negated}})
		return nil
	})
	if len(all.Children) == 0 {
		return nil
	}
	return all
}

// makeExhaustive applies exhaustive to the filters of all fields, except for those of expand, which select types.
func makeExhaustive(fields []*dql.Field) {
	for _, f := range fields {
		if f.Kind != dql.ExpandField {
			f.Filter = exhaustive(f.Filter)
		}
		makeExhaustive(f.Fields)
	}
}

// CheckUpdate returns an error if a change of the schema would break one of the rules. It ignores rules that are already broken, so that
// they prevent no change and can be repaired.
//
// A drop breaks every rule that uses the predicate: the rule would hide all graph nodes or, with a negation, show all.
func CheckUpdate(ctx context.Context, rules []*pb.NodeRule, current schema.Snapshot, u schema.Update, c TaskChecker) error {
	if len(rules) == 0 {
		return nil
	}
	next := current.With(u)
	for _, r := range rules {
		before, err := Verify(ctx, r, current, c)
		if err != nil {
			continue
		}
		after, err := Verify(ctx, r, next, c)
		if err != nil {
			return fault.New(fault.Invalid, "the change would break the rule of group %s for graph nodes of type %s: %w; "+
				"keep what the rule needs, or first change it with dragg access rule", r.Group, r.Type, err)
		}
		for _, name := range after.UnknownPredicates {
			if !slices.Contains(before.UnknownPredicates, name) {
				return fault.New(fault.Invalid, "predicate %s cannot be dropped, because the rule of group %s for graph nodes of type %s "+
					"uses it: first change the rule with dragg access rule", name, r.Group, r.Type)
			}
		}
	}
	return ctx.Err()
}
