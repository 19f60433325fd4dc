package prompt

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

const help = `A query is executed when its braces are closed, or after an empty line if it has no braces.
A mutation, such as { set { _:a <name> "Ann" . } }, or an upsert is committed immediately.

  \explain [QUERY]       show the plan of a query, by default the last one
  \profile [QUERY]       execute a query, and show the cost of each step before the result
  \schema [PREDICATE...] show the schema, or that of some predicates
  \alter DEFINITIONS     change the schema, as in \alter name: string @index(term) .
  \vars [NAME=VALUE]     show the query variables, or set one; NAME= unsets it
  \timing on|off         show the duration of each query
  \help                  show this help
  \quit                  quit; Ctrl-D does the same

Ctrl-C discards the typed text or cancels the running query. Write fragments before the query, or after its last brace.
`

// command executes a command that starts with a backslash, except \explain and \profile.
func (p *Prompt) command(ctx context.Context, name, rest string) error {
	switch name {
	case `\schema`:
		return p.execute(ctx, Request{Text: schemaQuery(strings.Fields(rest)), Mode: ModeSchema})
	case `\alter`:
		if rest == "" {
			return p.printError(errors.New(`write \alter and definitions, such as \alter name: string @index(term) .`))
		}
		return p.change(ctx, Request{Text: rest, Mode: ModeAlter})
	case `\vars`:
		return p.setVar(rest)
	case `\timing`:
		switch rest {
		case "on", "off":
			p.timing = rest == "on"
			return nil
		}
		return p.printError(fmt.Errorf(`write \timing on or \timing off`))
	case `\help`, `\h`, `\?`:
		return p.print(help)
	case `\quit`, `\q`:
		return errQuit
	}
	return p.printError(fmt.Errorf(`there is no command %s; \help lists the commands`, name))
}

// schemaQuery returns the query for the schema of the given predicates, or of all if there are none.
func schemaQuery(predicates []string) string {
	if len(predicates) == 0 {
		return "schema {}"
	}
	return "schema(pred: [<" + strings.Join(predicates, ">, <") + ">]) {}"
}

// setVar executes the command \vars.
func (p *Prompt) setVar(text string) error {
	if text == "" {
		var b strings.Builder
		for _, name := range slices.Sorted(maps.Keys(p.vars)) {
			fmt.Fprintf(&b, "%s=%s\n", name, p.vars[name])
		}
		return p.print(b.String())
	}
	name, value, ok := strings.Cut(text, "=")
	if !ok {
		return p.printError(fmt.Errorf(`write \vars NAME=VALUE`))
	}
	name = "$" + strings.TrimPrefix(strings.TrimSpace(name), "$")
	value = strings.TrimSpace(value)
	if value == "" {
		delete(p.vars, name)
		return nil
	}
	p.vars[name] = value
	return nil
}
