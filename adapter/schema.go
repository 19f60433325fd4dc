package adapter

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"
)

// graphSchema is the part of the graph's schema that the mapping needs.
type graphSchema struct {
	Schema []struct {
		Predicate, Type                    string
		List, Reverse, Unique, Owns, Count bool
		Tokenizer                          []string
	}
	Types []struct {
		Name   string
		Fields []struct{ Name string }
		Unique [][]string
	}
}

// alter defines the mapped predicates and types. It does not replace sufficient definitions, because users may have added indexes and
// fields.
func (sd *sides) alter(ctx context.Context) error {
	present, err := readSchema(ctx, sd.cfg.Client)
	if err != nil {
		return err
	}
	if text := sd.mapping.schemaText(present); text != "" {
		return sd.cfg.Client.Alter(ctx, &api.Operation{Schema: text})
	}
	return nil
}

func readSchema(ctx context.Context, client Client) (*graphSchema, error) {
	s := &graphSchema{}
	return s, (&reader{client: client}).query(ctx, "schema {}", s)
}

// has reports whether a predicate has a type and some directives.
func (s *graphSchema) has(predicate, typ, directives string) bool {
	for _, p := range s.Schema {
		if p.Predicate != predicate {
			continue
		}
		if p.List {
			p.Type = "[" + p.Type + "]"
		}
		for word := range strings.FieldsSeq(directives) {
			tokenizer := strings.TrimSuffix(strings.TrimPrefix(word, "@index("), ")")
			if word == "@reverse" && !p.Reverse || word == "@unique" && !p.Unique || tokenizer != word && !slices.Contains(p.Tokenizer, tokenizer) {
				return false
			}
		}
		return p.Type == typ
	}
	return false
}

// edgeDirectives returns the directives that users have added to a predicate of edges, and that its new definition must keep.
func (s *graphSchema) edgeDirectives(predicate, typ string) (text string) {
	for _, p := range s.Schema {
		if p.Predicate != predicate || strings.Trim(typ, "[]") != "uid" {
			continue
		}
		if p.Count && typ == "[uid]" {
			text += " @count"
		}
		if p.Owns {
			text += " @owns"
		}
	}
	return text
}

// uniqueDirectives returns the directives that keep the @unique of a predicate in a definition with another type. If that type cannot be
// unique, the graph refuses the definition, and the user must decide.
func (s *graphSchema) uniqueDirectives(predicate, typ string) string {
	for _, p := range s.Schema {
		if p.Predicate != predicate || !p.Unique {
			continue
		}
		if typ = strings.Trim(typ, "[]"); typ == keyType(typ) {
			return keyDirectives(typ)
		}
		return "@unique"
	}
	return ""
}

// schemaText returns the definitions that the present schema lacks.
func (m *Mapping) schemaText(present *graphSchema) string {
	var b strings.Builder
	var fields []string
	predicate := func(name, typ, directives string) {
		fields = append(fields, name)
		if !present.has(name, typ, directives) {
			directives = cmp.Or(directives, present.uniqueDirectives(name, typ))
			fmt.Fprintf(&b, "<%s>: %s %s%s .\n", name, typ, directives, present.edgeDirectives(name, typ))
		}
	}
	predicate(namePredicate, "string", "@index(exact) @unique")
	predicate(positionPredicate, "string", "")
	predicate(timePredicate, "datetime", "")
	predicate(writtenPredicate, "datetime", "")
	predicate(stoppedPredicate, "datetime", "")
	predicate(ownPredicate, "bool", "")
	predicate(refusalOfPredicate, "string", "@index(exact)")
	predicate(requestOfPredicate, "string", "@index(exact)")
	for _, name := range []string{
		errorPredicate, echoedPredicate, partialPredicate, toComparePredicate, tablesPredicate,
		refusalPredicate, requestPredicate, responsePredicate,
	} {
		predicate(name, "string", "")
	}
	for _, name := range m.names() {
		t := m.Tables[name]
		if t.Edge != "" {
			predicate(t.Edge, "[uid]", "@reverse")
			continue
		}
		fields = nil
		for _, c := range t.table.Columns {
			p := t.Columns[c.Name]
			switch {
			case p == "":
			case p == t.Key:
				predicate(p, keyType(c.Type), keyDirectives(c.Type))
			case c.List:
				predicate(p, "["+c.Type+"]", "")
			default:
				predicate(p, c.Type, "")
			}
		}
		if t.hasCombinedKey() {
			predicate(t.Key, "string", keyDirectives("string"))
		}
		for _, e := range t.Edges {
			predicate(e.Predicate, "uid", "@reverse")
		}
		b.WriteString(present.typeText(t.Type, fields))
	}
	return b.String()
}

// typeText returns the definition of a type with its present fields and the given ones, or "" if it already has all of them.
func (s *graphSchema) typeText(name string, fields []string) string {
	var all []string
	var directives strings.Builder
	for _, t := range s.Types {
		if t.Name != name {
			continue
		}
		for _, f := range t.Fields {
			all = append(all, f.Name)
		}
		for _, unique := range t.Unique {
			fmt.Fprintf(&directives, "@unique(<%s>) ", strings.Join(unique, ">, <"))
		}
	}
	n := len(all)
	for _, f := range fields {
		if !slices.Contains(all, f) {
			all = append(all, f)
		}
	}
	if len(all) == n {
		return ""
	}
	return fmt.Sprintf("type <%s> %s{\n\t<%s>\n}\n", name, &directives, strings.Join(all, ">\n\t<"))
}

// keyType returns the type of the predicate for a key column of the given type.
func keyType(column string) string {
	if column == "int" {
		return column
	}
	return "string"
}

func keyDirectives(column string) string {
	if column == "int" {
		return "@index(int) @unique"
	}
	return "@index(exact) @unique"
}
