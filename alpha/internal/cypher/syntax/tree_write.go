package syntax

// Writing is a part of each clause that can change the graph.
type Writing struct {
	// Scope contains the slots of the variables before the clause (checked). It is nil directly after another clause that writes.
	Scope []int
}

// Create is CREATE or INSERT.
type Create struct {
	At
	Writing
	Paths []*Path
	// Defines contains the slots of the new variables, also of those without a name (checked).
	Defines []int
}

// Merge is MERGE.
type Merge struct {
	At
	Writing
	// Match has the pattern as its only path.
	Match             *Match
	OnCreate, OnMatch []*Change
}

// Set is SET or REMOVE.
type Set struct {
	At
	Writing
	Changes []*Change
}

// ChangeOp is the operation of a Change.
type ChangeOp uint8

// The operations. The comments describe the fields of Change that they use.
const (
	SetProperty       ChangeOp = iota // Target[Key] = Value. REMOVE has the value null
	ReplaceProperties                 // Target = Value
	AddProperties                     // Target += Value
	AddLabels                         // SET Target:Labels
	RemoveLabels                      // REMOVE Target:Labels
)

// Change is an item of SET or REMOVE.
type Change struct {
	Op                 ChangeOp
	Target, Key, Value *Expr
	Labels             *Labels
	// TargetLabels contains the labels that the patterns of the statement give the target (checked).
	TargetLabels []string
}

// Inputs returns the expressions of c, except for its target.
func (c *Change) Inputs() (list []*Expr) {
	for _, e := range []*Expr{c.Key, c.Value} {
		if e != nil {
			list = append(list, e)
		}
	}
	c.Labels.EachExpr(func(e **Expr) { list = append(list, *e) })
	return list
}

// Delete is DELETE or DETACH DELETE.
type Delete struct {
	At
	Writing
	Detaches bool
	Targets  []*Expr
}

// Foreach is FOREACH.
type Foreach struct {
	At
	Writing
	Variable, List *Expr
	Query          *Query
}

// OnError specifies what IN TRANSACTIONS does after one of its transactions has failed.
type OnError uint8

// The reactions to an error.
const (
	Fail     OnError = iota // the statement fails
	Continue                // the next transaction begins
	Break                   // the statement continues without further transactions
)

// Transactions is IN TRANSACTIONS after a subquery.
type Transactions struct {
	Rows    *Expr // nil for the default
	OnError OnError
	Status  *Expr // the variable of REPORT STATUS, or nil
	// ScopeAfter contains the slots of the variables after the clause (checked).
	ScopeAfter []int
}

// LoadCSV is LOAD CSV.
type LoadCSV struct {
	At
	URL, Variable *Expr
	HasHeaders    bool
	Separator     rune
}
