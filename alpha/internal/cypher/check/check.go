// Package check finds the errors that the text of a statement shows, and binds its names.
//
// It completes the syntax tree in place. Each definition of a variable gets a slot, and each use the slot of its definition. A variable
// that only renames another one shares its slot. Calls of aggregates move from the items of a projection to its list of aggregates.
//
// Types are sets of kinds. An expression is refused only if none of its possible kinds fits; the executor checks each value again.
package check

import (
	"slices"

	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// Info contains the facts about a checked statement that its tree does not show.
type Info struct {
	// Slots has an element for each slot. Slot 0 is unused.
	Slots []Slot
	// Parameters contains the first use of each parameter.
	Parameters []*syntax.Expr
	// Procedures contains the procedure of each call. The arguments of the call are complete.
	Procedures map[*syntax.Call]*procedure.Procedure
	// IsVolatile reports that the statement calls a function such as rand.
	IsVolatile bool
	// Writes reports that the statement can change the graph.
	Writes bool
	// DeletesLate reports that a DELETE can run after another clause that writes, or that a SET after two may change what was deleted.
	DeletesLate bool
}

// Slot describes a variable.
type Slot struct {
	Name string
	// Uses is the number of places that need the value.
	Uses int
	// HasPropertyReads reports that a dot and a key follow the variable somewhere.
	HasPropertyReads bool
	// Keys contains those keys, each as often as it occurs.
	Keys []string
	// Labels contains the labels that patterns and SET give the node.
	Labels []string
	typ    staticType
}

// NewSlot adds a variable that is used once, and returns it.
func (info *Info) NewSlot(name string) *syntax.Expr {
	info.Slots = append(info.Slots, Slot{Name: name, Uses: 1, typ: anyType})
	return info.Variable(len(info.Slots) - 1)
}

// Variable returns an expression for the variable in a slot.
func (info *Info) Variable(slot int) *syntax.Expr {
	return &syntax.Expr{Op: syntax.Variable, Name: info.Slots[slot].Name, Slot: slot}
}

// checker keeps its first error and continues, so its callers need not check.
type checker struct {
	*Info
	catalog    *procedure.Catalog
	parameters map[string]bool
	scope      *scope
	// subqueries contains the expressions with a query that are being checked, the innermost last.
	subqueries []openSubquery
	// aggregateRefusal is the reason why the current expression must not contain an aggregate, or "".
	aggregateRefusal string
	items            int // of all projections so far
	// writes is the number of writing clauses so far, and committedWrites their number at the end of the last IN TRANSACTIONS.
	writes, committedWrites int
	created                 []int // the slots that CREATE has defined since the last DELETE
	depth                   int   // number of the queries that are being checked
	isUnion                 bool  // the statement is a UNION
	err                     error
}

type openSubquery struct {
	expr      *syntax.Expr
	firstSlot int // the first slot that it defines
}

// Statement checks a statement.
func Statement(s *syntax.Statement, catalog *procedure.Catalog) (*Info, error) {
	c := &checker{Info: &Info{Slots: make([]Slot, 1, 16)}, catalog: catalog, scope: &scope{}, isUnion: len(s.Query.Parts) > 1}
	if clauses := s.Query.Parts[0]; len(s.Query.Parts) == 1 && len(clauses) == 1 {
		if call, ok := clauses[0].(*syntax.Call); ok {
			s.Query.Parts[0] = c.completeStandalone(call)
		}
	}
	c.query(s.Query, topLevel, func([]syntax.Clause) *scope { return &scope{} })
	return c.Info, c.err
}

func (c *checker) failAt(pos int, format string, args ...any) {
	c.fail(status.At(pos, status.Syntax, format, args...))
}

func (c *checker) fail(err error) {
	if c.err == nil {
		c.err = err
	}
}

// place is the role of a query.
type place uint8

const (
	topLevel place = iota
	inCall
	inCollect
	inExistsOrCount
)

// query checks each part of a query in the scope that begin returns for it.
func (c *checker) query(q *syntax.Query, at place, begin func([]syntax.Clause) *scope) {
	outer, refusal := c.scope, c.aggregateRefusal
	c.depth++
	defer func() { c.depth-- }()
	for i, clauses := range q.Parts {
		c.scope = begin(clauses)
		columns := c.clauses(clauses, at)
		switch {
		case i > 0:
			c.uniteColumns(q, columns, clauses[len(clauses)-1].Position())
		case len(q.Parts) == 1 && at != inCall:
			q.Columns = columns
		default: // OPTIONAL CALL sets its columns to null, so they must not share the slot of an imported variable
			for _, column := range columns {
				own := &syntax.Expr{Op: syntax.Variable, Pos: column.Pos, Name: column.Name}
				c.allocate(own, c.Slots[column.Slot].typ)
				q.Columns = append(q.Columns, own)
			}
		}
	}
	c.scope, c.aggregateRefusal = outer, refusal
	if at != inCall || len(q.Parts) > 1 {
		for _, column := range q.Columns {
			c.Slots[column.Slot].Uses++
		}
	}
}

// uniteColumns adds the columns of a further part of a UNION.
func (c *checker) uniteColumns(q *syntax.Query, columns []*syntax.Expr, pos int) {
	for _, column := range columns {
		i := slices.IndexFunc(q.Columns, func(e *syntax.Expr) bool { return e.Name == column.Name })
		if i < 0 {
			c.failAt(column.Pos, "all parts of a UNION need the same columns, but the first has no %s: rename it with AS", column)
			return
		}
		united, own := &c.Slots[q.Columns[i].Slot].typ, c.Slots[column.Slot].typ
		united.kinds, united.elements = united.kinds|own.kinds, united.elements|own.elements
	}
	if len(columns) != len(q.Columns) {
		c.failAt(pos, "all parts of a UNION need the same columns, but the first has %s", syntax.Join(q.Columns, ", "))
	}
}

// clauses checks one part of a query, and returns its columns.
func (c *checker) clauses(list []syntax.Clause, at place) (columns []*syntax.Expr) {
	isComplete, followsWrite := false, false
	for i, clause := range list {
		if c.err != nil {
			return nil
		}
		c.aggregateRefusal, isComplete = "an aggregate belongs in the items of WITH or RETURN", false
		isWrite := false
		switch clause := clause.(type) {
		case *syntax.LoadCSV:
			c.expect(clause.URL, value.Strings)
			c.define(clause.Variable, anyType)
		case *syntax.Match:
			c.match(clause)
		case *syntax.Unwind:
			c.define(clause.Variable, elementOf(c.expr(clause.List)))
		case *syntax.Subquery:
			c.subquery(clause)
			isComplete = len(clause.Query.Columns) == 0
		case *syntax.Call:
			c.call(clause)
			isComplete = len(clause.Yield) == 0
		case *syntax.Projection:
			columns, isComplete = c.projection(clause, at), clause.IsReturn
			if clause.IsReturn && i+1 < len(list) {
				c.failAt(list[i+1].Position(), "RETURN must be the last clause: use WITH to continue")
			}
		case *syntax.Finish:
			isComplete = true
			if i+1 < len(list) {
				c.failAt(list[i+1].Position(), "FINISH must be the last clause")
			}
		default:
			c.writingClause(clause, followsWrite)
			isComplete, isWrite = true, true
		}
		followsWrite = isWrite
	}
	last := list[len(list)-1]
	if !isComplete && at != inExistsOrCount {
		c.failAt(last.Position(), "the query ends after this clause, without a result: add RETURN")
	}
	if p, ok := last.(*syntax.Projection); !ok || !p.IsReturn {
		return nil
	}
	return columns
}

func (c *checker) subquery(s *syntax.Subquery) {
	outer, imported, earlierWrites := c.scope, &scope{}, c.writes
	for _, v := range s.Imports {
		c.expr(v)
		imported.add(v.Name, v.Slot)
	}
	if s.ImportsAll {
		imported = outer
	}
	c.query(s.Query, inCall, func(clauses []syntax.Clause) *scope {
		if with, ok := clauses[0].(*syntax.Projection); ok && !with.IsReturn && !s.HasScope {
			return outer.flattened() // the first WITH imports variables
		}
		return &scope{outer: imported}
	})
	if c.writes > earlierWrites || s.Transactions != nil {
		s.Scope = c.visibleSlots()
	}
	for _, column := range s.Query.Columns {
		c.declare(column)
	}
	if s.Transactions != nil {
		c.transactions(s, earlierWrites)
	}
}
