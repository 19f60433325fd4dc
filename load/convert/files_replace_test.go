package convert

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"dragg/internal/neighbors"
)

func TestFailedConversionKeepsEarlierFiles(t *testing.T) {
	dir, failure := t.TempDir(), errors.New("connection lost")
	neighbors.Plant(t, dir, "export.rdf.gz", "export.schema")
	_, err := WriteFiles(filepath.Join(dir, "export.rdf.gz"), filepath.Join(dir, "export.schema"), func(*Output) (string, error) {
		return "", failure
	})
	if files, _ := os.ReadDir(dir); !errors.Is(err, failure) || len(files) != 2 {
		t.Errorf("got %v and the files %v", err, files)
	}
}
