package backup

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/graph"
	"dragg/protos/pb"
)

var testStart = time.Now()

// emptyCluster is a Source without data whose last commit was age ago.
type emptyCluster struct {
	name string
	age  time.Duration
}

func (c emptyCluster) Backup(_ context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error {
	upto := graph.TimestampAt(testStart.Add(-c.age))
	return onPart(&pb.BackupPart{Begin: &pb.BackupBegin{Cluster: c.name, After: r.After, Upto: uint64(upto)}})
}

func (emptyCluster) Confirm(context.Context, string, graph.Timestamp) error { return nil }

func backUp(t *testing.T, dir string, source emptyCluster, isFull bool, keep time.Duration) (*Manifest, error) {
	cfg := Config{Store: directory(dir), Source: source, Full: isFull, Logger: slog.New(slog.DiscardHandler)}
	return RunAndPrune(t.Context(), cfg, keep)
}

// fill makes two full backups of a cluster, 30 and 20 days ago, and returns the directory of the first.
func fill(t *testing.T, dir, cluster string) string {
	t.Helper()
	first, err := backUp(t, dir, emptyCluster{cluster, 30 * 24 * time.Hour}, false, 0)
	if err == nil {
		_, err = backUp(t, dir, emptyCluster{cluster, 20 * 24 * time.Hour}, true, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, first.directory())
}

func filesOf(t *testing.T, dir string) []string {
	t.Helper()
	names, err := directory(dir).List(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return names
}

// A backup neither builds on the destinations below its own nor deletes them, and it leaves the user's files.
func TestPruneKeepsNeighbors(t *testing.T) {
	dir := t.TempDir()
	fill(t, filepath.Join(dir, "shop"), "other")
	fill(t, filepath.Join(dir, "2026"), "own")
	neighbors := filesOf(t, dir)
	old := fill(t, dir, "own")
	if err := os.WriteFile(filepath.Join(old, "notes.txt"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	preview, ifFull, err := PreviewPrune(t.Context(), directory(dir), time.Hour, time.Now())
	if err != nil || len(preview) != 2 || len(ifFull) != 1 {
		t.Errorf("got a preview of %d and %d backups, %v, want the first series, and then the last backup", len(preview), len(ifFull), err)
	}
	if _, err := backUp(t, dir, emptyCluster{"own", 0}, false, time.Hour); err != nil {
		t.Fatal(err)
	}
	left := filesOf(t, dir)
	for _, name := range neighbors {
		if !slices.Contains(left, name) {
			t.Errorf("%s was deleted", name)
		}
	}
	for _, m := range preview {
		if slices.Contains(left, m.dir+"/"+manifestName) {
			t.Errorf("%s was not deleted", m.dir)
		}
	}
	if got := filesOf(t, old); !slices.Equal(got, []string{"notes.txt"}) {
		t.Errorf("got %q in the expired backup, want only the notes", got)
	}
	if _, err := Check(t.Context(), directory(dir), ""); err != nil {
		t.Error(err)
	}
}

// fillAndDamage is like fill, and then applies damage to a file of the newest backup.
func fillAndDamage(t *testing.T, dir string, damage func(file string) error) {
	t.Helper()
	fill(t, dir, "own")
	all, _, err := Manifests(t.Context(), directory(dir))
	if err == nil {
		err = damage(filepath.Join(dir, all[len(all)-1].Files[0].Name))
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestDamagedBackupReplacesNoOther(t *testing.T) {
	for name, damage := range map[string]func(string) error{
		"missing":   os.Remove,
		"truncated": func(file string) error { return os.Truncate(file, 0) },
	} {
		dir := t.TempDir()
		fillAndDamage(t, dir, damage)
		before := filesOf(t, dir)
		if err := prune(t.Context(), Config{Store: directory(dir), Logger: slog.New(slog.DiscardHandler)}, "own", time.Hour); err != nil {
			t.Fatal(err)
		}
		if got := filesOf(t, dir); !slices.Equal(got, before) {
			t.Errorf("%s: got the files %q, want %q", name, got, before)
		}
	}
}

func TestMissingFileGetsAFullBackup(t *testing.T) {
	dir := t.TempDir()
	fillAndDamage(t, dir, os.Remove)
	if m, err := backUp(t, dir, emptyCluster{"own", 0}, false, 0); err != nil || !m.IsFull() {
		t.Errorf("got %+v, %v, want a full backup", m, err)
	}
}

func TestWrongClusterDeletesNothing(t *testing.T) {
	dir := t.TempDir()
	fill(t, dir, "own")
	before := filesOf(t, dir)
	if _, err := backUp(t, dir, emptyCluster{"other", 0}, false, time.Second); err == nil || !strings.Contains(err.Error(), "another directory") {
		t.Errorf("got %v, want a refusal", err)
	}
	if got := filesOf(t, dir); !slices.Equal(got, before) {
		t.Errorf("got the files %q, want %q", got, before)
	}
}

// If the last backup lacks its full backup, the next one is full.
func TestBrokenChainGetsAFullBackup(t *testing.T) {
	dir := t.TempDir()
	first, err := backUp(t, dir, emptyCluster{"own", 3 * time.Hour}, false, 0)
	if err == nil {
		_, err = backUp(t, dir, emptyCluster{"own", 2 * time.Hour}, false, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(filepath.Join(dir, first.directory())); err != nil {
		t.Fatal(err)
	}
	if m, err := backUp(t, dir, emptyCluster{"own", 0}, false, 0); err != nil || !m.IsFull() {
		t.Errorf("got %+v, %v, want a full backup", m, err)
	}
}

// completingStore completes an interrupted backup, as another process would, while a newer one is written.
type completingStore struct {
	Store
	old *Manifest
}

func (s completingStore) Put(ctx context.Context, name string, data []byte) error {
	text, err := s.old.encode()
	return errors.Join(err, s.Store.Put(ctx, s.old.directory()+"/"+manifestName, text), s.Store.Put(ctx, name, data))
}

// Old incomplete backups are deleted, but not those of another cluster, and not one that has just been completed.
func TestOnlyOwnIncompleteBackupsAreDeleted(t *testing.T) {
	store := directory(t.TempDir())
	var old []*Manifest
	for i, cluster := range []string{"own", "other", "own"} {
		m := &Manifest{Version: fileVersion, Cluster: cluster, After: 1, Upto: graph.Timestamp(10 + i)}
		text, err := m.encode()
		err = errors.Join(err, store.Put(t.Context(), m.directory()+"/"+progressName, text),
			store.Put(t.Context(), m.directory()+"/000001-a.changes", nil))
		if old = append(old, m); err != nil {
			t.Fatal(err)
		}
	}
	cfg := Config{Store: completingStore{store, old[2]}, Source: emptyCluster{"own", 0}, Full: true, Logger: slog.New(slog.DiscardHandler)}
	if _, err := Run(t.Context(), cfg); err != nil {
		t.Fatal(err)
	}
	for i, m := range old {
		if isLeft := slices.Contains(filesOf(t, string(store)), m.directory()+"/000001-a.changes"); isLeft != (i > 0) {
			t.Errorf("backup %d is left: %t", i, isLeft)
		}
	}
}

func TestNegativeRetentionIsRefused(t *testing.T) {
	dir := t.TempDir()
	fill(t, dir, "own")
	before := filesOf(t, dir)
	if _, err := backUp(t, dir, emptyCluster{"own", 0}, false, -time.Hour); err == nil || !slices.Equal(filesOf(t, dir), before) {
		t.Errorf("got %v and the files %q, want a refusal", err, filesOf(t, dir))
	}
}
