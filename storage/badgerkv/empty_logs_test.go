package badgerkv

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"

	"dragg/graph"
	"dragg/storage"
)

// A store with an empty file of a killed process opens and contains the earlier writes.
func TestOpensWithAnEmptyFile(t *testing.T) {
	for _, name := range []string{"00099.mem", "000001.vlog", "000099.vlog", "000099.sst", "DISCARD"} {
		t.Run(name, func(t *testing.T) { testOpensWithEmpty(t, name) })
	}
}

func testOpensWithEmpty(t *testing.T, name string) {
	dir := t.TempDir()
	e, err := Open(dir, Config{})
	if err != nil {
		t.Fatal(err)
	}
	var b storage.Batch
	b.SetComplete([]byte("key"), []byte("value"), 5)
	if err := e.Write(context.Background(), &b); err != nil {
		t.Fatal(err)
	}
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if e, err = Open(dir, Config{}); err != nil {
		t.Fatal(err)
	}
	r := e.ReaderAt(10)
	found := false
	err = r.Versions([]byte("key"), func(ts graph.Timestamp, v storage.Version) bool {
		found = ts == 5 && bytes.Equal(v.Value, []byte("value"))
		return true
	})
	r.Close()
	if err != nil || !found {
		t.Errorf("key found: %v, error %v", found, err)
	}
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
}
