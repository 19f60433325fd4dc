package lint

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// module is the module path in go.mod.
const module = "dragg"

// file is a Go file of the project.
type file struct {
	path      string // path relative to the root of the repository, with slashes
	pkg       string // directory relative to the root of the repository
	text      []byte
	syntax    *ast.File
	generated bool
	test      bool
}

var (
	fset  = token.NewFileSet()
	files = sync.OnceValues(readFiles)
)

// source returns all Go files of the project.
func source(t *testing.T) []*file {
	t.Helper()
	all, err := files()
	if err != nil {
		t.Fatal(err)
	}
	if len(all) < 50 {
		t.Fatalf("found only %d files: wrong directory", len(all))
	}
	return all
}

func readFiles() ([]*file, error) {
	root := filepath.Join("..", "..")
	var all []*file
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := d.Name()
		if d.IsDir() && path != root && (strings.HasPrefix(name, ".") || name == "testdata" || name == "node_modules" || name == "bin" || name == "data") {
			return fs.SkipDir
		}
		if d.IsDir() || !strings.HasSuffix(name, ".go") {
			return nil
		}
		rel, err := filepath.Rel(root, path)
		if err != nil {
			return err
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		syntax, err := parser.ParseFile(fset, path, text, parser.ParseComments)
		if err != nil {
			return err
		}
		rel = filepath.ToSlash(rel)
		all = append(all, &file{
			path: rel, pkg: filepath.ToSlash(filepath.Dir(rel)), text: text, syntax: syntax,
			generated: ast.IsGenerated(syntax), test: strings.HasSuffix(name, "_test.go"),
		})
		return nil
	})
	return all, err
}

func (f *file) lines() [][]byte { return bytes.Split(f.text, []byte{'\n'}) }

func (f *file) line(p token.Pos) int { return fset.Position(p).Line }

// product reports whether the file is part of the programs, and neither generated, a test nor a tool.
func (f *file) product() bool {
	switch f.pkg {
	case "adapter/adaptertest", "alpha/internal/runnertest",
		"internal/await", "internal/dataset", "internal/ports", "internal/seed", "internal/simtime":
		return false // only tests import them
	}
	return !f.test && !f.generated && !strings.HasPrefix(f.pkg, "tools") && !strings.HasPrefix(f.pkg, "systest") && !strings.HasPrefix(f.pkg, "examples")
}
