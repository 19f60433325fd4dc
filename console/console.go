package console

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"mime"
	"net/http"
	"path"
	"time"

	"github.com/klauspost/compress/gzhttp"
	"github.com/klauspost/compress/gzip"
)

// files contains the console as the browser loads it. The URL of dist/app.js is /ui/dist/app.js.
//
//go:embed dist lib/*.js lib/*.woff2 lib/LICENSES
var files embed.FS

// policy permits the console to load and call only the server that it comes from. Scripts and styles must be separate files: the browser
// ignores those that are part of a page.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' data:; font-src 'self'; " +
	"worker-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// page is the file at /.
const page = "dist/index.html"

// file is a file of the console with its response headers.
type file struct {
	content     []byte
	contentType string
	etag        string
}

// New returns a handler that serves the console at / and its files under /ui/. It passes all other requests to api.
func New(api http.Handler) (http.Handler, error) {
	mux := http.NewServeMux()
	mux.Handle("/", api)
	compress, err := gzhttp.NewWrapper(gzhttp.CompressionLevel(gzip.BestCompression)) // a browser loads each file only once
	if err != nil {
		return nil, err
	}
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := files.ReadFile(name)
		if err != nil {
			return err
		}
		f := compress(newFile(name, content))
		mux.Handle("GET /ui/"+name, f)
		if name == page {
			mux.Handle("GET /{$}", f)
		}
		return nil
	})
	return mux, err
}

func newFile(name string, content []byte) *file {
	kind := mime.TypeByExtension(path.Ext(name))
	switch path.Ext(name) { // TypeByExtension depends on the machine, which may lack these types
	case ".js":
		kind = "text/javascript; charset=utf-8"
	case ".woff2":
		kind = "font/woff2"
	case "":
		kind = "text/plain; charset=utf-8"
	}
	return &file{content, kind, fmt.Sprintf(`"%x"`, sha256.Sum256(content))}
}

// ServeHTTP implements http.Handler. The browser keeps the file, but asks each time whether it has changed, because another version
// of the server may have started at the same address.
func (f *file) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Type", f.contentType)
	h.Set("Content-Security-Policy", policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cache-Control", "no-cache")
	h.Set("ETag", f.etag)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(f.content))
}
