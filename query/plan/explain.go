package plan

import (
	"time"

	"dragg/dql"
)

// Step describes one step of a plan for users: a block or a field.
type Step struct {
	// Name is the key of the field or the name of the block.
	Name string `json:"name"`
	// Operation describes the request of the step.
	Operation string `json:"operation"`
	// Filter is the condition that the results must satisfy.
	Filter string `json:"filter,omitempty"`
	// Notes describe how the step is executed.
	Notes []string `json:"notes,omitempty"`
	// Line and Column are the position of the field or block in the query. They start at 1; Column counts bytes.
	Line   int `json:"line,omitempty"`
	Column int `json:"column,omitempty"`
	// After contains the names of the blocks that must finish before this one.
	After []string `json:"after,omitempty"`
	// Cost is nil if the step did not run.
	Cost *Cost `json:"cost,omitempty"`
	// Steps contains the fields of the block or field.
	Steps []*Step `json:"steps,omitempty"`
}

// Cost is the cost of a step.
type Cost struct {
	// Rows is the number of edges, values, counts and graph nodes that the tablets returned, before further filters.
	Rows int `json:"rows"`
	// Lists is the number of posting lists that were read.
	Lists int `json:"lists"`
	// CacheHits is the number of lists that were read from the cache. The others were read from disk.
	CacheHits int `json:"cache_hits"`
	// Rounds is the number of rounds in which the step took part.
	Rounds int `json:"rounds"`
	// Time is the duration of these rounds and of processing their results. Steps of the same round share its time, so the times
	// of all steps may add up to more than the time of the query.
	Time time.Duration `json:"time_ns"`
}

// Explain returns the blocks of a plan in the order of the document. It does not execute the plan.
func (p *Plan) Explain() []*Step { return p.Steps(nil) }

// Steps is like Explain, but includes the cost of each plan node.
func (p *Plan) Steps(costs map[*Node]*Cost) []*Step {
	var list []*Step
	for _, b := range p.Blocks {
		s := b.Root.explain(costs)
		s.Name = b.name()
		s.Operation = b.operation()
		s.Line, s.Column = b.Document.Pos.Line, b.Document.Pos.Col
		for _, i := range b.Needs {
			s.After = append(s.After, p.Blocks[i].name())
		}
		list = append(list, s)
	}
	return list
}

func (b *Block) name() string {
	switch {
	case b.Document.Var != "":
		return b.Document.Var
	case b.Document.Path != nil:
		return "shortest"
	case b.Document.Alias == "":
		return "var"
	}
	return b.Document.Alias
}

// operation describes how the block finds its root graph nodes.
func (b *Block) operation() string {
	switch {
	case b.Document.Path != nil:
		return "shortest path search, one round per frontier"
	case b.Fn == nil:
		return "values of variables"
	}
	text := b.Fn.operation()
	if b.Document.Recurse != nil {
		text += ", repeated below every edge"
	}
	return text
}

// operation describes how the function is evaluated.
func (f *Function) operation() string {
	text := (&dql.Filter{Op: dql.FilterFunc, Func: f.Src}).String()
	switch {
	case f.Kind == RunsAlgorithm:
		return text + f.Graph.operation()
	case f.Kind == MatchesNone:
		return text + ": no match, the predicate does not exist"
	case f.Kind != EvaluatedByTablet:
		return text + ": evaluated without a request"
	case f.Name == "has":
		return text + " by scanning the predicate"
	case f.Src.SearchesVectors():
		return text + " by comparing vectors"
	case f.indexed:
		return text + " by index"
	}
	return text
}

// explain returns the step of a plan node, including the steps below it.
func (n *Node) explain(costs map[*Node]*Cost) *Step {
	s := &Step{Name: n.Key, Operation: n.operation(), Notes: n.describe(), Cost: costs[n]}
	if s.Cost != nil && s.Cost.Rounds == 0 {
		s.Cost = nil
	}
	if n.Field != nil {
		s.Line, s.Column = n.Field.Pos.Line, n.Field.Pos.Col
	}
	if n.Filter != nil {
		s.Filter = n.Filter.source().String()
	}
	for _, c := range n.Children {
		s.Steps = append(s.Steps, c.explain(costs))
	}
	return s
}

// operation describes the request of a field. One request serves all graph nodes of the level above.
func (n *Node) operation() string {
	switch n.Kind {
	case dql.ExpandField:
		return "predicates of the types of the graph nodes"
	case dql.CursorField:
		return "values of the sort keys"
	case dql.PredicateField, dql.CountField, dql.CheckPwdField, dql.HighlightField:
		switch {
		case n.Def == nil:
			return "no request: the predicate does not exist"
		case n.Kind == dql.CheckPwdField:
			return "password checks of " + n.Attr.Key()
		case n.Kind == dql.CountField && n.Filter == nil && n.Facets == nil:
			return "counts of " + n.Attr.Key()
		case n.Edges:
			return "edges of " + n.Attr.Key()
		}
		return "values of " + n.Attr.Key()
	}
	return "computed without a request"
}

// describe describes how the field is executed, as far as this does not depend on the number of graph nodes.
func (n *Node) describe() (list []string) {
	paged := n.Page != (dql.Page{}) || n.Cursor() != nil
	whole := n.Filter == nil && len(n.Order) == 0 && len(n.FacetOrder) == 0 && n.Cascade == nil
	if cheap, costly := n.Filter.hasCheapAndCostly(); cheap && costly {
		list = append(list, "indexed conditions are evaluated first")
	}
	switch {
	case paged && whole:
		list = append(list, "paginated while reading the list")
	case paged && n.Cascade != nil:
		list = append(list, "paginated after @cascade")
	case paged:
		list = append(list, "paginated after filter and order")
	}
	if len(n.Order) > 0 && n.Order[0].VarName == "" && n.Page.First == 0 {
		list = append(list, "ordered without first: limited to the maximum number of sorted rows")
	}
	if len(n.GroupBy) > 0 {
		list = append(list, "grouped after reading")
	}
	return list
}

// hasCheapAndCostly reports whether a filter has cheap operands and expensive ones. The cheap operands are then evaluated first
// if there are many candidates.
func (f *Filter) hasCheapAndCostly() (cheap, costly bool) {
	if f == nil {
		return false, false
	}
	a, b := f.SplitByCost()
	return a != nil, b != nil
}

// source converts a planned filter back to its document form.
func (f *Filter) source() *dql.Filter {
	out := &dql.Filter{Op: f.Op}
	if f.Fn != nil {
		out.Func = f.Fn.Src
	}
	for _, c := range f.Children {
		out.Children = append(out.Children, c.source())
	}
	return out
}
