package recovery

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/alpha/shard"
	"dragg/fsck"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/raftgroup"
	"dragg/raftgroup/fsm"
	"dragg/storage"
	"dragg/zero/state"
)

// group is the newest replica that is left of a group.
type group struct {
	*node
	replicas []*node // all that are left
	engine   storage.Engine
	shard    *shard.Shard
	// left and voters are the numbers of voters whose directories are left, and of all voters.
	left, voters int
	hasDecisions bool // it has received all decisions that the Zeros have made
	isOldCopy    bool // the group has confirmed events to Zero that the replica lacks
	lacksOutcome bool // another group has ended a transaction whose changes are still pending here
}

// openGroup opens the newest of the replicas of a group.
func openGroup(ctx context.Context, replicas []*node, lg *slog.Logger) (g *group, err error) {
	g = &group{node: slices.MaxFunc(replicas, compareLogs), replicas: replicas}
	lg.Info("copying a replica", "group", g.id.Group, "directory", g.dir)
	if err := g.copyFiles(ctx, "p"); err != nil {
		return nil, err
	}
	if g.engine, err = fsck.OpenEngine(g.copy, g.keys, lg); err != nil {
		return nil, fmt.Errorf("%s: %w", g.dir, err)
	}
	if g.shard, err = shard.Open(shard.Config{Group: graph.GroupID(g.id.Group), Logger: lg}, g.engine); err == nil {
		err = raftgroup.ReplayAll(filepath.Join(g.copy, "wal"), g.id, g.keys, g.shard, lg)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w; if it is damaged, omit this directory", g.dir, err), g.engine.Close())
	}
	return g, nil
}

// countVoters sets g.left and g.voters from the replica's log and from lists of members. Where they differ, a node counts as a voter, but
// not as one that is left: it was removed, or has not caught up yet.
func (g *group) countVoters(lists [][]*pb.Member) {
	counts := map[uint64]int{}
	for _, id := range g.logVoters {
		counts[id]++
	}
	for _, members := range lists {
		for _, id := range votersIn(members, g.id.Group) {
			counts[id]++
		}
	}
	g.left, g.voters = 0, len(counts)
	for id, n := range counts {
		if n == 1+len(lists) && slices.ContainsFunc(g.replicas, func(r *node) bool { return r.id.Node == id }) {
			g.left++
		}
	}
}

// votersIn returns the ids of the voters of a group.
func votersIn(members []*pb.Member, group uint32) (ids []uint64) {
	for _, m := range members {
		if m.Group == group && !m.Learner {
			ids = append(ids, m.Id)
		}
	}
	return ids
}

// hasWholeLog reports whether the replica has every committed entry. Each quorum contains one of half of the voters.
func (g *group) hasWholeLog() bool { return !g.isOldCopy && g.left > 0 && 2*g.left >= g.voters }

// applyDecisions applies the events that Zero has for the group. It stops before a commit whose changes the replica never received,
// which happens with an old copy of a directory.
func (g *group) applyDecisions(z *state.Machine) (complete bool, err error) {
	for index := g.index + 1; ; index++ {
		b, _, err := z.EventsAfter(graph.GroupID(g.id.Group), g.shard.State().Seq())
		if err != nil {
			return false, nil //nolint:nilerr // this Zero is older than the replica, or the replica is too old
		}
		unknown := slices.IndexFunc(b.Events, func(e *pb.Event) bool {
			return e.GetDecision().GetCommitTs() != 0 && !g.shard.KnowsTxn(graph.Timestamp(e.Decision.StartTs))
		})
		if unknown >= 0 {
			b.Events, b.Watermark = b.Events[:unknown], b.Events[unknown].Decision.CommitTs-1
		}
		entry, err := proto.Marshal(&pb.GroupEntry{Stream: b, Format: fsm.LogFormat})
		if err != nil {
			return false, err
		}
		if _, err := g.shard.Apply([]fsm.Command{{Index: index, Data: entry}}); err != nil || unknown >= 0 || len(b.Events) == 0 {
			return err == nil && unknown < 0, err
		}
	}
}

func (g *group) watermark() graph.Timestamp { return g.shard.State().Watermark() }

// serves reports whether the replica has the copy of a tablet.
func (g *group) serves(t *pb.Tablet) bool {
	_, incarnation, err := g.shard.State().Copy(graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: t.Predicate})
	return err == nil && uint64(incarnation) == t.Incarnation
}

// hasCopy is like serves, and also finds a copy that is only kept for old snapshots. That of a dropped predicate usually is not.
func (g *group) hasCopy(t *pb.Tablet) bool {
	_, moved := g.shard.State().MovingCopies()
	return g.serves(t) || slices.Contains(moved, graph.Incarnation(t.Incarnation))
}

// undecided returns the number of transactions with pending changes.
func (g *group) undecided() int {
	pending, _ := g.shard.UndecidedTxns()
	return len(pending)
}

// hasEnded reports whether the replica has received the outcome of a transaction, or can no longer tell.
func (g *group) hasEnded(startTs graph.Timestamp) bool {
	_, isPending := g.shard.PendingWrites(startTs)
	return !isPending && g.shard.KnowsTxn(startTs)
}

// mayLack reports whether the replica may lack a change that belongs to the state of a newer group. A group without tablets lacks none.
func (g *group) mayLack(newer *group) bool {
	if g.watermark() >= newer.watermark() {
		return false
	}
	isIncomplete := !g.hasWholeLog() || g.lacksOutcome
	return slices.ContainsFunc(newer.shard.State().AllTablets(), func(t *pb.Tablet) bool {
		return t.Group == g.id.Group && (isIncomplete || !g.serves(t))
	})
}
