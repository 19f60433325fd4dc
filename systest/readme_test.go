//go:build systest

package systest

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// readmeBlocks returns the commands of the README: those of make, the first query, and the cluster.
func readmeBlocks(t *testing.T) (query, cluster block) {
	t.Helper()
	blocks := readBlocks(readPage(t, "README.md"))
	if len(blocks) != 3 {
		t.Fatalf("README.md has %d blocks of commands, and the tests know three", len(blocks))
	}
	return blocks[1], blocks[2]
}

// runTutorial runs the first query of the README and the commands of the tutorial on the film example.
func runTutorial(t *testing.T, d *Dragg) {
	t.Helper()
	term := newTerminal(t, d.offset, d.Data)
	query, _ := readmeBlocks(t)
	term.check(t, query.script, `{…"count(director.film)": 11…}…count(film)…11…(1 row)`)
	term.follow(t, readPage(t, "docs/tutorial.md"), 8)
}

// The ten lines of the README start a cluster, write, move a predicate and read it, with the output that the README shows. They run
// in the README's order, between two starts of the command of make run in the same directory.
func TestReadmeCluster(t *testing.T) {
	t.Parallel()
	query, cluster := readmeBlocks(t)
	up := regexp.MustCompile(`bin/dragg up .*`).FindString(readPage(t, "Makefile"))
	makeRun := ": >up.log; " + strings.Replace(up, "$(DATA)", "./data", 1) + ` >>up.log &
		until grep -q Ctrl-C up.log; do kill -0 $!; sleep 0.1; done
		` + query.script
	term := newTerminal(t, ports.Offset(t, 2), t.TempDir())
	term.check(t, makeRun, `{…"count(director.film)": 11…}…(1 row)`)
	term.check(t, cluster.script, cluster.shown)
	term.check(t, makeRun, `{…"count(director.film)": 11…}…(1 row)`)
}

// The commands and the Go program of docs/clients.md work as the page says.
func TestClientsPage(t *testing.T) {
	t.Parallel()
	term := newTerminal(t, ports.Offset(t, 1), "")
	term.follow(t, readPage(t, "docs/clients.md"), 6)
	term.checkProgram(t, "go", "main.go", "go -C "+term.root+` build -o "$PWD/main" "$PWD/main.go"`, "./main")
}

// The programs in JavaScript, Python and Java of docs/clients.md work with the libraries that the page names.
func TestClientsPageInOtherLanguages(t *testing.T) {
	longOnly(t, "installs packages with npm, pip and Maven")
	t.Parallel()
	term, page := newTerminal(t, ports.Offset(t, 1), ""), readPage(t, "docs/clients.md")
	term.follow(t, page, 6)
	install := func(program string) string { return regexp.MustCompile(program + " install [^`]+").FindString(page) }
	term.checkProgram(t, "js", "main.js", install("npm")+" --prefix . --silent --no-audit --ignore-scripts", "node main.js")
	term.checkProgram(t, "python", "main.py", "python3 -m venv env; env/bin/"+install("pip")+" -qq", "env/bin/python main.py")
	term.checkProgram(t, "java", "Main.java", installJava(t), "java -cp 'lib/*' Main.java 2>/dev/null")
}

// checkProgram writes the program in a language of docs/clients.md to a file, and runs it twice. Only the first run may create the user.
func (term *terminal) checkProgram(t *testing.T, language, file, prepare, run string) {
	t.Helper()
	program, shown := readProgram(t, "docs/clients.md", "", language)
	term.writeProgram(t, file, program)
	term.check(t, prepare+"\n"+run, cmp.Or(shown, "created…")) // dgraph-js also prints that it has closed
	term.check(t, run, "exists…")
}

// readProgram returns the first program in a language after a heading of a page, and the output that the page shows for it, or "".
func readProgram(t *testing.T, page, heading, language string) (program, shown string) {
	t.Helper()
	_, text, _ := strings.Cut(readPage(t, page), heading)
	m := regexp.MustCompile("(?ms)^```" + language + "\n(.*?)^```\n(?:```\n(.*?)^```\n)?").FindStringSubmatch(text)
	if m == nil {
		t.Fatalf("%s has no program in %s after %q", page, language, heading)
	}
	return m[1], m[2]
}

func (term *terminal) writeProgram(t *testing.T, file, program string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(term.dir, file), []byte(term.localize(program)), 0o600); err != nil {
		t.Fatal(err)
	}
}

// The examples for Neo4j's drivers in docs/cypher.md print what the page says, with the drivers of testdata/bolt.
func TestDriversOfCypherPage(t *testing.T) {
	longOnly(t, "installs packages with pip, npm and Maven")
	t.Parallel()
	term := newTerminal(t, ports.Offset(t, 1), "")
	if err := os.CopyFS(term.dir, os.DirFS(filepath.Join("testdata", "bolt"))); err != nil {
		t.Fatal(err)
	}
	term.serve(t, "dragg up --data data", "")
	read := func(language string) string {
		program, _ := readProgram(t, "docs/cypher.md", "## Drivers", language)
		return program
	}
	python, shown := readProgram(t, "docs/cypher.md", "## Drivers", "python")
	options, _ := readProgram(t, "docs/cypher.md", "### Options of a transaction", "python")
	term.writeProgram(t, "main.py", python)
	term.check(t, "python3 -m venv env; env/bin/pip install -qq -r requirements.txt; env/bin/python main.py", shown)
	term.writeProgram(t, "main.py", python+"    "+strings.ReplaceAll(options, "\n", "\n    "))
	await.Until(t, "the best-effort read", func() error { return term.try(t, "env/bin/python main.py", "taken\ntaken\n1", false) })

	term.writeProgram(t, "main.mjs", read("js"))
	term.check(t, "npm install --silent --no-audit --ignore-scripts; node main.mjs", "Ann")
	term.writeProgram(t, "Main.java", "import java.util.Map; import org.neo4j.driver.*;\n"+
		"class Main { public static void main(String[] args) {\n"+read("java")+"} }")
	term.check(t, "mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies -DoutputDirectory=lib >maven.log 2>&1\n"+
		"java -cp 'lib/*' Main.java 2>/dev/null", "Ann")
	term.writeProgram(t, "main.go", `package main
		import ("context"; "fmt"; "github.com/neo4j/neo4j-go-driver/v5/neo4j")
		func main() { if err := run(context.Background()); err != nil { panic(err) } }
		func run(ctx context.Context) error {`+read("go")+"return nil }")
	term.check(t, "go -C "+term.root+` build -o "$PWD/main" "$PWD/main.go"; ./main`, "Ann")
}
