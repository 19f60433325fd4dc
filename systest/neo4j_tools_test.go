//go:build systest

package systest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// toolCommand returns a command in testdata/tools. It inherits the environment, which may configure the downloads.
func toolCommand(t *testing.T, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Dir = filepath.Join("testdata", "tools")
	cmd.Env = append(cmd.Environ(), "PYTHONDONTWRITEBYTECODE=1")
	return cmd
}

func mustRunTool(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	var out strings.Builder
	cmd.Stdout, cmd.Stderr = &out, t.Output()
	if err := cmd.Run(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, &out)
	}
	return out.String()
}

// startForTool starts an empty database, and returns its URL for Bolt.
func startForTool(t *testing.T) string {
	t.Helper()
	d := &Dragg{Bin: builtProgram(t), Data: t.TempDir()}
	if err := d.Start(guarded(t)); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Kill() })
	return "neo4j://" + d.Bolt()
}

// cypher-shell runs a script with parameters, transactions and a constraint, and stops at the first error.
func TestCypherShell(t *testing.T) {
	longOnly(t, "installs packages with Maven")
	t.Parallel()
	lib := t.TempDir()
	mustRunTool(t, toolCommand(t, "mvn", "-B", "-q", "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies",
		"-DoutputDirectory="+lib))
	shell := toolCommand(t, "java", "-Duser.home="+t.TempDir(), "-cp", filepath.Join(lib, "*"), "org.neo4j.shell.Main",
		"-a", startForTool(t), "-u", "neo4j", "-p", "password", "--format", "plain", "-f", "script.cypher")
	var failure strings.Builder
	shell.Stderr = &failure
	out, err := shell.Output()
	if want := readFile(t, filepath.Join(shell.Dir, "script.out")); string(out) != want {
		t.Errorf("the shell prints\n%s\nbut with Neo4j\n%s", out, want)
	}
	if err == nil || !strings.Contains(failure.String(), "already exists with label `Account`") {
		t.Errorf("the duplicate gives %v: %s", err, &failure)
	}
}

// LangChain, LlamaIndex and neomodel pass the tests in testdata/tools with a real embedding model, and the example graph-rag finds
// its answers.
func TestPythonTools(t *testing.T) {
	longOnly(t, "installs packages with pip, and downloads a model")
	t.Parallel()
	env := t.TempDir()
	example, err := filepath.Abs(filepath.Join("..", "examples", "graph-rag"))
	if err != nil {
		t.Fatal(err)
	}
	mustRunTool(t, toolCommand(t, "python3", "-m", "venv", env))
	mustRunTool(t, toolCommand(t, filepath.Join(env, "bin", "pip"), "install", "-qq", "--no-compile", "-r", "requirements.txt"))
	python := func(t *testing.T, url string, args ...string) string {
		t.Helper()
		cmd := toolCommand(t, filepath.Join(env, "bin", "python"), args...)
		cmd.Env = append(cmd.Env, "NEO4J_URI="+url, "NEO4J_URL="+url, "NEO4J_USERNAME=neo4j", "NEO4J_PASSWORD=password",
			"NEO4J_DATABASE=neo4j", "PYTHONPATH="+example)
		return mustRunTool(t, cmd)
	}
	for _, library := range []string{"langchain", "llamaindex", "neomodel"} {
		t.Run(library, func(t *testing.T) { python(t, startForTool(t), "-m", "unittest", "test_"+library) })
	}
	t.Run("example", func(t *testing.T) {
		url := startForTool(t)
		checkGraphRAG(t, func(args ...string) string {
			return python(t, url, append([]string{filepath.Join(example, "ask.py")}, args...)...)
		})
	})
}

// checkGraphRAG asks the example questions that need its vectors, its words and its edges.
func checkGraphRAG(t *testing.T, ask func(args ...string) string) {
	const link = "# Pets\n\nThe cat sleeps all day on the sofa, unless it is time for [its meal](kitchen.md#fish).\n"
	const kitchen = "# Bread\n\nKnead the dough, leave it overnight, and bake it in the oven ZX81 for an hour.\n\n" +
		"## Fish\n\nThe tins of sardines are on the top shelf, behind the jars of marmalade.\n"
	dir := t.TempDir()
	load := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		ask("--load", filepath.Join(dir, name))
	}
	expect := func(question string, want ...string) {
		t.Helper()
		got := ask("--count", "1", question)
		for _, text := range want {
			if !strings.Contains(got, text) {
				t.Errorf("%s: %q is missing in\n%s", question, text, got)
			}
		}
	}
	load("pets.md", link)
	load("kitchen.md", kitchen)
	load("kitchen.md", strings.Replace(kitchen, "top shelf", "floor", 1))
	expect("Where does my kitten nap?", "pets.md#pets (by meaning)", "-> kitchen.md#fish: The tins of sardines are on the floor")
	expect("kitten: ZX81?", "kitchen.md#bread (by meaning and words)")

	guides, err := filepath.Abs(filepath.Join("..", "docs"))
	if err != nil {
		t.Fatal(err)
	}
	ask("--load", filepath.Join(guides, "backup.md"), filepath.Join(guides, "cypher.md"))
	expect("Does a transaction wait for a lock?", "cypher.md#conflicts-instead-of-locks")
}
