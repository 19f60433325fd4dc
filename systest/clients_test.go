//go:build systest

package systest

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"dragg/internal/certs"
	"dragg/internal/ports"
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

// installJava returns a command that copies dgraph4j and its libraries to the directory lib.
func installJava(t *testing.T) string {
	t.Helper()
	pom, err := filepath.Abs(filepath.Join("testdata", "clients", "pom.xml"))
	if err != nil {
		t.Fatal(err)
	}
	return "cp '" + pom + "' project.xml; mvn -B -q -f project.xml " +
		"org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies -DoutputDirectory=lib >maven.log 2>&1 || cat maven.log"
}

// pydgraph and dgraph4j log in over TLS, recognize a conflict as the error after which they retry, and replace an expired token.
func TestPythonAndJavaClients(t *testing.T) {
	longOnly(t, "installs packages with pip and Maven")
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: bin, Data: t.TempDir(), offset: ports.Offset(t, 1)}
	term := newTerminal(t, d.offset, d.Data)
	if err := os.CopyFS(term.dir, os.DirFS(filepath.Join("testdata", "clients"))); err != nil {
		t.Fatal(err)
	}
	term.check(t, "dragg cert ca; dragg cert node localhost 127.0.0.1; dragg cert user ann; printf password >password", omitted)
	dir := filepath.Join(term.dir, "certs")
	store, err := certs.OpenClient(dir, "ann")
	if err != nil {
		t.Fatal(err)
	}
	d.TLS = store.DialServer()
	d.Args = []string{
		"--certs", dir, "--client-certs", "optional",
		"--access", "--root-password-file", filepath.Join(term.dir, "password"), "--access-token-lifetime", "1m",
	}
	if err := d.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Kill() })
	for language, script := range map[string]string{
		"Python": "python3 -m venv env; env/bin/pip install -qq pydgraph==25.2.0\n" +
			"GRPC_DEFAULT_SSL_ROOTS_FILE_PATH=certs/ca.crt env/bin/python closed.py localhost:9080",
		"Java": installJava(t) + "\njava -cp 'lib/*' Closed.java localhost:9080",
	} {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			own := *term // a script changes the environment of its terminal
			own.check(t, script, "…aborted…\n2")
		})
	}
}
