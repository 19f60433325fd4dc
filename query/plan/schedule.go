package plan

import (
	"fmt"
	"slices"
	"strings"

	"dragg/dql"
)

// schedule determines the dependencies between the blocks, and returns an error if they are cyclic.
//
// It also returns an error if a block uses a variable to select graph nodes and defines the same variable. Such a block could not
// be executed level by level. A variable of an edge may be used below this edge, because its graph nodes are known there.
func (p *Plan) schedule() error {
	definedIn := map[string]int{}
	for i, b := range p.Blocks {
		b.Defines(func(name string) { definedIn[name] = i })
	}
	var neededBy []*Block // for each block, the last one that was found to need it
	for i, b := range p.Blocks {
		var err error
		b.visitVars(func(name string, selectsNodes bool) {
			at, ok := definedIn[name]
			switch {
			case strings.HasPrefix(name, dql.ScoreVar): // the block has computed it before its filter
			case !ok:
				err = fmt.Errorf("some variables are used but not defined: %s", name)
			case at != i:
				if neededBy == nil {
					neededBy = make([]*Block, len(p.Blocks))
				}
				if neededBy[at] != b {
					neededBy[at] = b
					b.Needs = append(b.Needs, at)
				}
			case selectsNodes:
				err = fmt.Errorf("Variable: [%s] used before definition: it is used by a function, filter or order in the block that "+
					"defines it; use it in another block, or in a filter below the edge that defines it", name)
			}
		})
		if err != nil {
			return err
		}
	}
	p.markSeveralValues()
	if len(p.Blocks) == 1 {
		return nil
	}
	return p.checkCycles()
}

// markSeveralValues marks the variables that only expand(val(x)) reads. They may have several values per graph node.
func (p *Plan) markSeveralValues() {
	var expands map[string]int
	for _, b := range p.Blocks {
		b.Root.Walk(func(n *Node) {
			if n.Kind == dql.ExpandField && n.Field.Expand.Var != "" {
				if expands == nil {
					expands = map[string]int{}
				}
				expands[n.Field.Expand.Var]++
			}
		})
	}
	if expands == nil {
		return
	}
	reads := map[string]int{}
	for _, b := range p.Blocks {
		b.visitVars(func(name string, _ bool) { reads[name]++ })
	}
	for _, b := range p.Blocks {
		b.Root.Walk(func(n *Node) {
			n.HasSeveralValues = n.VarName != "" && expands[n.VarName] > 0 && expands[n.VarName] == reads[n.VarName]
		})
	}
}

// checkCycles returns an error if the dependencies between the blocks are cyclic. It completes the blocks whose dependencies are complete.
func (p *Plan) checkCycles() error {
	open := make([]int, len(p.Blocks)) // number of dependencies that are not complete
	dependents := make([][]int, len(p.Blocks))
	var ready []int
	for i, b := range p.Blocks {
		if open[i] = len(b.Needs); open[i] == 0 {
			ready = append(ready, i)
		}
		for _, n := range b.Needs {
			dependents[n] = append(dependents[n], i)
		}
	}
	for ; len(ready) > 0; ready = ready[1:] {
		for _, i := range dependents[ready[0]] {
			if open[i]--; open[i] == 0 {
				ready = append(ready, i)
			}
		}
	}
	var names []string
	for i, b := range p.Blocks {
		if open[i] > 0 {
			names = append(names, b.name())
		}
	}
	if len(names) == 0 {
		return nil
	}
	return fmt.Errorf("cyclic variables in the blocks %s", strings.Join(names, ", "))
}

// Defines calls visit for each variable that the block defines.
func (b *Block) Defines(visit func(name string)) {
	if b.Document.Var != "" {
		visit(b.Document.Var)
	}
	b.Root.Walk(func(n *Node) {
		if n.VarName != "" {
			visit(n.VarName)
		}
		for _, f := range n.FacetVars {
			visit(f.Var)
		}
		switch {
		case n.Kind == dql.ExpandField:
			definesOfField(n.Field, visit)
		case n.isLeaf():
			definesBelowField(n.Field, visit)
		}
	})
}

// isLeaf reports whether the predicate is unknown or has values. Its body is then not planned, and the variables in it are
// empty.
func (n *Node) isLeaf() bool { return n.Kind == dql.PredicateField && n.Field != nil && !n.Edges }

// definesOfField visits the variables that a field defines. It is used for an expand and for the fields below it, which are
// planned only during the execution.
func definesOfField(f *dql.Field, visit func(name string)) {
	if f.Var != "" {
		visit(f.Var)
	}
	definesBelowField(f, visit)
}

