package plan

import "encoding/json"

// MarshalJSON implements json.Marshaler. It repeats the field operation under its earlier name.
func (s Step) MarshalJSON() ([]byte, error) {
	type current Step // has no methods, so that encoding does not recurse
	return json.Marshal(struct {
		current
		Ask string `json:"ask"`
	}{current(s), s.Operation})
}
