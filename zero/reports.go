package zero

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
	"dragg/raftgroup"
)

// reportTTL is the time for which a report from a group's leader is valid.
const reportTTL = 15 * time.Second

// reports contains the recent reports from the groups' leaders. It is not replicated, because a new leading Zero receives new
// reports within seconds.
type reports struct {
	mu      sync.Mutex        // guards all fields
	acks    map[uint32]uint64 // event numbers that the groups have acknowledged since the last housekeeping, by group
	leaders map[uint32]uint64 // ids of the groups' leaders, by group
	groups  map[uint32]groupReport
	loads   map[uint64]load       // load of each tablet, by the incarnation of its copy
	moves   map[uint64]moveReport // last progress report of each move, by its id
	busy    map[uint32]float64    // average of the last reported uses of the processors, by group
	sets    usedTogether
	waiting []string // see pb.ZeroState.Waiting; immutable
}

type groupReport struct {
	*pb.GroupReport
	time time.Time
}

type moveReport struct {
	*pb.MoveProgress
	time time.Time
}

// load is the last reported load of a tablet, with the node that reported it and the time.
type load struct {
	*pb.TabletLoad
	leader uint64
	time   time.Time
}

const (
	// loadWindow is the number of reports over which the load is averaged. With a report every four seconds, that is less than a
	// minute.
	loadWindow = 10
	// minReportInterval is the minimum time between two reports from which a load can be computed.
	minReportInterval = time.Second
)

// next returns the load of the tablet after the report t. Each node has its own counters, so a rate can only be computed from two
// reports of the same leader.
func (l load) next(t *pb.TabletLoad, leader uint64, now time.Time) load {
	n := load{proto.CloneOf(t), leader, now}
	n.Rate, n.Reports = l.GetRate(), l.GetReports()
	interval, count, oldCount := now.Sub(l.time), t.Reads+t.Writes, l.GetReads()+l.GetWrites()
	if l.TabletLoad == nil || leader != l.leader || count < oldCount || interval < minReportInterval {
		return n
	}
	n.Reports = min(n.Reports+1, loadWindow)
	n.Rate += (float64(count-oldCount)/interval.Seconds() - n.Rate) / float64(n.Reports)
	return n
}

func newReports() *reports {
	return &reports{
		acks: map[uint32]uint64{}, leaders: map[uint32]uint64{},
		groups: map[uint32]groupReport{}, loads: map[uint64]load{}, moves: map[uint64]moveReport{},
		busy: map[uint32]float64{}, sets: usedTogether{},
	}
}

// Report implements cluster.EventStream.
func (s *Server) Report(_ context.Context, r *pb.GroupReport) error {
	if !s.IsLeader() {
		return errNoLeader
	}
	s.reports.add(r, time.Now())
	return nil
}

func (p *reports) add(r *pb.GroupReport, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if r.Group == 0 {
		p.sets.add(r.UsedTogether, now)
		return
	}
	p.groups[r.Group], p.leaders[r.Group] = groupReport{r, now}, r.Leader
	if r.Busy > 0 {
		p.busy[r.Group] += (r.Busy - p.busy[r.Group]) / 2
	}
	for _, t := range r.Tablets {
		p.loads[t.Incarnation] = p.loads[t.Incarnation].next(t, r.Leader, now)
	}
	for _, m := range r.Moves {
		p.moves[m.Id] = moveReport{m, now}
	}
}

// hasReportSince reports whether the leader of a group has reported after a time.
func (p *reports) hasReportSince(group uint32, since time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.groups[group].time.After(since)
}

// oldestSnapshot returns the oldest timestamp at which the leaders of all groups can be read, at least 1.
func (p *reports) oldestSnapshot() uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	oldest := uint64(1)
	for _, r := range p.groups {
		oldest = max(oldest, r.GetOldestSnapshot())
	}
	return oldest
}

func (p *reports) acknowledge(a *pb.StreamAck) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.acks[a.Group], p.leaders[a.Group] = max(p.acks[a.Group], a.Seq), a.Leader
}

func (p *reports) takeAcks() []*pb.StreamAck {
	p.mu.Lock()
	defer p.mu.Unlock()
	var acks []*pb.StreamAck
	for _, g := range slices.Sorted(maps.Keys(p.acks)) {
		acks = append(acks, &pb.StreamAck{Group: g, Seq: p.acks[g]})
	}
	clear(p.acks)
	return acks
}

func (p *reports) setLeader(group uint32, id uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.leaders[group] = id
}

