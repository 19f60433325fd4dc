package state

import (
	"fmt"
	"testing"

	"google.golang.org/protobuf/proto"

	"dragg/internal/fault"
	"dragg/protos/pb"
)

// A follower starts at the newest commit or at a given timestamp. Its position only advances, and survives a restart. The
// groups receive the lowest position of all followers.
func TestFollowers(t *testing.T) {
	c := newCluster(nil, small)
	c.decided = 100
	set := func(name string, position uint64) *pb.Follower {
		t.Helper()
		f, ok := c.apply(&pb.ZeroEntry{Follower: &pb.FollowerChange{Follower: &pb.Follower{Name: name, Position: position}}}).(*pb.Follower)
		if !ok {
			t.Fatalf("follower %s was refused", name)
		}
		return f
	}
	if c.followers.lowest() != 0 {
		t.Error("a cluster without followers keeps history for one")
	}
	for _, step := range []struct {
		name               string
		position, want, lo uint64
	}{{"b", 0, 100, 100}, {"a", 40, 40, 40}, {"a", 0, 40, 40}, {"a", 30, 40, 40}, {"a", 70, 70, 70}, {"a", 500, 100, 100}, {"c", 5, 5, 5}} {
		if f := set(step.name, step.position); f.Position != step.want || c.followers.lowest() != step.lo {
			t.Errorf("%+v: position %d, lowest %d", step, f.Position, c.followers.lowest())
		}
	}
	again := newCluster(c.save(), small)
	if len(again.followers) != 3 || !proto.Equal(again.save(), c.save()) || again.followers.lowest() != 5 {
		t.Errorf("after a restart: %v", again.followers)
	}
	remove := func(name string) any {
		return c.apply(&pb.ZeroEntry{Follower: &pb.FollowerChange{Follower: &pb.Follower{Name: name}, Remove: true}})
	}
	if _, ok := remove("c").(*pb.Follower); !ok || c.followers.lowest() != 100 {
		t.Errorf("after the removal of the last follower, the lowest position is %d", c.followers.lowest())
	}
	if err, _ := remove("c").(error); fault.ClassOf(err) != fault.NotFound {
		t.Errorf("removing a missing follower: error %v", err)
	}
	for i := range maxFollowers - 2 {
		set(fmt.Sprint(i), 0)
	}
	err, _ := c.apply(&pb.ZeroEntry{Follower: &pb.FollowerChange{Follower: &pb.Follower{Name: "more"}}}).(error)
	if fault.ClassOf(err) != fault.Exhausted {
		t.Errorf("too many followers: error %v", err)
	}
}
