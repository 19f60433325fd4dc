package txn

import (
	"encoding/json"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/query/plan"
)

// Clients set one of these keys to request a plan. The plan has the same key in Response.Hdrs.
const (
	ExplainWord = "explain"
	ProfileWord = "profile"
)

// addPlan adds the plan of a query to the response, with the given key. If the query was not executed, the data of the response is
// an empty object.
func (r *request) addPlan(key string, steps []*plan.Step) error {
	text, err := json.Marshal(steps)
	if err != nil {
		return err
	}
	r.addHeader(key, string(text))
	if key == ExplainWord {
		r.resp.Json = []byte("{}")
	}
	return nil
}

// PlanHeader returns the plan with the given key in a response, or nil.
func PlanHeader(r *api.Response, key string) json.RawMessage {
	if list := r.Hdrs[key].GetValue(); len(list) > 0 {
		return json.RawMessage(list[0])
	}
	return nil
}

// UnknownPredicatesKey is the key, in Response.Hdrs and in the HTTP extensions, of the list of predicates in a query that do not
// exist. Such predicates are probably misspelled, but the response looks as if they existed and had no values.
const UnknownPredicatesKey = "unknown_predicates"

// maxUnknownPredicates is the maximum length of that list.
const maxUnknownPredicates = 100

func (r *request) addHeader(key string, values ...string) {
	if r.resp.Hdrs == nil {
		r.resp.Hdrs = map[string]*api.ListOfString{}
	}
	r.resp.Hdrs[key] = &api.ListOfString{Value: values}
}
