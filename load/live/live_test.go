package live

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/mutation/nquad"
)

func run(t *testing.T, cfg Config, d *database) Summary {
	t.Helper()
	s, err := Run(t.Context(), cfg, d)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// All input formats produce the same graph.
func TestInputFormats(t *testing.T) {
	rdf := "_:a <name> \"ann\" .\n# a comment\n\n_:b <name> \"bob\" .\n_:a <knows> _:b .\r\n<0x7> <name> \"seven\" .\n<ext> <name> \"ext\" ."
	nested := `{"name":"ann","knows":{"name":"bob"}}`
	others := `{"uid":"0x7","name":"seven"},{"uid":"_:ext","name":"ext"}`
	for name, texts := range map[string]map[string]string{
		"rdf":               {"d.rdf": rdf},
		"rdf of an export":  {"d.rdf": strings.NewReplacer("_:a", "<_:a>", "knows> _:b", "knows> <_:b>").Replace(rdf)},
		"nq":                {"d.nq": rdf},
		"nt":                {"D.NT": rdf},
		"rdf packed":        {"d.rdf.gz": rdf},
		"packed without gz": {"d.rdf": "GZ" + rdf},
		"json array":        {"d.json": " [" + nested + "," + others + "]\n"},
		"json objects":      {"d.json": nested + "\n" + strings.ReplaceAll(others, "},{", "} {")},
		"json arrays":       {"d.json": "[" + nested + "]\n[] [" + others + "]"},
		"array, objects":    {"d.json": "[" + nested + "]" + strings.ReplaceAll(others, "},{", "}{")},
		"objects, array":    {"d.json": nested + strings.Repeat(" ", 5000) + "[" + others + "]"},
		"json packed":       {"d.json.gz": "[" + nested + "," + others + "]"},
		"folders": {
			"x/1.rdf": strings.Join(strings.SplitAfter(rdf, "\n")[:5], ""), "x/y/2.rdf.gz": strings.Join(strings.SplitAfter(rdf, "\n")[5:], ""),
			"x/README": "not data", "x/z.rdf.bak": "not data",
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir, d := t.TempDir(), newDatabase()
			files(t, dir, texts)
			s := run(t, Config{Paths: []string{dir}, Batch: 2, Concurrency: 3}, d)
			got, twice := d.graph()
			want := []string{"ann knows bob", "ann name ann", "bob name bob", "ext name ext", "seven name seven"}
			if !slices.Equal(got, want) || len(twice) > 0 || s.Quads != 5 || s.Nodes != 3 {
				t.Errorf("%q, twice %q, %+v", got, twice, s)
			}
			if !d.triples["0x7 name seven"] {
				t.Error("a uid was treated as an external id")
			}
		})
	}
}

