package query

import (
	"dragg/dql"
	"dragg/graph"
	"dragg/query/plan"
	"dragg/query/task"
)

// Holds evaluates the condition of a mutation with the variables of its query (docs/dql-facts.md, fact 109). The condition does not
// refer to a graph node, so functions on predicates are false. It can only compare len(v), and variables with a single value for
// all graph nodes. Variables that are missing in vars are empty.
func Holds(cond *dql.Cond, vars map[string]*Var) (bool, error) {
	if cond == nil || cond.Filter == nil {
		return true, nil
	}
	f, err := new(plan.Builder).Filter(cond.Filter)
	if err != nil || f == nil {
		return f == nil, err
	}
	r := &execution{limiter: limiter{result: &Result{Vars: vars}}}
	var tasks []task.Task
	e, err := r.prepare(f, []graph.UID{0}, &tasks)
	if err != nil {
		return false, err
	}
	return len(e.eval(nil)) == 1, nil
}