func (p *reports) setWaiting(reasons []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.waiting = reasons
}

// leader returns the id of the last known leader of a group.
func (p *reports) leader(group uint32) uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.leaders[group]
}

// lastMoveReport returns the time of the last progress report of a move.
func (p *reports) lastMoveReport(move uint64) time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.moves[move].time
}

// conflictRetention returns the time for which the conflict keys of a commit are kept, which is at least keep.
func (p *reports) conflictRetention(keep time.Duration) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, g := range p.groups {
		keep = max(keep, time.Duration(g.TxnAbortAfterMs)*time.Millisecond+time.Minute)
	}
	return keep
}

// overview combines the replicated state with the recent reports.
type overview struct {
	*replica
	reports  *reports
	interval time.Duration // Config.RebalanceInterval
}

// describe returns this node's replica of the state, with the recent reports from the groups.
func (o *overview) describe() *pb.ZeroState {
	st := o.machine.State()
	st.LogFormat = o.group.LogFormat()
	if st.Policy == nil {
		st.Policy = defaultPolicy(o.interval)
	}
	o.reports.complete(st, o.group.Status(), o.unresponsiveZeros(), time.Now())
	return st
}

// complete adds all that the reports and the status of the Zeros' group tell to st. zeros contains the ids of unresponsive Zeros.
func (p *reports) complete(st *pb.ZeroState, status raftgroup.Status, zeros []uint64, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	st.Leaders = maps.Clone(p.leaders)
	maps.DeleteFunc(st.Leaders, func(group uint32, id uint64) bool { return !p.leads(st, group, id, now) })
	st.Leaders[0] = status.Leader
	p.describe(st, zeros, now)
	st.UsedTogether, st.Busy, st.Waiting = p.sets.list(now), maps.Clone(p.busy), p.waiting
	st.Joining = p.joining(st, status.Members.GetVoters())
}

// describe adds the recent reports to st, and deletes expired ones. zeros contains the ids of unresponsive Zeros. The caller
// holds mu, as for joining and leads.
func (p *reports) describe(st *pb.ZeroState, zeros []uint64, now time.Time) {
	maps.DeleteFunc(p.loads, func(_ uint64, l load) bool { return now.Sub(l.time) > reportTTL })
	maps.DeleteFunc(p.moves, func(_ uint64, m moveReport) bool { return now.Sub(m.time) > moveTimeout })
	for _, m := range st.Members {
		if m.Group != 0 {
			st.LogFormat = min(st.LogFormat, p.groups[m.Group].GetLogFormat())
		}
	}
	for _, id := range slices.Sorted(maps.Keys(p.loads)) {
		st.Loads = append(st.Loads, p.loads[id].TabletLoad)
	}
	for _, id := range slices.Sorted(maps.Keys(p.moves)) {
		st.Progress = append(st.Progress, p.moves[id].MoveProgress)
	}
	for _, m := range st.Members {
		if m.Group == 0 {
			if slices.Contains(zeros, m.Id) {
				st.Unresponsive = append(st.Unresponsive, m)
			}
			continue
		}
		r, ok := p.groups[m.Group]
		if !ok || now.Sub(r.time) > reportTTL || slices.Contains(r.Unresponsive, m.Id) {
			st.Unresponsive = append(st.Unresponsive, m)
		}
	}
	slices.SortFunc(st.Unresponsive, func(a, b *pb.Member) int { return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Id, b.Id)) })
}

// joining returns the members that will be voters, but are none in Raft yet. zeros contains the ids of the voters among the Zeros.
func (p *reports) joining(st *pb.ZeroState, zeros []uint64) (out []*pb.Member) {
	for _, m := range st.Members {
		voters := zeros
		if m.Group != 0 {
			voters = p.groups[m.Group].GetVoters() // an older leader reports none
		}
		if !m.Learner && len(voters) > 0 && !slices.Contains(voters, m.Id) {
			out = append(out, m)
		}
	}
	return out
}

// leads reports whether the node id, which was reported as the leader of a group, still counts as such: it must be a member,
// and the last report of the group, if any, must still be valid.
func (p *reports) leads(st *pb.ZeroState, group uint32, id uint64, now time.Time) bool {
	if r, ok := p.groups[group]; ok && now.Sub(r.time) > reportTTL {
		return false
	}
	return slices.ContainsFunc(st.Members, func(m *pb.Member) bool { return m.Group == group && m.Id == id })
}
