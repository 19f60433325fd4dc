package zero

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/cluster/vitals"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/internal/logattr"
	"dragg/internal/metrics"
	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/storage/keyring"
	"dragg/zero/oracle"
	"dragg/zero/state"
)

// Config configures a Zero. Zero values select the defaults; see DefaultConfig.
type Config struct {
	// Dir is the directory of the log and the snapshot.
	Dir string
	// EncryptionKey is the file with the key that encrypts the data in Dir. By default, the data is not encrypted.
	EncryptionKey string
	// My is the address of this Zero's gRPC service for other nodes.
	My string
	// ID is the node id, which is unique among the Zeros.
	ID uint64
	// Zeros contains the addresses of all initial Zeros of a new cluster by id, including this one. All of them must have the
	// same list. If it is empty, this Zero is the only one.
	Zeros map[uint64]string
	// JoinAddresses contains addresses of Zeros in a running cluster. If this Zero has no log, it joins that cluster. Its ID
	// must never have been used there.
	JoinAddresses []string
	// Replicas is the desired number of voters in each group of Alphas. 0 keeps the current value of the cluster, which is
	// initially 1.
	Replicas int
	// TickInterval is Raft's unit of time. An election starts after ten to twenty ticks without a leader. Default: 75 ms.
	TickInterval time.Duration
	// Pool provides the connections to other Zeros. The caller must close it. A single Zero needs none.
	Pool *rpc.Pool
	// AlphaPool lets a Zero without a Pool look up the names in rules for graph nodes. The caller must close it. It may be nil.
	AlphaPool *rpc.Pool
	// RebalanceInterval is the time between two moves that balance two groups, until an operator sets a policy. A negative value
	// disables rebalancing.
	RebalanceInterval time.Duration
	// ConflictRetention is the minimum time for which the conflict keys of a committed transaction are kept. Transactions that
	// stay open for longer are aborted. If the Alphas allow transactions to be idle for longer, the keys are kept for a minute
	// more than that.
	ConflictRetention time.Duration
	// Clock returns the current time, from which timestamps are derived. Default: time.Now.
	Clock func() time.Time
	// DiskReserveBytes is the free disk space below which this Zero is not ready.
	DiskReserveBytes int64
	// Audit is the audit log. Default: none.
	Audit *audit.Log
	// Hosts contains further host names under which operators reach the HTTP service.
	Hosts []string
	// Warnings, if not nil, returns problems of the process that /ready reports.
	Warnings func() []string
	// Version is the version that this Zero reports to operators.
	Version string
	// Metrics is the registry to which this Zero adds its metrics, and which it serves. Default: a new one.
	Metrics *metrics.Registry
	Logger  *slog.Logger
}

// DefaultConfig returns the defaults of the numbers and durations.
func DefaultConfig() Config {
	return Config{ID: 1, RebalanceInterval: defaultInterval, ConflictRetention: 6 * time.Minute, DiskReserveBytes: 256 << 20}
}

