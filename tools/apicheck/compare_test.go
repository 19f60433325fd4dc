package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// cases has two versions of some packages each. A line "path: source" is a package; $ stands for the directory of the case.
var cases = []struct {
	name, before, now string
	want              []string // the names that must be reported
}{
	{
		name:   "another type of the same name",
		before: "a: type Options struct{ N int }\nc: type Options struct{ N int }\nb: import \"$/a\"; func Open(a.Options) {}",
		now:    "a: type Options struct{ N int }\nc: type Options struct{ N int }\nb: import \"$/c\"; func Open(c.Options) {}",
		want:   []string{"b.Open"},
	},
	{
		name: "types move behind aliases",
		before: "a: type Options struct{ Mode Mode }; type Mode int; const Fast Mode = 1; func (*Options) Set(Mode) {}; type List[T any] []T\n" +
			"b: import \"$/a\"; func Open(map[a.Mode][]*a.Options, a.List[a.Mode]) {}",
		now: "internal/x: type Settings struct{ Mode Mode; More int }; type Mode int; func (*Settings) Set(Mode) {}; type List[T any] []T\n" +
			"a: import \"$/internal/x\"; type Options = x.Settings; type Mode = x.Mode; const Fast Mode = 1; type List[T any] = x.List[T]\n" +
			"b: import \"$/internal/x\"; func Open(map[x.Mode][]*x.Settings, x.List[x.Mode]) {}",
	},
	{
		name:   "a moved type loses members",
		before: "a: type T struct{ A, B int }; func (T) M() {}; func (T) N() {}",
		now:    "internal/x: type T struct{ B string }; func (*T) M() {}; func (T) N(int) {}\na: import \"$/internal/x\"; type T = x.T",
		want:   []string{"a.T.A", "a.T.B", "a.T.M", "a.T.N"},
	},
	{
		name:   "a moved type uses a copy of a type that stays",
		before: "a: type T struct{ M Mode }; type Mode int",
		now:    "internal/x: type T struct{ M Mode }; type Mode int\na: import \"$/internal/x\"; type T = x.T; type Mode int",
		want:   []string{"a.T.M"},
	},
	{
		name:   "an internal type that an alias or a result reveals",
		before: "internal/x: type T struct{ A int }; type U struct{ B int }\na: import \"$/internal/x\"; type T = x.T; func New() (u x.U) { return }",
		now:    "internal/x: type T struct{}; type U struct{}\na: import \"$/internal/x\"; type T = x.T; func New() (u x.U) { return }",
		want:   []string{"internal/x.T.A", "internal/x.U.B"},
	},
	{
		name:   "methods that forward replace embedded ones",
		before: "a: type part struct{ N int }; func (*part) M() {}; func (*part) Lost() {}; type T struct{ *part }",
		now:    "a: type part struct{ N int }; type T struct{ p *part }; func (T) M() {}",
		want:   []string{"a.T.Lost", "a.T.N"},
	},
	{
		name:   "structs",
		before: "a: type Key struct{ a int }; type T struct{ N int }; type U struct{}",
		now:    "a: type Key struct{ a []int }; type inner struct{ N int }; type T struct{ inner }; type U int",
		want:   []string{"a.Key", "a.T.N", "a.U"},
	},
	{
		name:   "interfaces",
		before: "a: type Open interface{ A() }; type Sealed interface{ a() }; type T int; func (T) a() {}",
		now:    "a: type Open interface{ A(); B() }; type Sealed interface{ a(); B() }; type T int; func (T) a() {}",
		want:   []string{"a.Open.B", "a.T"},
	},
	{
		name:   "declarations",
		before: "gone: \na: const A, B = 1, 2; var V int; func F() {}; func G(int) {}; func H[T any](T) {}; func Lost() {}",
		now:    "a: const A = 2; var B = 2; var V int64; var F = func() {}; func G(...int) {}; func H[T comparable](T) {}",
		want:   []string{"a.A", "a.B", "a.G", "a.H", "a.Lost", "a.V", "gone"},
	},
}

// Apicheck reports exactly the names that programs can no longer use as before. All cases are compiled in one pair of modules.
func TestChanges(t *testing.T) {
	before, now := t.TempDir(), t.TempDir()
	for _, c := range cases {
		writePackages(t, before, directoryOf(c.name), c.before)
		writePackages(t, now, directoryOf(c.name), c.now)
	}
	lines, err := run([]string{before, now}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		var got []string
		for _, line := range lines {
			if change, ok := strings.CutPrefix(line, modulePrefix+directoryOf(c.name)+"/"); ok {
				got = append(got, strings.Split(change, ":")[0])
			}
		}
		if strings.Join(got, " ") != strings.Join(c.want, " ") {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func directoryOf(name string) string { return strings.ReplaceAll(name, " ", "_") }

func writePackages(t *testing.T, root, dir, packages string) {
	t.Helper()
	files := map[string]string{"go.mod": "module dragg\ngo 1.26\n"}
	for line := range strings.Lines(packages) {
		path, source, _ := strings.Cut(line, ": ")
		files[filepath.Join(dir, path, "source.go")] = "package " + filepath.Base(path) + "\n" + strings.ReplaceAll(source, "$", modulePrefix+dir)
	}
	for name, text := range files {
		name = filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}
