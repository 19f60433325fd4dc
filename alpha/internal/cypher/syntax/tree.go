// Package syntax parses Cypher, in the dialect of Neo4j 5.26, to a syntax tree.
//
// The parser descends recursively and never goes back: where a bracket is ambiguous, it looks behind the matching one. Several forms
// become the same tree. A relationship of variable length is a Group, a pattern in an expression is a subquery, and SHOW is a Call.
//
// All positions are byte offsets in the statement. The fields that are marked as "checked" are set by package check.
package syntax

import (
	"math"
	"slices"

	"dragg/alpha/internal/cypher/status"
)

// Mode specifies what to do with a statement.
type Mode uint8

// The modes.
const (
	Run Mode = iota
	Explain
	Profile
)

// Statement is the text of one request.
type Statement struct {
	Mode  Mode
	Query *Query
	// Command is set if the statement changes an index or a constraint. Query then returns its name and its options.
	Command *SchemaCommand
	// Database is the name after USE, or "".
	Database      string
	Notifications []status.Notification
	// Writes reports that the statement has a clause that changes the graph, and Commits that it has IN TRANSACTIONS.
	Writes, Commits bool
	// Calls contains the names of the procedures that it calls.
	Calls []string
}

// Query is one list of clauses, or the UNION of several.
type Query struct {
	Pos   int
	Parts [][]Clause
	// KeepsDuplicates reports that the parts are joined by UNION ALL.
	KeepsDuplicates bool
	// Columns are the returned variables (checked).
	Columns []*Expr
}

// Clause is one of the clause types of this package.
type Clause interface{ Position() int }

// At is the position of a clause.
type At int

// Position implements Clause.
func (a At) Position() int { return int(a) }

// Match is MATCH or OPTIONAL MATCH.
type Match struct {
	At
	IsOptional bool
	Paths      []*Path
	Where      *Expr
	// Defines contains the slots of the new variables, also of those without a name (checked).
	Defines []int
}

// Unwind is UNWIND.
type Unwind struct {
	At
	List, Variable *Expr
}

// Projection is WITH or RETURN.
type Projection struct {
	At
	IsReturn, IsDistinct bool
	// HasStar reports that the projection keeps all variables. Package check adds them to Items.
	HasStar            bool
	Items              []*Item
	Order              []SortKey
	Skip, Limit, Where *Expr
	// Aggregates contains the calls of aggregating functions (checked). In Items, a variable replaces each of them.
	Aggregates []*Item
}

// Item is an expression with the variable that receives its value. If both are variables, they have the same slot.
type Item struct {
	Expr, Variable *Expr
	HasAlias       bool
	// HasAggregate reports that the item is no grouping key (checked).
	HasAggregate bool
}

// SortKey is an expression of ORDER BY.
type SortKey struct {
	Expr         *Expr
	IsDescending bool
}

// Subquery is CALL { … }.
type Subquery struct {
	At
	IsOptional bool
	// HasScope reports that parentheses follow CALL. They contain * if ImportsAll is set, and otherwise Imports.
	HasScope, ImportsAll bool
	Imports              []*Expr
	Query                *Query
	Transactions         *Transactions // nil without IN TRANSACTIONS
	// Writing has a scope if the subquery changes the graph.
	Writing
}

// Call is the call of a procedure.
type Call struct {
	At
	IsOptional bool
	Name       string
	// HasArguments reports that parentheses follow the name. Without them, the arguments are the parameters of the same names.
	HasArguments bool
	Arguments    []*Expr
	// Yield contains the selected results. The expression of each item is a variable with the name of the result, and has no slot.
	Yield     []*Item
	YieldsAll bool
	Where     *Expr
	// IsShow reports that the statement is SHOW, and Name the procedure that has its rows.
	IsShow bool
	// Writing has a scope if the procedure changes the graph.
	Writing
	// IsBrief reports SHOW without YIELD, which omits some columns.
	IsBrief bool
}

// Finish is FINISH, which ends a query without a result.
type Finish struct{ At }

