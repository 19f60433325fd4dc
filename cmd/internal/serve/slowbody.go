package serve

import (
	"errors"
	"io"
	"net/http"
	"time"
)

const (
	// bodyGrace is the time in which a request body may arrive at any rate.
	bodyGrace = 10 * time.Second
	// bodyBytesPerSecond is the minimum average rate of a body that takes longer.
	bodyBytesPerSecond = 16 << 10
)

// requireSteadyBodies returns a handler that closes connections whose request bodies arrive too slowly. Partial bodies are held
// in memory, so thousands of unfinished bodies would exhaust the memory. A fixed timeout would not help, because it would also
// refuse large bodies over slow connections.
func requireSteadyBodies(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Body != http.NoBody {
			b := &steadyBody{ReadCloser: r.Body, control: http.NewResponseController(w), began: time.Now()}
			// Set the deadline now, because the handler may not read the body. The server then reads the rest itself.
			if err := b.extend(); err == nil {
				r.Body = b
			}
		}
		next.ServeHTTP(w, r)
	})
}

// steadyBody is a request body. Its read deadline moves with the amount of data that has arrived.
type steadyBody struct {
	io.ReadCloser
	control *http.ResponseController
	began   time.Time
	read    int64
}

func (b *steadyBody) extend() error {
	return b.control.SetReadDeadline(b.began.Add(bodyGrace + time.Duration(b.read)*time.Second/bodyBytesPerSecond))
}

// Read implements io.Reader.
func (b *steadyBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.read += int64(n)
	if errors.Is(err, io.EOF) {
		// After the body, there must be no deadline: the server continues to read, to notice if the client disconnects. An
		// error means that the connection is already closed.
		_ = b.control.SetReadDeadline(time.Time{})
	}
	if err != nil {
		return n, err
	}
	return n, b.extend()
}
