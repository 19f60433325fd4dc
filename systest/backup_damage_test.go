package systest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/seed"
	"dragg/load/backup"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// interruptedStore is a backup store that fails after a number of files.
type interruptedStore struct {
	backup.Store
	left int // number of files that can still be stored
}

var errInterrupted = errors.New("interrupted")

func (s *interruptedStore) Put(ctx context.Context, name string, data []byte) error {
	if s.left--; s.left < 0 {
		return errInterrupted
	}
	return s.Store.Put(ctx, name, data)
}

// An interrupted backup continues where it stopped. If any byte of a backup is changed, the check names the damaged file.
func TestDamagedBackup(t *testing.T) {
	client, cluster := openBackups(t, embedded.ForTest(t))
	var quads strings.Builder
	for i := range 5000 {
		fmt.Fprintf(&quads, "_:n%d <name> \"name %d\" .\n", i, i)
	}
	alter(t, client, &api.Operation{Schema: "labels: [string] @crdt(orset) ."})
	commit(t, client, quads.String()+`_:x <labels> "a" .`)
	dir := t.TempDir()
	store, err := backup.OpenStore(dir)
	if err != nil {
		t.Fatal(err)
	}
	cfg := backup.Config{
		Store: &interruptedStore{store, 3}, Source: cluster, Target: cluster, Logger: slog.New(slog.DiscardHandler),
		FileBytes: 50_000, BytesPerSecond: 10 << 20,
	}
	if _, err := backup.Run(t.Context(), cfg); !errors.Is(err, errInterrupted) {
		t.Fatalf("the interrupted backup: error %v", err)
	}
	_, incomplete, err := backup.Manifests(t.Context(), store)
	if err != nil || len(incomplete) != 1 {
		t.Fatalf("%d incomplete backups, error %v", len(incomplete), err)
	}
	commit(t, client, `_:x <name> "after the backup" .
_:x <later> "new predicate" .`)
	cfg.Store = store
	m, err := backup.Run(t.Context(), cfg)
	if err != nil || m.Upto != incomplete[0].Upto || len(m.Files) < 3 {
		t.Fatalf("the continued backup is %+v, error %v", m, err)
	}
	if _, err := backup.Run(t.Context(), cfg); err != nil {
		t.Fatal(err)
	}
	if _, err := backup.Check(t.Context(), store, ""); err != nil {
		t.Fatal(err)
	}
	complete, _, err := backup.Manifests(t.Context(), store)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, m := range complete {
		names = append(names, path.Dir(m.Files[0].Name)+"/manifest.json")
		for _, f := range m.Files {
			names = append(names, f.Name)
		}
	}
	rng := seed.Rand(t)
	for _, name := range names {
		file := filepath.Join(dir, name)
		good, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for range 10 {
			bad := slices.Clone(good)
			at := rng.IntN(len(bad))
			bad[at] ^= 1 << rng.IntN(8)
			if err := os.WriteFile(file, bad, 0o600); err != nil {
				t.Fatal(err)
			}
			if _, err := backup.Check(t.Context(), store, ""); err == nil || !strings.Contains(err.Error(), name) {
				t.Errorf("%s with another byte %d: error %v", name, at, err)
			}
		}
		if err := os.WriteFile(file, good, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := backup.Restore(t.Context(), cfg, 0); err == nil || !strings.Contains(err.Error(), "not empty") {
		t.Errorf("a restore into a cluster with data: error %v", err)
	}
	for _, names := range [][]string{{"later"}, {"name", "labels"}} {
		cfg.Only = &backup.Selection{Predicates: names}
		if _, err := backup.Restore(t.Context(), cfg, 0); err == nil || !strings.Contains(err.Error(), "drop it") {
			t.Errorf("a restore of %s, which exists: error %v", names, err)
		}
	}
	want, _ := contentsAt(t.Context(), t, cluster, 0)
	alter(t, client, &api.Operation{DropAttr: "name"})
	alter(t, client, &api.Operation{DropAttr: "labels"})
	commit(t, client, `_:x <other> "stays" .`)
	if _, err := backup.Restore(t.Context(), cfg, 0); err != nil {
		t.Error(err)
	}
	alter(t, client, &api.Operation{DropAttr: "other"})
	got, _ := contentsAt(t.Context(), t, cluster, 0)
	compareContents(t, got, want)
}

// An interrupted full backup does not continue in a cluster that has no record of it, as after a restore of copied directories.
func TestInterruptedBackupOfOtherHistory(t *testing.T) {
	d := embedded.ForTest(t)
	client, cluster := openBackups(t, d)
	commit(t, client, `_:x <name> "abandoned" .`)
	store, err := backup.OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	cfg := backup.Config{Store: &interruptedStore{store, 4}, Source: cluster, FileBytes: 1, Logger: slog.New(slog.DiscardHandler)}
	if _, err := backup.Run(t.Context(), cfg); !errors.Is(err, errInterrupted) {
		t.Fatal(err)
	}
	_, incomplete, err := backup.Manifests(t.Context(), store)
	if err != nil || len(incomplete) != 1 || len(incomplete[0].Files) == 0 {
		t.Fatalf("got the incomplete backups %+v, %v", incomplete, err)
	}
	if _, err := d.Zero().SetFollower(t.Context(), &pb.FollowerChange{Follower: &pb.Follower{Name: incomplete[0].Follower}, Remove: true}); err != nil {
		t.Fatal(err)
	}
	cfg.Store = store
	if m, err := backup.Run(t.Context(), cfg); err != nil || m.Upto == incomplete[0].Upto {
		t.Errorf("got %+v, %v, want a new backup", m, err)
	}
}