// The error for unreadable input contains its position.
func TestUnreadableInput(t *testing.T) {
	for name, c := range map[string]struct {
		texts map[string]string
		paths []string
		want  string
	}{
		"no such file":     {paths: []string{"gone.rdf"}, want: "gone.rdf"},
		"unknown form":     {texts: map[string]string{"d.gml": "graph [\n]"}, paths: []string{"d.gml"}, want: "d.gml: the file is GML"},
		"cut gzip":         {texts: map[string]string{"d.rdf": "\x1f\x8b\x08"}, paths: []string{"d.rdf"}, want: "d.rdf"},
		"cut array":        {texts: map[string]string{"d.json": `[{"name":"x"},`}, paths: []string{"d.json"}, want: "d.json"},
		"json that is not": {texts: map[string]string{"d.json": `{"name":"x"} nonsense`}, paths: []string{"d.json"}, want: "d.json:1: object 2"},
		"after an array":   {texts: map[string]string{"d.json": `[{"name":"x"}] nonsense`}, paths: []string{"d.json"}, want: "d.json:1: object 2"},
		"nothing":          {want: "nothing to load"},
	} {
		dir, cfg := t.TempDir(), Config{}
		files(t, dir, c.texts)
		for _, p := range c.paths {
			cfg.Paths = append(cfg.Paths, filepath.Join(dir, p))
		}
		if _, err := Run(t.Context(), cfg, newDatabase()); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
	for _, cfg := range []Config{
		{Paths: []string{"x"}, Batch: -1}, {Paths: []string{"x"}, Concurrency: -1}, {Paths: []string{"x"}, SkipErrors: true}, {Schema: "gone.schema"},
	} {
		if _, err := Run(t.Context(), cfg, newDatabase()); err == nil {
			t.Errorf("%+v was accepted", cfg)
		}
	}
}

// The schema is applied before the data, and a rejected schema stops the load. It may be compressed.
func TestSchemaFirst(t *testing.T) {
	dir, d := t.TempDir(), newDatabase()
	files(t, dir, map[string]string{"s.schema.gz": "name: string @index(term) .", "bad.schema": "refused", "d.rdf": `_:a <name> "x" .`})
	d.beforeCommit = func(int) error {
		if !slices.Equal(d.alters, []string{"name: string @index(term) ."}) {
			t.Errorf("before the first commit the schema was set to %q", d.alters)
		}
		return nil
	}
	run(t, Config{Schema: filepath.Join(dir, "s.schema.gz"), Paths: []string{filepath.Join(dir, "d.rdf")}}, d)
	_, err := Run(t.Context(), Config{Schema: filepath.Join(dir, "bad.schema"), Paths: []string{dir}}, newDatabase())
	if fault.ClassOf(err) != fault.Invalid || !strings.Contains(err.Error(), "bad.schema") {
		t.Errorf("rejected schema: error %v", err)
	}
}

// The export of an empty database, which has an empty schema, can be loaded.
func TestEmptyExport(t *testing.T) {
	for name, text := range map[string]string{"d.rdf.gz": "", "d.json.gz": "[]\n"} {
		dir := t.TempDir()
		files(t, dir, map[string]string{"s": "", name: text})
		s := run(t, Config{Schema: filepath.Join(dir, "s"), Paths: []string{filepath.Join(dir, name)}}, newDatabase())
		if s.Quads != 0 {
			t.Errorf("%s: loaded %d N-Quads", name, s.Quads)
		}
	}
}

// The predicates of JSON data are created once, before their first statement. Arrays create list predicates.
func TestPredicatesOfJSON(t *testing.T) {
	dir, d := t.TempDir(), newDatabase()
	files(t, dir, map[string]string{"d.json": `[{"name":"x","nick":["a"],"boss":{"name":"y"},"pals":[{"name":"z"}]},{"nick":["b","c"]}]`})
	run(t, Config{Paths: []string{dir}}, d)
	if want := []string{"boss: uid .\nname: string .\nnick: [string] .\npals: [uid] ."}; !slices.Equal(d.alters, want) {
		t.Errorf("made %q", d.alters)
	}
}

// A text in JSON data is a value, even if it has the form of a variable. A variable as the uid of an object is an error.
func TestTextsLikeVariables(t *testing.T) {
	dir, d := t.TempDir(), newDatabase()
	files(t, dir, map[string]string{
		"d.json":   `{"uid":"0x1","a":"uid(v)","b":["val(x)","uid ( y )"]}`,
		"bad.json": `{"uid":"uid(v)","a":"x"}`,
	})
	run(t, Config{Paths: []string{filepath.Join(dir, "d.json")}}, d)
	got := slices.Sorted(maps.Keys(d.triples))
	if want := []string{"0x1 a uid(v)", "0x1 b uid ( y )", "0x1 b val(x)"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	_, err := Run(t.Context(), Config{Paths: []string{filepath.Join(dir, "bad.json")}}, d)
	if err == nil || !strings.Contains(err.Error(), "variables cannot be loaded") {
		t.Errorf("a variable as uid: %v", err)
	}
}

// manyLines returns RDF with n graph nodes and one edge for each.
func manyLines(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "_:n%d <name> \"n%d\" .\n_:n%d <next> _:n%d .\n", i, i, i, (i*7)%n)
	}
	return b.String()
}

func manyObjects(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, `{"name":"o%d","part":[{"name":"p%d"},{"name":"q%d","deep":{"name":"r%d"}}]}`+"\n", i, i, i, i)
	}
	return b.String()
}

