package leader

import (
	"context"
	"runtime"
	"time"

	"dragg/internal/cputime"
	"dragg/protos/pb"
)

// The leader reports to Zero every reportInterval. Only every reportsPerLoadReport-th report includes the loads of tablets.
const (
	reportInterval       = 500 * time.Millisecond
	reportsPerLoadReport = 8
)

// report sends to Zero the state that only the group's leader knows: size and load of tablets, progress of moves, and unresponsive
// members.
func (l *Leader) report(ctx context.Context) error {
	ticker := time.NewTicker(reportInterval)
	defer ticker.Stop()
	measured, used := time.Now(), cputime.Used()
	for round := 0; ; round++ {
		r := &pb.GroupReport{
			Group: uint32(l.group), Leader: l.id.Node, Moves: l.moves.list(l.shard.Incoming()), Unresponsive: l.unresponsiveMembers(),
			TxnAbortAfterMs: l.cfg.TxnAbortAfter.Milliseconds(), LogFormat: l.raft.LogFormat(),
			OldestSnapshot: uint64(l.shard.OldestSnapshot()), Voters: l.raft.Status().Members.GetVoters(),
		}
		if round%reportsPerLoadReport == 0 {
			if round > 0 {
				now, total := time.Now(), cputime.Used()
				r.Busy = min(float64(total-used)/float64(max(now.Sub(measured), 1))/float64(runtime.GOMAXPROCS(0)), 1)
				measured, used = now, total
			}
			for _, load := range l.shard.TabletLoads() {
				r.Tablets = append(r.Tablets, &pb.TabletLoad{
					Incarnation: uint64(load.Incarnation), Bytes: load.Bytes, Reads: load.Reads, Writes: load.Writes,
					Middle: uint64(l.middles.of(load.Incarnation).node),
				})
			}
		}
		if err := l.zero.Report(ctx, r); err != nil {
			l.lg.Debug("could not report to Zero", "err", err) // a later report contains newer data
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
	}
}

// unresponsiveMembers returns the members that do not respond to this leader.
func (l *Leader) unresponsiveMembers() (ids []uint64) {
	for _, p := range l.raft.Status().Progress {
		if !p.Active && p.ID != l.id.Node {
			ids = append(ids, p.ID)
		}
	}
	return ids
}
