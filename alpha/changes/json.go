package changes

import (
	"encoding/json"
	"slices"

	"dragg/graph"
	"dragg/protos/pb"
)

// jsonTransaction is the JSON form of a pb.Transaction.
type jsonTransaction struct {
	CommitTs  uint64       `json:"commit_ts"`
	Time      string       `json:"time"`
	Changes   []jsonChange `json:"changes,omitempty"`
	Schema    []jsonSchema `json:"schema,omitempty"`
	Continued bool         `json:"continued,omitempty"`
}

type jsonChange struct {
	UID       string      `json:"uid"`
	Predicate string      `json:"predicate"`
	Lang      string      `json:"lang,omitempty"`
	Before    *jsonObject `json:"before,omitempty"`
	After     *jsonObject `json:"after,omitempty"`
}

type jsonObject struct {
	Type   string                     `json:"type"`
	Value  json.RawMessage            `json:"value"`
	Facets map[string]json.RawMessage `json:"facets,omitempty"`
	// FacetTypes has the types of the facets whose JSON does not show them: all but strings, ints and bools.
	FacetTypes map[string]string `json:"facet_types,omitempty"`
}

type jsonSchema struct {
	Predicate  string `json:"predicate,omitempty"`
	Type       string `json:"type,omitempty"`
	Definition string `json:"definition,omitempty"`
	Dropped    bool   `json:"dropped,omitempty"`
}

// JSON returns a transaction as a line of JSON without a line feed.
func JSON(t *pb.Transaction) ([]byte, error) {
	out := jsonTransaction{CommitTs: t.CommitTs, Time: graph.Timestamp(t.CommitTs).Time().Format("2006-01-02T15:04:05.000000Z")}
	out.Continued = t.Continued
	for _, c := range t.Changes {
		out.Changes = append(out.Changes, jsonChange{
			UID: graph.UID(c.Uid).String(), Predicate: c.Predicate, Lang: c.Lang, Before: objectJSON(c.Before), After: objectJSON(c.After),
		})
	}
	for _, s := range t.Schema {
		out.Schema = append(out.Schema, jsonSchema{
			Predicate: s.Predicate, Type: s.Type, Definition: s.Definition, Dropped: s.Definition == "",
		})
	}
	return json.Marshal(out)
}

func objectJSON(o *pb.Object) *jsonObject {
	if o == nil {
		return nil
	}
	out := &jsonObject{Type: o.Type, Value: ValueJSON(o)}
	for _, f := range o.Facets {
		if out.Facets == nil {
			out.Facets = map[string]json.RawMessage{}
		}
		out.Facets[f.Key] = textJSON(f.Type, f.Text)
		if slices.Contains([]string{"string", "default", "int", "bool"}, f.Type) {
			continue
		}
		if out.FacetTypes == nil {
			out.FacetTypes = map[string]string{}
		}
		out.FacetTypes[f.Key] = f.Type
	}
	return out
}

// ValueJSON returns a value as JSON, without its facets.
func ValueJSON(o *pb.Object) json.RawMessage { return textJSON(o.Type, o.Text) }

// textJSON returns numbers and booleans as JSON numbers and booleans, and everything else as a string.
func textJSON(typ, text string) json.RawMessage {
	if (typ == "int" || typ == "float" || typ == "bool") && json.Valid([]byte(text)) {
		return json.RawMessage(text)
	}
	b, err := json.Marshal(text)
	if err != nil { // a string always has a JSON form
		panic(err)
	}
	return b
}
