package server

import (
	"encoding/json"
	"net/http"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/txn"
	"dragg/dql"
	"dragg/graphql/propose"
)

// httpKeywords serves /ui/keywords: the words that the editor of a web console can complete.
func (s *Server) httpKeywords(w http.ResponseWriter, _ *http.Request) {
	type keyword struct {
		Type string `json:"type"`
		Name string `json:"name"`
	}
	var list []keyword
	for _, word := range dql.Keywords() {
		list = append(list, keyword{Name: word})
	}
	b, err := json.Marshal(map[string]any{"keywords": list})
	if err != nil {
		sendError(w, codeError, err, false)
		return
	}
	s.send(w, b)
}

// httpProposeGraphQLSchema serves /admin/schema/proposal: a GraphQL schema for the data that the sender may read. It changes nothing.
func (s *Server) httpProposeGraphQLSchema(w http.ResponseWriter, r *http.Request) {
	ctx, stop := s.detachedContext(r)
	defer stop()
	text, err := propose.ForDatabase(func(query string) ([]byte, error) {
		resp, err := s.txns.Execute(ctx, identityOf(r), &api.Request{Query: query, ReadOnly: true}, txn.Options{})
		return resp.GetJson(), err
	})
	if err != nil {
		sendError(w, codeError, err, false)
		return
	}
	s.sendJSON(w, map[string]any{"data": map[string]string{"schema": text}})
}