// An interrupted load resumes: the result is complete, and no graph node is created twice. The test interrupts the load at each
// commit, either before the commit or after it with a lost response.
func TestResume(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	dir := t.TempDir()
	files(t, dir, map[string]string{"a.rdf": manyLines(12), "b.json": manyObjects(6), "c.rdf.gz": manyLines(20)})
	straight := newDatabase()
	cfg := Config{Paths: []string{dir}, Batch: 3, Concurrency: 2}
	run(t, cfg, straight)
	want, twice := straight.graph()
	if len(twice) > 0 || straight.commits < 20 {
		t.Fatalf("%d commits, twice %q", straight.commits, twice)
	}
	var resumed int64
	for _, late := range []bool{false, true} {
		for cut := 1; cut <= straight.commits; cut++ {
			d := newDatabase()
			cfg.XIDDir = t.TempDir()
			for _, at := range []int{cut, cut + 3} {
				ctx, cancel := context.WithCancel(t.Context())
				stop := func(commit int) error {
					if commit == at {
						cancel()
						return context.Canceled
					}
					return nil
				}
				d.beforeCommit, d.afterCommit = nil, nil
				if late {
					d.afterCommit = stop
				} else {
					d.beforeCommit = stop
				}
				if _, err := Run(ctx, cfg, d); err != nil && !errors.Is(err, context.Canceled) {
					t.Fatalf("cut %d: %v", at, err)
				}
				cancel()
			}
			d.beforeCommit, d.afterCommit = nil, nil
			s := run(t, cfg, d)
			resumed += s.Resumed
			got, twice := d.graph()
			if !slices.Equal(got, want) || len(twice) > 0 {
				t.Fatalf("late %v, cut %d: %d of %d triples, made twice: %q", late, cut, len(got), len(want), twice)
			}
			again := run(t, cfg, d)
			if got, _ := d.graph(); !slices.Equal(got, want) || again.Nodes > 0 || again.Resumed > 0 {
				t.Fatalf("loading everything again did %+v", again)
			}
		}
	}
	if resumed == 0 {
		t.Error("no load resumed, so the test checked nothing")
	}
}

// A load resumes only if the file and the cluster are those of the interrupted load. The test interrupts a load of two files, changes one
// file or the cluster, and loads again. Nothing may be missing.
func TestResumeAfterChanges(t *testing.T) {
	for name, c := range map[string]struct {
		first   string // first graph node of the first file in the second load
		cluster string
		resumes bool
	}{
		"nothing":     {"n0", "c", true},
		"the content": {"m0", "c", false},
		"the cluster": {"n0", "other", false},
	} {
		t.Run(name, func(t *testing.T) {
			dir, d := t.TempDir(), newDatabase()
			files(t, dir, map[string]string{"a.rdf": manyLines(10), "b.rdf": `_:last <name> "last" .`})
			path := filepath.Join(dir, "a.rdf")
			before, err := os.Stat(path)
			if err != nil {
				t.Fatal(err)
			}
			cfg := Config{Paths: []string{dir}, Batch: 20, Concurrency: 1, XIDDir: t.TempDir(), Cluster: "c"}
			d.beforeCommit = func(commit int) error {
				if commit == 2 {
					return fault.New(fault.Denied, "stop")
				}
				return nil
			}
			if _, err := Run(t.Context(), cfg, d); fault.ClassOf(err) != fault.Denied {
				t.Fatal(err)
			}
			d.beforeCommit = nil
			if c.first == "m0" {
				files(t, dir, map[string]string{"a.rdf": strings.NewReplacer("_:n", "_:m", `"n`, `"m`).Replace(manyLines(10))})
				if err := os.Chtimes(path, time.Time{}, before.ModTime().Add(time.Second)); err != nil {
					t.Fatal(err)
				}
			}
			cfg.Cluster = c.cluster
			if c.cluster != "c" {
				d.triples = map[string]bool{}
			}
			s := run(t, cfg, d)
			got, _ := d.graph()
			if s.Resumed > 0 != c.resumes || !slices.Contains(got, c.first+" name "+c.first) {
				t.Errorf("%+v, %q", s, got)
			}
		})
	}
}

// New content under the name of a loaded file is loaded, and does not change the graph nodes of the earlier content.
func TestNewContentInTheSameFile(t *testing.T) {
	dir, d, ids := t.TempDir(), newDatabase(), t.TempDir()
	for _, day := range []string{"monday", "sunday"} {
		files(t, dir, map[string]string{"a.rdf": "_:" + day + ` <name> "` + day + `" .`, "b.json": `{"name":"json ` + day + `"}`})
		run(t, Config{Paths: []string{dir}, XIDDir: ids}, d)
	}
	got, _ := d.graph()
	if len(got) != 4 || len(d.triples) != 4 {
		t.Errorf("%q", got)
	}
}

