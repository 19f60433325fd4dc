//go:build systest

package systest

import (
	"context"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/internal/await"
	"dragg/internal/certs"
	"dragg/internal/ports"
)

// draggCommand runs a client command and returns its output.
func draggCommand(ctx context.Context, t *testing.T, bin string, args ...string) (string, error) {
	t.Helper()
	out, err := exec.CommandContext(ctx, bin, args...).CombinedOutput()
	return string(out), err
}

// A cluster with certificates encrypts all connections, and serves only clients with a certificate of its authority. Certificates are
// replaced while clients work, without a failed request.
func TestCertificates(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	offset, err := ports.Offsets(2)
	if err != nil {
		t.Fatal(err)
	}
	ctx := guarded(t)
	dir := filepath.Join(t.TempDir(), "certs")
	for _, args := range [][]string{{"ca"}, {"node", "localhost", "127.0.0.1"}, {"user", "ann"}} {
		if out, err := draggCommand(ctx, t, bin, append(append([]string{"cert"}, args...), "--certs", dir)...); err != nil {
			t.Fatalf("%v: %v %s", args, err, out)
		}
	}
	store, err := certs.OpenClient(dir, "ann")
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{
		Bin: bin, Data: filepath.Join(t.TempDir(), "data"), Args: []string{"--groups", "2", "--certs", dir}, offset: offset, TLS: store.DialServer(),
	}
	if err := d.Start(ctx); err != nil {
		t.Fatal(err)
	}
	defer func() {
		if _, err := d.Stop(); err != nil {
			t.Errorf("%v\n%s", err, d.Log())
		}
	}()
	await.Until(t, "the cluster", func() bool { return strings.Contains(d.Log(), "Ctrl-C stops all of them.") })
	port := strconv.Itoa(offset)
	if out, err := draggCommand(ctx, t, bin, "mutate", `{ set { _:a <name> "Ann" . } }`, "--certs", dir, "-o", port); err != nil {
		t.Fatalf("%v %s", err, out)
	}
	if out, err := draggCommand(ctx, t, bin, "query", "{ q(func: has(name)) { name } }", "--certs", dir, "-o", port); err != nil || !strings.Contains(out, "Ann") {
		t.Errorf("%v %s", err, out)
	}
	for _, args := range [][]string{{"query", "{ q(func: has(name)) { name } }"}, {"cluster", "status"}} {
		if out, err := draggCommand(ctx, t, bin, append(args, "-o", port)...); err == nil || !strings.Contains(out, "uses TLS") {
			t.Errorf("%s without a certificate got %s", args[0], out)
		}
	}
	if out, err := draggCommand(ctx, t, bin, "cluster", "nodes", "--certs", dir, "-o", port); err == nil || !strings.Contains(out, "operator") {
		t.Errorf("a user saw the nodes: %v %s", err, out)
	}
	if out, err := draggCommand(ctx, t, bin, "cert", "operator", "olga", "--role", "viewer", "--certs", dir); err != nil {
		t.Fatalf("%v %s", err, out)
	}
	if out, err := draggCommand(ctx, t, bin, "cluster", "nodes", "--certs", dir, "--client-cert", "olga", "-o", port); err != nil {
		t.Errorf("%v %s", err, out)
	}
	if out, err := draggCommand(ctx, t, bin, "query", "{ q(func: has(name)) { name } }", "--certs", dir, "--client-cert", "olga", "-o", port); err == nil ||
		!strings.Contains(out, "gives no access to data") {
		t.Errorf("an operator read data: %v %s", err, out)
	}
	if out, err := draggCommand(ctx, t, bin, "cluster", "drain", "1", "--certs", dir, "--client-cert", "olga", "-o", port); err == nil || !strings.Contains(out, "--role operator") {
		t.Errorf("a viewer drained a node: %v %s", err, out)
	}
	for end := time.Now().Add(4 * time.Second); time.Now().Before(end); {
		if out, err := draggCommand(ctx, t, bin, "cert", "renew", "node", "--certs", dir); err != nil {
			t.Fatalf("%v %s", err, out)
		}
		for range 5 {
			out, err := draggCommand(ctx, t, bin, "query", "{ q(func: has(name)) { name } }", "--certs", dir, "--client-cert", "ann", "-o", port)
			if err != nil || !strings.Contains(out, "Ann") {
				t.Errorf("during a renewal: %v %s", err, out)
			}
		}
	}
}

