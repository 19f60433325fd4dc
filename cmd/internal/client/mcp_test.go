package client

import (
	"bufio"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

const mcpPing = `{"jsonrpc":"2.0","id":1,"method":"ping"}`

func emptyMCPServer() *sdk.Server { return sdk.NewServer(&sdk.Implementation{Name: "test"}, nil) }

// A bad line gets the error that JSON-RPC defines, and the session goes on.
func TestMCPAnswersBadLines(t *testing.T) {
	in, requests := io.Pipe()
	replies, out := io.Pipe()
	ended := make(chan error, 1)
	go func() {
		err := emptyMCPServer().Run(t.Context(), mcpTransport(in, out))
		in.CloseWithError(err)
		out.CloseWithError(err)
		ended <- err
	}()
	reader := bufio.NewReader(replies)
	for _, c := range [][2]string{
		{"hello", `"code":-32700`},
		{`{"jsonrpc":`, `"code":-32700`},
		{`{"a":1}`, `"code":-32600`},
		{`[]`, `"code":-32600`},
		{`null`, `"code":-32600`},
		{strings.Repeat("x", sdk.DefaultMaxLineLength+5), "longer than"},
		{"\n\ufeff" + mcpPing + " \r", `"result":{}`},
	} {
		if _, err := io.WriteString(requests, c[0]+"\n"); err != nil {
			t.Fatal(err)
		}
		if got, err := reader.ReadString('\n'); !strings.Contains(got, c[1]) {
			t.Fatalf("%.30q: got %q, %v, want %s", c[0], got, err, c[1])
		}
	}
	if err := requests.Close(); err != nil {
		t.Fatal(err)
	}
	if err := <-ended; err != nil {
		t.Errorf("at the end of the input: %v", err)
	}
}

func TestMCPChecksTokenAndOrigin(t *testing.T) {
	h := mcpHandler(emptyMCPServer(), "Secret")
	for _, c := range []struct {
		authorization, origin string
		want                  int
	}{
		{"Bearer Secret", "", http.StatusOK},
		{"bearer  Secret", "", http.StatusOK},
		{"Bearer Secret", "https://db.example", http.StatusOK},
		{"Bearer Secret", "http://localhost:6274", http.StatusOK},
		{"Bearer Secret", "https://other.example", http.StatusForbidden},
		{"Bearer secret", "", http.StatusUnauthorized},
		{"Basic Secret", "", http.StatusUnauthorized},
		{"", "", http.StatusUnauthorized},
	} {
		r := httptest.NewRequest(http.MethodPost, "https://db.example/", strings.NewReader(mcpPing))
		r.Header = http.Header{
			"Authorization": {c.authorization}, "Origin": {c.origin},
			"Content-Type": {"application/json"}, "Accept": {"application/json, text/event-stream"},
		}
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		if w.Code != c.want {
			t.Errorf("%+v: status %d: %s", c, w.Code, w.Body)
		}
	}
}