// A statement that the server rejects is found by halving the batch, and reported with file, line and text.
func TestRefusedStatementIsFound(t *testing.T) {
	for name, c := range map[string]struct {
		texts    map[string]string
		rejected string // statement that the server rejects
		file     string
		line     int
	}{
		"by the server": {map[string]string{"d.rdf": manyLines(50)}, "n37", "d.rdf", 75},
		"in json":       {map[string]string{"d.json": manyObjects(20)}, "r11", "d.json", 12},
		"no statement":  {map[string]string{"d.rdf": manyLines(5) + "nonsense\n" + manyLines(5)}, "", "d.rdf", 11},
		"in json, read": {map[string]string{"d.json": `{"name":"x"} {"":[{}]} 7`}, "", "d.json", 0},
		"a star":        {map[string]string{"d.rdf": "_:a <name> \"x\" .\n_:a <name> * .\n"}, "", "d.rdf", 2},
		"a variable":    {map[string]string{"d.rdf": "_:a <name> \"x\" .\nuid(v) <name> \"y\" .\n"}, "", "d.rdf", 2},
	} {
		t.Run(name, func(t *testing.T) {
			dir, d := t.TempDir(), newDatabase()
			files(t, dir, c.texts)
			d.reject = func(q *nquad.Quad) error {
				if c.rejected != "" && q.HasValue() && q.Value.Text() == c.rejected {
					return errors.New("I do not like it")
				}
				return nil
			}
			_, err := Run(t.Context(), Config{Paths: []string{dir}, Batch: 16}, d)
			bad := (*BadLine)(nil)
			if !errors.As(err, &bad) {
				if c.line > 0 || err == nil || !strings.Contains(err.Error(), c.file) {
					t.Fatalf("%v", err)
				}
				return
			}
			if filepath.Base(bad.File) != c.file || c.line > 0 && bad.Line != c.line || !strings.Contains(err.Error(), fmt.Sprintf("%s:%d: ", bad.File, bad.Line)) {
				t.Errorf("named %s:%d (%v)", bad.File, bad.Line, err)
			}
			if c.rejected != "" && !strings.Contains(bad.Text, c.rejected) {
				t.Errorf("named %q", bad.Text)
			}
		})
	}
}

// With SkipErrors, invalid statements are saved with their position and error, and all others are loaded.
func TestSkip(t *testing.T) {
	dir, d, to := t.TempDir(), newDatabase(), filepath.Join(t.TempDir(), "skipped.txt")
	lines := strings.Split(strings.TrimSpace(manyLines(40)), "\n")
	lines[3] = "this is no statement"
	lines[50] = `_:n25 <name> "refused" .`
	lines[60] = `_:n30 * * .`
	files(t, dir, map[string]string{
		"d.rdf": strings.Join(lines, "\n"), "e.json": strings.ReplaceAll(`{"name":"fine"} {"name":"refused"} {"n":tru} {"refused":"x"} {"name":"last"}`, " ", "\n"),
	})
	d.reject = func(q *nquad.Quad) error {
		if q.HasValue() && q.Value.Text() == "refused" {
			return errors.New("I do not like it")
		}
		return nil
	}
	var log bytes.Buffer
	s := run(t, Config{
		Paths: []string{dir}, Batch: 10, SkipErrors: true, SkippedTo: to, XIDDir: t.TempDir(), Logger: slog.New(slog.NewTextHandler(&log, nil)),
	}, d)
	b, err := os.ReadFile(to)
	if err != nil {
		t.Fatal(err)
	}
	text := string(b)
	for _, want := range []string{
		"d.rdf:4: ", "\nthis is no statement\n", "d.rdf:51: I do not like it\n" + lines[50] + "\n", "d.rdf:61: ",
		"e.json:2: I do not like it\n{\"name\":\"refused\"}\n", "e.json:3: ", "e.json:4: ",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("not saved: %q in\n%s", want, text)
		}
	}
	if s.Skipped != 6 || strings.Count(text, "# ") != 6 || s.Quads != 80-3+2 {
		t.Errorf("%+v; saved\n%s", s, text)
	}
	if !strings.Contains(log.String(), "skipped") || !strings.Contains(s.String(), "6 skipped") {
		t.Errorf("the skipped statements were not reported: %s\n%s", log.String(), s)
	}
	if got, _ := d.graph(); !slices.Contains(got, "last name last") || !slices.Contains(got, "fine name fine") {
		t.Errorf("valid statements are missing: %q", got)
	}
}

