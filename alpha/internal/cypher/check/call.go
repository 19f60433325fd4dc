package check

import (
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// completeStandalone returns the clauses for a call that is the whole statement. Such a call returns its results without RETURN, and takes
// its arguments from the parameters if it has no parentheses.
func (c *checker) completeStandalone(call *syntax.Call) []syntax.Clause {
	p := c.catalog.Lookup(call.Name)
	if p == nil {
		return []syntax.Clause{call}
	}
	for _, arg := range p.Args {
		if !call.HasArguments && !arg.IsOptional {
			call.Arguments = append(call.Arguments, &syntax.Expr{Op: syntax.Parameter, Pos: call.Position(), Name: arg.Name})
		}
	}
	call.HasArguments = true
	if len(call.Yield) == 0 {
		yieldAll(call, p)
	}
	if len(call.Yield) == 0 {
		return []syntax.Clause{call}
	}
	result := &syntax.Projection{At: call.At, IsReturn: true}
	for _, item := range call.Yield {
		variable := *item.Variable
		result.Items = append(result.Items, &syntax.Item{Expr: new(variable), Variable: new(variable)})
	}
	return []syntax.Clause{call, result}
}

func yieldAll(call *syntax.Call, p *procedure.Procedure) {
	for _, result := range p.Results {
		if call.IsBrief && result.IsDetail {
			continue
		}
		variable := syntax.Expr{Op: syntax.Variable, Pos: call.Position(), Name: result.Name}
		call.Yield = append(call.Yield, &syntax.Item{Expr: new(variable), Variable: new(variable)})
	}
	call.YieldsAll = false
}

func (c *checker) call(call *syntax.Call) {
	p := c.catalog.Lookup(call.Name)
	if p == nil {
		c.unknownProcedure(call)
		return
	}
	if c.Procedures == nil {
		c.Procedures = map[*syntax.Call]*procedure.Procedure{}
	}
	c.Procedures[call] = p
	if p.Writes {
		call.Scope = c.visibleSlots()
		c.noteWrite(call.Position())
	}
	c.arguments(call, p)
	if call.IsShow && call.YieldsAll {
		yieldAll(call, p)
	}
	c.scope.keepsOrder = call.IsShow
	if len(call.Yield) == 0 && len(p.Results) > 0 {
		c.failAt(call.Position(), "a call inside a query must name its results: add YIELD %s", strings.Join(resultNames(p), ", "))
	}
	for _, item := range call.Yield {
		i := slices.Index(resultNames(p), item.Expr.Name)
		if i < 0 {
			c.failAt(item.Expr.Pos, "%s has no result %s: its results are %s", p.Name, item.Expr, strings.Join(resultNames(p), ", "))
			return
		}
		c.define(item.Variable, typeOf(p.Results[i].Kinds))
	}
	c.expect(call.Where, value.Bools)
}

func resultNames(p *procedure.Procedure) (names []string) {
	for _, result := range p.Results {
		names = append(names, result.Name)
	}
	return names
}

// arguments checks the arguments of a call, and adds the defaults.
func (c *checker) arguments(call *syntax.Call, p *procedure.Procedure) {
	for i, arg := range p.Args {
		if i < len(call.Arguments) {
			c.expect(call.Arguments[i], arg.Accepts())
		} else if arg.IsOptional {
			call.Arguments = append(call.Arguments, syntax.NewLiteral(call.Position(), arg.Default))
		}
	}
	if len(call.Arguments) != len(p.Args) {
		c.failAt(call.Position(), "the call has the wrong number of arguments: the procedure is %s", p.Signature())
	}
}

func (c *checker) unknownProcedure(call *syntax.Call) {
	var procedures, commands []string
	for _, p := range c.catalog.All() {
		if p.IsShow() {
			commands = append(commands, strings.ToUpper(p.Name))
		} else {
			procedures = append(procedures, p.Name)
		}
	}
	if call.IsShow {
		c.failAt(call.Position(), "%.60s is not supported: the commands are %s", strings.ToUpper(call.Name), strings.Join(commands, ", "))
		return
	}
	hint := suggestion(call.Name, procedures)
	if hint == "" {
		hint = ": SHOW PROCEDURES lists all procedures"
	}
	c.fail(status.At(call.Position(), status.ProcedureUnknown, "there is no procedure with the name `%s`%s", call.Name, hint))
}
