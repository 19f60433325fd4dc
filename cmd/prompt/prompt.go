package prompt

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"dragg/dql"
)

// ErrInterrupted is returned by a LineReader if the user has discarded the line with Ctrl-C.
var ErrInterrupted = errors.New("line discarded")

// errQuit ends a prompt after \quit.
var errQuit = errors.New("quit")

// maxTyped is the maximum size of a typed query in bytes. It is limited because the prompt parses the whole query again after
// each line. Larger queries can be read from a file.
const maxTyped = 256 << 10

// LineReader reads typed lines.
type LineReader interface {
	// Line displays a prompt and returns the next line without its line end. The error is io.EOF at the end of the input,
	// ErrInterrupted, the error of ctx, or a failure.
	Line(ctx context.Context, prompt string) (string, error)
	// Remember adds a single-line entry to the history.
	Remember(entry string)
}

// Mode selects the output of a request.
type Mode uint8

// Modes of a request.
const (
	ModeResult  Mode = iota // the result
	ModeExplain             // the plan, without executing it
	ModeProfile             // the result, and the cost of each step
	ModeSchema              // the result of a schema query, as schema text
	ModeMutate              // the result of a mutation or upsert, which is committed
	ModeAlter               // nothing: the text is a change of the schema
)

// Request is one query with its variables and mode.
type Request struct {
	Text string
	Vars map[string]string // by name with the $; only the variables that the text uses
	Mode Mode
}

// Executor sends requests to a server. It returns when the context ends.
type Executor interface {
	// Execute returns the text to display. If it returns an error, the prompt displays the error and continues.
	Execute(ctx context.Context, q Request) (string, error)
}

// Config configures a Prompt. Lines, Executor, Out, Err and Interrupts are required.
type Config struct {
	Lines    LineReader
	Executor Executor
	// Out receives results, and Err receives errors.
	Out, Err io.Writer
	// Interrupts receives a signal for each Ctrl-C during a query. At other times, Lines handles Ctrl-C.
	Interrupts <-chan os.Signal
	// Mode is the default mode of queries.
	Mode Mode
	// MayChange reports that the Executor supports ModeMutate and ModeAlter.
	MayChange bool
	// IsCypher reports that the queries are statements of Cypher. The value of a variable is then JSON.
	IsCypher bool
	// Vars holds the initial query variables, by name with the $.
	Vars map[string]string
}

// Prompt executes typed queries and commands.
type Prompt struct {
	cfg    Config
	vars   map[string]string
	timing bool
	last   string // last executed query
}

// New returns a prompt.
func New(cfg Config) *Prompt {
	vars := maps.Clone(cfg.Vars)
	if vars == nil {
		vars = map[string]string{}
	}
	return &Prompt{cfg: cfg, vars: vars, timing: true}
}

// Run executes queries until the input ends, the user types \quit, or ctx ends. Then it returns nil. It returns an error if
// reading or writing fails.
func (p *Prompt) Run(ctx context.Context) error {
	greeting := "A query is executed when its braces are closed."
	if p.cfg.IsCypher {
		greeting = "A statement is executed after a semicolon or an empty line."
	}
	err := p.print(greeting + ` Type \help for help, or Ctrl-D to quit.` + "\n")
	for err == nil {
		err = p.statement(ctx)
		if errors.Is(err, ErrInterrupted) {
			err = nil
		}
	}
	switch {
	case errors.Is(err, io.EOF):
		return p.print("\n") // ends the line, so that the shell's prompt begins on a new one
	case errors.Is(err, errQuit), ctx.Err() != nil:
		return nil
	}
	return err
}

func (p *Prompt) print(text string) error {
	_, err := io.WriteString(p.cfg.Out, text)
	return err
}

