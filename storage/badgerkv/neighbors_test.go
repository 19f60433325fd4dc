package badgerkv

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"dragg/internal/neighbors"
)

// A store deletes all files of its old generations and no others, also if the name of its directory is a pattern that matches another one.
func TestNeighborsStay(t *testing.T) {
	root := t.TempDir()
	dir := filepath.Join(root, "p[1]")
	e, err := Open(dir, Config{Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	set(t, e, "key", 1)
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	neighbors.Plant(t, root, "p1/content-1/MANIFEST", "p[1]/content-1.copy/MANIFEST", "p[1]/content-2/MANIFEST", "p[1]/notes.txt")
	empty := filepath.Join(root, "p1", "00001.mem")
	err = errors.Join(os.WriteFile(empty, nil, 0o600), os.Mkdir(generationDir(dir, 1), 0o700))
	if err := errors.Join(err, removeEmptyLogs(dir, slog.New(slog.DiscardHandler)), removeStaleGenerations(dir, 2, false)); err != nil {
		t.Fatal(err)
	}
	entries, err := os.ReadDir(dir)
	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	if want := []string{"content-1.copy", "content-2", "notes.txt"}; err != nil || !slices.Equal(names, want) {
		t.Errorf("got %q, %v, want %q", names, err, want)
	}
	if _, err := os.Stat(empty); err != nil {
		t.Error(err)
	}
}
