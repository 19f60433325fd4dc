package live_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parquet-go/parquet-go"
)

func parquetOf[T any](t *testing.T, rows []T, options ...parquet.WriterOption) string {
	t.Helper()
	var file strings.Builder
	if err := parquet.Write(&file, rows, options...); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

type namedRow struct {
	ID   int64  `parquet:"id"`
	Name string `parquet:"name"`
}

// A later load updates the nodes of the same table, and of no other one.
func TestNamesOfTables(t *testing.T) {
	ann, bob := parquetOf(t, []namedRow{{1, "Ann"}}), parquetOf(t, []namedRow{{1, "Bob"}})
	book, err := os.ReadFile(filepath.Join(producedDir, "xlsxwriter.xlsx"))
	if err != nil {
		t.Fatal(err)
	}
	const both, last = `"q":[{"name":"Ann"},{"name":"Bob"}]`, `"q":[{"name":"Bob"}]`
	cases := map[string]fileCase{
		"parts":         {loads: []texts{{"a/part-0.parquet": ann}, {"b/part-0.parquet": bob}}, want: both},
		"partitions":    {loads: []texts{{"a/y=1/part-0.parquet": ann}, {"a/y=2/part-0.parquet": bob}}, want: both},
		"no parts":      {loads: []texts{{"a/y=1/users.parquet": ann}, {"a/y=1/products.parquet": bob}}, want: both},
		"new parts":     {loads: []texts{{"a/part-0.parquet": ann}, {"new/a/part-1.parquet": bob}}, want: last},
		"parts of text": {loads: []texts{{"a/part-0.csv": "id,name\n1,Ann"}, {"b/part-0.csv": "id,name\n1,Bob"}}, want: last, says: "guess: part-0: the nodes"},
		"text next to Parquet": {
			loads: []texts{{"a.csv": "id,name\n1,Old"}, {"a.csv": "id,name\n1,Bob", "a/part-0.parquet": ann}}, want: both,
		},
		"sheets": {
			loads: []texts{{"a.xlsx": string(book)}, {"b.xlsx": string(book)}, {"new/b.xlsx": string(book)}},
			query: "q(func: type(People)) { count(uid) }", want: `"q":[{"count":4}]`,
		},
	}
	for name, c := range cases {
		if c.cfg.UpsertPredicate = "xid"; c.query == "" {
			c.query = names
		}
		cases[name] = c
	}
	runCases(t, cases)
}

// The ends of edges keep their ids and find their rows, and no guess loses a row.
func TestEndsOfEdges(t *testing.T) {
	type edge struct {
		Source string `parquet:"source"`
		Target string `parquet:"target"`
	}
	ann, bob := parquetOf(t, []namedRow{{1, "Ann"}}), parquetOf(t, []namedRow{{2, "Bob"}})
	const rows = "q(func: has(amount), orderasc: amount) { amount }"
	cases := map[string]fileCase{
		"strings":         {loads: one("r.parquet", parquetOf(t, []edge{{"1", "2"}})), query: edgesOf("r"), want: `"q":[{"id":"1","r":[{"id":"2"}]}]`},
		"whole floats":    {loads: one("r.csv", "source,target\n1.0,2.0"), query: edgesOf("r"), want: `"q":[{"id":1,"r":[{"id":2}]}]`},
		"ids for a float": {schema: "id: float .", loads: one("r.csv", "source,target\n1.10,2"), says: `not kept: r: the key "1.10" becomes 1.1`},
		"nodes in parts": {
			loads: []texts{{"n/p=1/part-0.parquet": ann, "n/p=2/part-0.parquet": bob, "r.csv": "source,target\n1,2"}},
			query: "q(func: has(r)) { name r { name } }", want: `"q":[{"name":"Ann","r":[{"name":"Bob"}]}]`,
		},
		"repeated ends": {
			loads: one("t.csv", "id,source,target,amount\n1,a,b,5\n2,a,b,6"), query: rows, want: `"q":[{"amount":5},{"amount":6}]`,
			says: "--from-column source --to-column target",
		},
		"header of no triples": {loads: one("t.csv", "name,kind,parent\na,kind,b\nb,x,a"), query: names, want: `"q":[{"name":"a"},{"name":"b"}]`},
	}
	for from, to := range map[string]string{"1501.00010": "1502.12340", "1E2": "2E3", "Y": "N"} {
		cases[from] = fileCase{
			loads: one("r.csv", "source,target\n"+from+","+to), query: edgesOf("r"), want: `"q":[{"id":"` + from + `","r":[{"id":"` + to + `"}]}]`,
		}
	}
	runCases(t, cases)
}

// Cells that would become one number stay apart or have a note, wherever they are.
func TestSpellingsInSeveralFiles(t *testing.T) {
	const query, want = "q(func: has(v), orderasc: id) { v }", `"q":[{"v":"1.1"},{"v":"1.10"}]`
	ann, bob := parquetOf(t, []namedRow{{1, "1.1"}}), parquetOf(t, []namedRow{{2, "1.10"}})
	runCases(t, map[string]fileCase{
		"files":      {loads: []texts{{"a.csv": "id,v\n1,1.1", "b.csv": "id,v\n2,1.10"}}, query: query, want: want, says: `"1.1" in a.csv:2`},
		"partitions": {loads: []texts{{"t/v=1.1/part-0.parquet": ann, "t/v=1.10/part-0.parquet": bob}}, query: query, want: want},
		"other tables": {
			loads: []texts{{"a.csv": "id,v\n1,1.100", "b.csv": "id,v,n\n2,1.10,3"}}, query: query, want: `"q":[{"v":1.1},{"v":1.1}]`,
			says: "not kept: a.csv:2: column v",
		},
		"strings for a float": {schema: "name: float .", loads: []texts{{"a.parquet": ann, "b.parquet": bob}}, says: "not kept: b.parquet:1: column name"},
	})
}

// Times and lists of Parquet keep their meaning, or have a note.
func TestMeaningsInParquet(t *testing.T) {
	type times struct {
		Wait   int64 `parquet:"wait"`
		Month  int64 `parquet:"month"`
		Closes int64 `parquet:"closes,time(microsecond)"`
	}
	// The schema is that of pyarrow for a column wait with durations.
	const schema = "/////3gAAAAQAAAAAAAKAAwABgAFAAgACgAAAAABBAAMAAAACAAIAAAABAAIAAAABAAAAAEAAAAUAAAAEAAUAAgABgAHAAwAAAAQ" +
		"ABAAAAAAAAESEAAAABwAAAAEAAAAAAAAAAQAAAB3YWl0AAAGAAgABgAGAAAAAAACAAAAAAA="
	file := one("t.parquet", parquetOf(t, []times{{1, 648, 86_400_000_000}}, parquet.KeyValueMetadata("ARROW:schema", schema),
		parquet.KeyValueMetadata("pandas", `{"columns":[{"field_name":"month","numpy_type":"period[M]"}]}`)))
	list := []texts{{"t.csv": "id,l\n1,\"[null,5,null,5]\"", "mapping.yaml": "t.csv: {columns: {l: {list: json}}}"}}
	runCases(t, map[string]fileCase{
		"duration":         {loads: file, says: "column wait has durations, which are stored as numbers of microseconds"},
		"period":           {loads: file, says: "column month has the type period[M]"},
		"end of the day":   {loads: file, query: "q(func: has(closes)) { closes }", want: `"q":[{"closes":"24:00:00"}]`},
		"null in a list":   {loads: list, query: "q(func: has(l)) { l @facets }", want: `"q":[{"l":[5],"l|index":{"0":1},"l|repeats":{"0":"3"}}]`},
		"null in a vector": {schema: "l: float32vector .", loads: list, says: "is no float32vector", fails: true},
	})
}

// A note names what a value does not keep of its literal.
func TestMeaningsOfLiterals(t *testing.T) {
	const code, lost = `<http://e/a> <http://e/code> "A10"^^<http://e/icd> .`, "a datatype such as http://e/icd"
	runCases(t, map[string]fileCase{
		"N-Triples": {loads: one("a.nt", code), says: lost},
		"Turtle":    {loads: one("a.ttl", code), says: lost},
		"JSON-LD":   {loads: one("a.jsonld", `{"http://e/code":{"@value":"A10","@type":"http://e/icd"}}`), says: lost},
		"year":      {loads: one("a.nt", `_:a <born> "2020"^^<http://www.w3.org/2001/XMLSchema#gYear> .`), says: "is stored as its first day"},
		"versions in JSON": {
			loads: one("a.json", `[{"name":1.10},{"name":"1.2.3"}]`), query: names, want: `"q":[{"name":"1.10"},{"name":"1.2.3"}]`,
		},
	})
}
