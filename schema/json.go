package schema

import (
	"encoding/json"
	"fmt"
	"strings"
)

// JSON is the result of a schema query.
type JSON struct {
	Predicates []JSONPredicate `json:"schema"`
	Types      []JSONType      `json:"types"`
}

// JSONPredicate is a predicate in the result of a schema query.
type JSONPredicate struct {
	Name       string   `json:"predicate"`
	Type       string   `json:"type"`
	Tokenizer  []string `json:"tokenizer"`
	List       bool     `json:"list"`
	Reverse    bool     `json:"reverse"`
	Count      bool     `json:"count"`
	Upsert     bool     `json:"upsert"`
	Unique     bool     `json:"unique"`
	Lang       bool     `json:"lang"`
	NoConflict bool     `json:"no_conflict"`
	CRDT       string   `json:"crdt"`
	Owns       bool     `json:"owns,omitempty"`
}

// JSONType is a type in the result of a schema query.
type JSONType struct {
	Name   string      `json:"name"`
	Fields []JSONField `json:"fields"`
	// Unique contains the fields of each directive @unique.
	Unique [][]string `json:"unique,omitempty"`
	Named  []Named    `json:"named,omitempty"`
}

// JSONField is a predicate of a type in the result of a schema query.
type JSONField struct {
	Name string `json:"name"`
}

// ParseJSON parses the result of a schema query.
func ParseJSON(raw []byte) (s JSON, err error) {
	if err := json.Unmarshal(raw, &s); err != nil {
		return s, fmt.Errorf("cannot parse the schema: %w", err)
	}
	return s, nil
}

// Text returns the schema as text, in the language that Alter accepts.
func (s JSON) Text() string {
	var b strings.Builder
	for _, p := range s.Predicates {
		typ := p.Type
		if p.List {
			typ = "[" + typ + "]"
		}
		fmt.Fprintf(&b, "%s: %s", appendName(nil, p.Name), typ)
		if len(p.Tokenizer) > 0 {
			fmt.Fprintf(&b, " @index(%s)", strings.Join(p.Tokenizer, ", "))
		}
		for _, d := range []struct {
			on   bool
			name string
		}{
			{p.Reverse, "reverse"},
			{p.Count, "count"},
			{p.Lang, "lang"},
			{p.Upsert, "upsert"},
			{p.Unique, "unique"},
			{p.NoConflict, "noconflict"},
			{p.Owns, "owns"},
		} {
			if d.on {
				b.WriteString(" @" + d.name)
			}
		}
		if p.CRDT != "" {
			fmt.Fprintf(&b, " @crdt(%s)", p.CRDT)
		}
		b.WriteString(" .\n")
	}
	for _, t := range s.Types {
		fmt.Fprintf(&b, "type %s", appendName(nil, t.Name))
		for _, fields := range t.Unique {
			fmt.Fprintf(&b, " %s", appendUnique(nil, fields))
		}
		b.Write((&Type{Unique: t.Unique, Named: t.Named}).appendNamedText(nil))
		b.WriteString(" {\n")
		for _, f := range t.Fields {
			fmt.Fprintf(&b, "  %s\n", appendName(nil, f.Name))
		}
		b.WriteString("}\n")
	}
	return b.String()
}