// A server without certificates listens on this machine only, and refuses requests from web pages of other sites.
func TestOnlyLocalByDefault(t *testing.T) {
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command(bin, "up", "--bind", "0.0.0.0", "--data", t.TempDir()).CombinedOutput(); err == nil || !strings.Contains(string(out), "--insecure") {
		t.Errorf("an open server started: %v %s", err, out)
	}
	d := start(t)
	for name, c := range map[string]struct {
		host, origin string
		want         int
	}{
		"program":               {"", "", 200},
		"page of this machine":  {"", "http://localhost:8000", 200},
		"page of another site":  {"", "https://example.com", 403},
		"name of another site":  {"example.com", "", 403},
		"address":               {"127.0.0.1", "", 200},
		"page without a server": {"", "null", 403},
	} {
		t.Run(name, func(t *testing.T) {
			r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, d.HTTP()+"/alter", strings.NewReader("name: string ."))
			if err != nil {
				t.Fatal(err)
			}
			r.Header.Set("Content-Type", "text/plain")
			if c.host != "" {
				r.Host = c.host
			}
			if c.origin != "" {
				r.Header.Set("Origin", c.origin)
			}
			resp, err := http.DefaultClient.Do(r)
			if err != nil {
				t.Fatal(err)
			}
			defer resp.Body.Close()
			if resp.StatusCode != c.want {
				t.Errorf("status %d, want %d", resp.StatusCode, c.want)
			}
		})
	}
}

// The standard client connects and logs in with a connection string, without further code. If client certificates are optional, a
// server refuses clients without a certificate until access control is enabled.
func TestConnectionString(t *testing.T) {
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "certs")
	for _, args := range [][]string{{"ca"}, {"node", "localhost"}} {
		if out, err := draggCommand(t.Context(), t, bin, append(append([]string{"cert"}, args...), "--certs", dir)...); err != nil {
			t.Fatalf("%v: %v %s", args, err, out)
		}
	}
	store, err := certs.OpenClient(dir, "")
	if err != nil {
		t.Fatal(err)
	}
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	d := &Dragg{
		Bin: bin, Data: filepath.Join(t.TempDir(), "data"), Args: []string{"--certs", dir, "--client-certs", "optional"}, TLS: store.DialServer(),
	}
	ctx := guarded(t)
	if err := d.Start(ctx); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.Kill() }()
	query := func(user string) error {
		c, err := dgo.Open("dgraph://" + user + "localhost:" + strconv.Itoa(9080+d.offset) + "?sslmode=require")
		if err != nil {
			return err
		}
		defer c.Close()
		_, err = c.NewReadOnlyTxn().Query(t.Context(), "{ q(func: uid(1)) { uid } }")
		return err
	}
	if err := query(""); status.Code(err) != codes.Unauthenticated || !strings.Contains(err.Error(), "dragg access enable") {
		t.Errorf("without credentials: %v", err)
	}
	token := strings.TrimSpace(readFile(t, filepath.Join(d.Data, "zero", "operator-token")))
	if out, err := draggCommand(t.Context(), t, bin, "access", "enable", "--root-password-file", password, "--certs", dir, "--token", token,
		"-o", strconv.Itoa(d.offset)); err != nil {
		t.Fatal(out, err)
	}
	if err := query("groot:password@"); err != nil {
		t.Error(err)
	}
	if err := query("groot:guess@"); err == nil || !strings.Contains(err.Error(), "invalid username or password") {
		t.Errorf("a wrong password: %v", err)
	}
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
