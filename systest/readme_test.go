//go:build systest

package systest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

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
	program := regexp.MustCompile("(?ms)^```" + language + "\n(.*?)^```\n").FindStringSubmatch(readPage(t, "docs/clients.md"))
	if program == nil {
		t.Fatalf("docs/clients.md has no program in %s", language)
	}
	if err := os.WriteFile(filepath.Join(term.dir, file), []byte(term.localize(program[1])), 0o600); err != nil {
		t.Fatal(err)
	}
	term.check(t, prepare+"\n"+run+"\n"+run, "created\n…exists…") // dgraph-js also prints that it has closed
}
