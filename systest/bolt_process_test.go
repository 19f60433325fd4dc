//go:build systest

package systest

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j/config"

	"dragg/internal/await"
	"dragg/internal/certs"
	"dragg/internal/ports"
)

func builtProgram(t *testing.T) string {
	t.Helper()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	return bin
}

// startWithCertificates starts a database with the certificates of the user ann and the operator olga in dir/certs.
func startWithCertificates(t *testing.T, dir string, args ...string) *Dragg {
	t.Helper()
	certsDir := filepath.Join(dir, "certs")
	if err := errors.Join(certs.CreateCA(certsDir), certs.CreateNode(certsDir, []string{"localhost", "127.0.0.1"}, time.Hour),
		certs.CreateClient(certsDir, "ann", certs.UserRole("ann"), time.Hour),
		certs.CreateClient(certsDir, "olga", certs.OperatorRole("admin"), time.Hour)); err != nil {
		t.Fatal(err)
	}
	store, err := certs.OpenClient(certsDir, "ann")
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: builtProgram(t), Data: filepath.Join(dir, "data"), TLS: store.DialServer(), Args: append(args, "--certs", certsDir)}
	if err := d.Start(guarded(t)); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Kill() })
	return d
}

// Without access control, an encrypted Bolt port serves only clients with the certificate of a user, and only permitted web pages.
func TestBoltPortIsGuarded(t *testing.T) {
	t.Parallel()
	dir, ctx := t.TempDir(), guarded(t)
	d := startWithCertificates(t, dir, "--client-certs", "optional", "--allow-origin", "https://tools.example")
	await.Until(t, "the addresses", func() bool { return strings.Contains(d.Log(), "Bolt for clients") })
	operator, err := certs.OpenClient(filepath.Join(dir, "certs"), "olga")
	if err != nil {
		t.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(readFile(t, filepath.Join(dir, "certs", "ca.crt"))))
	run := func(c *tls.Config) error {
		c = &tls.Config{RootCAs: roots, GetClientCertificate: c.GetClientCertificate}
		_, err := runOnce(ctx, boltDriver(t, "bolt+s://"+d.Bolt(), neo4j.NoAuth(), func(o *config.Config) { o.TlsConfig = c }), "RETURN 1")
		return err
	}
	if err := run(d.TLS); err != nil {
		t.Errorf("with the certificate of a user: %v", err)
	}
	if err := run(operator.DialServer()); !hasCode(err, "Forbidden") {
		t.Errorf("with the certificate of an operator: %v", err)
	}
	if err := run(&tls.Config{}); !hasCode(err, "Unauthorized") {
		t.Errorf("without a certificate: %v", err)
	}
	if _, err := runOnce(ctx, boltDriver(t, "bolt://"+d.Bolt(), neo4j.NoAuth()), "RETURN 1"); err == nil {
		t.Error("a connection without TLS was served")
	}

	browser := &http.Client{Transport: &http.Transport{TLSClientConfig: d.TLS.Clone(), ForceAttemptHTTP2: true}}
	for origin, want := range map[string]int{"https://tools.example": http.StatusSwitchingProtocols, "https://other.example": http.StatusForbidden} {
		socket, response, err := websocket.Dial(ctx, "wss://"+d.Bolt(), &websocket.DialOptions{HTTPClient: browser, HTTPHeader: http.Header{"Origin": {origin}}})
		if response == nil || response.StatusCode != want {
			t.Errorf("a page at %s: %v", origin, err)
		}
		if err == nil {
			_ = socket.CloseNow()
		}
	}
}

// A server warns if its default port for Bolt is taken, and refuses to start if the user has named the port.
func TestBoltPortIsTaken(t *testing.T) {
	t.Parallel()
	d := &Dragg{Bin: builtProgram(t), Data: t.TempDir(), offset: ports.Offset(t, 1), Args: []string{"--bolt-port", "7687"}}
	other, err := net.Listen("tcp", d.Bolt())
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	if err := d.Start(guarded(t)); err == nil || !strings.Contains(err.Error(), "--bolt-port: port") {
		t.Fatalf("with a named port: %v", err)
	}
	d.Args, d.Env = nil, []string{"DRAGG_BOLT_PORT=tcp://10.0.0.1:7687"} // Kubernetes sets this for a service called dragg-bolt
	if err := d.Start(guarded(t)); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.Kill() }()
	await.Until(t, "the addresses", func() bool { return strings.Contains(d.Log(), "Press Ctrl-C") })
	if log := d.Log(); !strings.Contains(log, "not serving Bolt") || strings.Contains(log, "Bolt for clients") {
		t.Error(log)
	}
}

// routedCluster is a group of three Alphas that advertise their ports for Bolt.
type routedCluster struct{ *Cluster }

func startRoutedCluster(t *testing.T) routedCluster {
	t.Helper()
	c, err := NewCluster(builtProgram(t), t.TempDir(), 1, 3, 3)
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range c.Alphas {
		n.AddFlags("--bolt-advertise", n.Bolt())
	}
	t.Cleanup(func() { _ = c.Kill() })
	if err := c.Run(guarded(t)); err != nil {
		t.Fatal(err)
	}
	return routedCluster{c}
}

