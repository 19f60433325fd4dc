package query

import (
	"fmt"
	"slices"
	"strconv"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/arith"
	"dragg/query/plan"
	"dragg/query/task"
)

// evaluation evaluates a filter for a set of candidates. Functions that need no tablet are evaluated locally, all other functions
// by tasks.
type evaluation struct {
	*plan.Filter
	cands    []graph.UID // uids to test, in ascending order
	children []*evaluation
	set      []graph.UID // result of a function that is evaluated locally
	task     int         // index of the task of a function that a tablet evaluates, otherwise -1
	// neighbors is the result of similar_to; nil for other functions.
	neighbors *neighborSet
}

// filterUIDs calls continuation with the candidates that satisfy the filter. Both lists are in ascending order. All functions of
// the filter are evaluated in one round, unless they follow edges.
func (l *level) filterUIDs(r *execution, f *plan.Filter, cands []graph.UID, continuation func(passed []graph.UID) error) error {
	if f.FollowsEdges() {
		return l.filterByEdges(r, f, cands, continuation)
	}
	var tasks []task.Task
	e, err := r.prepare(f, cands, &tasks)
	if err != nil {
		return err
	}
	return r.rounds.enqueue(l, tasks, func(_ *level, res []task.Result) error { return continuation(e.eval(res)) })
}

// prepare evaluates the functions that need no tablet, and adds tasks for all other functions. The local results of an "and"
// reduce the candidates for its other operands.
func (r *execution) prepare(f *plan.Filter, cands []graph.UID, tasks *[]task.Task) (*evaluation, error) {
	e := &evaluation{Filter: f, cands: cands, task: -1}
	if f.Op == dql.FilterFunc {
		return e, r.prepareFunc(e, tasks)
	}
	narrow := cands
	if f.Op == dql.FilterAnd {
		for _, c := range f.Children {
			if c.Op != dql.FilterFunc || c.Fn.Kind == plan.EvaluatedByTablet {
				continue
			}
			set, err := r.localFilter(c.Fn, narrow)
			if err != nil {
				return nil, err
			}
			narrow = set
		}
		e.cands = narrow
	}
	for _, c := range f.Children {
		if f.Op == dql.FilterAnd && c.Op == dql.FilterFunc && c.Fn.Kind != plan.EvaluatedByTablet {
			continue
		}
		child, err := r.prepare(c, narrow, tasks)
		if err != nil {
			return nil, err
		}
		e.children = append(e.children, child)
	}
	return e, nil
}

func (r *execution) prepareFunc(e *evaluation, tasks *[]task.Task) (err error) {
	fn := e.Fn
	if fn.Kind != plan.EvaluatedByTablet {
		e.set, err = r.localFilter(fn, e.cands)
		return err
	}
	if fn.Src.SearchesVectors() {
		return r.prepareVectorSearch(e, tasks)
	}
	texts, ok, err := r.functionTexts(fn)
	if err != nil || !ok {
		return err
	}
	uids := fn.UIDs
	if fn.Name == "uid_in" {
		if uids = r.targetsOf(fn); len(uids) == 0 {
			return nil
		}
	}
	e.task = len(*tasks)
	*tasks = append(*tasks, task.Task{
		Kind: task.Match, Predicate: fn.Pred, Reverse: fn.Reverse, Langs: fn.Langs, Frontier: e.cands,
		Func: fn.TaskFunc(texts, uids),
	})
	return nil
}

// targetsOf returns the graph nodes in the arguments of uid_in.
func (r *execution) targetsOf(fn *plan.Function) []graph.UID {
	uids := fn.UIDs
	for _, v := range fn.Vars {
		uids = merge(uids, r.variable(v).UIDs)
	}
	return uids
}

