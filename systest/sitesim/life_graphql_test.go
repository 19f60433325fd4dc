package sitesim

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/fault"
)

// deleteByGraphQL deletes a graph node with a GraphQL mutation. For a number below 6, the filter lacks its condition, and so the mutation
// must delete nothing.
func (l *life) deleteByGraphQL(a arguments) error {
	if err := l.heal(); err != nil {
		return err
	}
	s, k := l.site(a), a.number(2)
	uid := l.model.find(a[1])
	if !l.claimNode(s, uid) {
		return nil
	}
	const schema = `type Thing { label: String @dgraph(pred: "label") @search(by: [exact]) }`
	if text := l.post(s, "/admin/schema", "text/plain", schema); strings.Contains(text, `"errors"`) {
		return fmt.Errorf("the GraphQL schema: %s", text)
	}
	if err := l.alter(s, &api.Operation{Schema: l.typeText()}); err != nil { // the GraphQL schema has replaced the fields of the type
		return err
	}
	operation, variables := `mutation($label: String) { deleteThing(filter: {label: {eq: $label}}) { numUids } }`, map[string]string{}
	switch {
	case k < 2:
		operation = `mutation { deleteThing(filter: {or: []}) { numUids } }`
	case k >= 6:
		variables["label"] = a[1]
		l.model.facts.remove(uid, labelPredicate) // other predicates are no fields of the GraphQL type
	}
	body, err := json.Marshal(object{"query": operation, "variables": variables})
	if err != nil {
		return err
	}
	return l.call(func() error {
		if text := l.post(s, "/graphql", "application/json", string(body)); k >= 6 && strings.Contains(text, `"errors"`) {
			return fault.New(fault.Aborted, "%s", text) // it may have met a move or a merge
		}
		return nil
	})
}

// post sends an HTTP request of the root user to the first Alpha, and returns the response.
func (l *life) post(s *site, path, contentType, body string) string {
	r := httptest.NewRequestWithContext(l.as(s, root), http.MethodPost, path, strings.NewReader(body))
	r.RemoteAddr = "127.0.0.1:1"
	r.Header.Set("Content-Type", contentType)
	r.Header.Set("X-Dgraph-AccessToken", l.tokens[login{root, s}])
	out := httptest.NewRecorder()
	s.alphas[0].Server().Handler().ServeHTTP(out, r)
	return out.Body.String()
}
