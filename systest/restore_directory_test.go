package systest

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/bulk"
	"dragg/fsck"
	"dragg/graph"
	"dragg/load/backup"
	"dragg/systest/embedded"
	"dragg/zero"
)

// restoreIntoDirectory restores backups with the bulk loader, checks the indexes, and starts the database.
func restoreIntoDirectory(t *testing.T, from backup.Config, at graph.Timestamp) *embedded.Database {
	t.Helper()
	dir := t.TempDir()
	cfg := bulk.Config{
		Zero: zero.Config{Dir: filepath.Join(dir, "zero")}, Alpha: alpha.Config{Dir: filepath.Join(dir, "alpha"), MemoryBytes: 64 << 20},
		TempDir: t.TempDir(), Workers: 2,
	}
	if _, err := bulk.Restore(t.Context(), cfg, from, at); err != nil {
		t.Fatal(err)
	}
	data, err := fsck.FindData(dir)
	if err != nil {
		t.Fatal(err)
	}
	if sum, err := fsck.Run(t.Context(), fsck.Config{}, data, slog.New(slog.DiscardHandler)); err != nil || sum.Findings != 0 || sum.Derived == 0 {
		t.Fatalf("fsck of the restored directory: %+v, error %v", sum, err)
	}
	d, err := embedded.Start(t.Context(), dir, cfg.Alpha)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := d.Close(); err != nil {
			t.Error(err)
		}
	})
	return d
}

// A directory has the same data as the original, from a full backup with or without blocks.
func TestRestoreOfFullBackupIntoDirectory(t *testing.T) {
	original := blockedDatabase(t)
	for _, hasBlocks := range []bool{true, false} {
		t.Run(fmt.Sprint("blocks=", hasBlocks), func(t *testing.T) {
			store, err := backup.OpenStore(t.TempDir())
			if err != nil {
				t.Fatal(err)
			}
			cfg := backup.Config{Store: store, Source: original, Fast: true, Blocks: hasBlocks, Logger: slog.New(slog.DiscardHandler)}
			if _, err := backup.Run(t.Context(), cfg); err != nil {
				t.Fatal(err)
			}
			d := restoreIntoDirectory(t, cfg, 0)
			client, restored := openBackups(t, d)
			checkRestored(t, d, restored, original)
			// The list has a value from before its type changed, which a deletion must find. A new node gets no restored uid.
			r, err := client.NewTxn().Do(t.Context(), &api.Request{CommitNow: true, Mutations: []*api.Mutation{
				{DelNquads: []byte(`<0x10> <size> "7" .`), SetNquads: []byte(`_:new <size> "9" .`)},
			}})
			if err != nil || len(r.Uids["new"]) < len("0x2711") {
				t.Fatalf("got the uids %v, error %v", r.GetUids(), err)
			}
			r, err = client.NewReadOnlyTxn().Query(t.Context(), `{ q(func: uid(0x10)) { size } }`)
			if err != nil || string(r.Json) != `{"q":[{"size":[8]}]}` {
				t.Errorf("got %s, error %v", r.GetJson(), err)
			}
		})
	}
}

// Incremental backups, with changes of types and drops, are committed on top of the loaded lists.
func TestRestoreOfHistoryIntoDirectory(t *testing.T) {
	cfg, original := backUpEventfulHistory(t)
	d := restoreIntoDirectory(t, cfg, 0)
	_, restored := openBackups(t, d)
	checkRestored(t, d, restored, original)

	all, _, err := backup.Manifests(t.Context(), cfg.Store)
	if err != nil {
		t.Fatal(err)
	}
	_, restored = openBackups(t, restoreIntoDirectory(t, cfg, all[0].Upto))
	got, _ := contentsAt(t.Context(), t, restored, 0)
	const laterName = "\x02Cy" // with its length, because the random hash of a password can contain the letters
	if text := fmt.Sprint(got); !strings.Contains(text, "young") || strings.Contains(text, laterName) {
		t.Errorf("the data as of the full backup is %q", text)
	}
}

func TestRefusedRestoresIntoDirectory(t *testing.T) {
	dir := t.TempDir()
	for want, args := range map[string][]string{
		"specify it with --data":  {"--groups", "2"},
		"--data is empty":         {"--data", ""},
		"omit --data":             {"--data", dir, "--predicates", "name"},
		"is not empty, it has ":   {"--data", filepath.Dir(dir)},
		"--groups 0: use 1 to 10": {"--data", dir, "--groups", "0"},
	} {
		if _, err := runDragg(t, append([]string{"restore", "--from", dir}, args...)...); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%v: error %v, want %q", args, err, want)
		}
	}
}

// A server that started in the directory of a running or killed load would have no data.
func TestServersRefuseUnfinishedDirectory(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "unfinished-load"), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{
		{"up", "--data", dir},
		{"up", "--data", dir, "--groups", "2"},
		{"bulk", "--data", dir},
		{"zero", "--data", filepath.Join(dir, "zero")},
		{"alpha", "--data", filepath.Join(dir, "alpha1") + "/"},
	} {
		if _, err := runDragg(t, args...); !strings.Contains(fmt.Sprint(err), "has not finished filling "+dir) {
			t.Errorf("%v: error %v", args, err)
		}
	}
	if entries, err := os.ReadDir(dir); len(entries) != 1 {
		t.Errorf("the directory has %v, error %v", entries, err)
	}
}
