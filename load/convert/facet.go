package convert

import (
	"bytes"
	"encoding/json"

	"dragg/graph/types"
)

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