// Transient errors are retried. Permanent errors stop the load.
func TestRetry(t *testing.T) {
	dir := t.TempDir()
	files(t, dir, map[string]string{"d.rdf": manyLines(10)})
	for _, class := range []fault.Class{fault.Aborted, fault.Conflict, fault.Unavailable, fault.Unknown, fault.Exhausted} {
		d := newDatabase()
		reply := func(commit int) error {
			if commit%3 != 0 {
				return fault.New(class, "not now")
			}
			return nil
		}
		if class == fault.Unknown {
			d.afterCommit = reply // the commit succeeds, but its response is lost
		} else {
			d.beforeCommit = reply
		}
		s := run(t, Config{Paths: []string{dir}, Batch: 10, Concurrency: 1}, d)
		if s.Quads != 20 || s.Aborts != 4 || len(d.triples) != 20 {
			t.Errorf("class %d: %+v, %d triples", class, s, len(d.triples))
		}
	}
	for _, class := range []fault.Class{fault.Internal, fault.Denied, fault.Unauthenticated} {
		d := newDatabase()
		d.beforeCommit = func(int) error { return fault.New(class, "never") }
		if _, err := Run(t.Context(), Config{Paths: []string{dir}}, d); fault.ClassOf(err) != class || d.commits > 4 {
			t.Errorf("class %d: %v after %d tries", class, err, d.commits)
		}
	}
}

// Ids of another database are rejected, because their uids would belong to other graph nodes.
func TestIDsOfAnotherDatabase(t *testing.T) {
	dir, more, ids := t.TempDir(), t.TempDir(), t.TempDir()
	files(t, dir, map[string]string{"d.rdf": manyLines(10)})
	files(t, more, map[string]string{"e.rdf": `_:another <name> "x" .`})
	run(t, Config{Paths: []string{dir}, XIDDir: ids}, newDatabase())
	_, err := Run(t.Context(), Config{Paths: []string{more}, XIDDir: ids}, newDatabase())
	if err == nil || !strings.Contains(err.Error(), "another database") {
		t.Errorf("%v", err)
	}
	otherSite := newDatabase() // it has the same data, and leases other uids
	otherSite.next = uint64(graph.SiteID(1).FirstUID()) + 1
	run(t, Config{Paths: []string{more}, XIDDir: ids}, otherSite)
}

// Statements of one graph node are sent in order, never concurrently.
func TestWorkersOrderStatements(t *testing.T) {
	var b strings.Builder
	for i := range 400 {
		fmt.Fprintf(&b, "_:n%d <name> \"v%d\" .\n", i%7, i)
	}
	dir, d := t.TempDir(), newDatabase()
	files(t, dir, map[string]string{"d.rdf": b.String()})
	last := map[string]int{}
	d.reject = func(q *nquad.Quad) error {
		var n int
		if _, err := fmt.Sscanf(q.Value.Text(), "v%d", &n); err != nil {
			return err
		}
		if n < last[q.Subject.Name] {
			t.Errorf("%s: %d after %d", q.Subject.Name, n, last[q.Subject.Name])
		}
		last[q.Subject.Name] = n
		return nil
	}
	run(t, Config{Paths: []string{dir}, Batch: 10, Concurrency: 5}, d)
}

// The progress is printed in lines, followed by the summary.
func TestProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, d := t.TempDir(), newDatabase()
		files(t, dir, map[string]string{"d.rdf": manyLines(20)})
		d.beforeCommit = func(int) error { time.Sleep(5 * time.Millisecond); return nil }
		var out bytes.Buffer
		s := run(t, Config{Paths: []string{dir}, Batch: 4, Concurrency: 1, Progress: &out, ProgressInterval: time.Millisecond, XIDDir: t.TempDir()}, d)
		lines := strings.Split(strings.TrimSpace(out.String()), "\n")
		if len(lines) < 3 || !strings.Contains(lines[0], "N-Quads") || !strings.Contains(lines[0], "% read") || lines[len(lines)-1] != s.String() {
			t.Errorf("%q", lines)
		}
		if !strings.HasPrefix(s.String(), "loaded 40 N-Quads in ") {
			t.Error(s)
		}
	})
}
