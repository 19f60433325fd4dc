package command

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"google.golang.org/grpc"

	"dragg/internal/ports"
	"dragg/systest/embedded"
)

// The commands and /import load into one database, and change no definition. The first address of the commands does not respond.
func TestLoadFiles(t *testing.T) {
	d, dir := embedded.ForTest(t), t.TempDir()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer()
	d.Server().Register(server)
	go func() { _ = server.Serve(listener) }() // ends with Stop
	defer server.Stop()
	run := func(want, text string, args ...string) {
		t.Helper()
		file := filepath.Join(dir, "t.csv")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		out, err := runDragg(append(args, file, "--alpha", fmt.Sprintf("%s,%s", ports.Address(t), listener.Addr()))...)
		if err != nil || !strings.Contains(out, want) {
			t.Errorf("%s: want %q in %s, error %v", args, want, out, err)
		}
	}
	run("", "\ufeff# a comment\rprice: float @index(float) .\r", "schema", "-f")
	run("1 records read = 1 loaded + 0 skipped", "name;price\nAnn;3", "import", "csv")
	_, url, closeServers, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	defer closeServers()
	resp, err := http.Post(url+"/import?name=u.csv", "", strings.NewReader("name,price\nBob,4.5\nCid,much")) // ends with the server
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if body, err := io.ReadAll(resp.Body); err != nil || !strings.HasSuffix(string(body), `{"summary":{"loaded":1,"quads":3,"records":2,"skipped":1}}`+"\n") {
		t.Errorf("%s, %v", body, err)
	}
	run(`"count": 2`, "{ q(func: ge(price, 3)) { count(uid) } }", "query", "-f")
}
