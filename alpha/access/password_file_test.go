package access

import (
	"os"
	"path/filepath"
	"testing"

	"dragg/internal/neighbors"
)

// The file of an interrupted start may have the valid password.
func TestEarlierPasswordFileIsKept(t *testing.T) {
	path := filepath.Join(t.TempDir(), "groot-password")
	if err := os.WriteFile(path, []byte(neighbors.Text), 0o600); err != nil {
		t.Fatal(err)
	}
	p, err := NewRootPassword("", path)
	if err == nil {
		err = p.Discard()
	}
	if err != nil {
		t.Fatal(err)
	}
	neighbors.Check(t, path+".old1")
}