// statement reads a command or a query of one or more lines, and executes it.
func (p *Prompt) statement(ctx context.Context) error {
	mark, query := "dragg> ", p.query
	if p.cfg.IsCypher {
		mark, query = "cypher> ", p.cypher
	}
	line, err := p.cfg.Lines.Line(ctx, mark)
	if err != nil {
		return err
	}
	if line = strings.TrimSpace(line); line == "" {
		return nil
	}
	if p.cfg.IsCypher && line[0] == ':' { // as in other shells for Cypher
		line = `\` + strings.TrimSuffix(line[1:], ";")
	}
	if !strings.HasPrefix(line, `\`) {
		return query(ctx, p.cfg.Mode, line)
	}
	name, rest, _ := strings.Cut(line, " ")
	rest = strings.TrimSpace(rest)
	mode, asks := map[string]Mode{`\explain`: ModeExplain, `\profile`: ModeProfile}[name]
	switch {
	case !asks && p.cfg.IsCypher:
		p.cfg.Lines.Remember(line)
		return p.cypherCommand(ctx, name, rest)
	case !asks:
		p.cfg.Lines.Remember(line)
		return p.command(ctx, name, rest)
	case rest != "":
		return query(ctx, mode, rest)
	case p.last == "":
		return p.print("There is no last query; write one after " + name + ".\n")
	case p.cfg.IsCypher:
		return p.execute(ctx, Request{Text: p.last, Vars: p.vars, Mode: mode})
	}
	return p.execute(ctx, Request{Text: p.last, Vars: p.varsOf(dql.ReadInput(p.last)), Mode: mode})
}

// query reads lines until the query that starts with text is complete, and executes it.
func (p *Prompt) query(ctx context.Context, mode Mode, text string) error {
	in := dql.ReadInput(text)
	for in.Unfinished {
		line, err := p.cfg.Lines.Line(ctx, "   ... ")
		if err != nil {
			return err
		}
		if strings.TrimSpace(line) == "" && !strings.Contains(text, "{") {
			break // an empty line ends a query without braces
		}
		text += "\n" + line
		if len(text) > maxTyped {
			return p.printError(fmt.Errorf("query is larger than %d KiB; use --file", maxTyped>>10))
		}
		in = dql.ReadInput(text)
	}
	p.remember(mode, in.Line)
	if in.Mutation && mode != ModeResult {
		return p.printError(errors.New("a mutation has no plan or profile"))
	}
	if in.Mutation {
		return p.change(ctx, Request{Text: text, Mode: ModeMutate})
	}
	p.last = text
	return p.execute(ctx, Request{Text: text, Vars: p.varsOf(in), Mode: mode})
}

// remember adds a query to the history, with the command that selects its mode.
func (p *Prompt) remember(mode Mode, entry string) {
	if mode != p.cfg.Mode {
		entry = `\` + map[Mode]string{ModeExplain: "explain", ModeProfile: "profile"}[mode] + " " + entry
	}
	p.cfg.Lines.Remember(entry)
}

// change executes a request that changes data or the schema.
func (p *Prompt) change(ctx context.Context, q Request) error {
	if !p.cfg.MayChange {
		return p.printError(errors.New("this prompt cannot change data; use dragg mutate or dragg schema"))
	}
	return p.execute(ctx, q)
}

// varsOf returns the values of the variables that a query declares. The server would refuse others.
func (p *Prompt) varsOf(input dql.Input) map[string]string {
	vars := maps.Clone(p.vars)
	maps.DeleteFunc(vars, func(name, _ string) bool { return !slices.Contains(input.Variables, name) })
	return vars
}

// execute executes a request and displays the result.
func (p *Prompt) execute(ctx context.Context, q Request) error {
	select {
	case <-p.cfg.Interrupts: // discards a Ctrl-C from before the query
	default:
	}
	asking, cancel := context.WithCancel(ctx)
	watched := make(chan struct{})
	go func() {
		defer close(watched)
		select {
		case <-p.cfg.Interrupts:
			cancel()
		case <-asking.Done():
		}
	}()
	start := time.Now()
	answer, err := p.cfg.Executor.Execute(asking, q)
	elapsed := time.Since(start)
	stopped := asking.Err() != nil
	cancel()
	<-watched
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case stopped && q.Mode >= ModeMutate:
		return p.printError(errors.New("cancelled; the change may have been made"))
	case stopped:
		return p.printError(errors.New("cancelled"))
	case err != nil:
		return p.printError(err)
	}
	if p.timing {
		answer += fmt.Sprintf("(%s)\n", rounded(elapsed))
	}
	return p.print(answer)
}

// rounded returns a duration with three or four significant digits.
func rounded(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d/unit >= 10_000 {
		unit *= 10
	}
	return d.Round(unit)
}

// printError displays an error. It returns an error only if writing fails.
func (p *Prompt) printError(err error) error {
	_, err = fmt.Fprintln(p.cfg.Err, err)
	return err
}
