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
	run := func(name, want, text string, args ...string) {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(dir, "t.csv")
			if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			out, err := runDragg(append(args, file, "--alpha", fmt.Sprintf("%s,%s", ports.Address(t), listener.Addr()))...)
			if err != nil {
				t.Fatal(err)
			}
			if !strings.Contains(out, want) {
				t.Errorf("got %s, want a text with %q", out, want)
			}
		})
	}
	run("schema with a BOM and CR", "", "\ufeff# a comment\rprice: float @index(float) .\r", "schema", "-f")
	run("whole number for a float", "1 records read = 1 loaded + 0 skipped", "name;price\nAnn;3", "import", "csv")
	_, url, closeServers, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	defer closeServers()
	t.Run("text for a float over HTTP", func(t *testing.T) {
		resp, err := http.Post(url+"/import?name=u.csv", "", strings.NewReader("name,price\nBob,4.5\nCid,much")) // ends with the server
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		if err != nil {
			t.Fatal(err)
		}
		if want := `{"summary":{"loaded":1,"quads":3,"records":2,"skipped":1}}` + "\n"; !strings.HasSuffix(string(body), want) {
			t.Errorf("got %s, want the last line %s", body, want)
		}
	})
	run("the index remains", `"count": 2`, "{ q(func: ge(price, 3)) { count(uid) } }", "query", "-f")
}
