package reference

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// ErrTooManySteps reports that a statement has exceeded Options.MaxSteps.
var ErrTooManySteps = errors.New("the statement needs too many steps")

// Options are the inputs of a statement in addition to its text.
type Options struct {
	// Parameters is a map, or null.
	Parameters value.Value
	Procedures map[string]Procedure
	// MaxSteps limits the number of variables that are set. It is 0 if there is no limit.
	MaxSteps int
}

// Procedure is a procedure that does not read the graph.
type Procedure struct {
	Inputs, Outputs []string
	Call            func(args []value.Value) [][]value.Value
}

// Result is the result of a statement.
type Result struct {
	Columns []string
	Rows    [][]value.Value
}

// Run executes a valid statement. For an invalid one, it may return any result. After an error, the graph has a part of its changes.
func (g *Graph) Run(text string, opts Options) (Result, error) {
	statement, err := syntax.Parse(text, syntax.Limits{})
	if err != nil {
		return Result{}, err
	}
	now := time.Now()
	in := &interpreter{Options: opts, graph: g, functions: &function.Context{StatementTime: now, TransactionTime: now}}
	t := in.query(statement.Query, table{rows: []row{{}}}, nil)
	result := Result{Columns: t.names}
	for _, r := range t.rows {
		if len(t.names) > 0 {
			result.Rows = append(result.Rows, g.present(value.OfList(r.values(t.names))).List())
		}
	}
	return result, cmp.Or(in.err, g.checkDeleted())
}

// interpreter executes one statement. After its first error, expressions are null and patterns have no matches.
type interpreter struct {
	Options
	graph     *Graph
	functions *function.Context
	steps     int
	err       error
}

// check returns v, and records err.
func (in *interpreter) check(v value.Value, err error) value.Value {
	in.fail(err)
	return v
}

func (in *interpreter) fail(err error) { in.err = cmp.Or(in.err, err) }

// row contains the values of the variables. It is not changed after it has been built.
type row map[string]value.Value

func (r row) values(names []string) (list []value.Value) {
	for _, name := range names {
		list = append(list, r[name])
	}
	return list
}

// merged returns a row with the variables of all rows. Later rows win.
func merged(rows ...row) row {
	all := row{}
	for _, r := range rows {
		maps.Copy(all, r)
	}
	return all
}

// with returns r with one more variable.
func (in *interpreter) with(r row, name string, v value.Value) row {
	in.step()
	return merged(r, row{name: v})
}

func (in *interpreter) step() {
	in.steps++
	if in.steps == in.MaxSteps {
		in.fail(ErrTooManySteps)
	}
}

// table is the input or output of a clause. names contains the variables that * means.
type table struct {
	names []string
	rows  []row
}

// extend replaces each row by those that more returns. They define the given names. An optional clause sets these to null if a row has
// no result.
func (t table) extend(names []string, isOptional bool, more func(row) []row) table {
	out, nulls := table{names: slices.Clone(t.names)}, row{}
	for _, name := range names {
		if !slices.Contains(out.names, name) {
			out.names = append(out.names, name)
		}
		nulls[name] = value.Value{}
	}
	for _, r := range t.rows {
		rows := more(r)
		if len(rows) == 0 && isOptional {
			rows = []row{merged(nulls, r)}
		}
		out.rows = append(out.rows, rows...)
	}
	return out
}

// query runs all parts of a query on the same input. The variables of outer remain visible after WITH.
func (in *interpreter) query(q *syntax.Query, input table, outer row) (all table) {
	for i, clauses := range q.Parts {
		t := input
		for _, c := range clauses {
			t = in.clause(c, t, outer, len(clauses) == 1)
		}
		switch last := clauses[len(clauses)-1].(type) {
		case *syntax.Projection:
			if !last.IsReturn {
				t.names = nil
			}
		case *syntax.Call:
		default:
			t.names = nil
		}
		if i == 0 {
			all.names = t.names
		}
		all.rows = append(all.rows, t.rows...)
	}
	if len(q.Parts) > 1 && !q.KeepsDuplicates {
		all.rows = firstOfEach(all.rows, func(r row) []value.Value { return r.values(all.names) })
	}
	return all
}

func (in *interpreter) clause(c syntax.Clause, t table, outer row, isAlone bool) table {
	switch c := c.(type) {
	case *syntax.Match:
		return t.extend(variablesOf(c.Paths...), c.IsOptional, func(r row) []row { return in.match(c, r) })
	case *syntax.Unwind:
		return t.extend([]string{c.Variable.Name}, false, func(r row) (rows []row) {
			for _, v := range function.Elements(in.eval(c.List, scope{row: r})) {
				rows = append(rows, in.with(r, c.Variable.Name, v))
			}
			return rows
		})
	case *syntax.Projection:
		return in.project(c, t, outer)
	case *syntax.Subquery:
		return in.subquery(c, t)
	case *syntax.Call:
		return in.call(c, t, isAlone)
	}
	return in.write(c, t, outer)
}

func (in *interpreter) subquery(c *syntax.Subquery, t table) table {
	trial := *in // a run without rows finds the columns; its errors do not count
	names := trial.query(c.Query, table{}, nil).names
	return t.extend(names, c.IsOptional, func(r row) (rows []row) {
		var result table
		if c.HasScope {
			imported := row{}
			if c.ImportsAll {
				imported = merged(r)
			}
			for _, v := range c.Imports {
				imported[v.Name] = r[v.Name]
			}
			result = in.query(c.Query, table{rows: []row{imported}}, imported)
		} else {
			result = in.subqueryWithoutScope(c.Query, t.names, r)
		}
		if len(names) == 0 {
			return []row{r}
		}
		for _, inner := range result.rows {
			returned := row{}
			for _, name := range names {
				returned[name] = inner[name]
			}
			in.step()
			rows = append(rows, merged(r, returned))
		}
		return rows
	})
}

// subqueryWithoutScope runs CALL { … }, in which a part sees the outer variables only if it begins with WITH.
func (in *interpreter) subqueryWithoutScope(q *syntax.Query, names []string, r row) table {
	imports := *q
	imports.Parts = nil
	for _, clauses := range q.Parts {
		if first, ok := clauses[0].(*syntax.Projection); !ok || first.IsReturn {
			clauses = append([]syntax.Clause{&syntax.Projection{}}, clauses...)
		}
		imports.Parts = append(imports.Parts, clauses)
	}
	return in.query(&imports, table{names, []row{r}}, nil)
}

func (in *interpreter) call(c *syntax.Call, t table, isAlone bool) table {
	p, ok := in.Procedures[c.Name]
	if !ok {
		in.fail(status.New(status.ProcedureUnknown, "unknown procedure %s", c.Name))
		return table{}
	}
	var outputs, names []string
	for _, item := range c.Yield {
		outputs, names = append(outputs, item.Expr.Name), append(names, item.Variable.Name)
	}
	if len(c.Yield) == 0 && (isAlone || c.YieldsAll) {
		outputs, names = p.Outputs, p.Outputs
	}
	return t.extend(names, c.IsOptional || len(p.Outputs) == 0, func(r row) (rows []row) {
		args := in.evalAll(c.Arguments, scope{row: r})
		for i := 0; !c.HasArguments && i < len(p.Inputs); i++ {
			args = append(args, in.parameter(p.Inputs[i]))
		}
		for _, values := range p.Call(args) {
			next := r
			for i, name := range names {
				next = in.with(next, name, values[slices.Index(p.Outputs, outputs[i])])
			}
			if in.holds(c.Where, scope{row: next}) {
				rows = append(rows, next)
			}
		}
		return rows
	})
}
