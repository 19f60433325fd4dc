//go:build systest

package systest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"dragg/internal/ports"
)

// shellBlock matches commands in a page, and the output in the block that follows immediately.
var shellBlock = regexp.MustCompile("(?ms)^```sh\n(.*?)^```\n(?:```(?:json)?\n(.*?)^```\n)?")

// terminal runs the commands of a page as written, except that it shifts the ports.
type terminal struct {
	dir    string // has the same layout as the repository, but the data of the test
	offset int
	here   *strings.Replacer
}

// newTerminal returns a terminal for nodes with a port offset, and their data directory.
func newTerminal(t *testing.T, offset int, data string) terminal {
	t.Helper()
	root, err := filepath.Abs("..")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for name, to := range map[string]string{"bin": filepath.Join(root, "bin"), "examples": filepath.Join(root, "examples"), "data": data} {
		if err := os.Symlink(to, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	at := func(port int) string { return fmt.Sprint("localhost:", port+offset) }
	return terminal{dir, offset, strings.NewReplacer(
		"localhost:8080", at(8080), "localhost:8081", at(8081), "localhost:9080", at(9080),
		"--port-offset 1", fmt.Sprint("--port-offset ", offset+1), "bin/alpha ", "bin/alpha --zero "+at(5080)+" ",
		"go run ./examples/client", "go -C "+root+" run ./examples/client --alpha "+at(9080),
	)}
}

// check runs a script, and compares its output with the one that a page shows.
func (term terminal) check(t *testing.T, script, shown string) {
	t.Helper()
	cmd := exec.CommandContext(guarded(t), "bash", "-ec", "trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT\n"+term.here.Replace(script))
	cmd.Dir = term.dir
	cmd.Env = append(os.Environ(), "DRAGG_PORT_OFFSET="+strconv.Itoa(term.offset), "PATH="+term.dir+"/bin:"+os.Getenv("PATH"))
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) } // also the servers of the script
	out, err := cmd.CombinedOutput()
	if err != nil || !shownAs(shown).MatchString(strings.TrimSpace(string(out))) {
		t.Errorf("%s\ngot\n%s%v\nwant\n%s", script, out, err, shown)
	}
}

// checkPage runs the commands of a page in order. It must have at least minBlocks of them.
func (term terminal) checkPage(t *testing.T, name string, minBlocks int) {
	t.Helper()
	blocks := shellBlock.FindAllStringSubmatch(readPage(t, name), -1)
	if len(blocks) < minBlocks {
		t.Fatalf("%s has only %d blocks of commands", name, len(blocks))
	}
	for _, b := range blocks {
		term.check(t, b[1], b[2])
	}
}

// readmeBlocks returns the commands of the README: those of make, the first query, and the cluster.
func readmeBlocks(t *testing.T) (query, cluster []string) {
	t.Helper()
	blocks := shellBlock.FindAllStringSubmatch(readPage(t, "README.md"), -1)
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
	term.check(t, query[1], `{…"count(director.film)": 11…}`)
	term.checkPage(t, "docs/tutorial.md", 8)
}

// The ten lines of the README start a cluster, write, move a predicate and read it, with the output that the README shows. They run
// in the README's order, between two starts of the command of make run in the same directory.
func TestReadmeCluster(t *testing.T) {
	t.Parallel()
	query, cluster := readmeBlocks(t)
	up := regexp.MustCompile(`bin/dragg up .*`).FindString(readPage(t, "Makefile"))
	makeRun := ": >up.log; " + strings.Replace(up, "$(DATA)", "./data", 1) + ` >>up.log &
		until grep -q Ctrl-C up.log; do kill -0 $!; sleep 0.1; done
		` + query[1]
	term := newTerminal(t, ports.Offset(t, 2), t.TempDir())
	term.check(t, makeRun, `{…"count(director.film)": 11…}`)
	term.check(t, cluster[1], cluster[2])
	term.check(t, makeRun, `{…"count(director.film)": 11…}`)
}

// The commands and the Go program of docs/clients.md work as the page says.
func TestClientsPage(t *testing.T) {
	t.Parallel()
	d := start(t)
	term := newTerminal(t, d.offset, d.Data)
	term.checkPage(t, "docs/clients.md", 3)
	root, err := filepath.Abs("..")
	if err != nil {
		t.Fatal(err)
	}
	term.checkProgram(t, "go", "main.go", "go -C "+root+` build -o "$PWD/main" "$PWD/main.go"`, "./main")
}

// The programs in JavaScript, Python and Java of docs/clients.md work with the libraries that the page names.
func TestClientsPageInOtherLanguages(t *testing.T) {
	longOnly(t, "installs packages with npm, pip and Maven")
	t.Parallel()
	d := start(t)
	term, page := newTerminal(t, d.offset, d.Data), readPage(t, "docs/clients.md")
	term.check(t, shellBlock.FindStringSubmatch(page)[1], "") // the schema
	install := func(program string) string { return regexp.MustCompile(program + " install [^`]+").FindString(page) }
	term.checkProgram(t, "js", "main.js", install("npm")+" --prefix . --silent --no-audit --ignore-scripts", "node main.js")
	term.checkProgram(t, "python", "main.py", "python3 -m venv env; env/bin/"+install("pip")+" -qq", "env/bin/python main.py")
	term.checkProgram(t, "java", "Main.java", installJava(t), "java -cp 'lib/*' Main.java 2>/dev/null")
}

// checkProgram writes the program in a language of docs/clients.md to a file, and runs it twice. Only the first run may create the user.
func (term terminal) checkProgram(t *testing.T, language, file, prepare, run string) {
	t.Helper()
	program := regexp.MustCompile("(?ms)^```" + language + "\n(.*?)^```\n").FindStringSubmatch(readPage(t, "docs/clients.md"))
	if program == nil {
		t.Fatalf("docs/clients.md has no program in %s", language)
	}
	if err := os.WriteFile(filepath.Join(term.dir, file), []byte(term.here.Replace(program[1])), 0o600); err != nil {
		t.Fatal(err)
	}
	term.check(t, prepare+"\n"+run+"\n"+run, "created\n…exists…") // dgraph-js also prints that it has closed
}

// shownAs returns a pattern for an output in a page. Timestamps, uids and durations may differ, and … stands for any text.
func shownAs(text string) *regexp.Regexp {
	pattern := regexp.QuoteMeta(strings.TrimSpace(text))
	if rest, ok := strings.CutPrefix(pattern, omitted+"\n"); ok { // a first line of … also stands for no line
		pattern = omitted + rest
	}
	for varies, by := range map[string]string{
		`0x[0-9a-f]+`:                   `0x[0-9a-f]+`,
		`(_ts":\s?)\d+`:                 `$1\d+`,
		` in [0-9.]+m?s \\\(\d+/s\\\),`: ` in \S+ \(\d+/s\),`,
		`\\\{ \\\.\\\.\\\. \\\}`:        `\{.*\}`,
		omitted:                         `(?s:.*)`,
	} {
		pattern = regexp.MustCompile(varies).ReplaceAllString(pattern, strings.ReplaceAll(by, "$1", "${1}"))
	}
	return regexp.MustCompile(`\A` + pattern + `\z`)
}
