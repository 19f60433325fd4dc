package zero

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"
	"google.golang.org/protobuf/proto"

	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/cluster/rpc"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/internal/logattr"
	"dragg/internal/metrics"
	"dragg/protos/pb"
	"dragg/raftgroup"
	"dragg/raftgroup/raftlog"
	"dragg/raftgroup/transport"
	"dragg/schema"
	"dragg/storage/keyring"
	"dragg/zero/oracle"
	"dragg/zero/state"
)

// Config configures a Zero. Zero values select the defaults.
type Config struct {
	// Dir is the directory of the log and the snapshot.
	Dir string
	// EncryptionKey is the file with the key that encrypts the data in Dir. By default, the data is not encrypted.
	EncryptionKey string
	// My is the address of this Zero's gRPC service for other nodes.
	My string
	// ID is the node id, which is unique among the Zeros. Default: 1.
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
	// RebalanceInterval is the time between two moves that balance the groups, until an operator sets a policy. A negative value
	// disables rebalancing. Default: 8 min.
	RebalanceInterval time.Duration
	// ConflictRetention is the minimum time for which the conflict keys of a committed transaction are kept. Transactions that
	// stay open for longer are aborted. If the Alphas allow transactions to be idle for longer, the keys are kept for a minute
	// more than that. Default: 6 min.
	ConflictRetention time.Duration
	// Clock returns the current time, from which timestamps are derived. Default: time.Now.
	Clock func() time.Time
	// DiskReserveBytes is the free disk space below which this Zero is not ready. Default: 256 MiB.
	DiskReserveBytes int64
	// Audit is the audit log. Default: none.
	Audit *audit.Log
	// Hosts contains further host names under which operators reach the HTTP service.
	Hosts []string
	// Warnings, if not nil, returns problems of the process that /ready reports.
	Warnings func() []string
	// Metrics is the registry to which this Zero adds its metrics, and which it serves. Default: a new one.
	Metrics *metrics.Registry
	Logger  *slog.Logger
}

