package file

import (
	"os"
	"path/filepath"
	"testing"
)

func TestReplace(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a")
	for _, text := range []string{"longer text", "short"} {
		if replaced, err := Replace(path, []byte(text)); err != nil || !replaced {
			t.Fatal(replaced, err)
		}
		if b, err := os.ReadFile(path); err != nil || string(b) != text {
			t.Errorf("%q, %v", b, err)
		}
	}
	if replaced, err := Replace(filepath.Join(path, "b"), nil); err == nil || replaced {
		t.Error("a file below a file was replaced")
	}
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "a"), 0o700); err != nil {
		t.Fatal(err)
	}
	if replaced, err := Replace(filepath.Join(dir, "a"), nil); err == nil || replaced {
		t.Error("a directory was replaced")
	}
	if files, err := os.ReadDir(dir); err != nil || len(files) != 1 {
		t.Errorf("a temporary file remains: %v, %v", files, err)
	}
}

// A temporary file from before a crash does not pass its mode on.
func TestReplaceWithMode(t *testing.T) {
	path := filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(path+".tmp", []byte("old"), 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := ReplaceWithMode(path, []byte("new"), 0o400); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm()&0o200 != 0 || info.Size() != 3 {
		t.Errorf("%v, %v", info, err)
	}
}
