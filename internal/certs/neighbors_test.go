package certs

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"dragg/internal/file"
	"dragg/internal/neighbors"
)

// A key is replaced only if the authority of the directory has issued its certificate. Others get a new name.
func TestForeignKeysAreKept(t *testing.T) {
	dir := t.TempDir()
	names := []string{"ca.key", "node.key", "node.crt"}
	for _, name := range names {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(neighbors.Text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(CreateCA(dir), CreateNode(dir, []string{"localhost"}, Lifetime), Renew(dir, nodeName, Lifetime)); err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		neighbors.Check(t, filepath.Join(dir, name+".old1"))
	}
	if old, err := file.Glob(dir, "*.old*"); len(old) != len(names) {
		t.Errorf("got the old files %q, %v", old, err)
	}
}
