package vitals

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
)

const (
	// slotDuration is the time between two points of a history.
	slotDuration = 10 * time.Second
	// maxSlots is the number of slots of a node: an hour, and the current one.
	maxSlots = int64(time.Hour/slotDuration) + 1
	// durationBuckets is the length of pb.RequestCounts.Queries, and firstBucketMs the limit of its first element.
	durationBuckets, firstBucketMs = 21, 0.1
)

// Store contains the samples that a Zero has received. It needs about 50 kB for each node.
type Store struct {
	members func() []*pb.Member
	cluster string

	mu      sync.Mutex // guards the following fields
	nodes   map[nodeKey]*series
	events  []*pb.NodeEvent // the elements are immutable
	firstAt time.Time       // time of the first sample
}

// nodeKey identifies a node. Zeros and Alphas have separate ids.
type nodeKey struct {
	group uint32
	id    uint64
}

func keyOf(s *pb.NodeSample) nodeKey { return nodeKey{s.Group, s.Id} }

// series contains the samples of one node.
type series struct {
	last  *pb.NodeSample // immutable
	slots [maxSlots]slot // a ring

	isRemoved bool // the event of the removal is recorded
}

// slot contains the sums and the maxima of the samples that arrived within one slotDuration.
type slot struct {
	number                  int64 // slots since 1970
	intervalMs, processorMs int64
	memoryBytes, lagMs      int64
	changes, failures       uint32
	queries                 [durationBuckets]uint32
}

// NewStore returns an empty Store for the nodes of a cluster. members returns its current nodes.
func NewStore(cluster string, members func() []*pb.Member) *Store {
	return &Store{members: members, cluster: cluster, nodes: map[nodeKey]*series{}}
}

// Add adds a sample, unless its node is no member. It deletes removed nodes when their history is over.
func (s *Store) Add(sample *pb.NodeSample, now time.Time) {
	members, key := s.members(), keyOf(sample)
	isMember := func(k nodeKey) bool {
		return slices.ContainsFunc(members, func(m *pb.Member) bool { return m.Group == k.group && m.Id == k.id })
	}
	if sample.ClusterId != s.cluster || sample.IntervalMs <= 0 || !isMember(key) {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.firstAt.IsZero() {
		s.firstAt = now
	}
	for k, n := range s.nodes {
		if !n.isRemoved && !isMember(k) {
			n.isRemoved = true
			if e := silenceOf(n.last, now.UnixMilli()); e != nil {
				s.record(e)
			}
			s.record(eventOf(n.last, now.UnixMilli(), removed, "was removed"))
		}
		if n.isRemoved && now.Sub(time.UnixMilli(n.last.ReceivedMs)) > time.Hour {
			delete(s.nodes, k)
		}
	}
	if s.nodes[key] == nil {
		s.nodes[key] = &series{}
	}
	n, number := s.nodes[key], slotAt(now)
	last := n.last
	n.last = proto.CloneOf(sample)
	n.last.ReceivedMs = now.UnixMilli()
	s.record(eventsBetween(last, n.last)...)
	if n.slots[number%maxSlots].number != number {
		n.slots[number%maxSlots] = slot{number: number}
	}
	n.slots[number%maxSlots].add(sample)
}

func slotAt(t time.Time) int64 { return max(t.UnixMilli()/slotDuration.Milliseconds(), maxSlots) }

func (t *slot) add(s *pb.NodeSample) {
	t.intervalMs, t.processorMs = t.intervalMs+s.IntervalMs, t.processorMs+s.ProcessorMs
	t.memoryBytes, t.lagMs = max(t.memoryBytes, s.MemoryBytes), max(t.lagMs, s.LagMs)
	t.changes += uint32(s.Requests.GetChanges())
	t.failures += uint32(s.Requests.GetFailures())
	for i, n := range s.Requests.GetQueries() {
		t.queries[min(i, durationBuckets-1)] += uint32(n)
	}
}

// History returns the last sample of each node, a point for each complete slot of the last hour that has samples, and the events.
func (s *Store) History(r *pb.HistoryRequest, now time.Time) *pb.HistoryReply {
	s.mu.Lock()
	defer s.mu.Unlock()
	nodes, points := map[nodeKey]*pb.NodeSample{}, map[int64]*pb.HistoryPoint{}
	var selected []*series
	for key, n := range s.nodes {
		nodes[key] = n.last
		if r.Id == 0 || r.Id == key.id && r.IsZero == (key.group == 0) {
			selected = append(selected, n)
		}
	}
	for number := slotAt(now) - maxSlots + 1; number < slotAt(now); number++ {
		if p := pointAt(selected, number); p.Nodes > 0 {
			points[p.TimeMs] = p
		}
	}
	reply := replyOf(nodes, points)
	if !s.firstAt.IsZero() {
		reply.Events, reply.WatchedMs = s.eventsAt(now), now.Sub(s.firstAt).Milliseconds()
	}
	return reply
}

// pointAt combines one slot of several nodes.
func pointAt(nodes []*series, number int64) *pb.HistoryPoint {
	p := &pb.HistoryPoint{TimeMs: (number + 1) * slotDuration.Milliseconds()}
	var rates [durationBuckets]float64
	for _, n := range nodes {
		t := &n.slots[number%maxSlots]
		if t.number != number {
			continue
		}
		seconds := float64(t.intervalMs) / 1000
		p.Nodes++
		p.Changes += float64(t.changes) / seconds
		p.Failures += float64(t.failures) / seconds
		p.Processors = max(p.Processors, float64(t.processorMs)/float64(t.intervalMs))
		p.MemoryBytes, p.LagMs = max(p.MemoryBytes, t.memoryBytes), max(p.LagMs, t.lagMs)
		for i, count := range t.queries {
			rates[i] += float64(count) / seconds
			p.Queries += float64(count) / seconds
		}
	}
	for i, sum := 0, 0.0; i < durationBuckets && sum < 0.99*p.Queries; i++ {
		sum, p.P99Ms = sum+rates[i], math.Ldexp(firstBucketMs, i)
	}
	return p
}

// replyOf returns a reply with the nodes in the order of their groups and ids, and the points in the order of their times.
func replyOf(nodes map[nodeKey]*pb.NodeSample, points map[int64]*pb.HistoryPoint) *pb.HistoryReply {
	return &pb.HistoryReply{
		Nodes: slices.SortedFunc(maps.Values(nodes), func(a, b *pb.NodeSample) int {
			return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Id, b.Id))
		}),
		Points: slices.SortedFunc(maps.Values(points), func(a, b *pb.HistoryPoint) int { return cmp.Compare(a.TimeMs, b.TimeMs) }),
	}
}
