package model

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const root = "../.."

func readPage(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, "docs", "models.md"))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// statesOnPage returns the number in the last column of a scenario's row.
func statesOnPage(t *testing.T, name string) int {
	t.Helper()
	m := regexp.MustCompile("(?m)^\\| `" + name + "` \\|.* ([0-9,]+) \\|$").FindStringSubmatch(readPage(t))
	if m == nil {
		t.Fatalf("docs/models.md has no row with the states of %s", name)
	}
	n, err := strconv.Atoi(strings.ReplaceAll(m[1], ",", ""))
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// matches returns the different texts of the first group of a pattern, sorted.
func matches(pattern, text string) (found []string) {
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		found = append(found, m[1])
	}
	slices.Sort(found)
	return slices.Compact(found)
}

func allModels(t *testing.T) string {
	t.Helper()
	var all strings.Builder
	for _, text := range readModels(t) {
		all.WriteString(text)
	}
	return all.String()
}

// functionsIn returns the functions of a package as Name or Type.Name, without those of its tests.
func functionsIn(t *testing.T, dir string) (names []string) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(root, dir, "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range slices.DeleteFunc(paths, func(p string) bool { return strings.HasSuffix(p, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok {
				names = append(names, receiverPrefix(f)+f.Name.Name)
			}
		}
	}
	return names
}

// receiverPrefix returns the type of a method with a dot, or "" for a function.
func receiverPrefix(f *ast.FuncDecl) (prefix string) {
	if f.Recv != nil {
		ast.Inspect(f.Recv.List[0].Type, func(n ast.Node) bool {
			if id, ok := n.(*ast.Ident); ok && prefix == "" {
				prefix = id.Name + "."
			}
			return true
		})
	}
	return prefix
}

// Each function that the page names as directory.Name or directory.Type.Name exists.
func TestPageNamesExistingFunctions(t *testing.T) {
	names := matches("`((?:zero|alpha|cluster|raftgroup)[a-z/]*\\.[A-Za-z.]+)`", readPage(t))
	if len(names) == 0 {
		t.Fatal("docs/models.md names no function")
	}
	functions := map[string][]string{}
	for _, name := range names {
		dir, function, _ := strings.Cut(name, ".")
		if functions[dir] == nil {
			functions[dir] = functionsIn(t, dir)
		}
		if !slices.Contains(functions[dir], function) {
			t.Errorf("docs/models.md names %s, which does not exist: correct the page, and check that the model still fits the code", name)
		}
	}
}

// The page maps exactly the steps that the processes of the models can take, each to at least one function.
func TestPageMapsEachStep(t *testing.T) {
	steps := matches(`(?m)^inline (\w+)\(.*\) \{\n\td_step`, allModels(t))
	mapped := matches("(?m)^\\| `([a-z_]+)` \\|.*`(?:zero|alpha|cluster|raftgroup)[a-z/]*\\.", readPage(t))
	if len(steps) == 0 || !slices.Equal(steps, mapped) {
		t.Errorf("the models have the steps\n%v, but docs/models.md maps\n%v", steps, mapped)
	}
}

// The models, the tests and the page have the same switches and scenarios.
func TestPageListsEachSwitchAndScenario(t *testing.T) {
	page, models := readPage(t), allModels(t)
	var tested []string
	for _, v := range safeguards {
		tested = append(tested, v.name)
		if row := fmt.Sprintf("(?m)^\\| `%s` \\|.* `%s` \\| `%s` \\|$", v.name, v.scenario, v.property); !regexp.MustCompile(row).MatchString(page) {
			t.Errorf("docs/models.md has no row in which %s makes %s violate %s", v.name, v.scenario, v.property)
		}
	}
	slices.Sort(tested)
	for where, text := range map[string]string{"the models": models, "docs/models.md": page} {
		if found := matches(`\b(NO_[A-Z_]+)`, text); !slices.Equal(found, tested) {
			t.Errorf("the switches in %s are\n%v, but the tests use\n%v", where, found, tested)
		}
	}
	var names []string
	for _, s := range scenarios {
		names = append(names, s.name)
		statesOnPage(t, s.name)
	}
	slices.Sort(names)
	if found := matches(`if defined\((\w+)\)`, models); !slices.Equal(found, names) {
		t.Errorf("the models have the scenarios\n%v, but the tests use\n%v", found, names)
	}
}
