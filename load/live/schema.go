package live

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/graph"
	"dragg/graphql/model"
	"dragg/internal/fault"
	"dragg/load/internal/datafile"
	"dragg/load/internal/record"
	"dragg/schema"
)

// schemaChange is the part of the schema files that a load applies.
type schemaChange struct {
	files []string
	text  string
	// mayReplace is set if the user has asked for these definitions, so that they may replace others.
	mayReplace bool
}

// section contains the definitions of one namespace in a schema file.
type section struct {
	file      *datafile.File
	namespace *graph.Namespace
	text      string // of the file, if it has no other section; otherwise ""
	schema.Update
}

// namespaceLabel matches the beginning of a definition in an export of Dgraph.
var namespaceLabel = regexp.MustCompile(`^\s*\[(0x[0-9a-fA-F]+)\]`)

// schemaSections parses the schema files. It omits the built-in definitions of an export.
func (l *loader) schemaSections() (out []section, err error) {
	for _, f := range l.files.Schemas {
		text, err := f.Text()
		if err != nil {
			return nil, err
		}
		all, err := schema.Parse(text)
		labels, texts := []string{""}, map[string]*strings.Builder{"": {}}
		label := ""
		for line := range strings.Lines(text) {
			if m := namespaceLabel.FindStringSubmatch(line); m != nil {
				if label, line = m[1], line[len(m[0]):]; texts[label] == nil {
					labels, texts[label] = append(labels, label), &strings.Builder{}
				}
			}
			texts[label].WriteString(line)
		}
		for _, label := range labels {
			s := section{file: f, namespace: f.Namespace, text: text, Update: all}
			if len(labels) > 1 {
				s.text = ""
				s.Update, err = schema.Parse(texts[label].String())
				s.Predicates = slices.DeleteFunc(s.Predicates, func(p *schema.Predicate) bool { return schema.IsReserved(p.Name.Name) })
				s.Types = slices.DeleteFunc(s.Types, func(t *schema.Type) bool { return schema.IsReserved(t.Name) })
			}
			if err != nil {
				return nil, fault.New(fault.Invalid, "cannot apply the schema in %s: %w", strings.TrimSpace(f.Path+" "+label), err)
			}
			if n, err := strconv.ParseUint(label, 0, 64); err == nil {
				s.namespace = new(graph.Namespace(n))
			}
			if len(s.Predicates)+len(s.Types) > 0 {
				out = append(out, s)
			}
		}
	}
	return out, nil
}

// planSchema sets the definitions that a part has before its data: those of the database, and those of the schema files.
func (l *loader) planSchema(ctx context.Context, p *part) error {
	sections, err := l.schemaSections()
	if err != nil {
		return err
	}
	if p.known.Predicates, p.known.Types, err = l.fetchSchema(ctx); err != nil {
		return err
	}
	sections = slices.DeleteFunc(sections, func(s section) bool { return !p.has(s.namespace) })
	var text []byte
	var kept []string
	added := map[string]bool{}
	for _, s := range sections {
		if err := p.checkNamespace(s.namespace, &l.files.Notes); err != nil {
			return fmt.Errorf("%s: %w", s.file.Path, err)
		}
		mayReplace := s.file.Path == l.cfg.Schema && !l.cfg.KeepDefinitions
		p.schema.files, p.schema.mayReplace = append(p.schema.files, s.file.Path), p.schema.mayReplace || mayReplace
		for _, def := range s.Predicates {
			switch name, old := def.Name.Name, p.known.Predicates[def.Name.Name]; {
			case added[name]:
			case old == nil || mayReplace:
				text, p.known.Predicates[name], added[name] = append(def.AppendText(text), '\n'), def, true
			case !old.SameDefinition(def):
				kept = append(kept, name)
			}
		}
		for _, def := range s.Types {
			switch name, old := "type "+def.Name, p.known.Types[def.Name]; {
			case added[name]:
			case old == nil || mayReplace:
				text, p.known.Types[def.Name], added[name] = append(def.AppendText(text), '\n'), def, true
			case !old.Equal(def):
				kept = append(kept, name)
			}
		}
	}
	if p.schema.text = string(text); len(sections) == 1 && p.schema.mayReplace {
		p.schema.text = cmp.Or(sections[0].text, p.schema.text) // errors have its lines
	}
	if len(kept) > 0 {
		l.files.Notes.Add("these definitions exist and stay as they are, although the source has others: %s", record.Names(kept))
	}
	return l.planGraphQL(ctx, p, len(kept) > 0)
}

