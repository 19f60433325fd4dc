package convert

import (
	"bytes"
	"encoding/json"

	"dragg/graph/types"
)

// isTyped reports whether a value in a response is an object with @type and @value; see types.AppendTypedJSON.
func isTyped(raw json.RawMessage) bool { return bytes.HasPrefix(raw, []byte(`{"@type":`)) }

// responseValue returns the value of a predicate with the type typ. Unless the response shows its type, it is a text.
func responseValue(raw json.RawMessage, typ types.ID) (types.Value, error) {
	if typ == types.Any || isTyped(raw) {
		return types.ParseTypedJSON(raw)
	}
	text := string(raw)
	if raw[0] == '"' {
		if err := json.Unmarshal(raw, &text); err != nil {
			return types.Value{}, err
		}
	}
	if typ == types.Password {
		return types.OfPassword(text), nil
	}
	return types.OfDefault(text), nil
}

// responseFacet returns the value of a facet.
func responseFacet(raw json.RawMessage) (types.Value, error) {
	if isTyped(raw) {
		return types.ParseTypedJSON(raw)
	}
	text, typ, err := scalar(raw)
	if err != nil {
		return types.Value{}, err
	}
	v, err := types.Parse(text, typ)
	// Responses contain datetimes only in the format of Text. Dragg also escapes the first character of a text that looks like one.
	if err == nil && typ == types.DateTime && (v.Text() != text || raw[1] == '\\') {
		v = types.OfString(text)
	}
	return v, err
}

// scalar returns the text and type of a facet in a response: a number, boolean, string or time.
func scalar(raw json.RawMessage) (text string, typ types.ID, err error) {
	switch {
	case raw[0] == 't' || raw[0] == 'f':
		return string(raw), types.Bool, nil
	case raw[0] == '"':
		err = json.Unmarshal(raw, &text)
		if _, notTime := types.Parse(text, types.DateTime); notTime == nil && len(text) >= len("2006-01-02") {
			return text, types.DateTime, err
		}
		return text, types.String, err
	case bytes.ContainsAny(raw, ".eE"):
		return string(raw), types.Float, nil
	}
	return string(raw), types.Int, nil
}
