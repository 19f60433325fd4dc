package vitals

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"dragg/protos/pb"
)

// The events tell the story of an incident and an upgrade once, in order, and the Zero that has watched longest provides them.
func TestEvents(t *testing.T) {
	members := []*pb.Member{{Id: 1, Group: 1}, {Id: 2, Group: 1}}
	s, base := NewStore("c", func() []*pb.Member { return members }), time.Unix(1e9, 0)
	report := func(from, to int64, id uint64, start int64, version string, leader, term uint64) {
		for second := from; second <= to; second += 5 {
			s.Add(&pb.NodeSample{
				ClusterId: "c", Group: 1, Id: id, Version: version, UptimeMs: 1000 * (second - start), IntervalMs: 1000 * min(5, second-start),
				Leader: leader, Term: term,
			}, base.Add(time.Duration(second)*time.Second))
		}
	}
	check := func(second int64, want ...string) {
		t.Helper()
		young := &pb.HistoryReply{WatchedMs: 1, Events: []*pb.NodeEvent{{Text: "of a Zero that has just started"}}}
		var got []string
		for _, e := range merge([]*pb.HistoryReply{nil, young, s.History(&pb.HistoryRequest{}, base.Add(time.Duration(second)*time.Second))}).Events {
			got = append(got, fmt.Sprint(e.TimeMs/1000-base.Unix(), " ", e.Text))
		}
		if len(got) < len(want) || !slices.Equal(got[len(got)-len(want):], want) {
			t.Errorf("at %d s, got %q, want it to end with %q", second, got, want)
		}
	}
	report(1, 21, 1, 0, "v1", 1, 2)
	report(2, 22, 2, -100, "v1", 1, 2)
	report(27, 62, 2, -100, "v1", 0, 2)
	check(62, "-100 Alpha 2 started with version v1", "0 Alpha 1 started with version v1", "1 Alpha 1 became the leader of group 1",
		"21 Alpha 1 stopped reporting", "27 Alpha 2 knows no leader of group 1")
	report(65, 100, 1, 64, "v2", 2, 3)
	report(67, 72, 2, -100, "v1", 2, 3)
	report(97, 97, 2, -100, "v1", 2, 3)
	check(100, "21 Alpha 1 stopped reporting", "27 Alpha 2 knows no leader of group 1", "64 Alpha 1 started with version v2 instead of v1",
		"67 Alpha 2 became the leader of group 1", "72 Alpha 2 stopped reporting", "97 Alpha 2 reports again")
	members = members[:1]
	report(105, 200, 1, 64, "v2", 2, 3)
	check(200, "97 Alpha 2 reports again", "105 Alpha 2 was removed")
	for i := range int64(2 * maxEvents) {
		report(300+i, 300+i, 1, 64, "v2", 1, uint64(i))
	}
	if len(s.events) != maxEvents {
		t.Errorf("the store keeps %d events", len(s.events))
	}
}