// query runs a query, and decodes its response.
func (l *loader) query(ctx context.Context, text string, result any) error {
	var resp *api.Response
	err := l.retryAtStart(ctx, "query", func(ctx context.Context) (err error) {
		resp, err = l.client.Query(ctx, &api.Request{Query: text, ReadOnly: true})
		return err
	})
	if err != nil {
		return err
	}
	return json.Unmarshal(resp.Json, result)
}

// fetchSchema returns the definitions of the database.
func (l *loader) fetchSchema(ctx context.Context) (map[string]*schema.Predicate, map[string]*schema.Type, error) {
	var all schema.JSON
	if err := l.query(ctx, "schema {}", &all); err != nil {
		return nil, nil, fmt.Errorf("cannot read the schema: %w", err)
	}
	parsed, err := schema.ParseStored(all.Text())
	if err != nil {
		return nil, nil, fmt.Errorf("cannot read the schema: %w", err)
	}
	predicates, types := map[string]*schema.Predicate{}, map[string]*schema.Type{}
	for _, p := range parsed.Predicates {
		predicates[p.Name.Name] = p
	}
	for _, t := range parsed.Types {
		types[t.Name] = t
	}
	return predicates, types, nil
}

// planGraphQL sets the GraphQL schema that the load uploads. It uploads none if that could change a definition of the database.
func (l *loader) planGraphQL(ctx context.Context, p *part, hasOtherDefinitions bool) error {
	for _, f := range l.files.GraphQL {
		text, err := graphQLOf(f, p)
		if err != nil {
			return err
		}
		if text == "" || p.graphQL != "" {
			continue
		}
		text, leftOut := withoutUnenforcedUnique(text, p.schema.text)
		var stored struct{ Q []struct{ Text string } }
		if err := l.query(ctx, "{ q(func: has(dgraph.graphql.schema)) { text: dgraph.graphql.schema } }", &stored); err != nil {
			return fmt.Errorf("cannot read the GraphQL schema: %w", err)
		}
		_, canUpload := l.client.(GraphQLUploader)
		switch hasOwn := len(stored.Q) > 0 && stored.Q[0].Text != ""; {
		case hasOwn && stored.Q[0].Text == text:
		case hasOwn || hasOtherDefinitions || !canUpload:
			l.files.Notes.Add("the GraphQL schema in %s is not uploaded, because it could change definitions; post it to /admin/schema", f.Path)
		default:
			p.graphQL = text
			l.files.Notes.Add("the load uploads the GraphQL schema in %s", f.Path)
			for _, name := range leftOut {
				l.files.Notes.Add("the GraphQL schema is uploaded without %s, which the DQL schema lacks; correct the data, and add it again", name)
			}
		}
	}
	return nil
}

// withoutUnenforcedUnique removes the directives @unique from a GraphQL schema that the types in schemaText lack, and returns their names.
// These types replace those of the GraphQL schema, and an export leaves out a violated directive only there.
func withoutUnenforcedUnique(graphQL, schemaText string) (text string, names []string) {
	m, errs := model.ParseStored(graphQL)
	defined, err := schema.ParseStored(schemaText)
	if len(errs) > 0 || err != nil { // the server reports the error
		return graphQL, nil
	}
	return m.WithoutUnenforcedUnique(schema.Snapshot{}.With(defined))
}

// graphQLOf returns the GraphQL schema of a part in a file, or "". Dgraph writes a list with the schemas of all namespaces.
func graphQLOf(f *datafile.File, p *part) (string, error) {
	text, err := f.Text()
	if err != nil || strings.TrimSpace(text) == "" || !p.has(f.Namespace) && f.Namespace != nil {
		return "", err
	}
	var all []struct {
		Namespace graph.Namespace
		Schema    string
	}
	if json.Unmarshal([]byte(text), &all) != nil {
		if !p.has(f.Namespace) {
			text = ""
		}
		return text, nil //nolint:nilerr // the file is the schema itself
	}
	for _, one := range all {
		if own := cmp.Or(p.from, p.found); own == nil && len(all) == 1 || own != nil && *own == one.Namespace {
			return one.Schema, nil
		}
	}
	return "", nil
}