func (c *Config) setDefaults() {
	d := DefaultConfig()
	c.ID = cmp.Or(c.ID, d.ID)
	c.RebalanceInterval = cmp.Or(c.RebalanceInterval, d.RebalanceInterval)
	c.ConflictRetention = cmp.Or(c.ConflictRetention, d.ConflictRetention)
	c.DiskReserveBytes = cmp.Or(c.DiskReserveBytes, d.DiskReserveBytes)
	if c.Clock == nil {
		c.Clock = time.Now
	}
	if c.Metrics == nil {
		c.Metrics = metrics.New("")
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
}

// Server is a Zero. It joins parts that own their state and their locks. No part refers to the Server.
type Server struct {
	*replica
	cfg        Config
	keys       *keyring.Keyring // encrypts the files; nil if they are not encrypted
	clock      *steadyClock
	authorizer *admin.Authorizer

	timestamps *timestampAllocator
	commits    *commitQueue
	leadership *leadership
	members    *membership
	reports    *reports
	overview   *overview
	mover      *mover
	samples    *vitals.Store

	demands    demands
	caughtUp   atomic.Bool         // whether this Zero has caught up since its start
	removals   *semaphore.Weighted // held during the check and the removal of a member
	followerMu sync.Mutex          // held while a client of a namespace other than 0 adds a follower
}

var (
	_ cluster.Zero           = (*Server)(nil)
	_ cluster.ReadKeeper     = (*Server)(nil)
	_ cluster.AsyncCommitter = (*Server)(nil)
)

// Open opens the Zero in cfg.Dir. If there is no log, it creates or joins a cluster. In a new cluster, the first Zero chooses the
// name of the cluster. On the other Zeros, Open waits for this name. No goroutine starts before Run.
func Open(ctx context.Context, cfg Config) (*Server, error) {
	cfg.setDefaults()
	if err := os.MkdirAll(cfg.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("creating the data directory: %w", err)
	}
	clock, term := newSteadyClock(cfg.Clock), new(atomic.Uint64)
	j := &joiner{cfg: cfg, lg: logattr.WithUint64(cfg.Logger.With("node", "zero", "id", cfg.ID, "group", 0), "term", term.Load)}
	keys, err := keyring.Open(cfg.Dir, cfg.EncryptionKey)
	if err != nil {
		return nil, err
	}
	id, err := j.identity(ctx)
	if err != nil {
		return nil, err
	}
	machine, err := state.Open(cfg.Dir, keys, oracle.DefaultLimits)
	if err != nil {
		return nil, err
	}
	secret, err := writeToken(cfg.Dir)
	if err != nil {
		return nil, err
	}
	r, err := openReplica(j, id, keys, machine, term)
	if err != nil {
		return nil, err
	}
	timestamps := &timestampAllocator{replica: r, clock: clock.now}
	commits := newCommitQueue(r, timestamps)
	lead := &leadership{replica: r, timestamps: timestamps, commits: commits, ready: make(chan struct{})}
	view := &overview{replica: r, reports: newReports(), interval: cfg.RebalanceInterval}
	s := &Server{
		replica: r, cfg: cfg, keys: keys, clock: clock, authorizer: &admin.Authorizer{Access: machine.Access, Secret: secret},
		timestamps: timestamps, commits: commits, leadership: lead, members: newMembership(j, lead), reports: view.reports, overview: view,
		mover: &mover{overview: view, leadership: lead, commits: commits}, removals: semaphore.NewWeighted(1),
		samples: vitals.NewStore(id.Cluster, machine.Members),
	}
	if err := cfg.Metrics.Register(s.metrics(), s.group.Metrics()); err != nil {
		return nil, errors.Join(err, s.group.Close())
	}
	return s, nil
}

func (s *joiner) walDir() string { return filepath.Join(s.cfg.Dir, "wal") }

// Run serves requests until ctx ends or the log fails. Before it returns, a leader transfers its leadership. Run must be called
// only once.
func (s *Server) Run(ctx context.Context) error {
	defer s.commits.stop()
	life, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	defer context.AfterFunc(ctx, func() { s.transferLeadership(life); stop() })()
	eg, running := errgroup.WithContext(life)
	eg.Go(func() error { return s.group.Run(running) })
	eg.Go(func() error { return s.leadership.lead(running, s.members.bootstrap) })
	eg.Go(func() error { return s.commits.run(running) })
	eg.Go(func() error { return s.runHousekeeping(running) })
	eg.Go(func() error { return s.guardFences(running) })
	eg.Go(func() error { return s.mover.guardMoves(running) })
	eg.Go(func() error { return s.mover.rebalance(running) })
	eg.Go(func() error { return s.waitCaughtUp(running) })
	eg.Go(func() error { return vitals.Report(running, s, s.cfg.Dir, s.sample) })
	if s.raftSender != nil {
		eg.Go(func() error { return s.raftSender.Run(running) })
		eg.Go(func() error { return s.members.reconcile(running) })
		eg.Go(func() error { return s.members.announce(running, s.leader) })
		eg.Go(func() error { return s.members.awaitEstablished(running) })
	}
	if err := eg.Wait(); ctx.Err() == nil || !errors.Is(err, context.Canceled) {
		return err
	}
	return nil
}

// Logger returns the logger of this Zero. It adds the node and the term to each line.
func (s *Server) Logger() *slog.Logger { return s.lg }

// Ready returns a channel that is closed while this node is the leader and serves requests.
func (s *Server) Ready() <-chan struct{} { return s.leadership.whenReady() }

// IsLeader reports whether this node is the leader and serves requests.
func (s *Server) IsLeader() bool { return s.leadership.isLeader() }

// housekeepingInterval is the time between two runs of the tasks in housekeeping.
const housekeepingInterval = time.Second

// runHousekeeping performs the periodic tasks of the leader. For example, it replicates acknowledgements, and deletes the conflict
// keys of old commits.
func (s *Server) runHousekeeping(ctx context.Context) error {
	past := timestampHistory{}
	for now := range ticks(ctx, housekeepingInterval) {
		if !s.IsLeader() {
			continue
		}
		_, _, decided := s.machine.Bounds()
		s.commits.decideAllocated(ctx, uint64(decided))
		s.renewKey(ctx, now)
		past.delay = s.reports.conflictRetention(s.cfg.ConflictRetention)
		b := &pb.CommitBatch{Acks: s.reports.takeAcks(), DiscardBelow: past.record(now, uint64(decided))}
		s.commits.validator.DiscardBelow(graph.Timestamp(b.DiscardBelow))
		s.commits.turns.DiscardBelow(graph.Timestamp(b.DiscardBelow))
		if len(b.Acks) == 0 && b.DiscardBelow == 0 {
			continue
		}
		if _, err := s.propose(ctx, &pb.ZeroEntry{Commits: b}); err != nil && ctx.Err() == nil {
			s.lg.Warn("replicating housekeeping failed", "err", err)
		}
	}
	return ctx.Err()
}

// maxLease is the maximum number of uids in one LeaseUIDs request.
const maxLease = 1 << 40

// LeaseUIDs implements cluster.Allocator.
func (s *Server) LeaseUIDs(ctx context.Context, n uint64) (graph.UID, error) {
	if n == 0 || n > maxLease {
		return 0, fault.New(fault.Invalid, "cannot lease %d uids; request 1 to %d", n, uint64(maxLease))
	}
	res, err := s.propose(ctx, &pb.ZeroEntry{Lease: &pb.Lease{UidCount: n}})
	if err != nil {
		return 0, err
	}
	reply := res.(*pb.LeaseReply)
	if reply.Count != n {
		return 0, fault.New(fault.Exhausted, "fewer than %d uids are left", n)
	}
	return graph.UID(reply.First), nil
}

// Outcome implements cluster.CommitOracle.
func (s *Server) Outcome(ctx context.Context, startTs graph.Timestamp) (commitTs graph.Timestamp, known bool, err error) {
	if err := s.confirmLeadership(ctx, s.timestamps.termInUse()); err != nil {
		return 0, false, err
	}
	if !s.IsLeader() {
		return 0, false, errNoLeader
	}
	commitTs, known = s.machine.Outcome(startTs)
	return commitTs, known, nil
}

// JoinAlpha implements cluster.Catalog.
func (s *Server) JoinAlpha(ctx context.Context, j *pb.JoinRequest) (*pb.JoinReply, error) {
	if !s.IsLeader() {
		return nil, errNoLeader
	}
	res, err := s.propose(ctx, &pb.ZeroEntry{Join: j})
	if err != nil {
		return nil, err
	}
	reply := res.(*pb.JoinReply)
	s.lg.Info("Alpha connected", "alpha", reply.NodeId, "alpha_group", reply.Group, "address", j.Address)
	return reply, nil
}

// State implements cluster.Catalog.
func (s *Server) State(context.Context) (*pb.ZeroState, error) {
	if !s.IsLeader() {
		return nil, errNoLeader
	}
	return s.overview.describe(), nil
}

// Acknowledge implements cluster.EventStream. It only stores the acknowledgement in memory; housekeeping replicates it.
func (s *Server) Acknowledge(_ context.Context, a *pb.StreamAck) error {
	if !s.IsLeader() {
		return errNoLeader
	}
	s.reports.acknowledge(a)
	return nil
}
