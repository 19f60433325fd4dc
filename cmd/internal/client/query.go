package client

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/spf13/cobra"
	"golang.org/x/term"
	"google.golang.org/grpc/metadata"

	"dragg/alpha/txn"
	"dragg/cmd/internal/cli"
	"dragg/cmd/prompt"
	"dragg/graph"
	"dragg/schema"
)

// Query returns the command that executes a query, or runs a prompt.
func Query() *cobra.Command {
	dst, in, asOf := &Target{}, &input{}, ""
	var vars []string
	var rdf, csv, debug, explain, profile bool
	cmd := &cobra.Command{
		Use: "query [DQL | -]", Short: "Execute a query and print the result", Args: cobra.MaximumNArgs(1),
		Long: "Execute a query and print the result.\n\n" +
			"The query is read from the argument, from --file, or from standard input. On a terminal without an argument or --file,\n" +
			"the command runs a prompt with a history; type \\help there for its commands.",
		Example: "  dragg query '{ q(func: has(director.film), first: 3) { uid name@en } }'\n" +
			"  dragg query --file top.dql --var '$year=1999'\n" +
			"  dragg query --as-of 10m '{ q(func: uid(0x1)) { name } }'   # as it was ten minutes ago\n" +
			"  dragg query                                   # run a prompt",
		RunE: func(cmd *cobra.Command, args []string) error {
			given, err := parseVars(vars)
			if err != nil {
				return err
			}
			if err := checkAsOf(asOf); err != nil {
				return err
			}
			mode := modeOf(explain, profile)
			return WithClient(cmd.Context(), dst, false, func(c *Client) error {
				ask := &executor{client: c, rdf: rdf, csv: csv, isTerminal: isTerminal(cmd.OutOrStdout()), debug: debug, asOf: asOf}
				if len(args) == 0 && in.file == "" && isInteractive(cmd) {
					return runPrompt(cmd, prompt.Config{Executor: ask, Mode: mode, Vars: given, MayChange: asOf == ""}, nil)
				}
				text, err := in.read(cmd, args)
				if err != nil {
					return err
				}
				q := prompt.Request{Text: text, Vars: given, Mode: mode}
				return ask.write(cmd.Context(), q, cmd.OutOrStdout(), cmd.ErrOrStderr())
			})
		},
	}
	dst.AddAlpha(cmd.Flags())
	dst.AddIsolation(cmd.Flags())
	dst.AddStrict(cmd.Flags())
	dst.AddOffset(cmd.Flags())
	in.addFlags(cmd, "the query")
	cmd.Flags().StringArrayVar(&vars, "var", nil, "query variable as '$name=value'; may be repeated")
	cmd.Flags().BoolVar(&rdf, "rdf", false, "print the result as RDF")
	cmd.Flags().BoolVar(&csv, "csv", false, "print the result of one block as CSV")
	cmd.MarkFlagsMutuallyExclusive("rdf", "csv")
	cmd.Flags().BoolVar(&debug, "debug", false, "include the uid of every object")
	cmd.Flags().StringVar(&asOf, "as-of", "", asOfHelp)
	cmd.Flags().BoolVar(&explain, "explain", false, "show the query plan without executing it")
	cmd.Flags().BoolVar(&profile, "profile", false, "also print the cost of each query step to stderr")
	return cli.Configurable(cmd)
}

const asOfHelp = "read the data of the past: a time such as 2026-12-01T10:00:00Z, or a duration before now such as 10m"

// checkAsOf checks the value of --as-of, which may be "".
func checkAsOf(text string) error {
	if _, err := graph.ParseTimestamp(text, time.Now()); text != "" && err != nil {
		return fmt.Errorf("--as-of: %w", err)
	}
	return nil
}

// modeOf returns the mode for the flags --explain and --profile.
func modeOf(explain, profile bool) prompt.Mode {
	switch {
	case explain:
		return prompt.ModeExplain
	case profile:
		return prompt.ModeProfile
	}
	return prompt.ModeResult
}

// parseVars parses the values of --var.
func parseVars(list []string) (map[string]string, error) {
	vars := map[string]string{}
	for _, v := range list {
		name, value, ok := strings.Cut(v, "=")
		if !ok {
			return nil, fmt.Errorf("--var %s: write it as '$name=value'", v)
		}
		vars["$"+strings.TrimPrefix(name, "$")] = value
	}
	return vars, nil
}

// executor sends queries to an Alpha.
type executor struct {
	client          *Client
	rdf, csv, debug bool
	isTerminal      bool   // whether the output is one
	asOf            string // time of the snapshot; "" for the newest data
}

var _ prompt.Executor = (*executor)(nil)

