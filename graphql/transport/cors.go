package transport

import (
	"net/http"
	"slices"

	"dragg/graphql/model"
)

// allowedHeaders are the headers that web pages may send, besides the one with the token of the user.
const allowedHeaders = "X-Dgraph-AccessToken, X-Dgraph-AuthToken, Content-Type, Content-Length, Accept-Encoding, Cache-Control, " +
	"X-CSRF-Token, X-Auth-Token, X-Requested-With"

// allowOrigin permits web pages of the origins in the schema to read the response. If the schema lists no origins, it permits all
// pages.
func allowOrigin(w http.ResponseWriter, r *http.Request, s *model.Settings) {
	h := w.Header()
	switch origin := r.Header.Get("Origin"); {
	case s == nil || len(s.Origins) == 0:
		h.Set("Access-Control-Allow-Origin", "*")
	case slices.Contains(s.Origins, origin):
		h.Set("Access-Control-Allow-Origin", origin)
		h.Set("Access-Control-Allow-Credentials", "true")
		h.Add("Vary", "Origin")
	default:
		h.Add("Vary", "Origin")
		return
	}
	headers := allowedHeaders
	if s != nil && s.Authorization != nil {
		headers += "," + s.Authorization.Header
	}
	h.Set("Access-Control-Allow-Methods", "GET, POST, OPTIONS")
	h.Set("Access-Control-Allow-Headers", headers)
}
