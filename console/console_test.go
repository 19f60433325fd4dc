package console

import (
	"io/fs"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// handler returns the console in front of an API that responds with the status 418.
func handler(t *testing.T) http.Handler {
	t.Helper()
	h, err := New(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) }))
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func get(h http.Handler, path, etag string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodGet, path, nil)
	r.Header.Set("If-None-Match", etag)
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

// Every file has its type and the security policy, and is not sent again if the browser has it.
func TestFiles(t *testing.T) {
	h := handler(t)
	types := map[string]string{
		".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8", ".woff2": "font/woff2",
		"LICENSES": "text/plain; charset=utf-8",
	}
	paths := []string{"/"}
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			paths = append(paths, "/ui/"+name)
		}
		return err
	})
	if err != nil || len(paths) < 10 {
		t.Fatal(paths, err)
	}
	for _, p := range paths {
		w := get(h, p, "")
		kind := types[".html"]
		for suffix, one := range types {
			if strings.HasSuffix(p, suffix) {
				kind = one
			}
		}
		if w.Code != http.StatusOK || w.Header().Get("Content-Type") != kind || w.Header().Get("Content-Security-Policy") != policy {
			t.Errorf("%s: status %d, headers %v", p, w.Code, w.Header())
		}
		if again := get(h, p, w.Header().Get("ETag")); again.Code != http.StatusNotModified || again.Body.Len() > 0 {
			t.Errorf("%s: status %d for a file that the browser has, want 304", p, again.Code)
		}
	}
}

// The console serves only its own files. All other requests reach the API.
func TestOtherRequests(t *testing.T) {
	h := handler(t)
	for _, p := range []string{"/query", "/ui/keywords", "/ui/dist/", "/v1/nodes"} {
		if w := get(h, p, ""); w.Code != http.StatusTeapot {
			t.Errorf("%s: status %d, want that of the API", p, w.Code)
		}
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/", nil))
	if w.Code != http.StatusTeapot {
		t.Errorf("POST /: status %d, want that of the API", w.Code)
	}
}

// The compressed scripts, and all files of the console together, do not exceed the sizes up to which the console loads fast.
func TestSizes(t *testing.T) {
	h := handler(t)
	size := func(prefix, suffix string) (total int) {
		err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() || !strings.HasPrefix(name, prefix) || !strings.HasSuffix(name, suffix) {
				return err
			}
			r := httptest.NewRequest(http.MethodGet, "/ui/"+name, nil)
			r.Header.Set("Accept-Encoding", "gzip")
			w := httptest.NewRecorder()
			h.ServeHTTP(w, r)
			total += w.Body.Len()
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		return total
	}
	if scripts := size("", ".js"); scripts > 226_000 {
		t.Errorf("the scripts have %d bytes, want at most 226,000", scripts)
	}
	if all := size("", "") - size("lib/LICENSES", ""); all > 320_000 {
		t.Errorf("the console has %d bytes, want at most 320,000", all)
	}
}
