//go:build systest

package systest

import (
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// The tests of the web console in console/test pass in a real browser.
func TestConsole(t *testing.T) {
	t.Parallel() // the browser mostly waits
	env := os.Environ()
	for _, name := range []string{"node", "npm", "chromium"} {
		path, err := exec.LookPath(name)
		if err != nil && os.Getenv("CI") == "" {
			t.Skip("install " + name + " to run this test")
		}
		if err != nil {
			t.Fatal(err)
		}
		if name == "chromium" {
			env = append(env, "CHROMIUM="+path)
		}
	}
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, args := range map[string][]string{"DRAGG_URL": nil, "DRAGG_SECURED_URL": {"--access", "--root-password-file", password}} {
		d := &Dragg{Bin: bin, Data: t.TempDir(), Args: append(args, "--example", "film")}
		if err := d.Start(t.Context()); err != nil {
			t.Fatal(err)
		}
		defer func() { _ = d.Kill() }()
		env = append(env, name+"="+d.HTTP()+"/")
	}
	damaged, pid := startDamagedCluster(t)
	env = append(env, "DRAGG_DAMAGED_URL="+damaged+"/", "DRAGG_DAMAGED_PID="+strconv.Itoa(pid))
	root, err := filepath.Abs("..")
	if err != nil {
		t.Fatal(err)
	}
	run := func(name string, args ...string) {
		t.Helper()
		runIn(t, filepath.Join(root, "console"), env, name, args...)
	}
	runIn(t, root, env, "make", "console/node_modules/.package-lock.json")
	sources, err := filepath.Glob(filepath.Join(root, "console", "test", "browser", "*.spec.ts"))
	if err != nil || len(sources) == 0 {
		t.Fatal("no tests found", err)
	}
	bundle := []string{ // Node.js 20 does not read TypeScript
		"tool", "-modfile=../tools/go.mod", "esbuild", "--bundle", "--platform=node", "--format=esm", "--packages=external",
		"--outdir=node_modules/.tests", "--entry-names=[name]", "--out-extension:.js=.mjs", "--log-level=warning", "test/pure.test.ts",
	}
	tests := []string{"--test", "--test-concurrency=2", "--test-reporter=spec", "node_modules/.tests/pure.test.mjs"}
	for _, s := range sources {
		name := filepath.Base(s)
		bundle = append(bundle, "test/browser/"+name)
		tests = append(tests, "node_modules/.tests/"+strings.TrimSuffix(name, ".ts")+".mjs")
	}
	run("go", bundle...)
	run("node", tests...)
}

// The libraries in console/lib are those that make console-lib builds from package-lock.json. The same command checks the types and
// the format of the console's code.
func TestConsoleLibraries(t *testing.T) {
	longOnly(t, "installs packages with npm")
	runIn(t, "..", nil, "make", "console-lib")
	runIn(t, "..", nil, "git", "diff", "--exit-code", "--stat", "--", "console/lib")
}

func runIn(t *testing.T, dir string, env []string, name string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Dir, cmd.Env = dir, env
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", name, err, out)
	}
	t.Logf("%s", out)
}

// With --console=false, the address of the console returns the empty response that load balancers expect.
func TestNoConsole(t *testing.T) {
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: bin, Data: t.TempDir(), Args: []string{"--console=false"}}
	if err := d.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.Kill() }()
	resp, err := http.Get(d.HTTP() + "/")
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if body, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != http.StatusOK || len(body) > 0 {
		t.Errorf("status %d, body %q, %v", resp.StatusCode, body, err)
	}
}
