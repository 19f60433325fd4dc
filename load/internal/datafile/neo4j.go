package datafile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/load/internal/cell"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// neo4jElement is a node or relationship of Neo4j in the JSON of apoc.export.json.
type neo4jElement struct {
	Type       string                     `json:"type"`
	ID         json.RawMessage            `json:"id"`
	Labels     []string                   `json:"labels"`
	Label      string                     `json:"label"`
	Properties map[string]json.RawMessage `json:"properties"`
	Start, End *neo4jElement
}

// neo4jRecord converts an element. Labels become types, properties become predicates, and relationships become edges with facets.
func (s source) neo4jRecord(r *record.Record) error {
	if !utf8.ValidString(r.Text) {
		return errors.New("the JSON is not valid UTF-8")
	}
	var e neo4jElement
	if err := json.Unmarshal([]byte(r.Text), &e); err != nil {
		return fmt.Errorf("invalid JSON: %w", err)
	}
	r.IsConverted = true
	switch {
	case e.Type == "node" && e.ID != nil:
		return e.addNode(s, r)
	case e.Type == "relationship" && e.Start != nil && e.End != nil && e.Start.ID != nil && e.End.ID != nil && e.Label != "":
		return e.addRelationship(s, r)
	}
	return errors.New("it is neither a node with an id, nor a relationship with a label, a start and an end: " +
		"export with CALL apoc.export.json.all('export.json')")
}

func (e *neo4jElement) node() nquad.Node {
	return record.Keyed("node", strings.Trim(string(e.ID), `"`))
}

func (e *neo4jElement) types(s source) (names []string) {
	for _, label := range e.Labels {
		names = append(names, s.notes.TypeName(label))
	}
	return names
}

func (e *neo4jElement) addNode(s source, r *record.Record) error {
	subject, of := e.node(), e.types(s)
	r.AddTypes(subject, of)
	for _, key := range slices.Sorted(maps.Keys(e.Properties)) {
		if err := s.addProperty(r, subject, of, record.Predicate(key), e.Properties[key]); err != nil {
			return fmt.Errorf("property %s: %w", key, err)
		}
	}
	return nil
}

// addProperty adds a JSON value. A list of floats becomes a vector, or a text if a vector would round them.
func (s source) addProperty(r *record.Record, subject nquad.Node, of []string, name string, raw json.RawMessage) error {
	all := []json.RawMessage{raw}
	isList := raw[0] == '['
	if isList {
		all = nil // otherwise, Unmarshal would write the first element into raw
		if err := json.Unmarshal(raw, &all); err != nil {
			return err
		}
	}
	from, hasFloats := len(r.Statements), false
	for _, one := range all {
		if v, written := neo4jValue(one); one[0] != 'n' {
			r.AddValue(subject, of, name, v, written)
			hasFloats = hasFloats || v.Type() == types.Float
		}
	}
	switch {
	case isList && hasFloats:
		r.Statements = r.Statements[:from]
		r.AddValue(subject, of, name, vectorOrText(all, compact(raw)), compact(raw))
	case isList:
		if len(r.Statements)-from < len(all) {
			s.notes.About(s.name, name).Lost("%s: null is left out of the list %s, so the later elements move up", s.name, name)
		}
		r.MakeSequence(from)
	}
	return nil
}

// compact returns valid JSON without white space.
func compact(raw json.RawMessage) string {
	var b bytes.Buffer
	if raw[0] != '[' && raw[0] != '{' || json.Compact(&b, raw) != nil {
		return string(raw)
	}
	return b.String()
}

func vectorOrText(numbers []json.RawMessage, text string) types.Value {
	vector, ok := types.ParseVector(text)
	for i := 0; ok && i < len(vector); i++ {
		exact, _ := strconv.ParseFloat(string(numbers[i]), 64)
		short, _ := strconv.ParseFloat(strconv.FormatFloat(float64(vector[i]), 'g', -1, 32), 64)
		ok = exact == short || exact == float64(vector[i])
	}
	if !ok {
		return types.OfString(text)
	}
	return types.OfVector(vector)
}

// neo4jValue returns a number, boolean, string, time or point, with its text. Other values are their JSON.
func neo4jValue(raw json.RawMessage) (v types.Value, written string) {
	written = compact(raw)
	switch raw[0] {
	case 't', 'f':
		return types.OfBool(raw[0] == 't'), written
	case '"':
		_ = json.Unmarshal(raw, &written) // it is valid
		if t, ok := cell.ISOTime(written); ok {
			return t, written
		}
	case '{':
		var p struct{ Latitude, Longitude, Height *float64 }
		if json.Unmarshal(raw, &p) == nil && p.Latitude != nil && p.Longitude != nil && p.Height == nil {
			if point, err := types.Parse(fmt.Sprintf(`{"type":"Point","coordinates":[%v,%v]}`, *p.Longitude, *p.Latitude), types.Geo); err == nil {
				return point, written
			}
		}
	default:
		typ := types.Int
		if bytes.ContainsAny(raw, ".eE") {
			typ = types.Float
		}
		if number, err := types.Parse(written, typ); err == nil {
			return number, written
		}
	}
	return types.OfString(written), written
}

// addRelationship adds an edge. A facet cannot be a list or a point, so these keep their JSON.
func (e *neo4jElement) addRelationship(s source, r *record.Record) error {
	var facets []graph.Facet
	for _, key := range slices.Sorted(maps.Keys(e.Properties)) {
		raw := e.Properties[key]
		if raw[0] != 'n' {
			facets = record.AddFacet(facets, record.Name(key), record.FacetValue(neo4jValue(raw)))
		}
	}
	r.AddEdge(e.Start.node(), e.Start.types(s), record.Predicate(e.Label), e.End.node(), facets)
	return nil
}
