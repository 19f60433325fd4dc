package bulk

import (
	"bytes"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"dragg/alpha"
	"dragg/internal/metrics"
	"dragg/load/live"
	"dragg/systest/embedded"
	"dragg/zero"
)

// A load keeps @owns and @unique of a type, and finds duplicates whose statements are in different batches and groups.
func TestUniqueRules(t *testing.T) {
	const text = "a: int @index(int) .\nb: [uid] @owns .\ntype T @unique(a) {\n\ta\n}\n"
	for second, want := range []string{"<nil>", "nodes 0x1 and 0x2 have the same values"} {
		dir, files := t.TempDir(), fstest.MapFS{"schema": {Data: []byte(text)}, "a.rdf": {Data: fmt.Appendf(nil,
			"<0x1> <dgraph.type> \"T\" .\n<0x2> <dgraph.type> \"T\" .\n<0x1> <a> \"1\" .\n<0x2> <a> \"%d\" .\n", second)}}
		cfg := Config{
			Live: live.Config{Files: files, Schema: "schema", Paths: []string{"a.rdf"}, Progress: new(bytes.Buffer), Batch: 1}, TempDir: dir,
			Workers: 1, Zero: zero.Config{Dir: filepath.Join(dir, "zero")}, Alpha: alpha.Config{Dir: filepath.Join(dir, "alpha")},
		}
		if second == 1 {
			cfg.Alpha.Address, cfg.MoreGroups = "a1:7080", []alpha.Config{{Dir: filepath.Join(dir, "alpha2"), Address: "a2:7080"}}
		}
		cfg.Zero.Metrics, cfg.Alpha.Metrics = metrics.New(""), metrics.New("") // as the command does
		for i := range cfg.MoreGroups {
			cfg.MoreGroups[i].Metrics = metrics.New("")
		}
		if err := Run(t.Context(), cfg); !strings.Contains(fmt.Sprint(err), want) {
			t.Fatalf("got %v, want %s", err, want)
		}
		if second == 1 {
			continue
		}
		d, err := embedded.Start(t.Context(), dir, alpha.Config{Dir: cfg.Alpha.Dir})
		if err != nil {
			t.Fatal(err)
		}
		if got := d.Schema().Text(); !strings.Contains(got, "@owns") || !strings.Contains(got, "type T @unique(a)") {
			t.Errorf("the schema is %s", got)
		}
		if err := d.Close(); err != nil {
			t.Error(err)
		}
	}
}
