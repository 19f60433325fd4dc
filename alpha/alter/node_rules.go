package alter

import (
	"context"
	"strings"

	"dragg/alpha/lookup"
	"dragg/cluster/noderule"
	"dragg/internal/fault"
	"dragg/schema"
)

// checkNodeRules returns an error if a client's change would break a rule for graph nodes. Restores and other sites do not call it,
// because they repeat changes that have already happened. If such a change breaks a rule, the queries that need the rule fail.
func (a *Alterer) checkNodeRules(ctx context.Context, u schema.Update) error {
	st := a.shard.State()
	return noderule.CheckUpdate(ctx, st.Access().GetNodeRules(), st.Schema(), u, lookup.Checker{})
}

// CreateForClient is like CreatePredicates, but refuses definitions that would break a rule for graph nodes.
func (a *Alterer) CreateForClient(ctx context.Context, defs []*schema.Predicate) error {
	if err := a.checkNodeRules(ctx, schema.Update{Predicates: defs}); fault.ClassOf(err) == fault.Invalid {
		var names []string
		for _, def := range defs {
			names = append(names, def.Name.Name)
		}
		// The reason may quote the rule, which not every writer may read.
		return fault.New(fault.Invalid, "a rule for graph nodes needs an index or another type for one of the new predicates (%s): "+
			"define it in the schema before its first value; dragg access rule list shows the rules", strings.Join(names, ", "))
	}
	return a.CreatePredicates(ctx, defs)
}
