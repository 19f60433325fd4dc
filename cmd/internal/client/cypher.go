package client

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/spf13/cobra"
	"google.golang.org/grpc/metadata"

	"dragg/alpha/server"
	"dragg/alpha/txn"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/cyphertext"
	"dragg/cmd/prompt"
	"dragg/internal/fault"
)

// Cypher returns the command that executes statements of Cypher, or runs a prompt.
func Cypher() *cobra.Command {
	dst, in, ask := &Target{}, &input{}, &cypherExecutor{}
	var params []string
	var explain, profile bool
	cmd := &cobra.Command{
		Use: "cypher [STATEMENTS | -]", Short: "Execute Cypher and print the result", Args: cobra.MaximumNArgs(1),
		Long: "Execute Cypher and print the result as a table.\n\n" +
			"The statements are read from the argument, from --file, or from standard input. Semicolons separate them, and the first error\n" +
			"ends the command. Each statement is a transaction of its own.\n" +
			"On a terminal without an argument or --file, the command runs a prompt; type \\help there for its commands.",
		Example: "  dragg cypher 'MATCH (f:Film) RETURN count(f)'\n" +
			"  dragg cypher --file top.cypher --param year=1999 --csv\n" +
			"  dragg cypher                                  # run a prompt",
		RunE: func(cmd *cobra.Command, args []string) error {
			given, err := parseParameters(params)
			if err := errors.Join(err, checkAsOf(ask.asOf)); err != nil {
				return err
			}
			mode := modeOf(explain, profile)
			return WithClient(cmd.Context(), dst, false, func(c *Client) error {
				ask.client, ask.isTerminal = c, isTerminal(cmd.OutOrStdout())
				if len(args) == 0 && in.file == "" && isInteractive(cmd) {
					cfg := prompt.Config{Executor: ask, Mode: mode, Vars: given, IsCypher: true}
					return runPrompt(cmd, cfg, (&completer{client: c}).complete)
				}
				text, err := in.read(cmd, args)
				if err != nil {
					return err
				}
				return ask.write(cmd.Context(), prompt.Request{Text: text, Vars: given, Mode: mode}, cmd.OutOrStdout(), cmd.ErrOrStderr())
			})
		},
	}
	dst.AddAlpha(cmd.Flags())
	dst.AddStrict(cmd.Flags())
	dst.AddOffset(cmd.Flags())
	in.addFlags(cmd, "the statements")
	cmd.Flags().StringArrayVar(&params, "param", nil, "parameter as name=value, where the value is JSON or else a text; may be repeated")
	cmd.Flags().BoolVar(&ask.json, "json", false, "print the result as JSON")
	cmd.Flags().BoolVar(&ask.csv, "csv", false, "print the result of one statement as CSV")
	cmd.MarkFlagsMutuallyExclusive("json", "csv")
	cmd.Flags().BoolVar(&ask.isReadOnly, "read-only", false, "refuse statements that write")
	cmd.Flags().StringVar(&ask.asOf, "as-of", "", asOfHelp)
	cmd.Flags().BoolVar(&explain, "explain", false, "show the plan without executing it")
	cmd.Flags().BoolVar(&profile, "profile", false, "also print the cost of each step to stderr")
	return cli.Configurable(cmd)
}

// parseParameters returns the JSON of the values of --param, by name with the $.
func parseParameters(list []string) (map[string]string, error) {
	parameters := map[string]string{}
	for _, p := range list {
		name, text, ok := strings.Cut(p, "=")
		if !ok {
			return nil, fmt.Errorf("--param %s: write it as name=value", p)
		}
		value, err := cyphertext.ParameterJSON(text)
		if err != nil {
			return nil, fmt.Errorf("--param %s: %w", name, err)
		}
		parameters["$"+strings.TrimPrefix(strings.TrimSpace(name), "$")] = value
	}
	return parameters, nil
}

// cypher executes a statement that only reads. parameters contains JSON.
func (c *Client) cypher(ctx context.Context, text string, parameters map[string]string) (*api.Response, error) {
	return c.runCypher(ctx, text, parameters, false)
}

// CommitCypher executes a statement that may write, and returns the JSON of its result. parameters contains JSON, by names with the $.
func (c *Client) CommitCypher(ctx context.Context, text string, parameters map[string]string) ([]byte, error) {
	resp, err := c.runCypher(ctx, text, parameters, true)
	return resp.GetJson(), err
}

// runCypher executes a statement as a transaction of its own.
func (c *Client) runCypher(ctx context.Context, text string, parameters map[string]string, mayWrite bool) (*api.Response, error) {
	if !utf8.ValidString(text) { // gRPC would refuse it without naming the cause
		return nil, errors.New("the statement is not valid UTF-8")
	}
	ctx = metadata.AppendToOutgoingContext(ctx, server.LanguageKey, "cypher")
	return c.Query(ctx, &api.Request{Query: text, Vars: parameters, ReadOnly: !mayWrite, CommitNow: mayWrite})
}

// cypherExecutor sends statements to an Alpha.
type cypherExecutor struct {
	client     *Client
	json, csv  bool
	isReadOnly bool
	isTerminal bool   // whether the output is one
	asOf       string // time of the snapshot; "" for the newest data
}

