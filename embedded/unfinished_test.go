package embedded_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/embedded"
	"dragg/internal/unfinished"
)

// A database that opened in the directory of an interrupted load would have only a part of its data.
func TestOpenRefusesUnfinishedLoad(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, unfinished.Dir), 0o700); err != nil {
		t.Fatal(err)
	}
	if _, err := embedded.Open(t.Context(), dir, embedded.Options{}); !strings.Contains(fmt.Sprint(err), "has not finished filling") {
		t.Errorf("got the error %v", err)
	}
	if entries, err := os.ReadDir(dir); len(entries) != 1 {
		t.Errorf("the directory has %v, error %v", entries, err)
	}
}
