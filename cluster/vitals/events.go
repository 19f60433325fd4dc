package vitals

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"dragg/protos/pb"
)

const (
	// maxEvents is the number of events that a Store keeps.
	maxEvents = 200
	// maxSilence is the time without a sample after which a node counts as silent.
	maxSilence = 3 * reportInterval
)

// The kinds of events.
const (
	started  = "started"
	silent   = "silent"
	returned = "returned"
	leads    = "leads"
	noLeader = "no_leader"
	removed  = "removed"
)

// eventOf returns an event of the node that has sent s. The text follows the name of the node.
func eventOf(s *pb.NodeSample, timeMs int64, kind, format string, args ...any) *pb.NodeEvent {
	name := fmt.Sprintf("Alpha %d ", s.Id)
	if s.Group == 0 {
		name = fmt.Sprintf("Zero %d ", s.Id)
	}
	return &pb.NodeEvent{TimeMs: timeMs, Kind: kind, Group: s.Group, Id: s.Id, Text: name + fmt.Sprintf(format, args...)}
}

// silenceOf returns the event that a node has sent nothing since the sample last, or nil if the next sample is not overdue at nowMs.
func silenceOf(last *pb.NodeSample, nowMs int64) *pb.NodeEvent {
	if last == nil || nowMs-last.ReceivedMs <= maxSilence.Milliseconds() {
		return nil
	}
	return eventOf(last, last.ReceivedMs, silent, "stopped reporting")
}

// eventsBetween returns what happened between two samples of a node. last is nil for the first sample that this Zero receives.
func eventsBetween(last, s *pb.NodeSample) (events []*pb.NodeEvent) {
	silence := silenceOf(last, s.ReceivedMs)
	if silence != nil {
		events = append(events, silence)
	}
	startMs := s.ReceivedMs - s.UptimeMs
	// The start time alone would also move when this Zero's clock is corrected.
	isNew := last == nil || s.UptimeMs < last.UptimeMs || startMs > last.ReceivedMs && s.UptimeMs == s.IntervalMs || s.Version != last.Version
	switch {
	case isNew && last != nil && last.Version != s.Version:
		events = append(events, eventOf(s, startMs, started, "started with version %s instead of %s", s.Version, last.Version))
	case isNew:
		events = append(events, eventOf(s, startMs, started, "started with version %s", s.Version))
	case silence != nil:
		events = append(events, eventOf(s, s.ReceivedMs, returned, "reports again"))
	}
	group := fmt.Sprintf("group %d", s.Group)
	if s.Group == 0 {
		group = "the Zeros"
	}
	switch {
	case last == nil && s.UptimeMs > maxSilence.Milliseconds(): // the time of the election is unknown
	case s.Leader == s.Id && (last.GetLeader() != s.Id || last.GetTerm() != s.Term):
		events = append(events, eventOf(s, s.ReceivedMs, leads, "became the leader of %s", group))
	case s.Leader == 0 && last.GetLeader() != 0 && !isNew:
		events = append(events, eventOf(s, s.ReceivedMs, noLeader, "knows no leader of %s", group))
	}
	return events
}

// record adds events, and deletes the oldest ones. The caller holds mu.
func (s *Store) record(events ...*pb.NodeEvent) {
	s.events = append(s.events, events...)
	s.events = slices.Delete(s.events, 0, max(0, len(s.events)-maxEvents))
}

// eventsAt returns the recorded events and those of the nodes that are silent now, the oldest first. The caller holds mu.
func (s *Store) eventsAt(now time.Time) []*pb.NodeEvent {
	all := slices.Clone(s.events)
	for _, n := range s.nodes {
		if e := silenceOf(n.last, now.UnixMilli()); e != nil && !n.isRemoved {
			all = append(all, e)
		}
	}
	slices.SortStableFunc(all, func(a, b *pb.NodeEvent) int {
		return cmp.Or(cmp.Compare(a.TimeMs, b.TimeMs), cmp.Compare(a.Group, b.Group), cmp.Compare(a.Id, b.Id))
	})
	return all
}
