package live_test

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"dragg/internal/seed"
	"dragg/load/live"
)

const producedDir = "testdata/produced"

// The files that pyarrow, DuckDB, openpyxl, XlsxWriter, rdflib and NetworkX have written keep their values.
func TestProducedFiles(t *testing.T) { checkProduced(t, producedDir) }

// The script still writes such files.
func TestProducers(t *testing.T) {
	if !seed.Long() {
		t.Skip("it installs packages of Python: set TEST_LONG=1")
	}
	script, err := os.ReadFile(filepath.Join(producedDir, "write.py"))
	if err != nil {
		t.Fatal(err)
	}
	_, install, _ := strings.Cut(string(script), "\npip install ")
	install, _, _ = strings.Cut(install, "\n")
	cmd := exec.CommandContext(t.Context(), "sh", "-ec", "python3 -m venv env; env/bin/pip install -qq "+install+"; env/bin/python - .")
	cmd.Dir, cmd.Stdin = t.TempDir(), bytes.NewReader(script)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	checkProduced(t, cmd.Dir)
}

func checkProduced(t *testing.T, dir string) {
	cases := map[string]fileCase{}
	add := func(c fileCase, names ...string) {
		for _, name := range names {
			data, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil {
				t.Fatal(err)
			}
			c.loads = one(name, string(data))
			cases[fmt.Sprint(name, " ", len(cases))] = c
		}
	}
	add(fileCase{
		query: "q(func: has(id), orderasc: id) { id code small big price exact ok day at clock raw count(tags) vector home.city home.zip grid pets extra }",
		want: `"q":[{"id":1,"code":"007","small":0.1,"big":1,"price":-0.05,"exact":1.2345678901234567890123e+19,"ok":true,` +
			`"day":"1969-12-31T00:00:00Z","at":"2024-01-31T10:00:00.123Z","clock":"10:30:00","raw":"\\xff00","count(tags)":2,` +
			`"vector":[5E-01,2.5E-01],"home.city":"Oslo","home.zip":150,"grid":"[[1,2],[],null,[3]]",` +
			`"pets":"[{\"n\":\"Rex\",\"toys\":[\"a\",\"b\"]},{\"n\":null,\"toys\":[]}]","extra":"[{\"key\":\"k\",\"value\":1}]"},` +
			`{"id":2,"code":"NA","big":1.8446744073709551615e+19,"count(tags)":0,"pets":"[]"}]`,
		says: "column tags: the nulls within a list are left out",
	}, "pyarrow.parquet", "pyarrow-v2.parquet", "duckdb.parquet")
	add(fileCase{
		query: "q(func: type(People), orderasc: id) { id name born start zip share ok code knows { id } }",
		want: `"q":[{"id":1,"name":"Ann \u0026 Co","born":"1990-05-17T08:30:00Z","start":"09:15:00","zip":"01581","share":0.1,"ok":true,"code":"12",` +
			`"knows":[{"id":2}]},{"id":2,"name":"#Bob\nJr.","born":"2001-02-03T00:00:00Z","zip":"12209","share":3,"ok":false,"code":"13"}]`,
		says: "the lines above it as a title",
	}, "openpyxl.xlsx", "xlsxwriter.xlsx")
	add(fileCase{
		cfg: live.Config{Reading: live.Reading{Sheets: []string{"People"}}}, query: "q(func: has(knows)) { uid }", want: `"q":[]`,
		says: "not kept: openpyxl.xlsx/People:4: column J has formulas without a saved result",
	}, "openpyxl.xlsx")
	add(fileCase{cfg: live.Config{Reading: live.Reading{Sheets: []string{"x"}}}, says: "its sheets are People, Empty, knows", fails: true}, "openpyxl.xlsx")
	add(fileCase{cfg: live.Config{Reading: live.Reading{MaxFileBytes: 200}}, says: "larger than the limit", fails: true},
		"openpyxl.xlsx", "archive.zip", "pyarrow.parquet")
	for _, limit := range []int64{0, 1 << 20} {
		add(fileCase{
			cfg:   live.Config{Reading: live.Reading{MaxFileBytes: limit, Table: live.Table{EdgeColumn: "type"}}},
			query: "q(func: has(KNOWS)) { name KNOWS @facets { name } }",
			want:  `"q":[{"name":"Ann","KNOWS":[{"name":"Bob","KNOWS|ref":"00000000-0000-4000-8000-00000000002a","KNOWS|year":2024}]}]`,
			says:  "not kept: left out of archive.zip, unless you unpack the archive and name them: archive.zip/README.md\n",
		}, "archive.zip")
	}
	add(fileCase{
		query: strings.NewReplacer("<:", "<http://example.org/", "<rdf:", "<http://www.w3.org/1999/02/22-rdf-syntax-ns#").Replace(
			`q(func: eq(iri, "http://example.org/ann")) { t: <rdf:type> { iri } en: <:name>@en fr: <:name>@fr age: <:age> big: <:big> ` +
				`height: <:height> ok: <:ok> born: <:born> note: <:note> n: count(<:knows>) k: <:knows> { note: <:note> } ` +
				`l: <:likes> { f: <rdf:first> { iri } r: <rdf:rest> { f: <rdf:first> { iri } } } }`),
		want: `"q":[{"t":[{"iri":"http://example.org/Person"}],"en":"Ann \u003c\u0026 Co\u003e","fr":"Anne","age":41,"big":9007199254740993,"height":1.7,` +
			`"ok":true,"born":"1983-05-17T00:00:00Z","note":"two\nlines","n":2,"k":[{"note":"nobody"}],` +
			`"l":[{"f":[{"iri":"http://example.org/bob"}],"r":[{"f":[{"iri":"http://example.org/ann"}]}]}]}]`,
	}, "rdflib.nt", "rdflib.rdf", "rdflib.jsonld", "rdflib-compact.json")
	add(fileCase{
		query: edgesOf("edge"), want: `"q":[{"id":"ann","edge":[{"id":"bob","edge|note":"it's, here","edge|weight":1.5}]}]`,
	}, "edge.edgelist", "networkx.graphml", "networkx.json")
	runCases(t, cases)
}
