package plan

import (
	"fmt"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/task"
	"dragg/schema"
	"dragg/schema/tok"
)

// FunctionKind specifies how a function is evaluated.
type FunctionKind uint8

const (
	EvaluatedByTablet FunctionKind = iota + 1 // evaluated by a Match task
	EvaluatesUIDs                             // uid(...), evaluated without a tablet
	EvaluatesValues                           // eq(val(x), ...), evaluated without a tablet
	EvaluatesLength                           // eq(len(v), ...), evaluated without a tablet
	MatchesNone                               // matches no graph node, because the predicate is unknown
	FusesRankings                             // fuse(...), evaluated without a tablet
	RunsAlgorithm                             // a graph algorithm, evaluated in memory on the edges of Function.Graph
	FollowsEdges                              // dql.LeadsTo, evaluated by tasks on the edges and on their targets
)

// Function is a planned function call.
type Function struct {
	Kind FunctionKind
	Src  *dql.Func
	Name string

	Pred    graph.Predicate
	Reverse bool
	Langs   []string
	Count   bool
	indexed bool
	// forbidden reports that the user may not use the predicate.
	forbidden bool
	Args      []dql.Arg

	UIDs []graph.UID // uids in the arguments of uid and uid_in, in ascending order
	Vars []string    // variables in the arguments of uid, uid_in and fuse
	Edge *Node       // edges of dql.LeadsTo, with the filter of their targets

	// Graph is set for a graph algorithm. UIDs and Vars then contain its option from.
	Graph *Graph
}

// Filter is a planned filter tree.
type Filter struct {
	Op       dql.FilterOp
	Fn       *Function
	Children []*Filter
}

// isUserType reports whether a type function selects users, groups or permissions.
func isUserType(f *dql.Func) bool {
	return slices.ContainsFunc(f.Args, func(a dql.Arg) bool { return schema.IsAccessControl(a.Text) })
}

// Filter plans a filter. It returns nil for an empty one.
//
// A condition on a forbidden predicate is neither true nor false, and so is its negation. A graph node matches only if the whole
// filter is true.
func (b *Builder) Filter(f *dql.Filter) (*Filter, error) {
	out, err := b.filter(f)
	if err == nil && b.Schema.IsLimited() && out.hasForbidden() {
		out = out.withoutNegations(false)
	}
	return out, err
}

func (f *Filter) hasForbidden() bool {
	return f != nil && (f.Fn != nil && f.Fn.forbidden || slices.ContainsFunc(f.Children, (*Filter).hasForbidden))
}

// withoutNegations returns a filter that is equivalent to f, or to its negation if negated is set, and that negates only single
// functions. A forbidden function then matches no graph node, whether it is negated or not.
func (f *Filter) withoutNegations(negated bool) *Filter {
	switch {
	case f.Op == dql.FilterNot:
		return f.Children[0].withoutNegations(!negated)
	case f.Op == dql.FilterFunc && negated && !f.Fn.forbidden:
		return &Filter{Op: dql.FilterNot, Children: []*Filter{f}}
	case f.Op == dql.FilterFunc:
		return f
	}
	out := &Filter{Op: f.Op}
	if negated && f.Op == dql.FilterAnd {
		out.Op = dql.FilterOr
	} else if negated {
		out.Op = dql.FilterAnd
	}
	for _, c := range f.Children {
		out.Children = append(out.Children, c.withoutNegations(negated))
	}
	return out
}

func (b *Builder) filter(f *dql.Filter) (*Filter, error) {
	if f == nil || f.Op == dql.FilterAnd && len(f.Children) == 0 {
		return nil, nil
	}
	out := &Filter{Op: f.Op}
	if f.Op == dql.FilterFunc {
		fn, err := b.function(f.Func)
		out.Fn = fn
		return out, err
	}
	for _, c := range f.Children {
		child, err := b.filter(c)
		if err != nil {
			return nil, err
		}
		out.Children = append(out.Children, child)
	}
	return out, nil
}

// TypePredicate is the predicate that contains the types of a graph node.
const TypePredicate = "dgraph.type"

func (b *Builder) function(f *dql.Func) (*Function, error) {
	fn := b.Memory.newFunction()
	fn.Src, fn.Name, fn.Args = f, f.Name, f.Args
	switch {
	case f.Name == "uid":
		fn.Kind = EvaluatesUIDs
		fn.splitUIDs()
		return fn, nil
	case f.Algorithm != nil:
		return fn, b.planAlgorithm(fn, f)
	case f.Name == dql.Fuse:
		fn.Kind = FusesRankings
		for _, a := range f.Args[1:] {
			fn.Vars = append(fn.Vars, a.Text)
		}
		return fn, nil
	case f.Name == "type":
		fn.Kind, fn.Name, fn.Pred = EvaluatedByTablet, "eq", b.Schema.Resolve(TypePredicate)
		if !b.Schema.Has(fn.Pred) || b.Schema.IsLimited() && isUserType(f) {
			fn.Kind = MatchesNone
		}
		return fn, nil
	case f.Subject == dql.OnVal:
		fn.Kind = EvaluatesValues
		return fn, b.bindScore(fn)
	case f.Subject == dql.OnLen:
		fn.Kind = EvaluatesLength
		return fn, nil
	}
	return fn, b.tabletFunction(fn, f)
}

