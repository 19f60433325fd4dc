package mcp

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"dragg/cmd/internal/cyphertext"
	"dragg/schema"
)

// usage describes how a sample of the nodes uses a predicate.
type usage struct {
	from, to map[string]bool // labels of the nodes that have it, and at the end of its edges
	keys     map[string]bool // names with a language, or the properties of relationships
}

// Limits of the samples of cypherSchema.
const (
	maxSampledPredicates = 200
	sampledNodes         = 20
	maxShownNames        = 8 // labels at the end of a relationship, and languages of a property
)

// cypherSchema describes a schema with the patterns of Cypher.
func (t *tools) cypherSchema(ctx context.Context, s schema.JSON) ([]string, error) {
	s.Predicates = slices.DeleteFunc(s.Predicates, func(p schema.JSONPredicate) bool { return p.Type == "password" })
	uses, err := t.sampleUsage(ctx, s)
	if err != nil {
		return nil, err
	}
	properties := map[string][]string{} // by label; "" for the properties of no known label
	for _, typ := range s.Types {
		properties[typ.Name] = nil
	}
	var relationships, indexed []string
	for _, p := range s.Predicates {
		u := uses[p.Name]
		if p.Type == "uid" {
			relationships = append(relationships, relationshipLine(p, u))
			continue
		}
		labels := slices.Collect(maps.Keys(u.from))
		if len(labels) == 0 {
			labels = []string{""}
		}
		for _, label := range labels {
			properties[label] = append(properties[label], propertyEntries(p, u)...)
		}
		if len(p.Tokenizer) > 0 {
			indexed = append(indexed, cyphertext.QuoteName(p.Name))
		}
	}
	lines, example := []string{"// Nodes. Labels and languages come partly from a sample, so there may be more.\n"}, ""
	for _, label := range slices.Sorted(maps.Keys(properties)) {
		pattern := ""
		if label != "" {
			pattern = ":" + cyphertext.QuoteName(label)
			example = cmp.Or(example, "MATCH (n"+pattern+") RETURN n LIMIT 3")
		}
		lines = append(lines, "("+strings.TrimSpace(pattern+braces(properties[label]))+")\n")
	}
	lines = append(append(lines, "// Relationships\n"), relationships...)
	if len(indexed) > 0 {
		lines = append(lines, "// Properties with an index: "+strings.Join(indexed, ", ")+"\n")
	}
	return t.fitLines(lines, example), nil
}

func braces(entries []string) string {
	if len(entries) == 0 {
		return ""
	}
	return " {" + strings.Join(entries, ", ") + "}"
}

// shownNames returns the first names of a set, as they are written in a statement.
func shownNames(set map[string]bool, most int) []string {
	names := slices.Sorted(maps.Keys(set))
	names = names[:min(len(names), most)]
	for i, name := range names {
		names[i] = cyphertext.QuoteName(name)
	}
	return names
}

func relationshipLine(p schema.JSONPredicate, u *usage) string {
	node := func(labels map[string]bool) string {
		if len(labels) == 0 {
			return "()"
		}
		return "(:" + strings.Join(shownNames(labels, maxShownNames), "|") + ")"
	}
	line := node(u.from) + "-[:" + cyphertext.QuoteName(p.Name) + braces(shownNames(u.keys, len(u.keys))) + "]->" + node(u.to)
	if !p.Reverse {
		line += " // slow to follow backwards"
	}
	return line + "\n"
}

// propertyEntries returns the name and the type of a property, once for each of its languages.
func propertyEntries(p schema.JSONPredicate, u *usage) []string {
	typ := cmp.Or(map[string]string{
		"int": "INTEGER", "float": "FLOAT", "bool": "BOOLEAN", "datetime": "DATETIME", "geo": "POINT", "float32vector": "LIST<FLOAT>",
	}[p.Type], "STRING")
	if p.List {
		typ = "LIST<" + typ + ">"
	}
	entries := shownNames(u.keys, maxShownNames)
	if english := cyphertext.QuoteName(p.Name + "@en"); u.keys[p.Name+"@en"] && !slices.Contains(entries, english) {
		entries = append(entries, english)
	}
	if len(entries) == 0 {
		entries = []string{cyphertext.QuoteName(p.Name)}
	}
	for i := range entries {
		entries[i] += ": " + typ
	}
	return entries
}

// sampleUsage returns the usage of each predicate, according to the definitions of the types and to some nodes that have it.
func (t *tools) sampleUsage(ctx context.Context, s schema.JSON) (map[string]*usage, error) {
	uses, q := map[string]*usage{}, ""
	for i, p := range s.Predicates {
		uses[p.Name] = &usage{from: map[string]bool{}, to: map[string]bool{}, keys: map[string]bool{}}
		root, field := "<"+p.Name+">", ""
		switch {
		case i >= maxSampledPredicates:
			continue
		case p.Type == "uid":
			field = root + " (first: 1) @facets { uid dgraph.type }"
		case p.Lang:
			root, field = root+"@.", root+"@*"
		}
		q += fmt.Sprintf(" p%d(func: has(%s), first: %d) { dgraph.type %s }", i, root, sampledNodes, field)
	}
	for _, typ := range s.Types {
		for _, f := range typ.Fields {
			if u := uses[f.Name]; u != nil {
				u.from[typ.Name] = true
			}
		}
	}
	if q == "" {
		return uses, nil
	}
	r, err := t.db.Query(ctx, "{"+q+" }", nil)
	if err != nil {
		return nil, err
	}
	var found map[string][]map[string]any
	if err := json.Unmarshal(r.JSON, &found); err != nil {
		return nil, fmt.Errorf("read the sample: %w", err)
	}
	for i, p := range s.Predicates {
		for _, node := range found[fmt.Sprintf("p%d", i)] {
			uses[p.Name].add(p, node)
		}
	}
	return uses, nil
}

// add adds a node of the sample.
func (u *usage) add(p schema.JSONPredicate, node map[string]any) {
	addLabels(u.from, node)
	if p.Lang {
		for key := range node {
			u.keys[key] = true
		}
		delete(u.keys, "dgraph.type")
		return
	}
	end := node[p.Name]
	if list, _ := end.([]any); len(list) > 0 {
		end = list[0]
	}
	object, _ := end.(map[string]any)
	addLabels(u.to, object)
	for key := range object {
		if facet, ok := strings.CutPrefix(key, p.Name+"|"); ok {
			u.keys[facet] = true
		}
	}
}

func addLabels(set map[string]bool, node map[string]any) {
	types, _ := node["dgraph.type"].([]any)
	for _, name := range types {
		if label := fmt.Sprint(name); !strings.HasPrefix(label, reserved) {
			set[label] = true
		}
	}
}