// definesBelowField visits the variables of a field's facets and of its body.
func definesBelowField(f *dql.Field, visit func(name string)) {
	if f.Facets != nil {
		for _, k := range f.Facets.Keys {
			if k.Var != "" {
				visit(k.Var)
			}
		}
	}
	for _, c := range f.Fields {
		definesOfField(c, visit)
	}
}

// visitVars calls visit for each variable that the block reads. selectsNodes reports that the block needs the variable to select or
// sort graph nodes.
func (b *Block) visitVars(visit func(name string, selectsNodes bool)) {
	early := func(name string) { visit(name, true) }
	b.Fn.visitVars(early)
	if b.Document.Path != nil {
		for _, end := range []dql.Arg{b.Document.Path.From, b.Document.Path.To} {
			if end.Kind == dql.UIDVarArg {
				early(end.Text)
			}
		}
	}
	b.walkDown(b.Root, nil, func(n *Node, reachedVars []string) {
		early := func(name string) { visit(name, !slices.Contains(reachedVars, name)) }
		n.Filter.visitVars(early)
		n.expandTypes.visitVars(early)
		for _, o := range n.Order {
			if o.VarName != "" {
				visit(o.VarName, true)
			}
		}
		for _, k := range n.GroupBy {
			if k.VarName != "" {
				visit(k.VarName, true)
			}
		}
		if n.Field == nil {
			return
		}
		if n.Kind == dql.ExpandField {
			usesOfField(n.Field, func(name string, first bool) { visit(name, first && !slices.Contains(reachedVars, name)) })
			return
		}
		if n.Field.ValVar != "" {
			visit(n.Field.ValVar, false)
		}
		VisitVars(n.Field.Math, func(name string) { visit(name, false) })
	})
}

// VisitVars calls visit for each variable in a formula.
func VisitVars(m *dql.Math, visit func(name string)) {
	if m == nil {
		return
	}
	if m.Var != "" {
		visit(m.Var)
	}
	for _, a := range m.Args {
		VisitVars(a, visit)
	}
}

// usesOfField visits the variables that a field reads. It is used for an expand and for the fields below it, which are planned
// only during the execution.
func usesOfField(f *dql.Field, visit func(name string, selectsNodes bool)) {
	if f.ValVar != "" {
		visit(f.ValVar, false)
	}
	VisitVars(f.Math, func(name string) { visit(name, false) })
	usesOfFilter(f.Filter, func(name string) { visit(name, true) })
	for _, o := range f.Order {
		if o.Var != "" {
			visit(o.Var, true)
		}
	}
	for _, k := range f.GroupBy {
		if k.Var != "" {
			visit(k.Var, true)
		}
	}
	if f.Expand != nil && f.Expand.Var != "" {
		visit(f.Expand.Var, true)
	}
	for _, c := range f.Fields {
		usesOfField(c, visit)
	}
}

func usesOfFilter(f *dql.Filter, visit func(name string)) {
	if f == nil {
		return
	}
	if f.Func != nil {
		if f.Func.Var != "" {
			visit(f.Func.Var)
		}
		for _, a := range f.Func.Args {
			if a.Kind == dql.UIDVarArg || a.Kind == dql.ValVarArg {
				visit(a.Text)
			}
		}
	}
	for _, c := range f.Children {
		usesOfFilter(c, visit)
	}
}

// walkDown visits a plan node and all nodes below it. reachedVars contains the variables of the edges above, whose graph nodes are
// known when the node is executed. In @recurse and shortest it is empty, because their edges are followed over several levels.
func (b *Block) walkDown(n *Node, reachedVars []string, visit func(n *Node, reachedVars []string)) {
	visit(n, reachedVars)
	if b.Document.Recurse == nil && b.Document.Path == nil {
		reachedVars = b.appendReached(reachedVars[:len(reachedVars):len(reachedVars)], n)
	}
	for _, c := range n.Children {
		b.walkDown(c, reachedVars, visit)
	}
}

// appendReached appends the variables that a root or an edge defines, including those of its facets.
func (b *Block) appendReached(names []string, n *Node) []string {
	switch {
	case n == b.Root && b.Document.Var != "":
		names = append(names, b.Document.Var)
	case n.Kind == dql.PredicateField && n.Edges && n.VarName != "":
		names = append(names, n.VarName)
	}
	for _, k := range n.FacetVars {
		names = append(names, k.Var)
	}
	return names
}

// Walk visits a plan node and all nodes below it.
func (n *Node) Walk(visit func(*Node)) {
	visit(n)
	for _, c := range n.Children {
		c.Walk(visit)
	}
}
