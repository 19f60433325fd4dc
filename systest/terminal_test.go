//go:build systest

package systest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"

	"dragg/internal/await"
	"dragg/internal/seed"
)

// shellBlock matches commands in a page, and the output in the block that follows immediately. CONTRIBUTING.md lists the modes.
var shellBlock = regexp.MustCompile("(?ms)^```sh ?(\\w*)\n(.*?)^```\n(?:```(?:json|yaml)?\n(.*?)^```\n)?")

// keystroke matches a sentence that tells the reader to stop the newest server, or to type a line in its terminal.
var keystroke = regexp.MustCompile("[Ss]top\\s[^.]*with\\sCtrl-C|[Ee]nter\\s`(\\w+)`")

// killing matches a sentence that tells the reader to kill two nodes of the dragg up that was started first.
var killing = regexp.MustCompile("[Kk]ill\\s`(\\w+)`\\sand\\s`(\\w+)`\\swith\\s`kill -9`")

// block is a block of commands in a page.
type block struct {
	text         string // between the previous block and this one
	mode, script string
	shown        string // the output; "" if the page omits it
}

func readBlocks(page string) (blocks []block) {
	end := 0
	for _, at := range shellBlock.FindAllStringIndex(page, -1) {
		m := shellBlock.FindStringSubmatch(page[at[0]:at[1]])
		blocks = append(blocks, block{text: page[end:at[0]], mode: m[1], script: m[2], shown: m[3]})
		end = at[1]
	}
	return blocks
}

// terminal runs the commands of a page as written, except that it shifts the ports. A script sees the variables and functions of the
// earlier ones. Each server has a terminal of its own, which lacks them.
type terminal struct {
	root    string // of the repository
	dir     string // has the programs and examples of the repository
	offset  int
	env     []string         // of a new terminal
	session []string         // the environment after the last script
	servers []*runningServer // oldest first
}

// newTerminal returns a terminal for nodes with a port offset. If data is not "", it is the directory ./data.
func newTerminal(t *testing.T, offset int, data string) *terminal {
	t.Helper()
	root, err := filepath.Abs("..")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for name, to := range map[string]string{"bin": filepath.Join(root, "bin"), "examples": filepath.Join(root, "examples"), "data": data} {
		if to == "" {
			continue
		}
		if err := os.Symlink(to, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	env := append(os.Environ(), "DRAGG_PORT_OFFSET="+strconv.Itoa(offset), "PATH="+dir+"/bin:"+os.Getenv("PATH"))
	return &terminal{root: root, dir: dir, offset: offset, env: env}
}

// portNumber matches a port of this machine, or an offset of ports.
var portNumber = regexp.MustCompile(`(localhost:|127\.0\.0\.1:)([5-9]08\d|76[89]\d)\b|(--port-offset |-o )(\d)\b`)

// localize adapts commands or their output to the ports and the directory of the terminal.
func (term *terminal) localize(text string) string {
	text = strings.NewReplacer(
		"bin/alpha ", "bin/alpha --zero localhost:5080 ", // the offset does not shift the default of --zero
		"go run ./examples/client", "go -C "+term.root+" run ./examples/client --alpha localhost:9080",
		"make install", "make -s -C "+term.root+` install GOBIN="$PWD/gobin"; PATH=$PWD/gobin:$PATH`,
		"=../dragg", "="+term.root,
	).Replace(text)
	return portNumber.ReplaceAllStringFunc(text, func(s string) string {
		m := portNumber.FindStringSubmatch(s)
		n, _ := strconv.Atoi(m[2] + m[4]) // the pattern has only digits there
		return m[1] + m[3] + strconv.Itoa(n+term.offset)
	})
}

// follow does what a page, or a part of it, tells its reader to do. The page must have at least minBlocks blocks of commands.
func (term *terminal) follow(t *testing.T, page string, minBlocks int) {
	t.Helper()
	blocks := readBlocks(page)
	if len(blocks) < minBlocks {
		t.Fatalf("found %d blocks of commands, want at least %d", len(blocks), minBlocks)
	}
	for _, b := range blocks {
		for _, m := range keystroke.FindAllStringSubmatch(b.text, -1) {
			term.press(t, m[1])
		}
		if m := killing.FindStringSubmatch(b.text); m != nil {
			term.kill(t, m[1])
			term.kill(t, m[2])
		}
		switch b.mode {
		case "":
			term.check(t, b.script, b.shown)
		case "long":
			if seed.Long() {
				term.check(t, b.script, b.shown)
			}
		case "eventually":
			await.Until(t, "the output that the page shows", func() error { return term.try(t, b.script, b.shown, false) })
		case "fails":
			if err := term.try(t, b.script, b.shown, true); err != nil {
				t.Fatal(err)
			}
		case "server":
			term.serve(t, b.script, b.shown)
		case "elsewhere": // package deploy checks the flags
		default:
			t.Fatalf("unknown mode %q of\n%s", b.mode, b.script)
		}
	}
}

// check runs a script, and compares its output with the one that a page shows.
func (term *terminal) check(t *testing.T, script, shown string) {
	t.Helper()
	if err := term.try(t, script, shown, false); err != nil {
		t.Fatal(err)
	}
}

// try runs a script. It returns an error if the script ends otherwise than expected, or prints another output than shown.
func (term *terminal) try(t *testing.T, script, shown string, mustFail bool) error {
	t.Helper()
	saved := filepath.Join(t.TempDir(), "env")
	cmd := term.command(t, `set -a; trap 'env -0 >"`+saved+`"; kill $(jobs -p) 2>/dev/null || true; wait' EXIT`+"\n"+script)
	cmd.Env = append(cmd.Env, term.session...)
	out, err := cmd.CombinedOutput()
	t.Logf("%s\n%s", script, out)
	if (err != nil) != mustFail || !isShownAs(string(out), term.localize(shown)) {
		return errors.Join(fmt.Errorf("%s\ngot\n%s\nwant\n%s", script, out, shown), err)
	}
	session, err := os.ReadFile(saved)
	term.session = strings.Split(strings.TrimSuffix(string(session), "\x00"), "\x00")
	return err
}

func (term *terminal) command(t *testing.T, script string) *exec.Cmd {
	cmd := exec.CommandContext(guarded(t), "bash", "-ec", term.localize(script))
	cmd.Dir, cmd.Env = term.dir, append([]string(nil), term.env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) } // also the servers of the script
	return cmd
}

// runningServer is a command that runs until Ctrl-C.
type runningServer struct {
	cmd   *exec.Cmd
	stdin io.Writer
	done  chan struct{} // closed when the process has ended
	err   error         // of the process; valid after done

	mu  sync.Mutex
	out bytes.Buffer // guarded by mu
}

func (s *runningServer) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.out.Write(p)
}

