package systest

import (
	"fmt"
	"log/slog"
	"testing"
	"time"

	"dragg/graph"
	"dragg/load/backup"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// If the last full backup is older than the retention, RunAndPrune makes a new full backup and deletes the older ones. A backup is also
// a full one if the cluster does not know the previous backup.
func TestPruneBackups(t *testing.T) {
	d := embedded.ForTest(t)
	client, cluster := openBackups(t, d)
	store, err := backup.OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	cfg := backup.Config{Store: store, Source: cluster, Logger: slog.New(slog.DiscardHandler)}
	complete := func(keep time.Duration) []*backup.Manifest {
		t.Helper()
		for i := range 5 {
			commit(t, client, fmt.Sprintf(`_:x <name> "%d" .`, i))
			if _, err := backup.RunAndPrune(t.Context(), cfg, keep); err != nil {
				t.Fatal(err)
			}
			time.Sleep(100 * time.Millisecond)
		}
		all, err := backup.Check(t.Context(), store, "")
		if err != nil {
			t.Fatal(err)
		}
		return all
	}
	all := complete(time.Hour)
	if len(all) != 5 || !all[0].IsFull() || all[1].IsFull() {
		t.Errorf("%d backups, the first one is %+v", len(all), all[0])
	}
	first := all[0].Upto
	if all = complete(200 * time.Millisecond); all[0].Upto == first || !all[0].IsFull() {
		t.Errorf("the first backup, which is too old, was kept: %+v", all[0])
	}
	// After a restore of copied directories, Zero does not know the follower, or has its position from before the last backup. A new
	// schedule or an interrupted full backup then sets it to the present.
	for _, position := range []uint64{0, 1, uint64(graph.MaxTimestamp)} {
		commit(t, client, `_:x <name> "after the backup" .`)
		old := &pb.Follower{Name: all[0].Follower, Position: position}
		_, err := d.Zero().SetFollower(t.Context(), &pb.FollowerChange{Follower: old, Remove: true})
		if err == nil && position > 0 {
			_, err = d.Zero().SetFollower(t.Context(), &pb.FollowerChange{Follower: old})
		}
		if err != nil {
			t.Fatal(err)
		}
		commit(t, client, `_:x <name> "another history" .`)
		if m, err := backup.Run(t.Context(), cfg); err != nil || !m.IsFull() {
			t.Errorf("the backup of another history is %+v, error %v", m, err)
		}
	}
}