// Path is a path pattern. Links[i] connects Nodes[i] and Nodes[i+1].
type Path struct {
	Pos      int
	Variable *Expr // nil if the path has no name
	Selector *Selector
	Nodes    []*Node
	Links    []*Link
	// Where is the condition inside the parentheses around the path. It applies before the selector.
	Where *Expr
}

// Elements returns the patterns of the nodes of a path without groups, and then those of its relationships.
func (p *Path) Elements() (list []*Element) {
	for _, n := range p.Nodes {
		list = append(list, &n.Element)
	}
	for _, link := range p.Links {
		list = append(list, &link.Element)
	}
	return list
}

// Inputs returns the expressions in the labels and properties of a path without groups.
func (p *Path) Inputs() (list []*Expr) {
	for _, e := range p.Elements() {
		e.Labels.EachExpr(func(e **Expr) { list = append(list, *e) })
		if e.Properties != nil {
			list = append(list, e.Properties)
		}
	}
	return list
}

// Selector keeps only some of the paths between each pair of nodes, the shortest first.
type Selector struct {
	// Count is the number of paths, or of their different lengths if CountsLengths is set.
	Count         int
	CountsLengths bool
	// IsFunction reports the form shortestPath(…) or allShortestPaths(…), for which the WHERE of the clause applies before the selection.
	IsFunction bool
}

// Element contains what the patterns for nodes and relationships have in common.
type Element struct {
	// Variable has the name "" if the pattern has none.
	Variable   *Expr
	Labels     *Labels
	Properties *Expr // a map, or nil
	Where      *Expr
}

// Node is the pattern for a node.
type Node struct{ Element }

// Direction is the direction of a relationship, as seen from the node on its left.
type Direction uint8

// The directions.
const (
	Either Direction = iota
	Outgoing
	Incoming
)

// Reversed returns the direction as seen from the other node.
func (d Direction) Reversed() Direction { return [...]Direction{Either, Incoming, Outgoing}[d] }

// Link is the pattern for a relationship, or else a Group.
type Link struct {
	Element
	Direction Direction
	Group     *Group
}

// Unbounded is the Max of a group without an upper bound.
const Unbounded = math.MaxInt32

// Group is a path pattern that repeats. Its first node is the node on the left of the link, or the last node of the previous repetition.
type Group struct {
	Path     *Path
	Min, Max int
	// IsLegacy reports the form -[*]-, whose variable may already contain a list.
	IsLegacy bool
	// Lists contains the variables of Path (checked). The Variable of each item is the list of its values in all repetitions.
	Lists []*Item
	// Defines contains the slots of the variables inside Path (checked).
	Defines []int
}

// LabelOp is the operator of a label expression.
type LabelOp uint8

// The operators of label expressions.
const (
	LabelName LabelOp = iota
	LabelAnd
	LabelOr
	LabelNot
	LabelWildcard // %
	LabelAllOf    // $(list) and $all(list)
	LabelAnyOf    // $any(list)
)

// Labels is a condition on the labels of a node, or on the type of a relationship.
type Labels struct {
	Op   LabelOp
	Name string
	Args []*Labels
	List *Expr // the names of LabelAllOf and LabelAnyOf
}

// EachExpr calls visit for each expression in l, which may be nil. visit may replace the expression.
func (l *Labels) EachExpr(visit func(**Expr)) {
	if l == nil {
		return
	}
	if l.List != nil {
		visit(&l.List)
	}
	for _, arg := range l.Args {
		arg.EachExpr(visit)
	}
}

// AppendRequired appends the labels that l, which may be nil, names and requires.
func (l *Labels) AppendRequired(names []string) []string {
	switch {
	case l == nil:
	case l.Op == LabelName && !slices.Contains(names, l.Name):
		return append(slices.Clip(names), l.Name)
	case l.Op == LabelAnd:
		for _, arg := range l.Args {
			names = arg.AppendRequired(names)
		}
	}
	return names
}
