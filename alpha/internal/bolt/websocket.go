package bolt

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"

	"github.com/coder/websocket"
)

// maxHeaderBytes is the maximum size of the request for a WebSocket.
const maxHeaderBytes = 64 << 10

// serveWebSocket reads an HTTP request after its preamble. If protect accepts it, and the WebSocket begins with the preamble of Bolt, it
// calls serve.
func serveWebSocket(ctx context.Context, conn net.Conn, protect func(http.Handler) http.Handler, serve func(net.Conn)) {
	in := bufio.NewReader(io.MultiReader(strings.NewReader(httpPreamble), io.LimitReader(conn, maxHeaderBytes)))
	request, err := http.ReadRequest(in)
	if err != nil {
		return
	}
	protect(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		socket, err := websocket.Accept(w, r, &websocket.AcceptOptions{InsecureSkipVerify: true}) // protect has checked the origin
		if err != nil {
			return // Accept has responded
		}
		defer func() { _ = socket.CloseNow() }() // the connection may be closed already
		if inner := websocket.NetConn(ctx, socket, websocket.MessageBinary); readPreamble(inner) == boltPreamble {
			serve(inner)
		}
	})).ServeHTTP(&httpResponse{conn: conn, in: in, header: http.Header{}}, request)
}

// httpResponse is the response to the only HTTP request of a connection. Its body ends with the connection.
type httpResponse struct {
	conn      net.Conn
	in        *bufio.Reader
	header    http.Header
	hasHeader bool // the header was written
}

// Header implements http.ResponseWriter.
func (r *httpResponse) Header() http.Header { return r.header }

// WriteHeader implements http.ResponseWriter.
func (r *httpResponse) WriteHeader(code int) {
	if r.hasHeader {
		return
	}
	r.hasHeader = true
	var b strings.Builder
	_ = r.header.Write(&b) // a Builder does not fail
	fmt.Fprintf(r.conn, "HTTP/1.1 %d %s\r\n%s\r\n", code, http.StatusText(code), b.String())
}

// Write implements http.ResponseWriter.
func (r *httpResponse) Write(body []byte) (int, error) {
	r.WriteHeader(http.StatusOK)
	return r.conn.Write(body)
}

// Hijack implements http.Hijacker.
func (r *httpResponse) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	return r.conn, bufio.NewReadWriter(r.in, bufio.NewWriter(r.conn)), nil
}
