//go:build systest

package beside

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"dragg/internal/await"
)

// process is the id of the process of a system.
type process int

// startServer starts a server whose output goes to the file log in dir. It is stopped when the benchmark ends.
func startServer(b *testing.B, dir string, cmd *exec.Cmd) process {
	b.Helper()
	log, err := os.Create(filepath.Join(dir, "log"))
	must(b, err)
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, log, log
	must(b, errors.Join(cmd.Start(), log.Close()))
	b.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM) // it may have ended
		_ = cmd.Wait()                          // the status after a signal differs between the servers
		if text, err := os.ReadFile(log.Name()); err == nil && b.Failed() {
			b.Logf("%s ends with:\n%s", log.Name(), text[max(0, len(text)-1000):])
		}
	})
	return process(cmd.Process.Pid)
}

// awaitServer waits until a condition holds. A large graph can need more than await.Limit, so it waits while the server works.
func (p process) awaitServer(b *testing.B, goal string, condition func() error) {
	b.Helper()
	for {
		before := p.processorTime(b)
		err := await.Poll(goal, condition)
		if err == nil {
			return
		}
		if p.processorTime(b)-before < await.Limit/20 {
			b.Fatal(err)
		}
	}
}

// stat returns a field of /proc/PID/stat, with its number in proc(5).
func (p process) stat(b *testing.B, field int) int64 {
	b.Helper()
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", p))
	must(b, err)
	afterName := string(text)[strings.LastIndexByte(string(text), ')')+1:] // the name can contain spaces
	n, err := strconv.ParseInt(strings.Fields(afterName)[field-3], 10, 64)
	must(b, err)
	return n
}

func (p process) processorTime(b *testing.B) time.Duration {
	b.Helper()
	const user, system, tick = 14, 15, 10 * time.Millisecond
	return time.Duration(p.stat(b, user)+p.stat(b, system)) * tick
}

func (p process) residentBytes(b *testing.B) int64 {
	b.Helper()
	const pages = 24
	return p.stat(b, pages) * int64(os.Getpagesize())
}

// run runs a program to its end.
func run(b *testing.B, cmd *exec.Cmd) {
	b.Helper()
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("%v: %v\n%s", cmd.Args, err, out)
	}
}

func writeFile(b *testing.B, path string, lines ...string) string {
	b.Helper()
	must(b, os.MkdirAll(filepath.Dir(path), 0o700))
	must(b, os.WriteFile(path, []byte(strings.Join(lines, "\n")+"\n"), 0o600))
	return path
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func must(b *testing.B, err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}