// Execute implements prompt.Executor.
func (a *executor) Execute(ctx context.Context, q prompt.Request) (string, error) {
	var b strings.Builder
	var err error
	switch q.Mode {
	case prompt.ModeMutate:
		err = a.client.mutate(ctx, "FILE", q.Text, &b, func(text string) { fmt.Fprintln(&b, "note:", text) })
	case prompt.ModeAlter:
		err = withExcerpt(a.client.Alter(ctx, &api.Operation{Schema: q.Text}), q.Text)
	default:
		err = a.write(ctx, q, &b, &b)
	}
	return b.String(), err
}

// write executes a query and writes the result to out. It writes warnings to notes, and in profile mode the cost of each step.
func (a *executor) write(ctx context.Context, q prompt.Request, out, notes io.Writer) error {
	req := &api.Request{Query: q.Text, ReadOnly: true, Vars: q.Vars}
	rdf := a.rdf && q.Mode != prompt.ModeSchema
	if rdf {
		req.RespFormat = api.Request_RDF
	}
	ctx = withRequestFlag(ctx, "debug", a.debug)
	ctx = withRequestFlag(ctx, "explain", q.Mode == prompt.ModeExplain)
	ctx = withRequestFlag(ctx, "profile", q.Mode == prompt.ModeProfile)
	if a.asOf != "" {
		ctx = metadata.AppendToOutgoingContext(ctx, "as-of", a.asOf)
	}
	resp, err := a.client.Query(ctx, req)
	if err != nil {
		return withExcerpt(err, q.Text)
	}
	for _, w := range resp.Hdrs[txn.WarningsKey].GetValue() {
		defer fmt.Fprintln(notes, "warning:", w) // below a long result, where the user sees it
	}
	switch q.Mode {
	case prompt.ModeExplain:
		return printPlan(out, resp, "explain")
	case prompt.ModeSchema:
		all, err := schema.ParseJSON(resp.Json)
		if err != nil {
			return err
		}
		_, err = io.WriteString(out, all.Text())
		return err
	case prompt.ModeProfile:
		if err := printPlan(notes, resp, "profile"); err != nil {
			return err
		}
	}
	if rdf {
		_, err := out.Write(resp.Rdf)
		return err
	}
	if a.csv {
		return writeCSV(out, resp.Json, a.isTerminal)
	}
	return cli.PrintJSON(out, resp.Json)
}

func isTerminal(out io.Writer) bool {
	file, ok := out.(*os.File)
	return ok && term.IsTerminal(int(file.Fd()))
}

// isInteractive reports whether the input and output of the command are terminals.
func isInteractive(cmd *cobra.Command) bool {
	in, isFile := cmd.InOrStdin().(*os.File)
	out, alsoFile := cmd.OutOrStdout().(*os.File)
	return isFile && alsoFile && term.IsTerminal(int(in.Fd())) && term.IsTerminal(int(out.Fd()))
}

// runPrompt runs a prompt until its input ends. The caller sets cfg, except for the fields that depend on the terminal. complete
// is the function for the tab key, or nil.
func runPrompt(cmd *cobra.Command, cfg prompt.Config, complete func(ctx context.Context, before string) (string, []string)) error {
	// The context of the command ends with Ctrl-C, but at the prompt, Ctrl-C only cancels a query.
	ctx, stop := signal.NotifyContext(context.WithoutCancel(cmd.Context()), syscall.SIGTERM)
	defer stop()
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt)
	defer signal.Stop(interrupts)

	history, err := userHistory(cfg.IsCypher)
	if err != nil {
		fmt.Fprintln(cmd.ErrOrStderr(), err) // the prompt also works without a history
	}
	terminal := prompt.OpenTerminal(history, cmd.ErrOrStderr())
	defer func() { _ = terminal.Close() }() // after an error, the user sees that the terminal was not restored
	if complete != nil {
		terminal.SetCompleter(func(before string) (string, []string) { return complete(ctx, before) })
	}
	cfg.Lines, cfg.Interrupts, cfg.Out, cfg.Err = terminal, interrupts, cmd.OutOrStdout(), cmd.ErrOrStderr()
	return prompt.New(cfg).Run(ctx)
}

// userHistory opens the history file of the user for a language. If this fails, it returns a nil history and the error.
func userHistory(isCypher bool) (*prompt.History, error) {
	home, err := os.UserHomeDir()
	if err != nil {
		return nil, fmt.Errorf("history: %w", err)
	}
	path := prompt.HistoryPath(os.Getenv, home)
	if isCypher {
		path += "-cypher"
	}
	return prompt.OpenHistory(path)
}
