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
