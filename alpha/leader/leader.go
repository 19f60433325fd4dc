package leader

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"golang.org/x/sync/errgroup"

	"dragg/alpha/feed"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/alpha/site"
	"dragg/cluster"
	"dragg/graph"
	"dragg/raftgroup"
	"dragg/raftgroup/raftlog"
)

// Config has the dependencies and intervals of a Leader.
type Config struct {
	ID     raftlog.Identity
	Zero   cluster.Zero
	Shard  *shard.Shard
	Raft   *raftgroup.Group
	Peers  *peers.Peers
	Feeds  *feed.Runner
	Sites  *site.Exchange
	Txns   Sampler
	Status chan struct{} // receives a value when the group's status may have changed
	Logger *slog.Logger

	ZeroName           string        // name of Zero in log lines
	TxnAbortAfter      time.Duration // idle time after which a transaction is aborted
	CompareInterval    time.Duration // pause between comparisons of replicas; negative to disable them
	MoveBytesPerSecond int           // limits the rate at which tablets move to this group
}

// Leader performs the duties of the group's leader while this member leads: it proposes Zero's events, aborts idle transactions, adjusts
// the group's members, receives tablets, compares replicas, runs feeds and exchanges changes with other sites.
type Leader struct {
	cfg    Config
	id     raftlog.Identity
	group  graph.GroupID
	zero   cluster.Zero
	shard  *shard.Writer
	raft   *raftgroup.Group
	peers  *peers.Peers
	status chan struct{}
	lg     *slog.Logger

	moves       moveProgress // progress of tablets that move to this group
	middles     middles
	compared    compareCounts
	moveMetrics *moveMetrics
}

// New returns a Leader. It is inactive until Run is called.
func New(c Config) *Leader {
	return &Leader{
		cfg: c, id: c.ID, group: graph.GroupID(c.ID.Group), zero: c.Zero, shard: c.Shard.Writer(c.Raft), raft: c.Raft,
		peers: c.Peers, status: c.Status, lg: c.Logger, moveMetrics: newMoveMetrics(),
	}
}

// termInterval is the interval at which a leader checks whether it still leads, in addition to notifications from Raft.
const termInterval = 500 * time.Millisecond

var errTermOver = errors.New("the term has ended")

// Run performs the duties of the group's leader whenever this member leads.
func (l *Leader) Run(ctx context.Context) error {
	for {
		if st := l.raft.Status(); st.IsLeader {
			if err := l.leadTerm(ctx, st.Term); err != nil {
				return err
			}
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-l.status:
		}
	}
}

// leadTerm performs the duties of the leader until the term ends.
func (l *Leader) leadTerm(ctx context.Context, term uint64) error {
	duties, termCtx := errgroup.WithContext(ctx)
	duties.Go(func() error { return l.watchTerm(termCtx, term) })
	duties.Go(func() error {
		// First apply all entries of earlier terms: the duties read the writes of open transactions from the applied state.
		leader := cluster.Retrier{Peer: "the leader of the group", Logger: l.lg}
		if err := leader.Do(termCtx, l.shard.Barrier); err != nil {
			return err
		}
		l.peers.SetLeaderTerm(term)
		l.lg.Info("started leading the group", "term", term)
		duties.Go(func() error { return l.replicateStream(termCtx) })
		duties.Go(func() error { return l.acknowledge(termCtx) })
		duties.Go(func() error { return l.abortIdleTxns(termCtx) })
		duties.Go(func() error { return l.reconcile(termCtx) })
		duties.Go(func() error { return l.receiveTablets(termCtx) })
		duties.Go(func() error { return l.report(termCtx) })
		duties.Go(func() error { return l.findMiddles(termCtx) })
		duties.Go(func() error { return l.compareReplicas(termCtx) })
		duties.Go(func() error { return l.runClusterDuties(termCtx) })
		return nil
	})
	err := duties.Wait()
	l.peers.SetLeaderTerm(0)
	if errors.Is(err, errTermOver) || ctx.Err() == nil && errors.Is(err, context.Canceled) {
		l.lg.Info("stopped leading the group", "term", term)
		return nil
	}
	return err
}

// watchTerm returns an error when this member no longer leads the term.
func (l *Leader) watchTerm(ctx context.Context, term uint64) error {
	ticker := time.NewTicker(termInterval)
	defer ticker.Stop()
	for {
		if st := l.raft.Status(); !st.IsLeader || st.Term != term {
			l.wake() // watchTerm may have received the value that Run needs
			return errTermOver
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-l.status:
		case <-ticker.C:
		}
	}
}

// wake makes Run check whether this member leads.
func (l *Leader) wake() {
	select {
	case l.status <- struct{}{}:
	default:
	}
}
