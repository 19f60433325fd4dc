package prompt

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"dragg/cmd/internal/cyphertext"
)

const cypherHelp = `A statement is executed after a semicolon or an empty line. Tab completes keywords and names.

  \explain [STATEMENT]   show the plan of a statement, by default the last one
  \profile [STATEMENT]   execute a statement, and show the cost of each step
  \schema [PREDICATE...] show the schema, or that of some predicates
  \param [NAME=VALUE]    show the parameters, or set one to JSON or a text; NAME= unsets it
  \timing on|off         show the duration of each statement
  \help                  show this help
  \quit                  quit; Ctrl-D does the same

Ctrl-C discards the typed text or cancels the running statement.
`

// cypher reads lines until the statements that start with text are complete, and executes them.
func (p *Prompt) cypher(ctx context.Context, mode Mode, text string) error {
	statements, isEnded := cyphertext.Split(text)
	for !isEnded {
		line, err := p.cfg.Lines.Line(ctx, "    ... ")
		if err != nil {
			return err
		}
		if strings.TrimSpace(line) == "" && !cyphertext.IsInQuotes(text) {
			line = ";"
		}
		if text += "\n" + line; len(text) > maxTyped {
			return p.printError(fmt.Errorf("statement is larger than %d KiB; use --file", maxTyped>>10))
		}
		statements, isEnded = cyphertext.Split(text)
	}
	if len(statements) == 0 {
		return nil
	}
	p.remember(mode, cyphertext.OneLine(text))
	p.last = statements[len(statements)-1].Text
	return p.execute(ctx, Request{Text: text, Vars: p.vars, Mode: mode})
}

// cypherCommand is like command, for Cypher.
func (p *Prompt) cypherCommand(ctx context.Context, name, rest string) error {
	switch name {
	case `\param`, `\params`, `\vars`:
		return p.setParameter(rest)
	case `\help`, `\h`, `\?`:
		return p.print(cypherHelp)
	case `\exit`:
		return errQuit
	}
	return p.command(ctx, name, rest)
}

// setParameter executes the command \param. It also accepts NAME => VALUE, as other shells for Cypher do.
func (p *Prompt) setParameter(text string) error {
	if text == "" {
		return p.setVar("")
	}
	name, value, ok := strings.Cut(text, "=")
	if !ok {
		return p.printError(errors.New(`write \param NAME=VALUE`))
	}
	if value = strings.TrimSpace(strings.TrimPrefix(value, ">")); value == "" {
		return p.setVar(name + "=")
	}
	value, err := cyphertext.ParameterJSON(value)
	if err != nil {
		return p.printError(err)
	}
	return p.setVar(name + "=" + value)
}
