package operator

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/spf13/cobra"
)

// The file with a password is never overwritten, and keeps its name until the cluster has accepted the next password.
func TestPasswordFileIsKept(t *testing.T) {
	file := filepath.Join(t.TempDir(), "groot-password")
	if err := os.WriteFile(file, []byte("valid"), 0o600); err != nil {
		t.Fatal(err)
	}
	wantValid := func(name string, want bool) {
		t.Helper()
		if text, err := os.ReadFile(name); err != nil || (string(text) == "valid") != want {
			t.Errorf("%s has %q, %v; want the earlier password: %t", name, text, err, want)
		}
	}
	p, err := newRootPassword("", file)
	if err != nil {
		t.Fatal(err)
	}
	wantValid(file, true)
	cmd := &cobra.Command{}
	cmd.SetErr(io.Discard)
	if err := publishPassword(cmd, p, file); err != nil {
		t.Fatal(err)
	}
	wantValid(file, false)
	wantValid(file+".old1", true)
}
