package shard

import (
	"testing"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/storage/memkv"
)

const century = 100 * 365 * 24 * time.Hour

// A named follower keeps the history above its position, also that of a dropped predicate, and across a restart. The history is
// deleted when the follower has advanced or is too old, or when the disk lacks space. Reading it then fails.
func TestFollowerKeepsHistory(t *testing.T) {
	r := newRig(t, crashable(), "name: string .\nage: int .")
	startTs := r.do("2 name x")
	follow := func(position graph.Timestamp) {
		t.Helper()
		r.entry(&pb.ZeroEntry{Format: 3, Follower: &pb.FollowerChange{Follower: &pb.Follower{Name: "f", Position: uint64(position)}}})
		r.deliver()
	}
	follow(startTs)
	r.do("1 name a")
	r.do("1 name b")
	r.do("1 age 3")
	r.change(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "age", Force: true}}})
	r.deliver()
	now, hasSpace := time.Now(), true
	maintain := func() {
		t.Helper()
		for range 3 {
			now = now.Add(time.Hour)
			if err := r.s.MaintainOnce(t.Context(), now); err != nil {
				t.Fatal(err)
			}
			if _, err := r.s.Snapshot(); err != nil { // discards versions below the horizon
				t.Fatal(err)
			}
		}
	}
	changes := func(sinceTs graph.Timestamp) (int, error) {
		list, _, err := r.s.ReadChanges(t.Context(), sinceTs, r.s.Watermark(), ChangeOptions{MaxBytes: 1 << 20})
		return len(list), err
	}
	limit := func(d time.Duration) {
		r.s.cfg.MaxHistory, r.s.cfg.HasHistorySpace = d, func() bool { return hasSpace }
	}
	limit(century)
	maintain()
	r.open()
	limit(century)
	maintain()
	if n, err := changes(startTs); err != nil || n != 3 {
		t.Errorf("the follower received %d changes, error %v; want 3", n, err)
	}
	next := r.do("1 name c")
	follow(next - 1)
	maintain()
	if n, err := changes(next - 1); err != nil || n != 1 {
		t.Errorf("the follower received %d changes after its new position, error %v; want 1", n, err)
	}
	if _, err := changes(startTs); fault.ClassOf(err) != fault.Aborted {
		t.Errorf("changes before the position of the only follower: error %v", err)
	}
	r.do("1 name d")
	hasSpace = false
	maintain()
	if _, err := changes(next - 1); fault.ClassOf(err) != fault.Aborted {
		t.Errorf("changes that the disk has no space for: error %v", err)
	}
	hasSpace = true
	limit(time.Hour)
	r.do("1 name e")
	follow(r.s.Watermark())
	last := r.s.Watermark()
	r.do("1 name f")
	maintain()
	if _, err := changes(last); err != nil { // the timestamps of this test are decades behind the clock
		t.Errorf("changes that are old only by the clock of the machine: error %v", err)
	}
	limit(time.Microsecond)
	r.do("1 name g")
	maintain()
	if _, err := changes(last); fault.ClassOf(err) != fault.Aborted {
		t.Errorf("changes that are older than the limit: error %v", err)
	}
}

// The schema changes of a new group's replica are complete only from the time at which the group was founded, also after a restart.
func TestSchemaChangesBeforeTheGroup(t *testing.T) {
	r := newRig(t, memkv.New(memkv.Config{}), "name: string .\nage: int .")
	r.change(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "age", Force: true}}})
	r.entry(&pb.ZeroEntry{Join: &pb.JoinRequest{Address: "a:1"}})
	founded := r.do("1 name a")
	r.entry(&pb.ZeroEntry{Join: &pb.JoinRequest{Address: "b:1", Group: 2}})
	events, _, err := r.zero.EventsAfter(2, 0)
	if err != nil {
		t.Fatal(err)
	}
	s, err := Open(Config{Group: 2, Sizes: smallSizes}, memkv.New(memkv.Config{}))
	if err != nil {
		t.Fatal(err)
	}
	next := &testShard{t: t, s: s}
	s.SetProposer(next)
	if err := s.ProposeEvents(t.Context(), events); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Snapshot(); err != nil {
		t.Fatal(err)
	}
	restarted, err := Open(Config{Group: 2, Sizes: smallSizes}, s.engine)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		s       *Shard
		sinceTs graph.Timestamp
		want    fault.Class
	}{
		"first group":              {r.s, 0, 0},
		"new group, before it":     {s, founded - 1, fault.Aborted},
		"new group":                {s, founded, 0},
		"after a restart":          {restarted, founded, 0},
		"before it, after restart": {restarted, founded - 1, fault.Aborted},
	} {
		if _, err := c.s.ReadSchemaChanges(t.Context(), c.sinceTs, founded); err != nil && c.want == 0 || c.want != 0 && fault.ClassOf(err) != c.want {
			t.Errorf("%s: schema changes after %d of %d: error %v", name, c.sinceTs, founded, err)
		}
	}
}
