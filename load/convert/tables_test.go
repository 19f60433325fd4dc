package convert_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/seed"
	"dragg/load/convert"
	"dragg/load/internal/datafile"
	"dragg/load/internal/record"
)

// writeTables converts the N-Quads of an export.
func writeTables(t *testing.T, quads string, cfg convert.TablesConfig) convert.TableCounts {
	t.Helper()
	cfg.Data = filepath.Join(t.TempDir(), "export.rdf")
	if err := os.WriteFile(cfg.Data, []byte(quads), 0o600); err != nil {
		t.Fatal(err)
	}
	counts, err := convert.WriteTables(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	return counts
}

// exportExample writes a small graph in each format, to a directory with the name of the format.
func exportExample(t *testing.T) (root string) {
	t.Helper()
	const defs = "name: string @lang .\nage: int .\nborn: datetime .\ntags: [string] .\nv: float32vector .\nknows: [uid] ."
	quads, schemaText := read(t, load(t, defs, &api.Mutation{SetNquads: []byte(`<0x1> <name> "=1+1" .
<0x1> <name> "Änne, \"A\""@de .
<0x1> <dgraph.type> "Person" .
<0x1> <age> "-41" .
<0x1> <born> "1983-05-17T10:00:00Z" .
<0x1> <tags> "a" .
<0x1> <v> "[0.5, 2]" .
<0x1> <knows> <0x2> (since=2001) .
<0x2> <name> "" .`)}), false)
	root = t.TempDir()
	for _, format := range []string{"csv", "parquet", "graphml"} {
		cfg := convert.TablesConfig{Schema: schemaText, Dir: filepath.Join(root, format), Format: format}
		if err := os.Mkdir(cfg.Dir, 0o700); err != nil {
			t.Fatal(err)
		}
		if got := writeTables(t, quads, cfg); got != (convert.TableCounts{Nodes: 2, Edges: 1, Rest: 1}) {
			t.Errorf("%s: %+v", format, got)
		}
	}
	return root
}

// The tables have a column for each predicate and language, and no text in CSV is a formula.
func TestTextOfTables(t *testing.T) {
	root := exportExample(t)
	for name, want := range map[string]string{
		"csv/nodes.csv": "uid,dgraph.type,age,born,name,name@de,tags,v\n" +
			`0x1,"[""Person""]",-41,1983-05-17T10:00:00Z,'=1+1,"Änne, ""A""","[""a""]",`,
		"csv/edges-knows.csv":    "source,target,since\n0x1,0x2,2001\n",
		"csv/rest.rdf":           `<0x2> <name> "" .`,
		"graphml/export.graphml": `<edge source="0x1" target="0x2"><data key="labelE">knows</data>`,
	} {
		if got, err := os.ReadFile(filepath.Join(root, name)); err != nil || !strings.Contains(string(got), want) {
			t.Errorf("%s lacks %s: %v\n%s", name, want, err, got)
		}
	}
}

func TestTypesInGraphML(t *testing.T) {
	for _, names := range [][]string{{"schema:Person"}, {"a:b", "c"}, {"std::vector"}, {"a:", "b"}, {":a"}} {
		quads, dir := "", t.TempDir()
		for _, name := range names {
			quads += `<0x1> <dgraph.type> "` + name + "\" .\n"
		}
		writeTables(t, quads, convert.TablesConfig{Dir: dir, Format: "graphml"})
		set, err := datafile.Find(datafile.Config{Paths: []string{dir}})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		err = new(datafile.Reader).Each(t.Context(), set.Data[0], func(r *record.Record) error {
			got = r.Statements[0].Types
			return nil
		})
		if err := errors.Join(err, set.Close()); err != nil || !slices.Equal(got, names) {
			t.Errorf("got %q, want %q: %v", got, names, err)
		}
	}
}

func TestOtherProgramsReadTables(t *testing.T) {
	if !seed.Long() {
		t.Skip("it installs packages of Python: set TEST_LONG=1")
	}
	script, err := filepath.Abs("testdata/read_tables.py")
	if err != nil {
		t.Fatal(err)
	}
	const install = "python3 -m venv env; env/bin/pip install -qq pandas==3.1.2 pyarrow==27.0.0 duckdb==2.0.1 networkx==3.6.1"
	cmd := exec.CommandContext(t.Context(), "sh", "-ec", install+`; env/bin/python "$0"`, script)
	cmd.Dir = exportExample(t)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

// GraphML has the edges that DQL sees, also for a pair with only further relationships.
func TestStandInInGraphML(t *testing.T) {
	cfg := convert.TablesConfig{Schema: "PAID: [uid] .", Dir: t.TempDir(), Format: "graphml"}
	if got := writeTables(t, "<0x1> <PAID> <0x2> (dgraph.standin=true) .\n", cfg); got.Edges != 1 {
		t.Errorf("got %+v, want one edge", got)
	}
}