func (c *Config) setDefaults() {
	if c.ID == 0 {
		c.ID = 1
	}
	if c.RebalanceInterval == 0 {
		c.RebalanceInterval = defaultInterval
	}
	if c.ConflictRetention == 0 {
		c.ConflictRetention = 6 * time.Minute
	}
	if c.Clock == nil {
		c.Clock = time.Now
	}
	if c.DiskReserveBytes == 0 {
		c.DiskReserveBytes = 256 << 20
	}
	if c.Metrics == nil {
		c.Metrics = metrics.New("")
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
}

// Server is a Zero.
type Server struct {
	cfg            Config
	lg             *slog.Logger
	id             raftlog.Identity
	keys           *keyring.Keyring // encrypts the files; nil if they are not encrypted
	machine        *state.Machine
	group          *raftgroup.Group
	raftSender     *transport.Sender // nil if no other Zero can join
	leaderClient   *cluster.Client   // client for the other Zeros; nil if raftSender is nil
	initialMembers []*pb.Member      // members of the cluster when this Zero joined it
	clock          *steadyClock
	removals       *semaphore.Weighted // held during the check and the removal of a member
	timestamps     timestampAllocator
	instruments    instruments
	term           atomic.Uint64 // current Raft term, for the log lines
	caughtUp       atomic.Bool   // whether this Zero has caught up since its start
	commits        chan pendingCommit
	changes        chan change
	asyncMu        sync.RWMutex  // CommitAsync holds it for reading while it adds a request to the channel commits
	commitsClosed  bool          // whether commit requests are rejected; guarded by asyncMu
	status         chan struct{} // capacity 1; signals that the leadership may have changed
	stopped        chan struct{} // closed when Run has ended

	joiner   *joiner
	members  *membership
	mover    *mover
	transfer *leaderTransfer
	metrics  *serverMetrics
	http     *httpAPI

	followerMu sync.Mutex // held while a client of a namespace other than 0 adds a follower

	mu       sync.Mutex
	acks     map[uint32]uint64 // event numbers that the groups have acknowledged since the last housekeeping, by group; guarded by mu
	leaders  map[uint32]uint64 // ids of the groups' leaders according to their reports, by group; guarded by mu
	reports  reports           // guarded by mu
	ready    chan struct{}     // closed while this node is the leader and serves requests; replaced when it no longer is; guarded by mu
	termOver chan struct{}     // closed when this node loses the leadership; created when it becomes the leader; guarded by mu
}

var (
	_ cluster.Zero           = (*Server)(nil)
	_ cluster.AsyncCommitter = (*Server)(nil)
)

// Open opens the Zero in cfg.Dir. If there is no log, it creates or joins a cluster. In a new cluster, the first Zero chooses the
// name of the cluster. On the other Zeros, Open waits for this name. No goroutine starts before Run.
func Open(ctx context.Context, cfg Config) (*Server, error) {
	cfg.setDefaults()
	if err := os.MkdirAll(cfg.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("creating the data directory: %w", err)
	}
	clock := newSteadyClock(cfg.Clock)
	s := &Server{
		cfg: cfg, clock: clock, removals: semaphore.NewWeighted(1),
		commits: make(chan pendingCommit, maxCommitBatch), changes: make(chan change),
		status: make(chan struct{}, 1), stopped: make(chan struct{}),
		acks: map[uint32]uint64{}, leaders: map[uint32]uint64{}, ready: make(chan struct{}),
		reports: newReports(), timestamps: timestampAllocator{clock: clock.now},
	}
	s.lg = logattr.WithUint64(cfg.Logger.With("node", "zero", "id", cfg.ID, "group", 0), "term", s.term.Load)
	s.joiner = &joiner{cfg: cfg, lg: s.lg}
	var err error
	if s.keys, err = keyring.Open(cfg.Dir, cfg.EncryptionKey); err != nil {
		return nil, err
	}
	if s.id, err = s.joiner.identity(ctx); err != nil {
		return nil, err
	}
	s.initialMembers = s.joiner.initialMembers
	if s.machine, err = state.Open(cfg.Dir, s.keys, oracle.DefaultLimits); err != nil {
		return nil, err
	}
	s.members = &membership{server: s, cfg: cfg, lg: s.lg, id: s.id, machine: s.machine}
	s.mover = &mover{server: s, machine: s.machine, lg: s.lg}
	s.transfer = &leaderTransfer{server: s, cfg: cfg}
	s.metrics = &serverMetrics{server: s, machine: s.machine, commits: s.commits}
	secret, err := writeToken(cfg.Dir)
	if err != nil {
		return nil, err
	}
	s.http = &httpAPI{
		server: s, authorizer: &admin.Authorizer{Access: s.machine.Access, Secret: secret},
		auditor: admin.Auditor{Log: cfg.Audit, Logger: s.lg}, lg: s.lg,
	}
	group := raftgroup.Config{
		Dir: s.joiner.walDir(), Identity: s.id, Keys: s.keys, TickInterval: cfg.TickInterval, Logger: s.lg,
		Members: slices.Sorted(maps.Keys(cfg.Zeros)),
		OnStatus: func(st raftgroup.Status) {
			s.term.Store(st.Term)
			select {
			case s.status <- struct{}{}:
			default:
			}
		},
	}
	group.Join = len(cfg.JoinAddresses) > 0
	if len(cfg.Zeros) > 1 || cfg.Pool != nil && cfg.My != "" {
		s.connect(&group)
	}
	if s.group, err = raftgroup.Open(group, s.machine); err != nil {
		return nil, err
	}
	s.members.group = s.group
	if err := cfg.Metrics.Register(s.metrics.metrics(), s.group.Metrics()); err != nil {
		return nil, errors.Join(err, s.group.Close())
	}
	return s, nil
}

func (s *joiner) walDir() string { return filepath.Join(s.cfg.Dir, "wal") }

// Run serves requests until ctx ends or the log fails. Before it returns, a leader transfers its leadership. Run must be called
// only once.
func (s *Server) Run(ctx context.Context) error {
	defer func() { s.rejectCommits(); close(s.stopped) }()
	life, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	defer context.AfterFunc(ctx, func() { s.transfer.transferLeadership(life); stop() })()
	eg, running := errgroup.WithContext(life)
	eg.Go(func() error { return s.group.Run(running) })
	eg.Go(func() error { return s.lead(running) })
	eg.Go(func() error { return s.collectCommits(running) })
	eg.Go(func() error { return s.runHousekeeping(running) })
	eg.Go(func() error { return s.mover.guardMoves(running) })
	eg.Go(func() error { return s.mover.rebalance(running) })
	eg.Go(func() error { return s.waitCaughtUp(running) })
	if s.raftSender != nil {
		eg.Go(func() error { return s.raftSender.Run(running) })
		eg.Go(func() error { return s.members.reconcile(running) })
		eg.Go(func() error { return s.members.announce(running) })
		eg.Go(func() error { return s.members.awaitEstablished(running) })
	}
	if err := eg.Wait(); ctx.Err() == nil || !errors.Is(err, context.Canceled) {
		return err
	}
	return nil
}

// transferTimeout is the time for which a stopping leader waits for another Zero to become the leader.
const transferTimeout = time.Second

// transferLeadership transfers the leadership to another Zero, so that the others need not wait for an election timeout.
func (s *leaderTransfer) transferLeadership(ctx context.Context) {
	if s.server.isSoleMember() || !s.server.group.Status().IsLeader {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, transferTimeout)
	defer cancel()
	if err := s.server.group.TransferLeadership(ctx, 0); err != nil {
		s.server.lg.Warn("transferring leadership before stopping failed", "err", err)
	}
}

// beginTermDelay is the delay after which a leader tries again to begin its term.
const beginTermDelay = 200 * time.Millisecond

// lead starts serving requests when this node becomes the leader, and stops when it loses the leadership.
func (s *Server) lead(ctx context.Context) error {
	var term uint64
	for {
		var retry <-chan time.Time
		if st := s.group.Status(); st.IsLeader && st.Term != term {
			if err := s.beginTerm(ctx, st.Term); err != nil {
				if ctx.Err() != nil {
					return ctx.Err()
				}
				s.lg.Warn("beginning a term as the leader failed; retrying", "term", st.Term, "err", err)
				retry = time.After(beginTermDelay)
			} else {
				term = st.Term
				s.lg.Info("became the leader of the cluster", "cluster", s.id.Cluster, "term", term)
			}
		} else if !st.IsLeader && term != 0 {
			term = 0
			s.timestamps.endTerm()
			s.setReady(false)
			s.lg.Info("lost the leadership", "term", st.Term)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-s.status:
		case <-retry:
		}
	}
}

func (s *Server) beginTerm(ctx context.Context, term uint64) error {
	if _, err := s.propose(ctx, &pb.ZeroEntry{Bootstrap: s.members.bootstrap()}); err != nil {
		return err
	}
	// This node has now applied all entries of earlier terms, because they precede the bootstrap entry.
	next, _, _ := s.machine.Bounds()
	leaseEnd := max(uint64(next), uint64(s.clock.now().UnixMicro())) + leaseTimestamps
	if _, err := s.propose(ctx, &pb.ZeroEntry{Term: &pb.Term{TsBound: leaseEnd}}); err != nil {
		return err
	}
	s.timestamps.startTerm(term, uint64(next), leaseEnd)
	s.setReady(true)
	return nil
}

func (s *Server) setReady(ready bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	select {
	case <-s.ready:
		if !ready {
			s.ready = make(chan struct{})
			close(s.termOver)
		}
	default:
		if ready {
			close(s.ready)
			s.termOver = make(chan struct{})
		}
	}
}

// Logger returns the logger of this Zero. It adds the node and the term to each line.
func (s *Server) Logger() *slog.Logger { return s.lg }

// Ready returns a channel that is closed while this node is the leader and serves requests.
func (s *Server) Ready() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.ready
}

