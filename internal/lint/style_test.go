package lint

import (
	"bytes"
	"go/ast"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

// Maximum sizes. Typical files have 400 lines or fewer, typical functions 60.
const (
	maxFileLines     = 1000
	maxFunctionLines = 100
	maxLineColumns   = 140
)

// Files do not exceed the maximum size. Outside of tests, functions and lines do not either.
func TestSizes(t *testing.T) {
	for _, f := range source(t) {
		if f.generated {
			continue
		}
		lines := f.lines()
		if len(lines) > maxFileLines {
			t.Errorf("%s has %d lines, the maximum is %d", f.path, len(lines), maxFileLines)
		}
		for i, line := range lines {
			if n := utf8.RuneCount(line); n > maxLineColumns && !f.test {
				t.Errorf("%s:%d has %d columns, the maximum is %d", f.path, i+1, n, maxLineColumns)
			}
		}
		for _, d := range f.syntax.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if ok && fn.Body != nil {
				if n := f.line(fn.End()) - f.line(fn.Pos()) + 1; n > maxFunctionLines && !f.test {
					t.Errorf("%s: %s has %d lines, the maximum is %d", f.path, fn.Name.Name, n, maxFunctionLines)
				}
			}
		}
	}
}

// Every package has a comment, and so has every exported function and type of the programs.
func TestDocumented(t *testing.T) {
	hasDoc := map[string]bool{}
	for _, f := range source(t) {
		hasDoc[f.pkg] = hasDoc[f.pkg] || f.syntax.Doc != nil
	}
	for pkg, ok := range hasDoc {
		if !ok && !strings.HasPrefix(pkg, "tools") {
			t.Errorf("package %s has no package comment", pkg)
		}
	}
	for _, f := range source(t) {
		if !f.product() {
			continue
		}
		for _, d := range f.syntax.Decls {
			switch d := d.(type) {
			case *ast.FuncDecl:
				if d.Name.IsExported() && exportedReceiver(d) && d.Doc == nil {
					t.Errorf("%s:%d: %s has no comment", f.path, f.line(d.Pos()), d.Name.Name)
				}
			case *ast.GenDecl:
				checkDeclaration(t, f, d)
			}
		}
	}
}

func exportedReceiver(d *ast.FuncDecl) bool {
	if d.Recv == nil {
		return true
	}
	e := d.Recv.List[0].Type
	if s, ok := e.(*ast.StarExpr); ok {
		e = s.X
	}
	if x, ok := e.(*ast.IndexExpr); ok {
		e = x.X
	}
	id, ok := e.(*ast.Ident)
	// An unexported type implements an interface, whose methods have comments.
	return ok && id.IsExported()
}

func checkDeclaration(t *testing.T, f *file, d *ast.GenDecl) {
	t.Helper()
	for _, s := range d.Specs {
		if ts, ok := s.(*ast.TypeSpec); ok && ts.Name.IsExported() && d.Doc == nil && ts.Doc == nil {
			t.Errorf("%s:%d: type %s has no comment", f.path, f.line(ts.Pos()), ts.Name.Name)
		}
	}
}

// ban is a construct that product code must not use. instead describes the alternative, and where lists the paths in which the
// construct is allowed.
type ban struct {
	pattern *regexp.Regexp
	instead string
	where   []string
}

var bans = []ban{
	{regexp.MustCompile(`\bos\.Exit\(|\blog\.Fatal`), "return an error; only the mains in cmd exit", []string{"cmd/"}},
	{
		regexp.MustCompile(`\bcontext\.(Background|TODO)\(\)`), "take a context from the caller",
		// These files apply log entries and write checkpoints, which the context of a caller must not interrupt.
		// The goroutines of a pool live until it is closed.
		[]string{"cmd/", "load/convert/read_files.go", "alpha/shard/apply.go", "alpha/shard/meta.go", "internal/rpc/pool.go"},
	},
	{regexp.MustCompile(`\btime\.Sleep\(`), "wait for the event, with a timer and a context", nil},
	{regexp.MustCompile(`\.Error\(\) ?==|strings\.Contains\([a-z]*[eE]rr\.Error\(\)`), "match errors with errors.Is or errors.As", nil},
	{regexp.MustCompile(`^func init\(\)`), "pass dependencies to constructors", nil},
	{regexp.MustCompile(`\bfmt\.Print(ln|f)?\(`), "write to a writer from the caller, or log", nil},
	{regexp.MustCompile(`\b(TODO|FIXME|XXX)\b`), "finish it, or write an issue", nil},
	{regexp.MustCompile(`\.DropPrefix\(`), "delete in bounded steps: DropPrefix stops all writes", nil},
	{regexp.MustCompile(`"math/rand"$`), "use math/rand/v2", nil},
}

// Product code uses no banned construct.
func TestBans(t *testing.T) {
	for _, f := range source(t) {
		if !f.product() {
			continue
		}
		for i, line := range f.lines() {
			code := string(line)
			if at := strings.Index(code, "//"); at >= 0 {
				code = code[:at]
			}
			for _, b := range bans {
				if b.pattern.MatchString(code) && !allowed(f.path, b.where) {
					t.Errorf("%s:%d: %s: %s", f.path, i+1, strings.TrimSpace(code), b.instead)
				}
			}
		}
	}
}

func allowed(path string, where []string) bool {
	for _, w := range where {
		if strings.HasPrefix(path, w) {
			return true
		}
	}
	return false
}

// Package-level variables are constant values, such as errors, tables and compiled patterns. So each has an initial value.
func TestNoMutableGlobals(t *testing.T) {
	for _, f := range source(t) {
		if !f.product() {
			continue
		}
		for _, d := range f.syntax.Decls {
			g, ok := d.(*ast.GenDecl)
			if !ok || g.Tok != token.VAR || embedded(g) {
				continue
			}
			for _, s := range g.Specs {
				v := s.(*ast.ValueSpec)
				for _, name := range v.Names {
					if name.Name != "_" && len(v.Values) == 0 {
						t.Errorf("%s:%d: variable %s has no initial value: pass it to a constructor", f.path, f.line(v.Pos()), name.Name)
					}
				}
			}
		}
	}
}

// embedded reports whether a go:embed directive initializes the variable.
func embedded(g *ast.GenDecl) bool {
	return g.Doc != nil && slices.ContainsFunc(g.Doc.List, func(c *ast.Comment) bool { return strings.HasPrefix(c.Text, "//go:embed ") })
}

// No file contains an absolute path into the directories of a developer. Examples use /home/me.
func TestNoLocalPaths(t *testing.T) {
	root, err := filepath.Abs(filepath.Join("..", ".."))
	if err != nil {
		t.Fatal(err)
	}
	local := regexp.MustCompile(`(^|[^\w./}-])(/(home|Users|root|tmp)|` + regexp.QuoteMeta(root) + `)/`)
	for _, f := range source(t) {
		for i, line := range f.lines() {
			if local.Match(line) && !bytes.Contains(line, []byte("/home/me")) {
				t.Errorf("%s:%d: %s", f.path, i+1, line)
			}
		}
	}
}
