package remote

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

// Get marks its requests, so that servers of Dragg refuse them.
func TestGetSendsUserAgent(t *testing.T) {
	s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if r.UserAgent() != UserAgent {
			t.Errorf("User-Agent: %s", r.UserAgent())
		}
	}))
	defer s.Close()
	c := &Client{Permits: func(string) bool { return true }, HTTP: s.Client()}
	if _, err := c.Get(t.Context(), s.URL); err != nil {
		t.Fatal(err)
	}
}