// Execute implements prompt.Executor.
func (e *cypherExecutor) Execute(ctx context.Context, q prompt.Request) (string, error) {
	if q.Mode == prompt.ModeSchema {
		return (&executor{client: e.client}).Execute(ctx, q)
	}
	var b strings.Builder
	err := e.write(ctx, q, &b, &b)
	if err != nil && b.Len() > 0 { // the prompt shows only the error
		err = fmt.Errorf("%s%w", b.String(), err)
	}
	return b.String(), err
}

// write executes the statements of a script, and writes their results to out. It writes warnings and profiles to notes.
func (e *cypherExecutor) write(ctx context.Context, q prompt.Request, out, notes io.Writer) error {
	statements, _ := cyphertext.Split(q.Text)
	switch {
	case len(statements) == 0:
		return errors.New("the input has no statement")
	case len(statements) > 1 && e.csv:
		return fmt.Errorf("--csv needs one statement, and the input has %d", len(statements))
	}
	ctx = withRequestFlag(ctx, txn.ExplainWord, q.Mode == prompt.ModeExplain)
	ctx = withRequestFlag(ctx, txn.ProfileWord, q.Mode == prompt.ModeProfile)
	if e.asOf != "" {
		ctx = metadata.AppendToOutgoingContext(ctx, txn.AsOfWord, e.asOf)
	}
	for i, s := range statements {
		where := ""
		if len(statements) > 1 {
			where = fmt.Sprintf("statement %d: ", i+1)
		}
		resp, err := e.client.runCypher(ctx, s.Text, q.Vars, !e.isReadOnly)
		if err != nil {
			return fmt.Errorf("%s%w", where, withCypherExcerpt(err, q.Text, s.Offset))
		}
		if i > 0 && !e.json && !lacksColumns(resp) {
			fmt.Fprintln(out)
		}
		if err := e.print(resp, out, notes); err != nil {
			return err
		}
		for _, w := range resp.Hdrs[txn.WarningsKey].GetValue() {
			fmt.Fprintln(notes, "warning:", where+visible(w))
		}
	}
	return nil
}

// print writes the result of a statement, or its plan if it was only explained.
func (e *cypherExecutor) print(resp *api.Response, out, notes io.Writer) error {
	plan, err := planText(resp)
	counters := txn.PlanHeader(resp, server.CountersKey)
	switch explained := txn.PlanHeader(resp, txn.ExplainWord); {
	case err != nil:
	case explained != nil && e.json:
		return cli.PrintJSON(out, explained)
	case explained != nil:
		_, err = io.WriteString(out, plan)
		return err
	case e.json:
		err = cli.PrintJSON(out, resp.Json)
	case e.csv:
		err = writeRowsAsCSV(out, resp.Json, e.isTerminal)
	case counters == nil || !lacksColumns(resp):
		err = writeRowsAsTable(out, resp.Json)
	}
	if err == nil && counters != nil {
		_, err = fmt.Fprintln(notes, describeCounters(counters))
	}
	if err == nil && plan != "" {
		_, err = io.WriteString(notes, "\n"+plan)
	}
	return err
}

func lacksColumns(resp *api.Response) bool {
	return bytes.HasPrefix(resp.Json, []byte(`{"columns":[]`))
}

// describeCounters returns the changes of a statement, such as "nodes created: 2, properties set: 4".
func describeCounters(text []byte) string {
	var counters map[string]int64
	if json.Unmarshal(text, &counters) != nil {
		return string(text)
	}
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(counters)) {
		parts = append(parts, fmt.Sprintf("%s: %d", strings.ReplaceAll(name, "-", " "), counters[name]))
	}
	return cmp.Or(strings.Join(parts, ", "), "no changes")
}

// cypherPosition matches the end of an error that has a position: the number of characters before it, and the server's excerpt.
var cypherPosition = regexp.MustCompile(` \(line \d+, column \d+ \(offset: (\d+)\)\)\n".*"\n *\^$`)

// withCypherExcerpt returns the error of the statement at a byte offset of a script, with its position in the script and an excerpt.
// The error has no control characters, although it may quote data.
func withCypherExcerpt(err error, script string, offset int) error {
	message := err.Error()
	found := cypherPosition.FindStringSubmatch(message)
	if found == nil {
		if shown := printableLines(message); shown != message {
			return fault.New(fault.ClassOf(err), "%s", shown)
		}
		return err
	}
	for characters, _ := strconv.Atoi(found[1]); characters > 0 && offset < len(script); characters-- {
		_, size := utf8.DecodeRuneInString(script[offset:])
		offset += size
	}
	lineStart := strings.LastIndexAny(script[:offset], "\r\n") + 1
	line := script[lineStart:]
	if end := strings.IndexAny(line, "\r\n"); end >= 0 {
		line = line[:end]
	}
	before := script[:lineStart]
	number := 1 + strings.Count(before, "\n") + strings.Count(before, "\r") - strings.Count(before, "\r\n")
	return fault.New(fault.ClassOf(err), "line %d column %d: %s\n%s", number, 1+utf8.RuneCountInString(script[lineStart:offset]),
		printableLines(strings.TrimSuffix(message, found[0])), excerpt(line, offset-lineStart))
}