// awaitRouting waits until all Alphas are voters, and the routing table of the first one lists them all.
func (c routedCluster) awaitRouting(t *testing.T) {
	t.Helper()
	await.Until(t, "three voters", func() bool {
		st, err := c.Zero().State(t.Context())
		return err == nil && len(st.Joining) == 0
	})
	await.Until(t, "all Alphas in the routing table", func() bool {
		d := boltDriver(t, "neo4j://"+c.Alphas[0].Bolt(), neo4j.NoAuth())
		defer d.Close(t.Context())
		used := map[string]bool{}
		for range c.Alphas { // the driver prefers the Alpha with the fewest connections in use
			s := d.NewSession(t.Context(), neo4j.SessionConfig{})
			defer s.Close(t.Context())
			if tx, err := s.BeginTransaction(t.Context()); err == nil {
				result, err := tx.Run(t.Context(), "RETURN 1", nil)
				if err != nil {
					return false
				}
				if summary, err := result.Consume(t.Context()); err == nil {
					used[summary.Server().Address()] = true
				}
			}
		}
		return len(used) == len(c.Alphas)
	})
}

// kill kills the Alpha with an address for Bolt.
func (c routedCluster) kill(t *testing.T, address string) *Node {
	t.Helper()
	i := slices.IndexFunc(c.Alphas, func(n *Node) bool { return n.Bolt() == address })
	if i < 0 {
		t.Fatalf("no Alpha has the address %q", address)
	}
	if err := c.Alphas[i].Kill(); err != nil {
		t.Fatal(err)
	}
	return c.Alphas[i]
}

// The driver for Go repeats a transaction on another Alpha if its own one is killed.
func TestBoltRoutingSurvivesAnAlpha(t *testing.T) {
	t.Parallel()
	c, ctx := startRoutedCluster(t), guarded(t)
	c.awaitRouting(t)
	s := boltDriver(t, "neo4j://"+c.Alphas[0].Bolt(), neo4j.NoAuth()).NewSession(ctx, neo4j.SessionConfig{})
	defer s.Close(ctx)
	var servers []string
	rows, err := s.ExecuteRead(ctx, func(tx neo4j.ManagedTransaction) (any, error) {
		first, err := tx.Run(ctx, "RETURN 1", nil)
		if err != nil {
			return nil, err
		}
		summary, err := first.Consume(ctx)
		if err != nil {
			return nil, err
		}
		if servers = append(servers, summary.Server().Address()); len(servers) == 1 {
			c.kill(t, servers[0])
		}
		second, err := tx.Run(ctx, "MATCH (p:Person) RETURN count(p)", nil)
		return rowsOf(ctx, second, err)
	})
	if err != nil || rows != "[0]" || servers[len(servers)-1] == servers[0] {
		t.Errorf("the result is %v, %v, from %q", rows, err, servers)
	}
}

// The drivers for Python, JavaScript and Java log in over TLS, exchange all types, stream, and survive the failure of an Alpha. Each
// program prints the address of the Alpha that it uses in a transaction, and continues when that Alpha was killed.
func TestBoltDrivers(t *testing.T) {
	longOnly(t, "installs packages with pip, npm and Maven")
	t.Parallel()
	dir := t.TempDir()
	if err := errors.Join(os.CopyFS(dir, os.DirFS(filepath.Join("testdata", "bolt"))),
		os.WriteFile(filepath.Join(dir, "password"), []byte("password"), 0o600)); err != nil {
		t.Fatal(err)
	}
	closed := startWithCertificates(t, dir, "--client-certs", "optional", "--access", "--root-password-file", filepath.Join(dir, "password"))
	const people = `{"set": {"name": "Ann", "dgraph.type": "Person", "knows": {"name": "Bob", "knows|since": 2020}}}`
	if out, err := runDragg(t, "mutate", people, "-o", fmt.Sprint(closed.offset), "--certs", filepath.Join(dir, "certs"), "--client-cert", "ann",
		"--creds", "user=groot;password=password"); err != nil {
		t.Fatal(err, out)
	}
	c := startRoutedCluster(t)
	for language, script := range map[string]string{
		"Python":     `python3 -m venv env && env/bin/pip install -qq -r requirements.txt && exec env/bin/python driver.py "$@"`,
		"JavaScript": `npm install --no-package-lock --no-audit --no-fund --ignore-scripts >&2 && exec node driver.mjs "$@"`,
		"Java": `mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies -DoutputDirectory=lib >&2 && ` +
			`exec java -cp 'lib/*' Check.java "$@"`,
	} {
		t.Run(language, func(t *testing.T) {
			c.awaitRouting(t)
			program := exec.CommandContext(t.Context(), "sh", "-c", script, "sh", closed.Bolt(), c.Alphas[0].Bolt())
			program.Dir, program.Stderr = dir, t.Output()
			in, inErr := program.StdinPipe()
			out, outErr := program.StdoutPipe()
			if err := errors.Join(inErr, outErr, program.Start()); err != nil {
				t.Fatal(err)
			}
			lines := bufio.NewScanner(out)
			if !lines.Scan() {
				t.Fatal(program.Wait())
			}
			killed := c.kill(t, lines.Text())
			_, err := io.WriteString(in, "killed\n")
			if err := errors.Join(err, in.Close(), program.Wait()); err != nil {
				t.Error(err)
			}
			if err := errors.Join(killed.Run(), c.Await(guarded(t))); err != nil {
				t.Fatal(err)
			}
		})
	}
}