// IsLeader reports whether this node is the leader and serves requests.
func (s *Server) IsLeader() bool {
	select {
	case <-s.Ready():
		return true
	default:
		return false
	}
}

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
		s.decideAllocated(ctx, uint64(decided))
		renewKey(ctx, s, now)
		past.delay = conflictRetention(s)
		b := &pb.CommitBatch{Acks: takeAcks(s), DiscardBelow: past.record(now, uint64(decided))}
		if len(b.Acks) == 0 && b.DiscardBelow == 0 {
			continue
		}
		if _, err := s.propose(ctx, &pb.ZeroEntry{Commits: b}); err != nil && ctx.Err() == nil {
			s.lg.Warn("replicating housekeeping failed", "err", err)
		}
	}
	return ctx.Err()
}

// conflictRetention returns the time for which the conflict keys of a commit are kept.
func conflictRetention(s *Server) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	keep := s.cfg.ConflictRetention
	for _, g := range s.reports.groups {
		keep = max(keep, time.Duration(g.TxnAbortAfterMs)*time.Millisecond+time.Minute)
	}
	return keep
}

func takeAcks(s *Server) []*pb.StreamAck {
	s.mu.Lock()
	defer s.mu.Unlock()
	var acks []*pb.StreamAck
	for _, g := range slices.Sorted(maps.Keys(s.acks)) {
		acks = append(acks, &pb.StreamAck{Group: g, Seq: s.acks[g]})
	}
	clear(s.acks)
	return acks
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
	if refusal, ok := res.(error); ok {
		return nil, refusal
	}
	reply := res.(*pb.JoinReply)
	s.lg.Info("Alpha connected", "alpha", reply.NodeId, "alpha_group", reply.Group, "address", j.Address)
	return reply, nil
}

