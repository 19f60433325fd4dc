package file

import (
	"os"
	"path/filepath"
	"testing"
)

func TestSetAside(t *testing.T) {
	path := filepath.Join(t.TempDir(), "key")
	if old, err := SetAside(path); old != "" || err != nil {
		t.Errorf("without a file: got %q, %v", old, err)
	}
	for _, suffix := range []string{".old1", ".old2"} {
		if _, err := Replace(path, []byte(suffix)); err != nil {
			t.Fatal(err)
		}
		if old, err := SetAside(path); old != path+suffix || err != nil {
			t.Errorf("got %q, %v, want %s", old, err, suffix)
		}
	}
	if text, err := os.ReadFile(path + ".old1"); string(text) != ".old1" {
		t.Errorf("the first file has %q, %v", text, err)
	}
}
