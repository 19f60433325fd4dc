package serve

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// pipes is a net.Listener with in-memory connections.
type pipes chan net.Conn

func (p pipes) Accept() (net.Conn, error) {
	c, ok := <-p
	if !ok {
		return nil, net.ErrClosed
	}
	return c, nil
}
func (p pipes) Close() error   { return nil }
func (p pipes) Addr() net.Addr { return &net.TCPAddr{} }

// A connection is closed if its request body does not arrive in time. It stays open if the body arrives steadily, even if the
// response takes long. The test uses simulated time.
func TestUnfinishedBodies(t *testing.T) {
	for name, c := range map[string]struct {
		piece       string
		pause       time.Duration
		handlerTime time.Duration // time that the handler takes
		timeout     time.Duration // time after which the connection is closed; 0 if it stays open
	}{
		"unfinished":      {"some text", time.Hour, 0, bodyGrace},
		"drop by drop":    {"x", time.Second, 0, bodyGrace},
		"slow and steady": {strings.Repeat("x", 20<<10), time.Second, 0, 0},
		"slow handler":    {strings.Repeat("x", 1<<20), 0, time.Hour, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithCancel(t.Context())
				listener, ended := make(pipes, 1), make(chan error, 1)
				serve := HTTPOn(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					n, err := io.Copy(io.Discard, r.Body)
					select {
					case <-time.After(c.handlerTime):
					case <-r.Context().Done():
						err = r.Context().Err()
					}
					fmt.Fprintln(w, n, err)
				}), nil)
				go func() { ended <- serve(ctx, listener) }()
				client, server := net.Pipe()
				listener <- server
				start := time.Now()
				go func() {
					_, err := fmt.Fprintf(client, "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n", 1<<20)
					for sent := 0; sent < 1<<20 && err == nil; sent += len(c.piece) {
						_, err = io.WriteString(client, c.piece[:min(len(c.piece), 1<<20-sent)])
						select {
						case <-time.After(c.pause):
						case <-ctx.Done():
							return
						}
					}
				}()
				in := bufio.NewReader(client)
				resp, err := http.ReadResponse(in, nil)
				if err != nil {
					t.Fatal(err)
				}
				said, err := io.ReadAll(resp.Body)
				if err != nil {
					t.Fatal(err)
				}
				if whole := string(said) == fmt.Sprintln(1<<20, nil); whole != (c.timeout == 0) {
					t.Errorf("after %s: %s", time.Since(start), said)
				}
				if c.timeout > 0 {
					_, err := in.ReadByte()
					if elapsed := time.Since(start); err != io.EOF || elapsed > c.timeout+time.Second {
						t.Errorf("closed after %s: %v", elapsed, err)
					}
				}
				cancel()
				_ = client.Close()
				close(listener)
				if err := <-ended; err != nil {
					t.Error(err)
				}
			})
		})
	}
}
