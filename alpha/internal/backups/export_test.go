package backups

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/graph"
)

// emptySource is a database without data. An error of Retain may mean that only its response was lost.
type emptySource struct {
	retainErr error
	released  int
}

func (s *emptySource) Query(context.Context, graph.Namespace, string, uint64, int) ([]byte, uint64, error) {
	return []byte("{}"), 1, nil
}
func (s *emptySource) GraphQL(graph.Namespace) string { return "" }
func (s *emptySource) Retain(context.Context) error   { return s.retainErr }
func (s *emptySource) Release(context.Context)        { s.released++ }
func (s *emptySource) CheckSpace(string, int64) error { return nil }

// An export removes the files of a killed process of the same node, but not those of other nodes.
func TestInterruptedExport(t *testing.T) {
	dir, source := t.TempDir(), &emptySource{}
	for _, name := range []string{"incomplete-a-1", "incomplete-a-2"} {
		if err := os.MkdirAll(filepath.Join(dir, name, "namespace-0"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	e := &Export{Destination: dir, Node: "a-1", Namespaces: []graph.Namespace{0}, Source: source, Logger: slog.New(slog.DiscardHandler)}
	if err := e.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	files, err := os.ReadDir(dir)
	if err != nil || len(files) != 2 || !strings.HasPrefix(files[0].Name(), "dgraph.r1.") || files[1].Name() != "incomplete-a-2" {
		t.Error(files, err)
	}
	source.retainErr = errors.New("lost")
	if err := e.Run(t.Context()); !errors.Is(err, source.retainErr) || source.released != 2 {
		t.Errorf("%v, released %d times", err, source.released)
	}
}
