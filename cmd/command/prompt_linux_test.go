package command

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"dragg/internal/await"
	"dragg/systest/embedded"
)

// askAt is an environment variable. If it contains the address of an Alpha, the test binary runs a prompt.
const askAt = "DRAGG_TEST_PROMPT_AT"

// TestPromptProcess is the process that the tests below start. Without the variable askAt, it does nothing.
func TestPromptProcess(*testing.T) {
	address := os.Getenv(askAt)
	if address == "" {
		return
	}
	root := Root()
	root.SetArgs([]string{"query", "--alpha", address})
	os.Exit(Main(root))
}

// screen is a pseudo-terminal on which a program runs.
type screen struct {
	keys        *os.File
	cmd         *exec.Cmd
	oldSettings *unix.Termios // settings of the terminal before the program started

	mu     sync.Mutex
	shown  strings.Builder // guarded by mu
	offset int             // offset in shown after the text that awaitText has found last
	ended  chan struct{}   // closed when the program's output has ended
}

func (s *screen) Write(b []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.shown.Write(b)
}

// openScreen starts a program on a terminal with 24 lines and 80 columns.
func openScreen(t *testing.T, cmd *exec.Cmd) *screen {
	t.Helper()
	keys, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal("a pseudo-terminal: ", err)
	}
	number, err := unix.IoctlGetInt(int(keys.Fd()), unix.TIOCGPTN)
	if err != nil {
		t.Fatal(err)
	}
	size := &unix.Winsize{Row: 24, Col: 80}
	if err := errors.Join(unix.IoctlSetPointerInt(int(keys.Fd()), unix.TIOCSPTLCK, 0),
		unix.IoctlSetWinsize(int(keys.Fd()), unix.TIOCSWINSZ, size)); err != nil {
		t.Fatal(err)
	}
	tty, err := os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	before, err := unix.IoctlGetTermios(int(tty.Fd()), unix.TCGETS)
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stdin, cmd.Stdout, cmd.Stderr = tty, tty, tty
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := errors.Join(cmd.Start(), tty.Close()); err != nil {
		t.Fatal(err)
	}
	s := &screen{keys: keys, cmd: cmd, oldSettings: before, ended: make(chan struct{})}
	go func() {
		defer close(s.ended)
		b := make([]byte, 4096)
		for {
			n, err := keys.Read(b)
			if _, werr := s.Write(b[:n]); err != nil || werr != nil {
				return // the program has ended
			}
		}
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Kill() // if the test succeeded, the process has already ended
		<-s.ended
		if err := keys.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// awaitText waits until the terminal displays text, after the text that it has found before.
func (s *screen) awaitText(t *testing.T, text string) {
	t.Helper()
	await.Until(t, fmt.Sprintf("%q is displayed", text), func() error {
		s.mu.Lock()
		defer s.mu.Unlock()
		i := strings.Index(s.shown.String()[s.offset:], text)
		if i < 0 {
			return fmt.Errorf("the output is\n%q", s.shown.String())
		}
		s.offset += i + len(text)
		return nil
	})
}

func (s *screen) press(t *testing.T, keys string) {
	t.Helper()
	if _, err := s.keys.WriteString(keys); err != nil {
		t.Fatal(err)
	}
}

// On a terminal, the command query runs a prompt. The prompt reads lines until all braces are closed, and keeps a history for
// later runs. Ctrl-C discards a line or cancels a query. Ctrl-D ends the prompt.
func TestPromptOnATerminal(t *testing.T) {
	alpha, address := fakeAlpha(t)
	state := t.TempDir()
	start := func() *screen {
		cmd := exec.Command(os.Args[0], "-test.run=^TestPromptProcess$")
		cmd.Env = append(os.Environ(), askAt+"="+address, "XDG_STATE_HOME="+state, "TERM=xterm")
		s := openScreen(t, cmd)
		s.awaitText(t, "Ctrl-D to quit.")
		return s
	}
	end := func(s *screen) {
		s.press(t, "\x04")
		if err := s.cmd.Wait(); err != nil {
			t.Fatalf("the prompt ended with %v\n%s", err, s.shown.String())
		}
		<-s.ended
	}
	const up, ctrlC = "\x1b[A", "\x03"

	s := start()
	s.awaitText(t, "dragg> ")
	s.press(t, "{\r")
	s.awaitText(t, "...")
	s.press(t, "one\ttwo }\r")
	s.awaitText(t, `"text": "{ one two }"`)
	s.awaitText(t, "s)\r\ndragg> ")

	s.press(t, "{ dropped")
	s.awaitText(t, "{ dropped") // until the line editor reads keys, the terminal turns Ctrl-C into a signal
	s.press(t, ctrlC)
	s.awaitText(t, "^C")
	s.press(t, "\r{\r bad() }\r")
	s.awaitText(t, "line 2 column 4: bad\r\n   bad() }\r\n     ^\r\n")

	s.press(t, "{ slow }\r")
	if got := <-alpha.slow; got != "asked" {
		t.Fatal(got)
	}
	s.press(t, ctrlC)
	s.awaitText(t, "cancelled")
	if got := <-alpha.slow; got != "gone" {
		t.Fatal(got)
	}
	s.press(t, `\schema`+"\r")
	s.awaitText(t, "name: string .")
	end(s)

	s = start()
	s.press(t, up+up+up+up)
	s.awaitText(t, "{ one  two }")
	s.press(t, "\r")
	s.awaitText(t, `"text": "{ one two }"`)
	end(s)

	text, err := os.ReadFile(filepath.Join(state, "dragg", "history"))
	if want := "{ one  two }\n{ bad() }\n{ slow }\n\\schema\n{ one  two }\n"; err != nil || string(text) != want {
		t.Errorf("history %q: %v", text, err)
	}
}

// The prompt changes the schema and data of a real database.
func TestPromptChanges(t *testing.T) {
	d := embedded.ForTest(t)
	address := listenOn(t, d)
	cmd := exec.Command(os.Args[0], "-test.run=^TestPromptProcess$")
	cmd.Env = append(os.Environ(), askAt+"="+address, "XDG_STATE_HOME="+t.TempDir(), "TERM=xterm")
	s := openScreen(t, cmd)
	s.awaitText(t, "dragg> ")
	for _, step := range [][2]string{
		{`\alter name: string @index(exact) .`, "s)"},
		{`{ set { _:a <name> "Ann" . } }`, `"commit_ts"`},
		{`{ q(func: eq(name, "Ann")) { count(uid) } }`, `"count": 1`},
		{`\explain { set { _:a <name> "Bob" . } }`, "no plan"},
	} {
		s.press(t, step[0]+"\r")
		s.awaitText(t, step[1])
		s.awaitText(t, "\r\ndragg> ")
	}
}

// A prompt restores the terminal's settings when it ends by SIGTERM.
func TestPromptRestoresTheTerminal(t *testing.T) {
	_, address := fakeAlpha(t)
	cmd := exec.Command(os.Args[0], "-test.run=^TestPromptProcess$")
	cmd.Env = append(os.Environ(), askAt+"="+address, "XDG_STATE_HOME="+t.TempDir(), "TERM=xterm")
	s := openScreen(t, cmd)
	s.awaitText(t, "dragg> ")
	if err := cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Wait(); err != nil {
		t.Fatal(err)
	}
	after, err := unix.IoctlGetTermios(int(s.keys.Fd()), unix.TCGETS)
	if err != nil {
		t.Fatal(err)
	}
	if s.oldSettings.Lflag != after.Lflag {
		t.Errorf("flags %x before, %x after", s.oldSettings.Lflag, after.Lflag)
	}
}
