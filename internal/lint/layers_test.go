package lint

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// layer is a set of top-level directories.
type layer struct {
	name        string
	directories []string
}

// layers has the layers from the lowest to the highest. ARCHITECTURE.md describes them.
var layers = []layer{
	{"foundation", []string{"graph", "protos", "internal", "schema", "dql", "examples"}},
	{"storage and replication", []string{"storage", "posting", "raftgroup"}},
	{"languages and services", []string{"query", "mutation", "graphql", "cluster", "load", "adapter"}},
	{"nodes", []string{"alpha", "zero"}},
	{"programs", []string{"cmd", "console", "embedded", "bulk", "recovery", "fsck", "debug", "deploy", "systest", "tools"}},
}

// directoryOf returns the top-level directory of a package.
func directoryOf(pkg string) string {
	top, _, _ := strings.Cut(pkg, "/")
	return top
}

// layerOf returns the index of a package's layer, or -1.
func layerOf(pkg string) int {
	return slices.IndexFunc(layers, func(l layer) bool { return slices.Contains(l.directories, directoryOf(pkg)) })
}

// A package imports no package of a higher layer, and no two top-level directories import each other. Tests may import anything, and
// the released name load/bulk forwards to bulk.
func TestImportsGoDown(t *testing.T) {
	importer := map[[2]string]string{} // a file, by the directories of the file and of an import
	for _, f := range source(t) {
		if f.test || f.pkg == "." || f.path == "load/bulk/moved.go" {
			continue
		}
		if layerOf(f.pkg) < 0 {
			t.Errorf("%s: the directory has no layer: add it to layers in internal/lint", f.path)
			continue
		}
		for _, imp := range f.syntax.Imports {
			pkg, isOurs := strings.CutPrefix(strings.Trim(imp.Path.Value, `"`), module+"/")
			from, to := directoryOf(f.pkg), directoryOf(pkg)
			if !isOurs || from == to {
				continue
			}
			importer[[2]string{from, to}] = f.path
			if layerOf(pkg) > layerOf(f.pkg) {
				t.Errorf("%s (%s) must not import %s (%s)", f.path, layers[layerOf(f.pkg)].name, pkg, layers[layerOf(pkg)].name)
			} else if other := importer[[2]string{to, from}]; other != "" {
				t.Errorf("%s and %s import each other: see %s and %s", from, to, f.path, other)
			}
		}
	}
}

// independent lists packages with the directories that they must not depend on, although their layer would permit it.
var independent = map[string][]string{
	"query/task": {"dql"}, // every query language reads through tasks
}

// A package of the list independent imports none of its forbidden directories, neither directly nor through other packages.
func TestIndependentPackages(t *testing.T) {
	imports := map[string][]string{}
	for _, f := range source(t) {
		for _, imp := range f.syntax.Imports {
			if pkg, isOurs := strings.CutPrefix(strings.Trim(imp.Path.Value, `"`), module+"/"); isOurs && !f.test {
				imports[f.pkg] = append(imports[f.pkg], pkg)
			}
		}
	}
	for start, forbidden := range independent {
		if len(imports[start]) == 0 {
			t.Errorf("%s does not exist: correct the list independent", start)
		}
		chains := map[string]string{start: start} // the imports that lead to each package
		for queue := []string{start}; len(queue) > 0; queue = queue[1:] {
			for _, pkg := range imports[queue[0]] {
				if chains[pkg] != "" {
					continue
				}
				chains[pkg] = chains[queue[0]] + " imports " + pkg
				if slices.ContainsFunc(forbidden, func(dir string) bool { return strings.HasPrefix(pkg+"/", dir+"/") }) {
					t.Errorf("%s must not depend on %s: %s", start, pkg, chains[pkg])
					continue
				}
				queue = append(queue, pkg)
			}
		}
	}
}

// The transaction serves every query language, so it imports neither a syntax nor the messages of a client API.
func TestTransactionKnowsNoLanguage(t *testing.T) {
	forbidden := []string{module + "/dql", module + "/query/plan", module + "/query/output", module + "/graphql", "github.com/dgraph-io/dgo"}
	files := 0
	for _, f := range source(t) {
		if f.pkg != "alpha/internal/transaction" && f.pkg != "alpha/internal/commit" {
			continue
		}
		files++
		for _, imp := range f.syntax.Imports {
			if slices.ContainsFunc(forbidden, func(prefix string) bool { return strings.HasPrefix(imp.Path.Value, `"`+prefix) }) {
				t.Errorf("%s must not import %s", f.path, imp.Path.Value)
			}
		}
	}
	if files == 0 {
		t.Error("the packages have moved: correct this test")
	}
}

// No package has a name that does not describe its purpose, such as util.
func TestPackageNames(t *testing.T) {
	for _, f := range source(t) {
		for _, part := range strings.Split(f.pkg, "/") {
			switch part {
			case "util", "utils", "common", "x", "base", "helper", "helpers", "misc", "lib":
				t.Errorf("%s: the package name %s does not describe its purpose", f.path, part)
			}
		}
	}
}

// No two directories of the console import each other.
func TestConsoleImports(t *testing.T) {
	sources := os.DirFS(filepath.Join("..", "..", "console", "src"))
	nested, err := fs.Glob(sources, "*/*.ts*")
	if err != nil || len(nested) == 0 {
		t.Fatal("found no source:", err)
	}
	importer := map[[2]string]string{}
	for _, name := range nested {
		text, err := fs.ReadFile(sources, name)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`(?:from |import\()"(\.\./[^"]+)"`).FindAllSubmatch(text, -1) {
			from, to := path.Dir(name), path.Dir(path.Join(path.Dir(name), string(m[1])))
			importer[[2]string{from, to}] = name
			if other := importer[[2]string{to, from}]; other != "" || to == "." { // the files at the top import all directories
				t.Errorf("%s and %s import each other: see %s %s", from, to, name, other)
			}
		}
	}
}
