package neighbors

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

// Text is the content of each planted file.
const Text = "the data of a neighbor"

// Plant creates files below dir, and fails the test at its end if one was changed or deleted. The names have slashes.
func Plant(t testing.TB, dir string, names ...string) {
	t.Helper()
	for _, name := range names {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(Text), 0o600)); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { Check(t, path) })
	}
}

// Check fails the test unless a file has the content Text.
func Check(t testing.TB, path string) {
	t.Helper()
	if text, err := os.ReadFile(path); string(text) != Text {
		t.Errorf("%s was changed or deleted: it has %.40q, error %v", path, text, err)
	}
}
