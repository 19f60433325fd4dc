package command

import (
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/await"
	"dragg/systest/embedded"
)

// guarded is a database with access control and the namespace 1. The user rita may read and write all predicates of namespace 0, but not
// change the schema. All users have the password "password".
type guarded struct {
	*embedded.Database
	address, url, exports, audit string
}

func startGuarded(t *testing.T) *guarded {
	t.Helper()
	g := &guarded{exports: t.TempDir(), audit: t.TempDir()}
	log, err := audit.Open(g.audit, audit.Options{Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := log.Close(); err != nil {
			t.Error(err)
		}
	})
	g.Database = embedded.ForTestWith(t, alpha.Config{
		Access: true, RootPasswordFile: tempFileWith(t, "p", "password"), ExportDir: g.exports, Audit: log,
	})
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer(g.Server().ServerOptions()...)
	g.Server().Register(server)
	go func() { _ = server.Serve(listener) }() // ends with Stop
	t.Cleanup(server.Stop)
	_, url, closeServers, err := g.Serve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(closeServers)
	g.address, g.url = listener.Addr().String(), url
	g.admin(t, g.token(t, "groot", 0), `addNamespace(input: {password: "password"}) { namespaceId }`)
	g.execute(t, 0, &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(`_:u <dgraph.xid> "rita" .
		_:u <dgraph.password> "password" .
		_:u <dgraph.user.group> _:g .
		_:g <dgraph.xid> "writers" .
		_:g <dgraph.acl.rule> _:r .
		_:r <dgraph.rule.predicate> "dgraph.all" .
		_:r <dgraph.rule.permission> "6" .`)}}})
	return g
}

func tempFileWith(t *testing.T, name, text string) string {
	t.Helper()
	name = filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func (g *guarded) execute(t *testing.T, ns graph.Namespace, r *api.Request) string {
	t.Helper()
	resp, err := g.Executor().Execute(t.Context(), access.System(ns), r, txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return string(resp.Json)
}

func (g *guarded) post(t *testing.T, token, path, contentType, body string) string {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, g.url+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("X-Dgraph-AccessToken", token)
	r.Header.Set("Content-Type", contentType)
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func (g *guarded) token(t *testing.T, user string, ns graph.Namespace) string {
	t.Helper()
	text := g.post(t, "", "/login", "application/json", fmt.Sprintf(`{"userid":%q,"password":"password","namespace":%d}`, user, ns))
	var login struct{ Data struct{ AccessJWT string } }
	if err := json.Unmarshal([]byte(text), &login); err != nil || login.Data.AccessJWT == "" {
		t.Fatal(text, err)
	}
	return login.Data.AccessJWT
}

func (g *guarded) admin(t *testing.T, token, mutation string) {
	t.Helper()
	if text := g.post(t, token, "/admin", "application/graphql", "mutation { "+mutation+" }"); strings.Contains(text, `"errors"`) {
		t.Fatal(text)
	}
}

func (g *guarded) run(t *testing.T, user string, ns graph.Namespace, args ...string) string {
	t.Helper()
	creds := fmt.Sprintf("user=%s;password=password;namespace=%d", user, ns)
	out, err := runDragg(append(args, "--alpha", g.address, "--creds", creds)...)
	if err != nil {
		t.Fatalf("%s: %v\n%s", args, err, out)
	}
	return out
}

// hasHash waits for an exported file, and reports whether it contains the hash of a password.
func hasHash(t *testing.T, pattern string) bool {
	t.Helper()
	var names []string
	await.Until(t, pattern, func() bool {
		names, _ = filepath.Glob(pattern) // the pattern is valid
		return len(names) > 0
	})
	f, err := os.Open(names[0])
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	r, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(r)
	if err != nil || !strings.Contains(string(text), `"Ann"`) {
		t.Fatalf("%s: %s, %v", pattern, text, err)
	}
	return strings.Contains(string(text), "$argon2id$")
}

// hashExports returns the number of the lines in the audit log for exports of the hashes in pin.
func (g *guarded) hashExports(t *testing.T) (n int) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(g.audit, "audit-000000000001.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if strings.Contains(line, `"what":"export password hashes"`) {
			if n++; !strings.Contains(line, `"user":"groot"`) || !strings.Contains(line, `"on":"pin"`) {
				t.Error(line)
			}
		}
	}
	return n
}

// Only a user who may read secrets exports the hashes of passwords, which the audit log records, and no query returns them.
func TestExportOfPasswords(t *testing.T) {
	g := startGuarded(t)
	data, defs := tempFileWith(t, "a.rdf", "_:a <name> \"Ann\" .\n_:a <pin> \"secret\" ."), tempFileWith(t, "a.schema", "pin: password .")
	for ns := range graph.Namespace(2) {
		g.run(t, "groot", ns, "live", "-f", data, "-s", defs)
	}
	for _, c := range []struct {
		user    string
		ns      graph.Namespace
		mayRead bool
	}{{"groot", 0, true}, {"rita", 0, false}, {"groot", 1, false}} {
		dir, token := t.TempDir(), g.token(t, c.user, c.ns)
		before := g.hashExports(t)
		out := g.run(t, c.user, c.ns, "export", "--to", dir)
		if after := g.hashExports(t); (after > before) != c.mayRead {
			t.Errorf("%+v: the audit log has %d new lines", c, after-before)
		}
		if hasHash(t, filepath.Join(dir, "export.rdf.gz")) != c.mayRead || strings.Contains(out, "left out the passwords in pin") == c.mayRead {
			t.Errorf("%+v: %s", c, out)
		}
		const query, want = "{ q(func: has(pin)) { name pin } }", `{"q":[{"name":"Ann"}]}`
		if got := g.post(t, token, "/query?password-hashes=true", "application/dql", query); !strings.Contains(got, want) {
			t.Errorf("%+v: %s", c, got)
		}
		if got := g.run(t, c.user, c.ns, "query", query); strings.Contains(got, "pin") {
			t.Errorf("%+v: %s", c, got)
		}
	}
	before := g.hashExports(t)
	g.admin(t, g.token(t, "groot", 0), "export(input: {namespace: 1}) { taskId }")
	if !hasHash(t, filepath.Join(g.exports, "dgraph.r*", "g01.rdf.gz")) || g.hashExports(t) == before {
		t.Error("the export of a superadmin lacks the password, or its line in the audit log")
	}
	g.admin(t, g.token(t, "groot", 1), "export(input: {}) { taskId }")
	if hasHash(t, filepath.Join(g.exports, "namespace-1", "dgraph.r*", "g01.rdf.gz")) {
		t.Error("the export of a tenant contains the password")
	}
}
