//go:build systest

package systest

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// Dgraph's JavaScript clients for gRPC and HTTP, and common GraphQL clients, work with the database. The first two log in. The test
// needs Node.js, and installs the clients with npm.
func TestJavaScriptClients(t *testing.T) {
	longOnly(t, "installs packages with npm")
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join("testdata", "clients"))); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "password"), []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	install := exec.CommandContext(t.Context(), "npm", "install", "--no-package-lock", "--no-audit", "--no-fund", "--ignore-scripts")
	install.Dir = dir
	if out, err := install.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	d := &Dragg{Bin: bin, Data: filepath.Join(dir, "data"), Args: []string{"--access", "--root-password-file", filepath.Join(dir, "password")}}
	if err := d.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.Kill() }()
	login := exec.CommandContext(t.Context(), "node", "login.js", d.GRPC(), d.HTTP())
	login.Dir = dir
	if out, err := login.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}

	open := &Dragg{Bin: bin, Data: filepath.Join(dir, "open")}
	if err := open.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = open.Kill() }()
	graphQL := exec.CommandContext(t.Context(), "node", "graphql.mjs", open.HTTP())
	graphQL.Dir = dir
	if out, err := graphQL.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
