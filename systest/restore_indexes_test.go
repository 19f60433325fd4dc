package systest

import (
	"bytes"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/load/backup"
	"dragg/systest/embedded"
)

// A backup of several files is restored without indexes, which are built at its end. The result has the same definitions, and its
// indexes, reverse edges and counts also contain the changes of the incremental backup.
func TestRestoreBuildsIndexesLast(t *testing.T) {
	client, original := openBackups(t, embedded.ForTest(t))
	alter(t, client, &api.Operation{Schema: "name: string @index(exact, term) @lang @upsert .\nknows: [uid] @reverse @count .\n" +
		"id: int @index(int) @unique ."})
	var quads strings.Builder
	for i := range 1500 {
		fmt.Fprintf(&quads, "_:n%d <name> \"a n%[1]d\"@en .\n_:n%[1]d <id> \"%[1]d\" .\n_:n%[1]d <knows> _:n%d .\n", i, i/3)
	}
	commit(t, client, quads.String())
	store, err := backup.OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	var log bytes.Buffer
	cfg := backup.Config{Store: store, Source: original, Blocks: true, Logger: slog.New(slog.NewTextHandler(&log, nil)), FileBytes: 1}
	for range 2 {
		commit(t, client, "_:a <name> \"a b\"@en .\n_:a <knows> _:a .")
		if _, err := backup.Run(t.Context(), cfg); err != nil {
			t.Fatal(err)
		}
	}
	copied, restored := openBackups(t, embedded.ForTest(t))
	cfg.Target = restored
	if _, err := backup.Restore(t.Context(), cfg, 0); err != nil || strings.Count(log.String(), "building indexes") != 2 {
		t.Fatalf("%v\n%s", err, &log)
	}
	_, want := contentsAt(t.Context(), t, original, 0)
	_, got := contentsAt(t.Context(), t, restored, 0)
	compareContents(t, got, want)
	r, err := copied.NewReadOnlyTxn().Query(t.Context(), `{ a(func: allofterms(name@en, "a")) { count(uid) }
		b(func: eq(count(~knows), 3)) { count(uid) } c(func: eq(name@en, "a n7")) { ~knows { id } } }`)
	if want := `{"a":[{"count":1502}],"b":[{"count":500}],"c":[{"~knows":[{"id":21},{"id":22},{"id":23}]}]}`; string(r.GetJson()) != want {
		t.Errorf("%s, %v, want %s", r.GetJson(), err, want)
	}
}
