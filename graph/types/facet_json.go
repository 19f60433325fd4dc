package types

import (
	"bytes"
	"encoding/json"
)

// ParseFacetJSON returns the value of a facet in a JSON response. It has its stored type if the request had the metadata float-facets.
func ParseFacetJSON(raw []byte) (Value, error) {
	switch {
	case len(raw) == 0 || raw[0] == '{':
		return ParseTypedJSON(raw)
	case raw[0] == 't' || raw[0] == 'f':
		return Parse(string(raw), Bool)
	case raw[0] != '"' && bytes.ContainsAny(raw, ".eE"):
		return Parse(string(raw), Float)
	case raw[0] != '"':
		return Parse(string(raw), Int)
	}
	var text string
	if err := json.Unmarshal(raw, &text); err != nil {
		return Value{}, err
	}
	// Responses contain datetimes only in the format of Text. Dragg also escapes the first character of a text that looks like one.
	if v, err := Parse(text, DateTime); err == nil && v.Text() == text && raw[1] != '\\' {
		return v, nil
	}
	return OfString(text), nil
}
