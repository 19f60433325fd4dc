package inspect

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/url"
	"time"

	"dragg/cluster/admin"
	"dragg/internal/fault"
)

// Source writes the output of a debug endpoint for the parameters of a request.
type Source func(ctx context.Context, out io.Writer, params url.Values) error

// maxDuration limits the duration of a request.
const maxDuration = 10 * time.Second

// Register adds GET /debug/NAME to mux for each source. The endpoints accept requests only from this machine. One request runs
// at a time, to limit the memory and processor time.
func Register(mux *http.ServeMux, sources map[string]Source) {
	running := make(chan struct{}, 1)
	for name, source := range sources {
		mux.HandleFunc("GET /debug/"+name, admin.LocalOnly("stored data", func(w http.ResponseWriter, r *http.Request) {
			ctx, cancel := context.WithTimeout(r.Context(), maxDuration)
			defer cancel()
			select {
			case running <- struct{}{}:
				defer func() { <-running }()
			case <-ctx.Done():
				http.Error(w, "another request for stored data is running; try again", http.StatusServiceUnavailable)
				return
			}
			var b bytes.Buffer
			if err := source(ctx, &b, r.URL.Query()); err != nil {
				http.Error(w, fault.Truncate(err.Error()), fault.HTTPStatus(err))
				return
			}
			w.Header().Set("Content-Type", "text/plain; charset=utf-8")
			if _, err := w.Write(b.Bytes()); err != nil {
				return // the client has disconnected
			}
		}))
	}
}
