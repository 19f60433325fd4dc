package servers

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/seed"
)

// java is a server that runs in a Java virtual machine.
type java struct {
	t     testing.TB
	dir   string
	args  []string
	cmd   *exec.Cmd
	ended chan struct{}
}

// needJava skips a test unless it is a long one. See Program for a missing server.
func needJava(t testing.TB, server string) {
	t.Helper()
	if !seed.Long() {
		t.Skipf("needs the server %s: runs in make test-long, or with TEST_LONG=1", server)
	}
	if _, err := os.Stat(filepath.Join(Dir(server), ".installed")); err != nil {
		missing(t, server)
	}
}

// newJava returns a server that is not yet running, with the libraries of an installed one. A failed test prints the end of the log.
func newJava(t testing.TB, server string, heapMiB int) *java {
	t.Helper()
	needJava(t, server)
	j := &java{t: t, dir: t.TempDir()}
	j.args = []string{
		fmt.Sprintf("-Xmx%dm", heapMiB), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Djava.io.tmpdir=" + j.dir,
		"-cp", filepath.Join(Dir(server), "lib", "*"), "-Dlogback.configurationFile=" + j.file("logback.xml",
			`<configuration><appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%d %p %m%n</pattern></encoder>`,
			`</appender><root level="INFO"><appender-ref ref="out"/></root></configuration>`),
	}
	t.Cleanup(func() {
		if j.Kill(); t.Failed() {
			text := j.log()
			t.Logf("the log of %s ends with:\n%s", server, text[max(0, len(text)-6000):])
		}
	})
	return j
}

// file writes a file in the directory of the server, and returns its path.
func (j *java) file(name string, lines ...string) string {
	j.t.Helper()
	path := filepath.Join(j.dir, name)
	if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")+"\n"), 0o600); err != nil {
		j.t.Fatal(err)
	}
	return path
}

func (j *java) log() string {
	text, _ := os.ReadFile(filepath.Join(j.dir, "log")) // the server may not have run
	return string(text)
}

// start runs a class, and waits until its log contains a text.
func (j *java) start(ready string, args ...string) {
	j.t.Helper()
	log, err := os.Create(filepath.Join(j.dir, "log"))
	if err != nil {
		j.t.Fatal(err)
	}
	cmd, ended := exec.Command("java", slices.Concat(j.args, args)...), make(chan struct{})
	cmd.Dir, cmd.Stdout, cmd.Stderr = j.dir, log, log
	err = cmd.Start()
	if _ = log.Close(); err != nil { // the process has its own descriptor
		j.t.Fatal(err)
	}
	j.cmd, j.ended = cmd, ended
	go func() {
		defer close(ended)
		_ = cmd.Wait() // the log has the reason
	}()
	await.Until(j.t, "the log contains "+ready, func() bool {
		hasEnded := false
		select {
		case <-ended:
			hasEnded = true
		default:
		}
		isReady := strings.Contains(j.log(), ready)
		if hasEnded && !isReady {
			j.t.Fatalf("%s has ended", args)
		}
		return isReady
	})
}

// Kill ends the server immediately.
func (j *java) Kill() {
	if j.cmd != nil {
		_ = j.cmd.Process.Kill()
		<-j.ended
	}
}