func (s *runningServer) output() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.out.String()
}

// awaitOutput waits until the output of the server is as wanted.
func (s *runningServer) awaitOutput(t *testing.T, isWanted func(out string) bool) {
	t.Helper()
	await.Until(t, "the output of "+s.cmd.String(), func() error {
		select {
		case <-s.done:
			t.Fatalf("%s\nhas ended: %v\n%s", s.cmd, s.err, s.output())
		default:
		}
		if out := s.output(); !isWanted(out) {
			return fmt.Errorf("got\n%s", out)
		}
		return nil
	})
}

// serve starts a script whose last line is a server. It waits for the output that the page shows, and until dragg up is ready.
func (term *terminal) serve(t *testing.T, script, shown string) {
	t.Helper()
	last := strings.LastIndex(strings.TrimSpace(script), "\n") + 1
	s := &runningServer{cmd: term.command(t, script[:last]+"exec "+script[last:]), done: make(chan struct{})}
	s.cmd.Stdout, s.cmd.Stderr = s, s
	var err error
	if s.stdin, err = s.cmd.StdinPipe(); err == nil {
		err = s.cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	go func() { // ends with the process
		s.err = s.cmd.Wait()
		close(s.done)
	}()
	t.Cleanup(func() { <-s.done }) // the end of the test's context kills the process
	term.servers = append(term.servers, s)
	s.awaitOutput(t, func(out string) bool {
		return isShownAs(out, term.localize(shown)) && (!strings.HasPrefix(script[last:], "dragg up") || strings.Contains(out, "Ctrl-C"))
	})
}

// press types a line in the terminal of the newest server, and waits for its reaction. For an empty line, it stops the server with Ctrl-C.
func (term *terminal) press(t *testing.T, line string) {
	t.Helper()
	if len(term.servers) == 0 {
		t.Fatal("the page refers to a server, but none is running")
	}
	s := term.servers[len(term.servers)-1]
	if line != "" {
		before := withoutLog(s.output())
		if _, err := fmt.Fprintln(s.stdin, line); err != nil {
			t.Fatal(err)
		}
		s.awaitOutput(t, func(out string) bool { return withoutLog(out) != before })
		return
	}
	term.servers = term.servers[:len(term.servers)-1]
	if err := s.cmd.Process.Signal(syscall.SIGINT); err != nil {
		t.Fatal(err)
	}
	<-s.done
	if s.err != nil {
		t.Fatalf("%s\nhas ended with %v\n%s", s.cmd, s.err, s.output())
	}
}

// kill kills a node in the summary of the oldest server.
func (term *terminal) kill(t *testing.T, node string) {
	t.Helper()
	m := regexp.MustCompile(`(?m)^ +` + node + ` +pid (\d+)`).FindStringSubmatch(term.servers[0].output())
	if m == nil {
		t.Fatalf("dragg up has not printed the pid of %s", node)
	}
	term.check(t, "kill -9 "+m[1], "")
}

var (
	logLine = regexp.MustCompile(`(?m)^.*time=\S+ level=.*\n`)
	// varying matches what differs between two runs: times, uids, ids and timestamps, versions, processes, durations, rates and sizes.
	varying = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+Z|0x[0-9a-f]+|\b[0-9a-f]{16,}\b|\bv\d+\.\d+\.\d+\S*|pid \d+|` +
		`\b(\d+m)?[\d.]+(µs|ms|s|/s| B| KiB| MiB)\b`)
	// leaderColumn matches a row of dragg cluster status up to its voters. Any voter can win an election.
	leaderColumn = regexp.MustCompile(`(?m)^(\d+ +)\d+( +[\d,]+ +[-\d,]+ )`)
	spaces       = regexp.MustCompile(`[ \t]+`)
)

func withoutLog(out string) string { return logLine.ReplaceAllString(out, "") }

// isShownAs reports whether an output is the one that a page shows. The page omits log lines, and … stands for any text.
func isShownAs(out, shown string) bool {
	if shown == "" {
		return true
	}
	normalize := func(text string) string {
		text = leaderColumn.ReplaceAllString(withoutLog(text), "$1#$2")
		text = spaces.ReplaceAllString(varying.ReplaceAllString(text, "#"), " ")
		return strings.TrimSpace(strings.ReplaceAll(text, " \n", "\n"))
	}
	const anyText = `(?s:.*)`
	pattern := strings.NewReplacer( // a line with only … also stands for no line
		"\n"+omitted+"\n", "\n"+anyText, "\n"+omitted, anyText, omitted+"\n", anyText, omitted, anyText,
	).Replace(regexp.QuoteMeta(normalize(shown)))
	return regexp.MustCompile(`\A` + pattern + `\z`).MatchString(normalize(out))
}