// eval combines the results of the functions. The returned uids are in ascending order and a subset of the candidates.
func (e *evaluation) eval(res []task.Result) []graph.UID {
	switch e.Op {
	case dql.FilterFunc:
		if e.neighbors != nil {
			return e.evalVectorSearch(res)
		}
		if e.task < 0 {
			return e.set
		}
		return uidset.Intersect(nil, res[e.task].Set.Slice(), e.cands)
	case dql.FilterNot:
		return uidset.Difference(nil, e.cands, e.children[0].eval(res))
	case dql.FilterOr:
		sets := make([][]graph.UID, len(e.children))
		for i, c := range e.children {
			sets[i] = c.eval(res)
		}
		return uidset.MergeK(nil, sets...)
	}
	out := e.cands
	for _, c := range e.children {
		out = uidset.Intersect(nil, out, c.eval(res))
	}
	return out
}

// variable returns a variable of a finished block.
func (r *execution) variable(name string) *Var {
	if v := r.result.Vars[name]; v != nil {
		return v
	}
	return &Var{}
}

// localRoot evaluates a root function that needs no tablet, such as uid(x). ascending is false if the uids have another order, such
// as that of a shortest path.
func (r *execution) localRoot(fn *plan.Function) (uids []graph.UID, ascending bool, err error) {
	switch fn.Kind {
	case plan.EvaluatesUIDs:
		if len(fn.Vars) == 0 {
			return fn.UIDs, true, nil
		}
		if len(fn.Vars) == 1 && len(fn.UIDs) == 0 {
			v := r.variable(fn.Vars[0])
			if v.path != nil {
				return v.path, false, nil
			}
			return v.nodes(), true, nil
		}
		sets := [][]graph.UID{fn.UIDs}
		for _, v := range fn.Vars {
			sets = append(sets, r.variable(v).nodes())
		}
		return uidset.MergeK(nil, sets...), true, nil
	case plan.EvaluatesValues:
		uids, err := r.compareValues(fn, r.variable(fn.Src.Var).UIDs)
		return uids, true, err
	case plan.EvaluatesLength:
		return nil, true, fmt.Errorf("len(%s) can only be used in the condition of a mutation", fn.Src.Var)
	}
	return nil, true, nil
}

// localFilter returns the candidates that satisfy a function that needs no tablet, such as uid(x).
func (r *execution) localFilter(fn *plan.Function, cands []graph.UID) ([]graph.UID, error) {
	switch fn.Kind {
	case plan.EvaluatesUIDs:
		keep := uidset.Intersect(nil, cands, fn.UIDs)
		for _, v := range fn.Vars {
			keep = merge(keep, uidset.Intersect(nil, cands, r.variable(v).nodes()))
		}
		return keep, nil
	case plan.EvaluatesValues:
		return r.compareValues(fn, cands)
	case plan.EvaluatesLength:
		holds, err := r.compareLength(fn)
		if holds {
			return cands, err
		}
		return nil, err
	}
	return nil, nil
}

// compareLength evaluates a comparison of len(v).
func (r *execution) compareLength(fn *plan.Function) (bool, error) {
	n := int64(r.variable(fn.Src.Var).Len())
	var args []int64
	for _, a := range fn.Args {
		x, err := strconv.ParseInt(a.Text, 0, 64)
		if err != nil {
			return false, err
		}
		args = append(args, x)
	}
	switch fn.Name {
	case "eq":
		return slices.Contains(args, n), nil
	case "between":
		return args[0] <= n && n <= args[1], nil
	}
	return arith.Holds(fn.Name, int(n-args[0])), nil
}

// compareValues returns the candidates whose value in the variable satisfies the comparison.
func (r *execution) compareValues(fn *plan.Function, cands []graph.UID) ([]graph.UID, error) {
	v := r.variable(fn.Src.Var)
	if !v.IsConstant {
		cands = uidset.Intersect(nil, cands, v.UIDs)
	}
	c := comparison{run: r, fn: fn}
	var keep []graph.UID
	at := 0
	for _, u := range cands {
		x := v.Constant
		if !v.IsConstant {
			for v.UIDs[at] < u {
				at++
			}
			x = v.Values[at]
		}
		holds, err := c.holds(u, x)
		if err != nil {
			return nil, err
		}
		if holds {
			keep = append(keep, u)
		}
	}
	return keep, nil
}

