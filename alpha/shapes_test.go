package alpha

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/cluster/admin"
)

// Queries that differ only in their values are summed up as one shape, and the samples of the node count them.
func TestQueryShapes(t *testing.T) {
	n := startWithManyNodes(t, Config{})
	for i := range 3 {
		text := fmt.Sprintf("{ shaped(func: has(knows), first: %d) { knows { uid } } }", i+1)
		if _, err := n.txns.Execute(t.Context(), access.Client(""), &api.Request{Query: text, ReadOnly: true}, txn.Options{}); err != nil {
			t.Fatal(err)
		}
	}
	r, out := httptest.NewRequest(http.MethodGet, "/v1/queries/shapes", nil), httptest.NewRecorder()
	r.RemoteAddr = "127.0.0.1:4000"
	n.Server().Handler().ServeHTTP(out, r)
	var got admin.QueryShapes
	if err := json.Unmarshal(out.Body.Bytes(), &got); err != nil || len(got.Shapes) != 1 {
		t.Fatalf("%v: %s", err, out.Body)
	}
	if s := got.Shapes[0]; s.Shape != "{ shaped(func: has(knows), first: ?) { knows { uid } } }" || s.Count != 3 || s.Edges < 6 || s.Estimated {
		t.Errorf("got %+v", s)
	}
	queries, requests := uint64(0), n.sample().Requests
	for _, count := range requests.Queries {
		queries += count
	}
	if queries < 3 || requests.Changes == 0 {
		t.Errorf("the sample has the requests %v", requests)
	}
}