// tabletFunction plans a function that reads a predicate.
func (b *Builder) tabletFunction(fn *Function, f *dql.Func) error {
	switch f.Name {
	case "anyof", "allof":
		return fmt.Errorf("the function %s is not supported yet", f.Name)
	}
	def, err := b.lookUpPredicate(f.Attr)
	if err != nil {
		return err
	}
	fn.Kind, fn.Pred, fn.Reverse, fn.Langs = EvaluatedByTablet, b.Schema.Resolve(f.Attr.Name), f.Attr.Reverse, f.Attr.Langs
	fn.Count, fn.indexed = f.Subject == dql.OnCount, def != nil && def.Indexed()
	if def == nil {
		fn.Kind, fn.forbidden = MatchesNone, b.Schema.Forbids(f.Attr.Name)
		return nil
	}
	switch f.Name {
	case "has":
	case dql.LeadsTo:
		return b.planLeadsTo(fn, def)
	case dql.SimilarTo, dql.Nearest:
		return checkVectorIndex(f, def)
	case dql.Search:
		return checkSearchIndex(f, def)
	case "uid_in":
		fn.splitUIDs()
		if !def.IsUID() {
			fn.Kind = MatchesNone
		}
	default:
		if def.IsUID() && !fn.Count {
			return fmt.Errorf("attribute %s is not valid scalar type: it is of type uid", f.Attr.Name)
		}
	}
	return nil
}

// checkVectorIndex returns an error if a function cannot search the vectors of a predicate.
func checkVectorIndex(f *dql.Func, def *schema.Predicate) error {
	switch {
	case def.Type != types.Vector && def.Type != types.Any || f.Attr.Reverse:
		return fmt.Errorf("Predicate %s is not indexed for %s: its type is %s, not float32vector", f.Attr.Name, f.Name, def.Type)
	case def.Vector == nil:
		return fmt.Errorf("Predicate %s is not indexed for %s: add @index(hnsw) in the schema", f.Attr.Name, f.Name)
	}
	return nil
}

// checkSearchIndex returns an error if search cannot rank the texts of a predicate.
func checkSearchIndex(f *dql.Func, def *schema.Predicate) error {
	isSearch := func(t tok.Tokenizer) bool { return t.Name() == tok.Search }
	if def.Type != types.String || f.Attr.Reverse || !slices.ContainsFunc(def.Index, isSearch) {
		return fmt.Errorf("Predicate %s is not indexed for search: add @index(search) in the schema, which needs the type string", f.Attr.Name)
	}
	if !def.IndexReady(tok.Search) {
		return fmt.Errorf("Predicate %s is not indexed for search yet: the index is being built", f.Attr.Name)
	}
	return nil
}

// splitUIDs splits the arguments into uids and variables.
func (fn *Function) splitUIDs() {
	for _, a := range fn.Args {
		if a.Kind == dql.UIDVarArg {
			fn.Vars = append(fn.Vars, a.Text)
		} else {
			fn.UIDs = append(fn.UIDs, a.UID)
		}
	}
	slices.Sort(fn.UIDs)
	fn.UIDs = slices.Compact(fn.UIDs)
}

// visitVars calls visit for each variable that the function reads.
func (fn *Function) visitVars(visit func(name string)) {
	if fn == nil {
		return
	}
	if fn.Graph != nil {
		fn.Graph.Nodes.visitVars(visit)
	}
	if fn.Edge != nil {
		fn.Edge.Filter.visitVars(visit)
	}
	if fn.Src.Var != "" {
		visit(fn.Src.Var)
	}
	for _, a := range fn.Args {
		if a.Kind == dql.UIDVarArg || a.Kind == dql.ValVarArg {
			visit(a.Text)
		}
	}
}

func (f *Filter) visitVars(visit func(name string)) {
	if f == nil {
		return
	}
	f.Fn.visitVars(visit)
	for _, c := range f.Children {
		c.visitVars(visit)
	}
}

// TaskFunc returns the function for a task. texts contains the resolved arguments.
func (fn *Function) TaskFunc(texts []string, uids []graph.UID) task.Func {
	return task.Func{Name: task.FuncName(fn.Name), Args: texts, Count: fn.Count, UIDs: uids}
}
