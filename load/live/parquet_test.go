package live_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/parquet-go/parquet-go"

	"dragg/internal/seed"
	"dragg/load/live"
	"dragg/systest/embedded"
)

func randomList[T any](r *rand.Rand, element func() T) []T {
	list := make([]T, r.IntN(4))
	for i := range list {
		list[i] = element()
	}
	return list
}

// Random nested values are stored as their JSON, also if they span pages and row groups.
func TestNestedValuesOfParquet(t *testing.T) {
	type item struct {
		Name *string   `parquet:"name,optional" json:"name"`
		Grid [][]int64 `parquet:"grid,list"     json:"grid"`
	}
	type row struct {
		ID    int64  `parquet:"id"`
		Items []item `parquet:"items"`
	}
	r, d := seed.Rand(t), &lawDatabase{t: t, client: embedded.ForTest(t).Server().Loader()}
	rows := make([]row, seed.Rounds(300, 5000))
	for i := range rows {
		rows[i] = row{int64(i), randomList(r, func() item {
			return item{pick(r, nil, new(pick(r, pick(r, cellKinds...)...))), randomList(r, func() []int64 { return randomList(r, r.Int64) })}
		})}
	}
	var file bytes.Buffer
	if err := parquet.Write(&file, rows, parquet.PageBufferSize(200), parquet.MaxRowsPerRowGroup(130)); err != nil {
		t.Fatal(err)
	}
	if err := d.load("t.parquet", file.Bytes()); err != nil {
		t.Fatal(err)
	}
	stored := d.objects("q(func: type(t), orderasc: id, first: 10000) { items }")
	if len(stored) != len(rows) {
		t.Fatalf("%d rows are stored", len(stored))
	}
	for i, o := range stored {
		if want, _ := json.Marshal(rows[i].Items); o["items"] != string(want) {
			t.Fatalf("row %d is %s, want %s", i, o["items"], want)
		}
	}
}

// The parts of a data set are one table with the name of their directory, and an empty string has a note.
func TestPartsOfParquet(t *testing.T) {
	type row struct {
		Source int64  `parquet:"source"`
		Target int64  `parquet:"target"`
		Note   string `parquet:"note"`
	}
	files := texts{}
	for i := range int64(2) {
		var file strings.Builder
		if err := parquet.Write(&file, []row{{0, i + 1, ""}}); err != nil {
			t.Fatal(err)
		}
		files[fmt.Sprintf("r/p=%d/part-%[1]d.parquet", i)] = file.String()
	}
	runCases(t, map[string]fileCase{"edges": {
		loads: []texts{files}, query: edgesOf("r"), want: `"q":[{"id":0,"r":[{"id":1,"r|p":0},{"id":2,"r|p":1}]}]`,
		says: "column note: an empty string is read as a missing value",
	}})
}

// BenchmarkParquetAndCSV checks and loads the same table from both formats.
func BenchmarkParquetAndCSV(b *testing.B) {
	type row struct {
		ID    int64     `parquet:"id"`
		Name  string    `parquet:"name"`
		Price float64   `parquet:"price"`
		At    time.Time `parquet:"at"`
		OK    bool      `parquet:"ok"`
	}
	rows, csv := make([]row, 50_000), []byte("id,name,price,at,ok\n")
	for i := range rows {
		r := row{int64(i), fmt.Sprint("name ", i), float64(i) / 8, time.Unix(int64(i)*1000, 0).UTC(), i%3 == 0}
		rows[i], csv = r, fmt.Appendf(csv, "%d,%s,%v,%s,%t\n", r.ID, r.Name, r.Price, r.At.Format(time.RFC3339), r.OK)
	}
	var file bytes.Buffer
	if err := parquet.Write(&file, rows, parquet.Compression(&parquet.Snappy)); err != nil {
		b.Fatal(err)
	}
	files, client := fstest.MapFS{"t.csv": {Data: csv}, "t.parquet": {Data: file.Bytes()}}, embedded.ForTest(b).Server().Loader()
	for _, name := range []string{"check/t.csv", "check/t.parquet", "load/t.csv", "load/t.parquet"} {
		step, path, _ := strings.Cut(name, "/")
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if err := client.Alter(b.Context(), &api.Operation{DropAll: true}); err != nil {
					b.Fatal(err)
				}
				if _, err := live.Run(b.Context(), live.Config{Files: files, Paths: []string{path}, DryRun: step == "check"}, client); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
