package vitals

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
)

func alphas() []*pb.Member { return []*pb.Member{{Group: 1, Id: 1}, {Group: 1, Id: 2}, {Id: 1}} }

// sampleOf returns five seconds of an Alpha, with 20 queries a second in one bucket of durations.
func sampleOf(id uint64, bucket int) *pb.NodeSample {
	queries := make([]uint64, durationBuckets)
	queries[bucket] = 100
	return &pb.NodeSample{
		ClusterId: "c", Group: 1, Id: id, IntervalMs: 5000, ProcessorMs: int64(id) * 2500, MemoryBytes: int64(id),
		Requests: &pb.RequestCounts{Queries: queries, Changes: 5},
	}
}

// The history has the last hour of all nodes together, and of a node that has stopped.
func TestHistory(t *testing.T) {
	members := alphas()
	s, now := NewStore("c", func() []*pb.Member { return members }), time.Unix(1e9, 0)
	stop := now.Add(90 * time.Minute)
	for end := now.Add(2 * time.Hour); now.Before(end); now = now.Add(reportInterval) {
		if s.Add(sampleOf(1, 0), now); now.Before(stop) {
			s.Add(sampleOf(2, 3), now)
		}
	}
	stranger := sampleOf(2, 0)
	stranger.ClusterId = "other"
	s.Add(stranger, now)
	s.Add(sampleOf(3, 0), now)
	all := s.History(&pb.HistoryRequest{}, now)
	first := &pb.HistoryPoint{
		TimeMs: now.Add(slotDuration - time.Hour).UnixMilli(), Nodes: 2, Queries: 40, Changes: 2, P99Ms: 0.8, Processors: 1, MemoryBytes: 2,
	}
	last := &pb.HistoryPoint{TimeMs: now.UnixMilli(), Nodes: 1, Queries: 20, Changes: 1, P99Ms: 0.1, Processors: 0.5, MemoryBytes: 1}
	if len(all.Points) != 360 || !proto.Equal(all.Points[0], first) || !proto.Equal(all.Points[359], last) {
		t.Errorf("%d points, from %v to %v", len(all.Points), all.Points[0], all.Points[len(all.Points)-1])
	}
	if len(all.Nodes) != 2 || all.Nodes[1].ReceivedMs != stop.Add(-reportInterval).UnixMilli() {
		t.Errorf("nodes: %v", all.Nodes)
	}
	if n := len(s.History(&pb.HistoryRequest{Id: 2}, now).Points); n != 180 {
		t.Errorf("the stopped node has %d points, want 180", n)
	}
	if n := len(s.History(&pb.HistoryRequest{Id: 1, IsZero: true}, now).Points); n != 0 {
		t.Errorf("Zero 1 has %d points of Alpha 1", n)
	}
	for _, want := range []int{2, 1} { // a node is kept for as long as it is a member
		now = now.Add(time.Hour)
		if s.Add(sampleOf(1, 0), now); len(s.nodes) != want {
			t.Errorf("%d nodes, want %d", len(s.nodes), want)
		}
		members = members[:1]
	}
}

// Zeros that were down at different times have the whole history together.
func TestMerge(t *testing.T) {
	whole, early, late, now := NewStore("c", alphas), NewStore("c", alphas), NewStore("c", alphas), time.Unix(1e9, 0)
	for i := range 40 {
		for _, s := range []*Store{whole, []*Store{early, late}[i/20]} {
			s.Add(sampleOf(1, i%5), now)
		}
		now = now.Add(reportInterval)
	}
	r := &pb.HistoryRequest{}
	if got := merge([]*pb.HistoryReply{late.History(r, now), nil, early.History(r, now)}); !proto.Equal(got, whole.History(r, now)) {
		t.Errorf("got %v", got)
	}
}

// Report turns the totals of a node into rates.
func TestReport(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		z, start := Zeros{Local: NewStore("c", alphas)}, time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_ = Report(ctx, z, dir, func() *pb.NodeSample {
			n := uint64(time.Since(start).Seconds())
			return &pb.NodeSample{ClusterId: "c", Group: 1, Id: 1, Requests: &pb.RequestCounts{Queries: []uint64{3 * n}, Failures: n}}
		})
		h, err := z.History(t.Context(), &pb.HistoryRequest{})
		isWrong := func(p *pb.HistoryPoint) bool { return p.Queries != 3 || p.Failures != 1 || p.MemoryBytes == 0 }
		if err != nil || len(h.Points) != 6 || slices.ContainsFunc(h.Points, isWrong) || h.Nodes[0].DiskBytes == 0 {
			t.Errorf("got %v, %v", h, err)
		}
	})
}
