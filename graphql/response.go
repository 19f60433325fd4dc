package graphql

import (
	"encoding/json"
	"strconv"

	"github.com/vektah/gqlparser/v2/gqlerror"
)

// Response is the response to an operation.
type Response struct {
	// Data is a JSON object or null; empty if the operation was not executed.
	Data   json.RawMessage
	Errors gqlerror.List
	// TouchedUIDs is the number of uids that the operation has read.
	TouchedUIDs uint64
	// Warnings describes what the request has done that its sender may not expect.
	Warnings []string
	// MaxAgeSeconds is the time for which caches may keep the response; 0 for none.
	MaxAgeSeconds int64
	// HideExtensions omits TouchedUIDs and Warnings from the JSON object.
	HideExtensions bool
}

// Refused returns the response to an operation that was not executed.
func Refused(errs gqlerror.List) *Response { return &Response{Errors: errs} }

// AppendJSON appends the response as a JSON object.
func (r *Response) AppendJSON(dst []byte) ([]byte, error) {
	dst = append(dst, '{')
	if len(r.Errors) > 0 {
		errs, err := json.Marshal(r.Errors)
		if err != nil {
			return nil, err
		}
		dst = append(append(dst, `"errors":`...), errs...)
		if len(r.Data) > 0 {
			dst = append(dst, ',')
		}
	}
	if len(r.Data) > 0 {
		dst = append(append(dst, `"data":`...), r.Data...)
	}
	if len(r.Data) == 0 || r.HideExtensions {
		return append(dst, '}'), nil
	}
	dst = strconv.AppendUint(append(dst, `,"extensions":{"touched_uids":`...), r.TouchedUIDs, 10)
	if len(r.Warnings) > 0 {
		warnings, err := json.Marshal(r.Warnings)
		if err != nil {
			return nil, err
		}
		dst = append(append(dst, `,"warnings":`...), warnings...)
	}
	return append(dst, "}}"...), nil
}

// MarshalJSON implements json.Marshaler.
func (r *Response) MarshalJSON() ([]byte, error) { return r.AppendJSON(nil) }
