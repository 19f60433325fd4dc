package bulk

import (
	"bytes"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/alpha"
	"dragg/fsck"
	"dragg/load/live"
	"dragg/zero"
)

// After a load, indexes, reverse edges and counts agree with the data, also for lists that are written in several versions, and for
// predicates that the schema does not define.
func TestLoad(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	var quads strings.Builder
	want := 0
	add := func(format string, args ...any) {
		fmt.Fprintf(&quads, format+" .\n", args...)
		want++
	}
	for i := range 20_000 {
		add(`_:hub <tag> "%040d"`, i) // a list of several versions
	}
	for i := range 5000 {
		add(`_:n%d <name> "name %d"@en`, i, i%70)
		add(`_:n%d <knows> _:n%d (since=%d)`, i, i*7%5000, i)
		add(`_:n%d <new> "%d"`, i, i)
	}
	add(`<0x999999> <name> "uid"`)
	fmt.Fprint(&quads, `<0x999999> <age> "1" .`+"\n")
	add(`<0x999999> <age> "2"`) // replaces the first value
	for i := range 3000 {       // in several batches
		fmt.Fprintf(&quads, "<0x999999> <home> _:n%d .\n", 4000-i)
	}
	add(`<0x999999> <home> _:n999`)
	loaded := want + 3001
	cfg := Config{
		Live: live.Config{
			Paths: []string{write("data.rdf", quads.String())}, Progress: new(bytes.Buffer),
			Schema: write("s", "name: string @index(term, exact) @lang .\nknows: [uid] @reverse @count .\ntag: [string] @index(hash) @count .\nage: int @index(int) .\nhome: uid @reverse ."),
		},
		Zero: zero.Config{Dir: filepath.Join(dir, "db", "zero")}, Alpha: alpha.Config{Dir: filepath.Join(dir, "db", "alpha"), MemoryBytes: 64 << 20},
		TempDir: dir, Workers: 2,
	}
	if err := Run(t.Context(), cfg); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(fmt.Sprint(cfg.Live.Progress), fmt.Sprintf("loaded %d N-Quads", loaded)) {
		t.Errorf("output:\n%s", cfg.Live.Progress)
	}
	data, err := fsck.FindData(filepath.Join(dir, "db"))
	if err != nil {
		t.Fatal(err)
	}
	sum, err := fsck.Run(t.Context(), fsck.Config{}, data, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	if sum.Elements != int64(want) || sum.Findings != 0 {
		t.Errorf("%+v, want %d values and edges", sum, want)
	}
	if runs, err := filepath.Glob(filepath.Join(dir, "*.run")); err != nil || len(runs) > 0 {
		t.Errorf("temporary files %v remain, error %v", runs, err)
	}
}

// Values of a @unique predicate are checked.
func TestUnique(t *testing.T) {
	dir := t.TempDir()
	for i, text := range []string{"_:a <id> \"1\" .\n_:b <id> \"2\" .\n", "_:a <id> \"1\" .\n_:b <id> \"1\" .\n"} {
		path := filepath.Join(dir, fmt.Sprint(i, ".rdf"))
		schema := filepath.Join(dir, "schema")
		for name, content := range map[string]string{path: text, schema: "id: string @index(exact) @unique @upsert ."} {
			if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		err := Run(t.Context(), Config{
			Live: live.Config{Paths: []string{path}, Schema: schema, Batch: 1, Progress: new(bytes.Buffer)},
			Zero: zero.Config{Dir: filepath.Join(dir, fmt.Sprint("zero", i))}, Alpha: alpha.Config{Dir: filepath.Join(dir, fmt.Sprint("alpha", i))},
			TempDir: dir, Workers: 1,
		})
		if refused := err != nil && strings.Contains(err.Error(), "@unique"); refused != (i == 1) {
			t.Errorf("%s: %v", text, err)
		}
	}
}

// A load that failed while it wrote the lists can be repeated with the directory of its ids and a new database. The result is complete.
func TestRepeatWithIDs(t *testing.T) {
	dir := t.TempDir()
	load := func(db, schema string) error {
		for name, text := range map[string]string{"data.rdf": "_:a <id> \"1\" .\n_:b <id> \"1\" .\n", "schema": schema} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		return Run(t.Context(), Config{
			Live: live.Config{
				Paths: []string{filepath.Join(dir, "data.rdf")}, Schema: filepath.Join(dir, "schema"), XIDDir: filepath.Join(dir, "ids"),
				Progress: new(bytes.Buffer),
			},
			Zero: zero.Config{Dir: filepath.Join(dir, db, "zero")}, Alpha: alpha.Config{Dir: filepath.Join(dir, db, "alpha")},
			TempDir: dir, Workers: 1,
		})
	}
	if err := load("failed", "id: string @index(exact) @unique @upsert ."); err == nil || !strings.Contains(err.Error(), "@unique") {
		t.Fatalf("the first load must fail after it has read the file: %v", err)
	}
	if err := load("db", "id: string @index(exact) ."); err != nil {
		t.Fatal(err)
	}
	data, err := fsck.FindData(filepath.Join(dir, "db"))
	if err != nil {
		t.Fatal(err)
	}
	if sum, err := fsck.Run(t.Context(), fsck.Config{}, data, slog.New(slog.DiscardHandler)); err != nil || sum.Elements != 2 || sum.Findings != 0 {
		t.Errorf("%+v, %v", sum, err)
	}
}
