package live_test

import (
	"archive/zip"
	"bytes"
	"io"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parquet-go/parquet-go"

	"dragg/load/live"
)

func zipped(t *testing.T, files texts) string {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		entry, err := w.Create(name)
		if err == nil {
			_, err = io.WriteString(entry, files[name])
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// fromPandas returns a table with the names Ann and Bob, and an index in the metadata of pandas.
func fromPandas(t *testing.T, index string) string {
	t.Helper()
	type row struct {
		Name string `parquet:"name"`
	}
	return parquetOf(t, []row{{"Ann"}, {"Bob"}}, parquet.KeyValueMetadata("pandas", `{"index_columns":[`+index+`]}`))
}

// workbookOf returns the workbook of openpyxl, with another name for the sheet People.
func workbookOf(t *testing.T, sheet string) string {
	t.Helper()
	files := texts{}
	archive, err := zip.OpenReader(filepath.Join(producedDir, "openpyxl.xlsx"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = archive.Close() }()
	for _, entry := range archive.File {
		text, err := fs.ReadFile(archive, entry.Name)
		if err != nil {
			t.Fatal(err)
		}
		files[entry.Name] = strings.Replace(string(text), `name="People"`, `name="`+sheet+`"`, 1)
	}
	return zipped(t, files)
}

// Data that is only in the metadata or the name of a file is kept or has a note, and a directory gives each table once.
func TestDirectoriesAndArchives(t *testing.T) {
	const ann, bob = "id,name\n1,Ann\n", "id,name\n1,Bob\n"
	const onlyAnn, both = `"q":[{"name":"Ann"}]`, `"q":[{"name":"Ann"},{"name":"Bob"}]`
	const ids = "q(func: has(name), orderasc: name) { n }"
	const english = "q(func: has(iri)) { l: <http://e/l>@en-GB }"
	directory := live.Config{Paths: []string{"d"}}
	upsert := live.Config{Reading: live.Reading{UpsertPredicate: "xid"}}
	runCases(t, map[string]fileCase{
		"range of pandas": {
			loads: one("t.parquet", fromPandas(t, `{"kind":"range","name":"n","start":7,"stop":4,"step":-2}`)), query: ids, want: `"q":[{"n":7},{"n":5}]`,
		},
		"range without a name": {loads: one("t.parquet", fromPandas(t, `{"start":2019,"stop":2021,"step":1}`)), says: "__index_level_0__: int"},
		"range like a column":  {loads: one("t.parquet", fromPandas(t, `{"name":"name","start":0,"stop":2,"step":1}`)), says: "a column has its name"},
		"range of all parts":   {loads: one("t.parquet", fromPandas(t, `{"name":"n","start":0,"stop":9,"step":1}`)), says: `not kept: t.parquet: the index "n"`},
		"partition of CSV":     {loads: one("t/region=north/data_0.csv", ann), says: "not kept: region from the names"},
		"partition as archive": {
			loads: one("n=3.zip", zipped(t, texts{"part-0.parquet": fromPandas(t, "")})), query: ids, want: `"q":[{"n":3},{"n":3}]`,
		},
		"archives of pipes": {
			loads: []texts{{"a.zip": zipped(t, texts{"-": ann})}, {"b.zip": zipped(t, texts{"-": bob})}}, cfg: upsert, query: names, want: both,
		},
		"code page":   {loads: one("a.zip", zipped(t, texts{"B\x81cher.csv": ann})), says: "a.zip/Bücher.csv"},
		"equal names": {loads: one("a.zip", zipped(t, texts{"eu/p.csv": ann, "us/p.csv": bob})), cfg: upsert, says: "the path as you typed it"},
		"two exports": {
			loads: []texts{{"d/1/export.mapping.yaml": "a.csv: {key: id}", "d/2/export.mapping.yaml": "a.csv: {key: name}", "d/1/a.csv": ann}},
			cfg:   directory, says: "describe different exports", fails: true,
		},
		"copy as Parquet": {
			loads: []texts{{"d/t.csv": ann, "d/t.parquet": fromPandas(t, "")}}, cfg: directory, query: names, want: onlyAnn, says: "name them: d/t.parquet",
		},
		"description and lock": {
			loads: []texts{{"d/t.csv": ann, "d/meta.jsonld": `{"@context":"http://www.w3.org/ns/csvw"}`, "d/~$b.xlsx": "\x03Ann"}},
			cfg:   directory, query: names, want: onlyAnn, says: "name them: d/meta.jsonld, d/~$b.xlsx",
		},
		"sheet in a mapping": {
			loads: []texts{{"d/b.xlsx": workbookOf(t, "People"), "mapping.yaml": "d/b.xlsx/People: {type: P}"}}, cfg: directory,
			query: "q(func: type(P)) { count(uid) }", want: `"q":[{"count":2}]`,
		},
		"sheet with a dot": {loads: one("b.xlsx", workbookOf(t, "Q1.Q2")), query: "q(func: type(Q1.Q2)) { count(uid) }", want: `"q":[{"count":2}]`},
		"language": {
			loads: one("g.jsonld", `{"@id":"http://e/a","http://e/l":{"@value":"x","@language":"en-GB"}}`), query: english, want: `"q":[{"l":"x"}]`,
		},
		"language of the context": {
			loads: one("g.jsonld", `{"@context":{"@language":"en-GB"},"@graph":[{"@id":"http://e/a","http://e/l":"x"}]}`),
			query: english, want: `"q":[{"l":"x"}]`,
		},
	})
}