// ChangeSchema implements cluster.Catalog.
func (s *Server) ChangeSchema(ctx context.Context, a *pb.AlterRequest) (*pb.AlterReply, error) {
	if err := checkDefinitions(a); err != nil {
		return nil, err
	}
	a = proto.CloneOf(a)
	if err := completeAccess(s.machine.Access(), a); err != nil {
		return nil, err
	}
	if err := completeUIDs(s, a); err != nil {
		return nil, err
	}
	s.choosePlacement(a)
	res, err := s.proposeAt(ctx, func(ts uint64) *pb.ZeroEntry {
		a.Ts, a.AtMs = ts, time.Now().UnixMilli()
		return &pb.ZeroEntry{Alter: a, Format: formatOf(a)}
	})
	if err != nil {
		return nil, err
	}
	return res.(*pb.AlterReply), nil
}

// checkDefinitions rejects schema definitions that Alphas cannot decode, because an Alpha stops when it cannot apply one.
func checkDefinitions(a *pb.AlterRequest) error {
	for _, ch := range a.Predicates {
		if len(ch.Schema) == 0 {
			continue
		}
		if _, err := schema.DecodePredicate(ch.Schema); err != nil {
			return fault.New(fault.Invalid, "invalid definition of predicate %s: %w", ch.Predicate, err)
		}
	}
	for _, t := range a.Types {
		if len(t.Definition) == 0 {
			continue
		}
		if _, err := schema.DecodeType(t.Definition); err != nil {
			return fault.New(fault.Invalid, "invalid definition of type %s: %w", t.Name, err)
		}
	}
	return nil
}

// State implements cluster.Catalog.
func (s *Server) State(context.Context) (*pb.ZeroState, error) {
	if !s.IsLeader() {
		return nil, errNoLeader
	}
	return s.describe(), nil
}

// describe returns this node's replica of the state, with the recent reports from the groups.
func (s *Server) describe() *pb.ZeroState {
	st := s.machine.State()
	st.LogFormat = s.group.LogFormat()
	if st.Policy == nil {
		st.Policy = s.members.defaultPolicy()
	}
	now, zeros := time.Now(), s.members.unresponsiveZeros()
	s.mu.Lock()
	st.Leaders = maps.Clone(s.leaders)
	maps.DeleteFunc(st.Leaders, func(group uint32, id uint64) bool { return !s.reports.leads(st, group, id, now) })
	s.reports.describe(st, zeros, now)
	st.Joining = s.reports.joining(st, s.group.Status().Members.GetVoters())
	s.mu.Unlock()
	st.Leaders[0] = s.group.Status().Leader
	return st
}

// leadingUntil returns a channel that is closed when this node loses the leadership. It returns false if this node is not the
// leader.
func (s *Server) leadingUntil() (termOver <-chan struct{}, leading bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	select {
	case <-s.ready:
		return s.termOver, true
	default:
		return nil, false
	}
}

// Stream implements cluster.EventStream. It ends when this Zero loses the leadership. A former leader may lag behind the new
// one, and the group's readers would wait for its events.
func (s *Server) Stream(ctx context.Context, g graph.GroupID, seq uint64, send func(*pb.StreamBatch) error) error {
	termOver, leading := s.leadingUntil()
	if !leading {
		return errNoLeader
	}
	var lastSent *pb.StreamBatch
	for {
		b, changed, err := s.machine.EventsAfter(g, seq)
		if err != nil && !s.IsLeader() {
			return fault.New(fault.Unavailable, "this Zero has not caught up: %w", err)
		}
		if err != nil {
			return fault.Wrap(fault.Invalid, err)
		}
		if len(b.Events) > 0 || lastSent == nil || b.Watermark != lastSent.Watermark || b.MaxUid != lastSent.MaxUid ||
			b.Followed != lastSent.Followed || b.MinUid != lastSent.MinUid {
			if err := send(b); err != nil {
				return err
			}
			lastSent = b
			seq += uint64(len(b.Events))
			continue
		}
		select {
		case <-changed:
		case <-termOver:
			return errNoLeader
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Acknowledge implements cluster.EventStream. It only stores the acknowledgement in memory; housekeeping replicates it.
func (s *Server) Acknowledge(_ context.Context, a *pb.StreamAck) error {
	if !s.IsLeader() {
		return errNoLeader
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.acks[a.Group] = max(s.acks[a.Group], a.Seq)
	s.leaders[a.Group] = a.Leader
	return nil
}
