package serve

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"dragg/graphql/remote"
)

// A server refuses pages of other sites, and requests under a name that is not its own. Its own pages may call it under every name
// that it has. A page can read why it was refused.
func TestWebGuard(t *testing.T) {
	g := &WebGuard{hosts: []string{"db.example"}, origins: []string{"https://tools.example"}}
	calls := 0
	h := g.Protect(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { calls++ }))
	for name, c := range map[string]struct {
		host, origin, site string
		refusal            string // "" if the request is allowed
	}{
		"program":                      {host: "localhost:8080"},
		"own page":                     {host: "localhost:8080", origin: "http://localhost:8080"},
		"own page under another name":  {host: "db.example:8080", origin: "https://db.example:8080"},
		"own page under an address":    {host: "10.0.0.7:8080", origin: "http://10.0.0.7:8080"},
		"page of this machine":         {host: "localhost:8080", origin: "http://127.0.0.1:3000"},
		"named page":                   {host: "localhost:8080", origin: "https://tools.example"},
		"page of another site":         {"localhost:8080", "https://evil.example", "cross-site", "https://evil.example may not call this server; add them with --allow-origin"},
		"page on another port":         {host: "db.example:8080", origin: "https://db.example", refusal: "--allow-origin"},
		"page without an origin":       {host: "localhost:8080", origin: "null", refusal: "--allow-origin"},
		"image on another site's page": {host: "localhost:8080", site: "cross-site", refusal: "--allow-origin"},
		"name of another site":         {host: "evil.example:8080", origin: "http://evil.example:8080", refusal: "--allow-host"},
	} {
		t.Run(name, func(t *testing.T) {
			r := httptest.NewRequest(http.MethodPost, "/alter", nil)
			r.Host = c.host
			r.Header.Set("Sec-Fetch-Site", c.site)
			if c.origin != "" {
				r.Header.Set("Origin", c.origin)
			}
			w, before := httptest.NewRecorder(), calls
			h.ServeHTTP(w, r)
			if isAllowed := c.refusal == ""; isAllowed != (calls > before) || isAllowed != (w.Code == http.StatusOK) || !strings.Contains(w.Body.String(), c.refusal) {
				t.Errorf("status %d: %s", w.Code, w.Body)
			}
			if c.refusal != "" && w.Header().Get("Access-Control-Allow-Origin") != "*" {
				t.Error("the page cannot read the refusal")
			}
		})
	}
	r, w, before := httptest.NewRequest(http.MethodOptions, "/removeNode", nil), httptest.NewRecorder(), calls
	r.Host = "localhost"
	r.Header.Set("Origin", "https://evil.example")
	r.Header.Set("Access-Control-Request-Headers", "x-dgraph-accesstoken")
	h.ServeHTTP(w, r)
	if w.Code != http.StatusOK || w.Header().Get("Access-Control-Allow-Headers") != "x-dgraph-accesstoken" || calls != before {
		t.Errorf("a preflight request: status %d, %v, %d calls", w.Code, w.Header(), calls-before)
	}
}

// A server refuses requests that custom GraphQL fields send, because these come from a trusted machine. It refuses them even if it accepts
// requests from all web pages.
func TestWebGuardRefusesCustomFields(t *testing.T) {
	h := (&WebGuard{off: true}).Protect(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the request was executed") }))
	r, w := httptest.NewRequest(http.MethodPut, "/v1/access", nil), httptest.NewRecorder()
	r.Header.Set("User-Agent", remote.UserAgent)
	if h.ServeHTTP(w, r); w.Code != http.StatusForbidden {
		t.Errorf("status %d", w.Code)
	}
}
