package zero

import (
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"dragg/cluster/admin"
	"dragg/internal/metrics"
	"dragg/protos/pb"
	"dragg/storage/diskspace"
)

// instruments contains the counters that only a leading Zero increments.
type instruments struct {
	commits atomic.Int64
	aborts  [16]atomic.Int64 // indexed by pb.AbortReason
}

// countDecision counts the commit or abort in a reply.
func (m *instruments) countDecision(r *pb.CommitReply) {
	if r.CommitTs != 0 {
		m.commits.Add(1)
		return
	}
	m.aborts[int(r.Reason)%len(m.aborts)].Add(1)
}

// metrics returns the metrics of this Zero, without those of its Raft group.
func (s *Server) metrics() *metrics.Set {
	m := metrics.NewSet(nil)
	m.Gauge("dragg_ready", "Whether this Zero is ready; see /ready.", func() float64 {
		r := s.Readiness()
		return metrics.Bool(r.Ready())
	})
	m.Gauge("dragg_zero_is_leader", "Whether this Zero is the serving leader.", func() float64 { return metrics.Bool(s.IsLeader()) })
	s.authorizer.AddMetrics(m)
	s.addDecisionMetrics(m)
	s.addLeaseMetrics(m)
	s.addPlacementMetrics(m)
	s.addMoveMetrics(m)
	m.Gauge("dragg_disk_reserve_bytes", "Free disk space below which this Zero is not ready.", func() float64 {
		return float64(s.cfg.DiskReserveBytes)
	})
	metrics.Gauges(m, func() (int64, error) { return diskspace.FreeBytes(s.cfg.Dir) },
		metrics.NewField("dragg_disk_free_bytes", "Free disk space of the data directory.", func(n int64) int64 { return n }))
	return m
}

func (s *Server) addDecisionMetrics(m *metrics.Set) {
	m.Counter("dragg_zero_commits_total", "Transactions that this Zero committed as the leader.", func() float64 {
		return float64(s.commits.instruments.commits.Load())
	})
	m.Counters("dragg_zero_aborts_total", "Transactions that this Zero aborted as the leader, by reason.", []string{"reason"},
		func(emit metrics.Emit) {
			for reason := range pb.AbortReason_name {
				if r := pb.AbortReason(reason); r != pb.AbortReason_NOT_ABORTED {
					emit(float64(s.commits.instruments.aborts[r].Load()), strings.ToLower(r.String()))
				}
			}
		})
	m.Gauge("dragg_zero_read_sets_bytes", "Memory of the reads that the leader keeps for open transactions.", func() float64 {
		return float64(s.commits.validator.OpenBytes())
	})
	m.Gauge("dragg_zero_commits_queued", "Commit requests that wait for a log entry.", func() float64 {
		return float64(len(s.commits.requests))
	})
}

// addLeaseMetrics adds metrics about the leases of timestamps and uids.
func (s *Server) addLeaseMetrics(m *metrics.Set) {
	type bounds struct{ ts, uid, decided uint64 }
	metrics.Gauges(m, func() (bounds, error) {
		ts, uid, decided := s.machine.Bounds()
		return bounds{uint64(ts), uint64(uid), uint64(decided)}, nil
	},
		metrics.NewField("dragg_zero_timestamp_lease_end", "End of the timestamp lease, exclusive.", func(b bounds) uint64 { return b.ts }),
		metrics.NewField("dragg_zero_uid_lease_end", "End of the uid leases, exclusive.", func(b bounds) uint64 { return b.uid }),
		metrics.NewField("dragg_zero_decided_timestamp", "All commits up to this time are decided.", func(b bounds) uint64 { return b.decided }),
	)
	m.Gauge("dragg_zero_clock_ahead_seconds", "How far timestamps are ahead of the clock of this leader.", func() float64 {
		return s.timestamps.ahead().Seconds()
	})
}

// addPlacementMetrics adds the numbers of nodes, tablets and unacknowledged events of each group.
func (s *Server) addPlacementMetrics(m *metrics.Set) {
	m.Gauges("dragg_zero_stream_backlog_events", "Events that a group has not acknowledged.", []string{"group"},
		func(emit metrics.Emit) {
			for group, n := range s.machine.Backlog() {
				emit(float64(n), strconv.Itoa(int(group)))
			}
		})
	m.Gauges("dragg_zero_nodes", "Nodes of a group; group 0 is the Zeros.", []string{"group"}, func(emit metrics.Emit) {
		nodes := map[uint32]int{}
		for _, n := range s.machine.Members() {
			nodes[n.Group]++
		}
		eachGroup(nodes, emit)
	})
	m.Gauges("dragg_zero_tablets", "Tablets of a group.", []string{"group"}, func(emit metrics.Emit) {
		tablets := map[uint32]int{}
		for _, t := range s.machine.State().Tablets {
			tablets[t.Group]++
		}
		eachGroup(tablets, emit)
	})
}

// addMoveMetrics adds the numbers of tablet moves. These numbers are part of the replicated state, so all Zeros report the same
// values, even after a restart.
func (s *Server) addMoveMetrics(m *metrics.Set) {
	m.Gauges("dragg_zero_tablets_moving", "Tablets that are moving to another group, by phase.", []string{"phase"}, func(emit metrics.Emit) {
		phases := map[bool]int{}
		for _, t := range s.machine.MovingTablets() {
			phases[t.Move.Fence != 0]++
		}
		emit(float64(phases[false]), "copy")
		emit(float64(phases[true]), "fenced")
	})
	m.Gauge("dragg_zero_oldest_move_age_seconds", "Age of the oldest move in progress, 0 if there is none.", func() float64 {
		oldest := time.Duration(0)
		for _, t := range s.machine.MovingTablets() {
			oldest = max(oldest, time.Since(time.UnixMilli(t.Move.StartedMs)))
		}
		return oldest.Seconds()
	})
	m.Counter("dragg_zero_moves_started_total", "Started moves of tablets.", func() float64 {
		begun, _ := s.machine.MoveCounts()
		return float64(begun)
	})
	m.Counters("dragg_zero_moves_ended_total", "Ended moves of tablets by outcome.", []string{"outcome"}, s.endedMoves)
}

func (s *Server) endedMoves(emit metrics.Emit) {
	_, ended := s.machine.MoveCounts()
	for o := range pb.MoveOutcome_name {
		n := uint64(0)
		if int(o) < len(ended) {
			n = ended[o]
		}
		if outcome := pb.MoveOutcome(o); outcome != pb.MoveOutcome_ENDED_NOT {
			emit(float64(n), admin.OutcomeName(outcome))
		}
	}
}

func eachGroup(counts map[uint32]int, emit metrics.Emit) {
	for group, n := range counts {
		emit(float64(n), strconv.FormatUint(uint64(group), 10))
	}
}
