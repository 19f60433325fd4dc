package state

import (
	"testing"

	"dragg/protos/pb"
)

// The destination, the position and the error of a feed can be changed independently.
func TestFeeds(t *testing.T) {
	c := newCluster(nil, small)
	c.decided = 100
	set := func(ch *pb.FollowerChange) *pb.Follower {
		t.Helper()
		ch.Follower.Name = "f"
		f, ok := c.followers.apply(ch, c.decided).(*pb.Follower)
		if !ok {
			t.Fatal("refused")
		}
		return f
	}
	is := func(f *pb.Follower, position uint64, to, text string) {
		t.Helper()
		if f.Position != position || f.Feed.GetTo() != to || f.Error != text {
			t.Errorf("got %v", f)
		}
	}
	is(set(&pb.FollowerChange{Follower: &pb.Follower{Feed: &pb.Feed{To: "a"}}}), 100, "a", "")
	is(set(&pb.FollowerChange{MustExist: true, SetError: true, Follower: &pb.Follower{Error: "down"}}), 100, "a", "down")
	c.decided = 200
	is(set(&pb.FollowerChange{MustExist: true, Follower: &pb.Follower{Position: 150}}), 150, "a", "down")
	is(set(&pb.FollowerChange{MustExist: true, SetError: true, Follower: &pb.Follower{Position: 160}}), 160, "a", "")
	is(set(&pb.FollowerChange{MustExist: true, SetError: true, Follower: &pb.Follower{Error: "down"}}), 160, "a", "down")
	is(set(&pb.FollowerChange{Follower: &pb.Follower{Feed: &pb.Feed{To: "b"}}}), 160, "b", "")
	for name, ch := range map[string]*pb.FollowerChange{
		"a backup schedule replaces the feed":        {Follower: &pb.Follower{Name: "f", Backup: &pb.BackupSchedule{To: "c"}}},
		"the feed is removed as a backup schedule":   {Remove: true, Follower: &pb.Follower{Name: "f", Backup: &pb.BackupSchedule{}}},
		"the feed is removed as a follower":          {Remove: true, Follower: &pb.Follower{Name: "f"}},
		"a client confirms the position of the feed": {Follower: &pb.Follower{Name: "f", Position: 190}},
		"a removed feed returns":                     {Follower: &pb.Follower{Name: "removed", Position: 9}, MustExist: true},
	} {
		if f, ok := c.followers.apply(ch, c.decided).(*pb.Follower); ok {
			t.Errorf("%s: %v", name, f)
		}
	}
}
