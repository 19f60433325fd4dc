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

// history is a Source with commits at the given timestamps. It ends at the last one, and fails before it sends stopAt.
type history struct {
	cluster   string
	commits   []uint64
	stopAt    uint64
	access    *pb.Access
	followers []string // of all requests that name one
}

func (h *history) Backup(_ context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error {
	if r.Follower != "" {
		h.followers = append(h.followers, r.Follower)
	}
	if r.Upto == 0 {
		r.Upto = slices.Max(h.commits)
		if err := onPart(&pb.BackupPart{Begin: &pb.BackupBegin{Cluster: h.cluster, After: r.After, Upto: r.Upto}, Access: h.access}); err != nil {
			return err
		}
	}
	for _, ts := range h.commits {
		if ts <= r.After || ts > r.Upto || len(r.Resume) > 0 && ts <= uint64(r.Resume[0]) {
			continue
		}
		if ts == h.stopAt {
			return errStopped
		}
		commit := &pb.Transaction{CommitTs: ts, Changes: []*pb.Change{{Uid: 1}}}
		if err := onPart(&pb.BackupPart{Transactions: []*pb.Transaction{commit}, Resume: []byte{byte(ts)}}); err != nil {
			return err
		}
	}
	return nil
}

func (*history) Confirm(context.Context, string, graph.Timestamp) error { return nil }

func (h *history) backUp(t *testing.T, dir string) (*Manifest, error) {
	return Run(t.Context(), Config{Store: directory(dir), Source: h, FileBytes: 1, Logger: slog.New(slog.DiscardHandler)})
}

// An incremental backup of the commits 20, 30 and 40 is interrupted after 30. It continues only if the cluster still has what it contains.
func TestInterruptedBackupKeepsToOneHistory(t *testing.T) {
	for name, c := range map[string]struct {
		later history
		want  []uint64
	}{
		"same history":         {history{commits: []uint64{10, 20, 30, 40, 50}}, []uint64{20, 30, 40}},
		"older copy":           {history{commits: []uint64{10, 20, 50}}, []uint64{20, 50}},
		"other access control": {history{commits: []uint64{10, 20, 30, 50}, access: &pb.Access{Enabled: true}}, []uint64{20, 30, 50}},
	} {
		dir := t.TempDir()
		if _, err := (&history{commits: []uint64{10}}).backUp(t, dir); err != nil {
			t.Fatal(err)
		}
		if _, err := (&history{commits: []uint64{10, 20, 30, 40}, stopAt: 40}).backUp(t, dir); !errors.Is(err, errStopped) {
			t.Fatal(err)
		}
		m, err := c.later.backUp(t, dir)
		if err != nil {
			t.Fatal(err)
		}
		codec, err := openCodec(t.Context(), directory(dir), "", false)
		if err != nil {
			t.Fatal(err)
		}
		var got []uint64
		for i := range m.Files {
			for _, part := range decoded(t, func() (content, error) { return read(t.Context(), directory(dir), codec, &m.Files[i]) }).Parts {
				if ts := lastCommitOf(part); ts != 0 {
					got = append(got, ts)
				}
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got the commits %d, want %d", name, got, c.want)
		}
	}
}

// Another cluster is refused before it learns the name of the follower, also through a link, and also if the only backup is incomplete.
func TestWrongClusterGetsNoFollower(t *testing.T) {
	for _, stopAt := range []uint64{0, 20} {
		dir, link := t.TempDir(), filepath.Join(t.TempDir(), "link")
		if err := os.Symlink(dir, link); err != nil {
			t.Fatal(err)
		}
		if !IsSameLocation(dir, link+"/") || IsSameLocation(dir, filepath.Dir(link)) {
			t.Error("the link is not recognized")
		}
		own, other := &history{cluster: "own", commits: []uint64{10, 20}, stopAt: stopAt}, &history{cluster: "other", commits: []uint64{30}}
		if _, err := own.backUp(t, link); err != nil && stopAt == 0 {
			t.Fatal(err)
		}
		if _, err := other.backUp(t, link); err == nil || !strings.Contains(err.Error(), "another directory") || len(other.followers) > 0 {
			t.Errorf("got %v and the followers %q, want a refusal", err, other.followers)
		}
	}
}

// notingTarget is a Target that notes the cluster of the backup.
type notingTarget struct{ cluster string }

func (n *notingTarget) Write(_ context.Context, part *pb.BackupPart) error {
	if id := part.Begin.GetCluster(); id != "" {
		n.cluster = id
	}
	return nil
}

func TestRestoreNeedsOneCluster(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	_, errA := backUp(t, dir, emptyCluster{"a", time.Hour}, false, 0)
	_, errB := backUp(t, other, emptyCluster{"b", 0}, false, 0)
	if err := errors.Join(errA, errB, os.CopyFS(dir, os.DirFS(other))); err != nil {
		t.Fatal(err)
	}
	for id, want := range map[string]string{"": "", "unknown": "", "a": "a", "b": "b"} {
		target := &notingTarget{}
		_, err := Restore(t.Context(), Config{Store: directory(dir), Target: target, Cluster: id, Logger: slog.New(slog.DiscardHandler)}, 0)
		if target.cluster != want || (err != nil) != (want == "") {
			t.Errorf("cluster %q: restored %q, error %v", id, target.cluster, err)
		}
	}
}
