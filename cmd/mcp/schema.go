package mcp

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"dragg/schema"
)

const schemaDescription = `Shows the predicates (values and edges) and types of the database, and an example query. Call it first.
A comment after [uid] is the type at the end of the edge. Indexes permit functions:
exact and hash: eq; term: anyofterms, allofterms; fulltext: anyoftext, alloftext; search: search, anyoftext, alloftext;
trigram: regexp, match; hnsw: nearest.`

type schemaInput struct {
	Contains string `json:"contains,omitempty" jsonschema:"shows only names with this text, for a large schema"`
	Language string `json:"language,omitempty" jsonschema:"cypher shows labels, relationship types and properties; the default is dql"`
}

// readSchema returns the schema without the predicates and types of the system.
func (t *tools) readSchema(ctx context.Context) (schema.JSON, error) {
	r, err := t.db.Query(ctx, "schema {}", nil)
	if err != nil {
		return schema.JSON{}, err
	}
	s, err := schema.ParseJSON(r.JSON)
	s.Predicates = slices.DeleteFunc(s.Predicates, func(p schema.JSONPredicate) bool { return strings.HasPrefix(p.Name, reserved) })
	s.Types = slices.DeleteFunc(s.Types, func(t schema.JSONType) bool { return strings.HasPrefix(t.Name, reserved) })
	return s, err
}

// reserved is the prefix of the names of system predicates and types.
const reserved = "dgraph."

func (t *tools) schema(ctx context.Context, in schemaInput) ([]string, error) {
	s, err := t.readSchema(ctx)
	if err != nil {
		return nil, err
	}
	if len(s.Predicates) == 0 {
		return nil, errors.New("the database has no data that you can read")
	}
	if in.Contains != "" {
		part := strings.ToLower(in.Contains)
		lacks := func(name string) bool { return !strings.Contains(strings.ToLower(name), part) }
		s.Predicates = slices.DeleteFunc(s.Predicates, func(p schema.JSONPredicate) bool { return lacks(p.Name) })
		s.Types = slices.DeleteFunc(s.Types, func(t schema.JSONType) bool { return lacks(t.Name) })
		if len(s.Predicates)+len(s.Types) == 0 {
			return nil, fmt.Errorf("no name contains %q: call this tool without arguments", in.Contains)
		}
	}
	switch strings.ToLower(in.Language) {
	case "cypher":
		return t.cypherSchema(ctx, s)
	case "", "dql":
		return t.dqlSchema(ctx, s)
	}
	return nil, errors.New("language must be dql or cypher")
}

func (t *tools) dqlSchema(ctx context.Context, s schema.JSON) ([]string, error) {
	targets, err := t.edgeTargets(ctx, s.Predicates)
	if err != nil {
		return nil, err
	}
	lines := strings.SplitAfter(s.Text(), "\n")
	for i, p := range s.Predicates { // the text begins with one line per predicate, in this order
		if types := targets[p.Name]; types != "" {
			lines[i] = strings.TrimSuffix(lines[i], "\n") + " # " + types + "\n"
		}
	}
	return t.fitLines(lines, exampleQuery(s)), nil
}

// fitLines returns the first lines of a schema as one text within the limit, and the notes. example may be "".
func (t *tools) fitLines(lines []string, example string) []string {
	text, shown := "", 0
	for shown < len(lines) && len(text)+len(lines[shown]) <= t.limits.Bytes {
		text += lines[shown]
		shown++
	}
	notes := []string{}
	if shown < len(lines) {
		notes = append(notes, fmt.Sprintf("cut: shows %d of %d lines; use contains to see the others", shown, len(lines)))
	}
	if example != "" {
		notes = append(notes, "example: "+example)
	}
	return append([]string{text}, notes...)
}

// maxSampledEdges is the maximum number of predicates for which edgeTargets reads a sample.
const maxSampledEdges = 100

// edgeTargets returns, for up to maxSampledEdges predicates with edges, the types of one graph node to which such an edge leads.
func (t *tools) edgeTargets(ctx context.Context, predicates []schema.JSONPredicate) (map[string]string, error) {
	var names []string
	var q strings.Builder
	q.WriteString("{")
	for _, p := range predicates {
		if p.Type == "uid" && len(names) < maxSampledEdges {
			fmt.Fprintf(&q, " e%d(func: has(<%s>), first: 1) { to: <%[2]s> (first: 1) { types: dgraph.type } }", len(names), p.Name)
			names = append(names, p.Name)
		}
	}
	if len(names) == 0 {
		return nil, nil
	}
	r, err := t.db.Query(ctx, q.String()+" }", nil)
	if err != nil {
		return nil, err
	}
	type node struct{ Types []string }
	found := map[string][]struct{ To json.RawMessage }{}
	if err := json.Unmarshal(r.JSON, &found); err != nil {
		return nil, fmt.Errorf("read the ends of edges: %w", err)
	}
	targets := map[string]string{}
	for i, name := range names {
		for _, from := range found[fmt.Sprintf("e%d", i)] {
			var many []node
			var one node
			if json.Unmarshal(from.To, &many) != nil && json.Unmarshal(from.To, &one) == nil {
				many = []node{one}
			}
			if len(many) > 0 {
				targets[name] = strings.Join(many[0].Types, ", ")
			}
		}
	}
	return targets, nil
}

// exampleQuery returns a query for the type with the most fields, or "" if there is none.
func exampleQuery(s schema.JSON) string {
	if len(s.Types) == 0 {
		return ""
	}
	t := slices.MaxFunc(s.Types, func(a, b schema.JSONType) int { return len(a.Fields) - len(b.Fields) })
	var values, edges []string
	root := ""
	for _, f := range t.Fields {
		i := slices.IndexFunc(s.Predicates, func(p schema.JSONPredicate) bool { return p.Name == f.Name })
		if root == "" && i >= 0 {
			root = fieldOf(s.Predicates[i])
		}
		switch {
		case i < 0:
		case s.Predicates[i].Type == "uid":
			edges = append(edges, fmt.Sprintf("<%s> (first: 5) { uid dgraph.type }", f.Name))
		case isReadable(s.Predicates[i]):
			values = append(values, fieldOf(s.Predicates[i]))
		}
	}
	if root == "" {
		return ""
	}
	const most = 3
	// The query uses has instead of type, because type would need the permission for dgraph.type.
	return fmt.Sprintf("{ q(func: has(%s), first: 3) { uid %s } }", root,
		strings.Join(append(values[:min(len(values), most)], edges[:min(len(edges), 1)]...), " "))
}

// isReadable reports whether a model can use the values of a predicate.
func isReadable(p schema.JSONPredicate) bool {
	return p.Type != "uid" && p.Type != "password" && p.Type != "float32vector"
}

// fieldOf returns the field of a query for a value, in any language.
func fieldOf(p schema.JSONPredicate) string {
	if p.Lang {
		return "<" + p.Name + ">@."
	}
	return "<" + p.Name + ">"
}