// applySchema uploads the GraphQL schema, and then applies the schema files, which may have further indexes.
func (l *loader) applySchema(ctx context.Context, p *part) error {
	if c, ok := l.client.(GraphQLUploader); ok && p.graphQL != "" {
		err := l.retry(ctx, "upload GraphQL schema", func() error { return c.UploadGraphQL(ctx, p.graphQL) })
		if class := fault.ClassOf(err); class == fault.Invalid || class == fault.Denied {
			l.note("the GraphQL schema is refused, and the load continues without it: %v", err)
		} else if err != nil {
			return fmt.Errorf("cannot upload the GraphQL schema: %w", err)
		}
	}
	if p.schema.text != "" {
		if err := l.alter(ctx, p.schema.text, p.schema.mayReplace || p.graphQL != ""); err != nil {
			return fmt.Errorf("cannot apply the schema in %s: %w", strings.Join(p.schema.files, ", "), err)
		}
	}
	return l.reserveUIDs(ctx, p.used)
}

func (l *loader) alter(ctx context.Context, text string, mayReplace bool) error {
	return l.retry(ctx, "apply schema", func() error {
		if c, ok := l.client.(Definer); ok && !mayReplace {
			return c.Define(ctx, text)
		}
		return l.client.Alter(ctx, &api.Operation{Schema: text})
	})
}

// checkDefinitions returns an error if define would fail for an invalid definition, so that a dry run reports it too.
func (l *loader) checkDefinitions(p *part) error {
	for _, def := range p.result.New.Predicates {
		if _, err := schema.Parse(string(def.AppendText(nil))); err == nil {
			continue
		} else if !l.cfg.SkipErrors || len(p.result.New.Types) > 0 {
			return fault.New(fault.Invalid, "cannot create predicate %.60s: %w; define it with --schema", def.Name.Name, err)
		}
		l.files.Notes.Lost("the predicate %s cannot be created, so its records are skipped; define it with --schema", def.Name.Name)
	}
	for _, def := range p.result.New.Types {
		if _, err := schema.Parse(string(def.AppendText(nil))); err != nil {
			return fault.New(fault.Invalid, "cannot create type %.60s: %w; rename it in the files", def.Name, err)
		}
	}
	return nil
}

// define creates the predicates and types that the survey has chosen. If the server refuses a predicate, its records cannot be loaded.
func (l *loader) define(ctx context.Context, p *part) error {
	var text []byte
	for _, def := range p.result.New.Predicates {
		text = append(def.AppendText(text), '\n')
	}
	for _, def := range p.result.New.Types {
		text = append(def.AppendText(text), '\n')
	}
	if len(text) == 0 {
		return nil
	}
	err := l.alter(ctx, string(text), false)
	if _, mayOmit := l.client.(Definer); err == nil && mayOmit {
		return l.checkDefined(ctx, p)
	}
	if fault.ClassOf(err) != fault.Invalid || !l.cfg.SkipErrors || len(p.result.New.Types) > 0 {
		return wrap("cannot create the new predicates", err)
	}
	for _, def := range p.result.New.Predicates {
		err := wrap("cannot create predicate "+def.Name.Name, l.alter(ctx, string(def.AppendText(nil)), false))
		if fault.ClassOf(err) == fault.Invalid {
			p.survey.Refuse(def.Name.Name, err)
		} else if err != nil {
			return err
		}
	}
	return nil
}

// checkDefined reports the definitions that the server has not made as they were chosen.
func (l *loader) checkDefined(ctx context.Context, p *part) error {
	predicates, types, err := l.fetchSchema(ctx)
	var other []string
	for _, def := range p.result.New.Predicates {
		if got := predicates[def.Name.Name]; got == nil || !got.SameDefinition(def) {
			other = append(other, def.Name.Name)
		}
	}
	for _, def := range p.result.New.Types {
		if types[def.Name] == nil {
			other = append(other, "type "+def.Name)
		}
	}
	if err == nil && len(other) > 0 {
		l.note("you may not change or read the schema of %s, so their indexes and fields may differ from the plan", record.Names(other))
	}
	return err
}

func wrap(text string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", text, err)
}
