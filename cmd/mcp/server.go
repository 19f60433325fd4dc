package mcp

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"dragg/dql"
	"dragg/internal/fault"
	"dragg/schema"
)

// Database executes queries that cannot change data.
type Database interface {
	// Query executes a query. Vars contains its variables by name with the $.
	Query(ctx context.Context, text string, vars map[string]string) (Result, error)
}

// Result is the result of a query.
type Result struct {
	JSON []byte
	// UnknownPredicates contains the predicates of the query that do not exist.
	UnknownPredicates []string
}

// Limits limits the results of the tools.
type Limits struct {
	// Rows is the maximum number of elements of each list.
	Rows int
	// Bytes is the maximum size of a result, without the notes.
	Bytes int
}

const instructions = "Dragg is a graph database: nodes have values and edges, which are called predicates. " +
	"First read the schema. Find nodes with search, and follow their edges with query (DQL) or cypher. All tools only read."

// New returns a server with the tools for a database.
func New(db Database, limits Limits, version string) *sdk.Server {
	s := sdk.NewServer(&sdk.Implementation{Name: "dragg", Title: "Dragg", Version: version}, &sdk.ServerOptions{
		Instructions: instructions, Capabilities: &sdk.ServerCapabilities{},
	})
	t := &tools{db: db, limits: limits}
	addTool(s, "schema", schemaDescription, t.schema)
	addTool(s, "search", searchDescription, t.search)
	addTool(s, "query", queryDescription, t.query)
	if db, ok := db.(CypherDatabase); ok {
		addCypherTool(s, db, limits)
	}
	return s
}

// addTool adds a tool that returns texts.
func addTool[In any](s *sdk.Server, name, description string, call func(ctx context.Context, in In) ([]string, error)) {
	sdk.AddTool(s, readingTool(name, description), func(ctx context.Context, _ *sdk.CallToolRequest, in In) (*sdk.CallToolResult, any, error) {
		return resultOf(call(ctx, in))
	})
}

func readingTool(name, description string) *sdk.Tool {
	return &sdk.Tool{
		Name: name, Description: description,
		Annotations: &sdk.ToolAnnotations{ReadOnlyHint: true, IdempotentHint: true, OpenWorldHint: new(false)},
	}
}

// resultOf returns the result of a tool that has returned texts or an error.
func resultOf(texts []string, err error) (*sdk.CallToolResult, any, error) {
	if err != nil {
		return nil, nil, err
	}
	r := &sdk.CallToolResult{}
	for _, text := range texts {
		r.Content = append(r.Content, &sdk.TextContent{Text: text})
	}
	return r, nil, nil
}

// tools contains the functions behind the tools. Each returns the result, and the notes if there are any.
type tools struct {
	db     Database
	limits Limits
}

const queryDescription = `Runs a read-only query in DQL and returns JSON. Examples, for a database of films:
{ films(func: anyofterms(name@en, "moon seven"), first: 3) @filter(has(starring)) { uid name@en starring (first: 5) { name@en } } }
{ var(func: eq(name@en, "Seven Samurai")) { a as starring } others(func: uid(a)) { name@en films: count(~starring) } }
- The root function selects nodes: eq(p, "x"), anyofterms(p, "a b"), ge(p, 5), has(p), type(T), uid(0x1).
  All but has, type and uid need an index, which the schema tool shows.
  Only as root functions, best result first: search(p, 10, "some words"), and nearest(p, 10, "0x1") for vectors similar to that of a node.
- Graph algorithms are root functions too, best first, with the field score(): pagerank(p), components(p), strong_components(p), louvain(p),
  label_propagation(p), triangles(p), clustering(p), betweenness(p, samples: 100), distances(p, from: 0x1),
  jaccard(p, from: 0x1). All take nodes: type(T).
- Edges nest in braces. ~p follows p backwards if p has @reverse. count(p) counts edges.
- p@en is the value in a language, p@. that in any.
- The rest: @filter(eq(p, "x") and not has(q)), and beside the root function: orderasc: p, first: 10, offset: 10.`

type queryInput struct {
	Query     string            `json:"query" jsonschema:"the DQL text"`
	Variables map[string]string `json:"variables,omitempty" jsonschema:"values of the variables of query q($x: string) { ... }, by $name"`
}

func (t *tools) query(ctx context.Context, in queryInput) ([]string, error) {
	return t.run(ctx, in.Query, in.Variables)
}

// run executes a query and cuts its result.
func (t *tools) run(ctx context.Context, text string, vars map[string]string) ([]string, error) {
	r, err := t.db.Query(ctx, text, vars)
	if err != nil {
		return nil, withHint(err, text)
	}
	out, notes, err := cut(r.JSON, t.limits)
	if err != nil {
		return nil, err
	}
	// The search tool adds dgraph.type to its queries. If the user may not read this predicate, it is reported as unknown. This does not
	// concern the model, which has not asked for it.
	unknown := slices.DeleteFunc(r.UnknownPredicates, func(name string) bool { return strings.HasPrefix(name, reserved) })
	if len(unknown) > 0 {
		note, err := t.explainUnknown(ctx, unknown)
		if err != nil {
			return nil, err
		}
		notes = append(notes, note)
	}
	if len(notes) == 0 {
		return []string{out}, nil
	}
	return []string{out, strings.Join(notes, "\n")}, nil
}

// withHint adds the next step to the error of a query.
func withHint(err error, text string) error {
	switch fault.ClassOf(err) {
	case fault.Exhausted, fault.Unknown:
		return fmt.Errorf("%w\nhint: read less, with a more selective root function, a filter, or first: 10", err)
	case fault.Invalid:
		if _, ok := dql.FindPosition(err.Error(), text); ok {
			return fmt.Errorf("%w\nhint: a query has the form { name(func: eq(p, \"value\"), first: 10) @filter(has(q)) { uid p q { uid } } }", err)
		}
		return fmt.Errorf("%w\nhint: the schema tool shows the types and indexes of the predicates", err)
	}
	return err
}

// Limits of explainUnknown, which compares each name with the whole schema.
const (
	maxExplained = 10
	maxNameBytes = 200
)

// explainUnknown returns a note about predicates that do not exist, with the most similar names.
func (t *tools) explainUnknown(ctx context.Context, names []string) (string, error) {
	all, err := t.readSchema(ctx)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	b.WriteString("note: these predicates do not exist, or you may not read them: ")
	for i, name := range names {
		if i > 0 {
			b.WriteString(", ")
		}
		if i == maxExplained || len(name) > maxNameBytes {
			fmt.Fprintf(&b, "and %d more", len(names)-i)
			break
		}
		b.WriteString(name)
		if s := similarName(name, all.Predicates); s != "" {
			fmt.Fprintf(&b, " (did you mean %s?)", s)
		}
	}
	return b.String(), nil
}

// similarName returns the predicate whose name is the most similar, or "" if all differ in more than a third of their letters.
func similarName(name string, predicates []schema.JSONPredicate) string {
	if len(predicates) == 0 {
		return ""
	}
	distance := func(p schema.JSONPredicate) int {
		d := levenshtein.ComputeDistance(strings.ToLower(name), strings.ToLower(p.Name))
		if _, last, ok := strings.Cut(p.Name, "."); ok { // Film.title for title
			d = min(d, 1+levenshtein.ComputeDistance(strings.ToLower(name), strings.ToLower(last)))
		}
		return d
	}
	best := slices.MinFunc(predicates, func(a, b schema.JSONPredicate) int { return cmp.Compare(distance(a), distance(b)) })
	if distance(best) > max(1, len(name)/3) {
		return ""
	}
	return best.Name
}
