package propose

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"dragg/schema"
)

// Query executes a DQL query, and returns its result as JSON. It implements Samples.
type Query func(text string) ([]byte, error)

// ForDatabase is like Schema, but reads the schema and the samples with queries.
func ForDatabase(query Query) (string, error) {
	raw, err := query("schema {}")
	if err != nil {
		return "", err
	}
	definitions, err := schema.ParseJSON(raw)
	if err != nil {
		return "", err
	}
	return Schema(definitions, query)
}

// maxSamples is the maximum number of graph nodes in a sample.
const maxSamples = 200

// Targets implements Samples.
func (query Query) Targets(typeName, predicate string) ([]string, error) {
	name := "<" + predicate + ">"
	if predicate[0] == '~' {
		name = "~<" + predicate[1:] + ">"
	}
	raw, err := query(fmt.Sprintf(
		"{ q(func: type(<%s>), first: %d) @filter(has(%s)) { edges: %[3]s (first: 5) { types: dgraph.type } } }", typeName, maxSamples, name))
	if err != nil {
		return nil, err
	}
	type node struct{ Types []string }
	var found struct {
		Q []struct{ Edges json.RawMessage }
	}
	if err := json.Unmarshal(raw, &found); err != nil {
		return nil, err
	}
	var types []string
	for _, q := range found.Q {
		var list []node
		if json.Unmarshal(q.Edges, &list) != nil { // a single edge is no list
			list = make([]node, 1)
			if err := json.Unmarshal(q.Edges, &list[0]); err != nil {
				return nil, err
			}
		}
		for _, n := range list {
			for _, t := range n.Types {
				if !slices.Contains(types, t) {
					types = append(types, t)
				}
			}
		}
	}
	return types, nil
}

// maxLanguages is the maximum number of fields for the languages of a predicate.
const maxLanguages = 3

// Languages implements Samples.
func (query Query) Languages(predicate string) ([]string, error) {
	raw, err := query(fmt.Sprintf("{ q(func: has(<%s>@.), first: %d) { <%[1]s>@* } }", predicate, maxSamples))
	if err != nil {
		return nil, err
	}
	var found struct{ Q []map[string]any }
	if err := json.Unmarshal(raw, &found); err != nil {
		return nil, err
	}
	counts := map[string]int{}
	for _, node := range found.Q {
		for key := range node {
			_, lang, _ := strings.Cut(strings.TrimPrefix(key, predicate), "@")
			counts[lang]++
		}
	}
	if len(counts) == 0 {
		return []string{""}, nil
	}
	languages := slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(counts[b]-counts[a], strings.Compare(a, b))
	})
	return languages[:min(maxLanguages, len(languages))], nil
}

// Shape implements Samples.
func (query Query) Shape(predicate string) (string, error) {
	raw, err := query(fmt.Sprintf("{ q(func: has(<%s>), first: 1) { shape: <%[1]s> } }", predicate))
	if err != nil {
		return "", err
	}
	var found struct {
		Q []struct{ Shape struct{ Type string } }
	}
	if err := json.Unmarshal(raw, &found); err != nil || len(found.Q) == 0 {
		return "", nil //nolint:nilerr // without a shape, the proposal contains the default type
	}
	return found.Q[0].Shape.Type, nil
}
