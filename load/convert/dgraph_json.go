package convert

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/graph/types"
	"dragg/schema"
)

// mutationObject converts the response for a graph node to an object that a JSON mutation reads as the same values. fields are the fields
// of object.
func mutationObject(p schema.JSONPredicate, typ types.ID, object json.RawMessage, fields map[string]json.RawMessage) ([]byte, error) {
	if strings.Contains(p.Name, "|") {
		return nil, fmt.Errorf("JSON cannot contain the name %s, because | marks a facet there: use the format rdf", p.Name)
	}
	if typ != types.BigFloat && typ != types.Vector {
		return object, nil
	}
	// As text, because mutations read numbers as floats, and arrays as lists.
	values := []json.RawMessage{fields[p.Name]}
	if p.List {
		values = nil // otherwise, Unmarshal would write the first element into fields
		if err := json.Unmarshal(fields[p.Name], &values); err != nil {
			return nil, err
		}
	}
	var texts []string
	for _, v := range values {
		if v[0] == '"' {
			texts = append(texts, string(v))
		} else {
			texts = append(texts, strconv.Quote(string(v)))
		}
	}
	text := strings.Join(texts, ",")
	if p.List {
		text = "[" + text + "]"
	}
	fields[p.Name] = json.RawMessage(text)
	return json.Marshal(fields)
}

// withoutBuiltInTypes removes the types of users and other built-in graph nodes from the response for dgraph.type. The other predicates of
// these graph nodes are not converted either.
func withoutBuiltInTypes(object json.RawMessage, fields map[string]json.RawMessage) (json.RawMessage, error) {
	var names []string
	if json.Unmarshal(fields[schema.TypePredicate], &names) != nil || !slices.ContainsFunc(names, schema.IsOfSystem) {
		return object, nil //nolint:nilerr // the caller reports a value that is no list of texts
	}
	for key := range fields {
		if key != "uid" { // the types and their facets
			delete(fields, key)
		}
	}
	if names = slices.DeleteFunc(names, schema.IsOfSystem); len(names) > 0 {
		var err error
		if fields[schema.TypePredicate], err = json.Marshal(names); err != nil {
			return nil, err
		}
	}
	return json.Marshal(fields)
}
