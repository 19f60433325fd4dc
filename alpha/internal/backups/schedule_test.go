package backups

import (
	"testing"
	"time"

	"dragg/protos/pb"
)

// A schedule deletes nothing that another one with the same destination keeps.
func TestSharedDestination(t *testing.T) {
	for _, c := range []struct {
		own, other   string
		keepMs, want int64
	}{
		{"/b", "/b/", 9, 9},
		{"/b", "/b", 0, 0},
		{"/b", "/b", 1, 4},
		{"/b", "/b/shop", 9, 4},
		{"s3://b/shop", "s3://b/shop/", 9, 9},
		{"s3://b/shop", "s3://b/other", 9, 4},
	} {
		own := &pb.BackupSchedule{To: c.own, KeepMs: 4}
		followers := []*pb.Follower{{}, {Backup: own}, {Backup: &pb.BackupSchedule{To: c.other, KeepMs: c.keepMs}}}
		if got := retentionOf(own, followers); got != time.Duration(c.want)*time.Millisecond {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
