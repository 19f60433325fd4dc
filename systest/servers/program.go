package servers

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// Dir returns the directory in which tools/install-servers installs a server.
func Dir(server string) string {
	return filepath.Join(cmp.Or(os.Getenv("TEST_SERVERS"), "/opt/dragg-servers"), server)
}

// Program returns the path of a program in the directory bin of a server. If tools/install-servers has not installed it, Program returns
// the first of others that exists; each is the name of a command, or a pattern of paths. If there is none, it skips the test, or fails it
// in CI.
func Program(t testing.TB, server, program string, others ...string) string {
	t.Helper()
	for _, name := range append([]string{filepath.Join(Dir(server), "bin", program)}, others...) {
		if found, _ := filepath.Glob(name); filepath.IsAbs(name) && len(found) > 0 {
			name = found[len(found)-1]
		}
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	missing(t, server)
	return ""
}

// missing skips a test, or fails it in CI.
func missing(t testing.TB, server string) {
	t.Helper()
	end := t.Skipf
	if os.Getenv("CI") != "" {
		end = t.Fatalf
	}
	end("%s is not installed: run tools/install-servers %[1]s", server)
}
