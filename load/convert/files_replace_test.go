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

// A load must not find the files that were written before a failure.
func TestFailedTablesLeaveNoFiles(t *testing.T) {
	data, dir := filepath.Join(t.TempDir(), "export.rdf"), t.TempDir()
	if err := os.WriteFile(data, []byte("<0x1> <e> \"[1]\" .\n<0x1> <a> \"x\" (f=1) .\n<0x2> <e> \"[]\" .\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err := WriteTables(t.Context(), TablesConfig{Data: data, Schema: "e: float32vector .\na: string .", Dir: dir, Format: "parquet"})
	if files, _ := os.ReadDir(dir); err == nil || len(files) > 0 {
		t.Errorf("got %v and the files %v", err, files)
	}
}
