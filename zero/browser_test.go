package zero

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// GET requests of programs can change the cluster, and those of browsers cannot. Each sign of a browser suffices.
func TestChangesWithGet(t *testing.T) {
	s := &httpAPI{server: &Server{cfg: Config{My: "z1.example.com:5080", Hosts: []string{"zero.example.com"}}}}
	h := s.changing(func(http.ResponseWriter, *http.Request) {})
	const curl = "GET http://localhost:6080|User-Agent: curl/8.5.0|Accept: */*"
	for request, isAccepted := range map[string]bool{
		curl:                               true,
		"GET http://[::1]:6080":            true,
		"GET http://zero1:6080":            true,
		"GET http://Z1.example.com:6080":   true,
		"GET http://zero.example.com":      true,
		"GET https://other.example.com":    true,
		"POST http://localhost|Referer: x": true,
		"GET http://localhost|User-Agent: node|Sec-Fetch-Mode: cors|Accept-Language: *":          true,
		"GET http://localhost|User-Agent: Mozilla/5.0 (Windows NT 10.0) WindowsPowerShell/5.1.1": true,

		"HEAD http://localhost":                     false,
		"GET http://rebound.example.com:6080":       false,
		curl + "|Origin: http://localhost:6080":     false,
		curl + "|Referer: http://example.com/":      false,
		curl + "|Sec-Fetch-Site: none":              false,
		curl + "|Sec-Fetch-Dest: image":             false,
		curl + "|Upgrade-Insecure-Requests: 1":      false,
		curl + "|User-Agent: Mozilla/5.0 Firefox/1": false,
		curl + "|Accept: text/html,*/*;q=0.8":       false,
		curl + "|Accept: image/webp,*/*":            false,
		curl + "|Accept-Language: en":               false,
	} {
		lines := strings.Split(request, "|")
		method, url, _ := strings.Cut(lines[0], " ")
		r, w := httptest.NewRequestWithContext(t.Context(), method, url+"/removeNode", nil), httptest.NewRecorder()
		for _, line := range lines[1:] {
			name, value, _ := strings.Cut(line, ": ")
			r.Header.Set(name, value)
		}
		if h(w, r); (w.Code == http.StatusOK) != isAccepted {
			t.Errorf("%s: status %d", request, w.Code)
		}
	}
}