// comparison compares values with the arguments of a function, which are converted to the type of the values.
type comparison struct {
	run    *execution
	fn     *plan.Function
	typ    types.ID
	parsed []types.Value // the constant arguments as values of typ
	ready  bool
}

func (c *comparison) holds(u graph.UID, x types.Value) (bool, error) {
	if !c.ready || c.typ != x.Type() {
		if err := c.parse(x.Type()); err != nil {
			return false, err
		}
	}
	orders := make([]int, 0, 2)
	for i, a := range c.fn.Args {
		y := c.parsed[i]
		if a.Kind == dql.ValVarArg {
			var ok bool
			if y, ok = c.run.variable(a.Text).Value(u); !ok {
				return false, nil
			}
		}
		o, err := orderOf(x, y)
		if err != nil {
			return false, fmt.Errorf("function %s on val(%s): %w", c.fn.Name, c.fn.Src.Var, err)
		}
		if c.fn.Name == "eq" && o == 0 {
			return true, nil
		}
		orders = append(orders, o)
	}
	switch c.fn.Name {
	case "eq":
		return false, nil
	case "between":
		return orders[0] >= 0 && orders[1] <= 0, nil
	}
	return arith.Holds(c.fn.Name, orders[0]), nil
}

func orderOf(x, y types.Value) (int, error) {
	if x.Type() == types.Bool && y.Type() == types.Bool {
		if types.Equal(x, y) {
			return 0, nil
		}
		return 1, nil
	}
	return arith.Order(x, y)
}

// parse converts the constant arguments to type id. An argument with a fraction stays a float if id is int.
func (c *comparison) parse(id types.ID) error {
	c.typ, c.ready = id, true
	c.parsed = make([]types.Value, len(c.fn.Args))
	for i, a := range c.fn.Args {
		if a.Kind == dql.ValVarArg {
			continue
		}
		v, err := types.Parse(a.Text, id)
		if err != nil && id == types.Int {
			if f, ferr := types.Parse(a.Text, types.Float); ferr == nil {
				v, err = f, nil
			}
		}
		if err != nil {
			return fmt.Errorf("function %s on val(%s): %w", c.fn.Name, c.fn.Src.Var, err)
		}
		c.parsed[i] = v
	}
	return nil
}

// functionTexts returns the arguments of a tablet function as text. ok is false if a variable has no value; the function then matches
// no graph node (docs/dql-facts.md, fact 65).
func (r *execution) functionTexts(fn *plan.Function) (texts []string, ok bool, err error) {
	if fn.Kind == plan.MatchesNone {
		return nil, false, nil
	}
	fromVar := false
	for _, a := range fn.Args {
		switch a.Kind {
		case dql.TextArg:
			texts = append(texts, a.Text)
		case dql.RegexpArg:
			texts = append(texts, a.Text, a.Flags)
		case dql.ValVarArg:
			fromVar = true
			v := r.variable(a.Text)
			if v.IsConstant {
				texts = append(texts, v.Constant.Text())
			}
			for _, x := range v.Values {
				texts = append(texts, x.Text())
			}
		}
	}
	if r.comparesInts(fn) && len(texts) > 0 {
		if texts = wholeBounds(fn.Name, texts); len(texts) == 0 {
			return nil, false, nil
		}
	}
	if !fromVar {
		return texts, true, nil
	}
	if fn.Name == "eq" {
		slices.Sort(texts)
		texts = slices.Compact(texts)
	}
	want := 1
	if fn.Name == "between" {
		want = 2
	}
	if fn.Name != "eq" && len(texts) > want {
		return nil, false, fmt.Errorf("function %s expects only %d argument, but got %d", fn.Name, want, len(texts))
	}
	return texts, len(texts) >= want, nil
}
