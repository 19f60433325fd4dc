package raftgroup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"golang.org/x/sync/errgroup"
	"golang.org/x/time/rate"

	"dragg/internal/fault"
	"dragg/internal/groupcommit"
	"dragg/raftgroup/fsm"
	"dragg/raftgroup/raftlog"
	"dragg/storage/keyring"
)

// Transport sends messages to other members.
type Transport interface {
	// Send sends each message to the member in its To field. It never blocks. It may drop, delay, duplicate or reorder messages.
	// It may keep the messages but must not change them.
	Send(msgs []*raftpb.Message)
}

// Config configures a member. Zero values select the defaults.
type Config struct {
	Dir      string           // directory of the Raft log
	Identity raftlog.Identity // identity of this member
	Keys     *keyring.Keyring // encrypts the log; nil if the log is not encrypted
	// Members contains the ids of the initial voters of a new group. All of them must have the same list. It is ignored if a
	// log exists. If it is empty, this member is the only one.
	Members []uint64
	// Join makes a member without a log wait until the leader of a running group adds it, instead of starting a new group.
	Join bool
	// Transport sends messages to the other members. It is nil for a group with one member.
	Transport Transport
	// Fetch calls WriteSnapshot on the member source, and returns the data that it writes. Closing the reader ends the transfer.
	// Fetch is nil for a group with one member.
	Fetch func(ctx context.Context, source uint64, desc, resumePoint []byte) (io.ReadCloser, error)
	// TickInterval is Raft's unit of time. An election starts after ten to twenty ticks without a leader. Default: 75 ms.
	TickInterval time.Duration
	// CheckpointBytes is the log size at which a checkpoint is made. It limits the log that must be applied again after a
	// crash. Default: 8 MiB, which a bulk load writes in a second. A checkpoint takes a few hundredths of a second.
	CheckpointBytes int
	// CheckpointInterval is the maximum time between two checkpoints. Default: 1 min.
	CheckpointInterval time.Duration
	// RetainedLogBytes is the size of the log that remains in memory after a checkpoint, for members that lag a little. Up to four
	// times as much remains if an active member needs the entries. Members that lag more receive a Raft snapshot. Nothing remains
	// in a group with one member. Default: 8 MiB.
	RetainedLogBytes int
	// MaxDeferredLogBytes limits the log that grows in memory while checkpoints wait for the transfer of a Raft snapshot. At
	// this size, a checkpoint is made nevertheless, and the receiver must start again. Default: 128 MiB.
	MaxDeferredLogBytes int64
	// ApplyQueueBytes limits the committed entries that are not applied yet. Default: 64 MiB.
	ApplyQueueBytes int
	// SlowSyncThreshold limits the average duration of the leader's log syncs, for which every write of the group waits. Above
	// it, the leader transfers its leadership. Default: 300 ms.
	SlowSyncThreshold time.Duration
	// SnapshotBytesPerSecond limits the total rate at which this member sends Raft snapshots. Default: 128 MiB/s.
	SnapshotBytesPerSecond int
	// OnStatus is called when the leader, the term or the members change, and when a stall of the disk begins or ends. It must not
	// block, because the member's main loop may call it.
	OnStatus func(Status)
	Logger   *slog.Logger
}

func (c *Config) setDefaults() {
	def(&c.TickInterval, 75*time.Millisecond)
	def(&c.CheckpointBytes, 8<<20)
	def(&c.CheckpointInterval, time.Minute)
	def(&c.RetainedLogBytes, 8<<20)
	def(&c.MaxDeferredLogBytes, 128<<20)
	def(&c.ApplyQueueBytes, 64<<20)
	def(&c.SnapshotBytesPerSecond, 128<<20)
	def(&c.SlowSyncThreshold, 300*time.Millisecond)
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
}

func def[T comparable](v *T, d T) {
	var zero T
	if *v == zero {
		*v = d
	}
}

// initialCheckpoint returns the checkpoint with which the log of a new member begins. It is the same on all initial members.
func (c *Config) initialCheckpoint() (raftlog.Checkpoint, error) {
	if raft.IsLocalMsgTarget(c.Identity.Node) || c.Identity.Node == raft.None {
		return raftlog.Checkpoint{}, fmt.Errorf("invalid member id %d", c.Identity.Node)
	}
	if c.Join {
		if len(c.Members) > 0 {
			return raftlog.Checkpoint{}, errors.New("a joining member cannot have a list of initial members")
		}
		return raftlog.Checkpoint{}, nil
	}
	voters := slices.Sorted(slices.Values(c.Members))
	if len(voters) == 0 {
		voters = []uint64{c.Identity.Node}
	}
	if !slices.Contains(voters, c.Identity.Node) || len(slices.Compact(slices.Clone(voters))) != len(voters) || voters[0] == raft.None {
		return raftlog.Checkpoint{}, fmt.Errorf("invalid initial members %v on node %d", voters, c.Identity.Node)
	}
	return raftlog.Checkpoint{Index: 1, Term: 1, ConfState: &raftpb.ConfState{Voters: voters}}, nil
}

// Status describes the group as this member sees it.
type Status struct {
	Term     uint64
	Leader   uint64 // node id of the leader; 0 if unknown
	IsLeader bool   // this member is the leader
	Commit   uint64 // index of the last committed entry, as of the last tick
	Applied  uint64 // index of the last entry that this member applied
	// Members contains the members after the last membership change that this member applied.
	Members *raftpb.ConfState
	// Progress describes the other members as of the last tick, sorted by id. It is nil unless this member is the leader.
	Progress []Progress
}

// Group runs one member of a Raft group.
type Group struct {
	cfg         Config
	machine     fsm.Machine
	log         *raftlog.Log
	stepper     *stepper // used only by drive, except for the fields tail and term
	proposals   *proposals
	propose     chan proposal
	collector   *groupcommit.Collector[proposal]
	inbox       *inbox
	calls       chan func() // functions that drive must call
	queue       *applyQueue
	status      atomic.Pointer[Status]
	stopped     chan struct{} // closed when Run has ended
	instruments *instruments

	lastLed       view             // last term in which this member led; used only by drive
	graceTicks    int              // remaining ticks in which proposals of lastLed wait for their outcome; used only by drive
	passedIndex   atomic.Uint64    // index of the last log entry that apply has processed
	passedTerm    uint64           // term of that entry; used only by apply
	applied       watermark        // index up to which the machine contains the log; above passedIndex after the restore of a Raft snapshot
	logBytes      atomic.Int64     // size of the log since the last checkpoint
	checkpointDue chan struct{}    // capacity 1; receives a value when a checkpoint is due
	sending       chan struct{}    // contains an element for each Raft snapshot that is being sent
	retainUntil   atomic.Int64     // Unix time in nanoseconds until which a Raft snapshot remains available for a resumed transfer
	machineLock   chan struct{}    // full while the machine makes or restores a Raft snapshot; a mutex would stop the simulated time of tests
	checkpointMu  sync.Mutex       // held while a checkpoint is recorded in the log; never held together with machineLock
	diskDetector  slowDiskDetector // used only by drive
	stall         *stallDetector
	logFormats    sync.Map       // newest format of log entries that each other member can apply; its keys are ids
	sendLimiter   *rate.Limiter  // limits the total rate of all Raft snapshots that are being sent
	replay        replayProgress // used only by apply
	pendingChange proposalID     // proposal of a membership change of which only the first of two entries is applied; used only by apply
}

// Open opens the member's log, or creates it, and initializes Raft. machine must be open. Entries that it contains are not
// applied again. Open starts no goroutine. It returns ErrRemoved if the log shows that this member was removed from its group.
func Open(cfg Config, machine fsm.Machine) (*Group, error) {
	cfg.setDefaults()
	log, st, err := openLog(&cfg, machine.Durable())
	if err != nil {
		return nil, err
	}
	step, err := newStepper(cfg.Identity.Node, st, rand.Uint64(), cfg.Logger)
	if err != nil {
		return nil, errors.Join(err, log.Close())
	}
	m := newInstruments()
	g := &Group{
		cfg: cfg, machine: machine, log: log, stepper: step,
		proposals:   newProposals(cfg.Identity.Node, m.proposalSeconds),
		propose:     make(chan proposal, maxProposals),
		inbox:       newInbox(),
		calls:       make(chan func(), maxCalls),
		queue:       newApplyQueue(cfg.ApplyQueueBytes),
		stopped:     make(chan struct{}),
		instruments: m,
		stall:       newStallDetector(),
		sendLimiter: rate.NewLimiter(rate.Limit(cfg.SnapshotBytesPerSecond), throttleBurst),

		checkpointDue: make(chan struct{}, 1),
		machineLock:   make(chan struct{}, 1),
		sending:       make(chan struct{}, maxSnapshotSends),
	}
	g.collector = groupcommit.New(g.propose, maxProposals)
	g.passedIndex.Store(st.Checkpoint.Index)
	g.applied.advance(max(machine.Durable(), st.Checkpoint.Index))
	g.status.Store(&Status{Members: step.conf})
	g.replay.start(st.Entries, machine.Durable(), cfg.Logger)
	return g, nil
}

func openLog(cfg *Config, durable uint64) (*raftlog.Log, *raftlog.State, error) {
	first, err := cfg.initialCheckpoint()
	if err != nil {
		return nil, nil, err
	}
	_, exists, err := raftlog.ReadIdentity(cfg.Dir)
	switch {
	case err != nil:
		return nil, nil, err
	case !exists && durable > 0:
		return nil, nil, fmt.Errorf("the data covers the log up to index %d, but there is no log in %s", durable, cfg.Dir)
	case !exists:
		return raftlog.Create(cfg.Dir, cfg.Identity, cfg.Keys, first)
	}
	log, st, err := raftlog.Open(cfg.Dir, cfg.Identity, cfg.Keys, cfg.Logger)
	if err != nil {
		return nil, nil, err
	}
	if !st.Initialized {
		if st, err = log.Initialize(first); err != nil {
			return nil, nil, errors.Join(err, log.Close())
		}
	}
	if st.Checkpoint.Index > 0 && !isMember(st.Checkpoint.ConfState, cfg.Identity.Node) {
		return nil, nil, errors.Join(ErrRemoved, log.Close())
	}
	if durable < st.Checkpoint.Index && st.Checkpoint.Index > 1 {
		err := fmt.Errorf("the log in %s starts at %d, but the data covers only %d: the data directory was lost or is an older copy",
			cfg.Dir, st.Checkpoint.Index, durable)
		return nil, nil, errors.Join(err, log.Close())
	}
	return log, st, nil
}

// Maximum lengths of the queues from which drive reads.
const (
	maxProposals = 1024 // drive may take all of them in one batch
	maxCalls     = 1024
)

// Status returns the state of the group as this member sees it. If the member's disk is stalled, the status contains no leader.
func (g *Group) Status() Status {
	s := *g.status.Load()
	if g.stall.isStalled() {
		s.Leader, s.IsLeader, s.Progress = 0, false, nil
	}
	s.Applied = g.applied.Load()
	return s
}

// Term returns the newest term of this member. Unlike Status, it changes before the member sends any message of that term, such as a vote.
func (g *Group) Term() uint64 { return g.stepper.term.Load() }

// Applied returns the index of the last applied entry.
func (g *Group) Applied() uint64 { return g.applied.Load() }

// Propose replicates cmd. After this node has applied the command, it returns the machine's result. The caller must not change
// cmd afterwards. ErrNotLeader means that the command was not executed. After an error of class fault.Unknown, it may have been
// executed.
func (g *Group) Propose(ctx context.Context, cmd []byte) (any, error) {
	return g.ProposeWithContinuation(ctx, cmd, nil)
}

// ProposeWithContinuation is like Propose, but the goroutine that applies the command passes the result to a continuation. The
// continuation may complete the proposal later, with another value. This avoids waking another goroutine in between.
func (g *Group) ProposeWithContinuation(ctx context.Context, cmd []byte, continuation Continuation) (any, error) {
	return g.proposeCommand(ctx, cmd, continuation, usualProposal)
}

// ProposeLazy is like ProposeWithContinuation, but followers may apply the command only with the next entry, heartbeat or ReadIndex. This
// saves messages. The command is as durable as any other.
func (g *Group) ProposeLazy(ctx context.Context, cmd []byte, continuation Continuation) (any, error) {
	return g.proposeCommand(ctx, cmd, continuation, lazyProposal)
}

// ProposeRepeatable is like Propose, for a command that the caller gets again after a crash. In a group with one member, the command is
// applied at once, and synced with the next usual command or tick. A crash can therefore remove it from the end of the log.
//
// The caller must call Flush before it lets the source forget the command. The machine must call Flush between capturing its state and
// making it durable; otherwise it would skip the commands that get the same indexes after a crash.
func (g *Group) ProposeRepeatable(ctx context.Context, cmd []byte) (any, error) {
	return g.proposeCommand(ctx, cmd, nil, repeatableProposal)
}

// Flush makes all applied commands durable; see ProposeRepeatable.
func (g *Group) Flush() error {
	if err := g.log.Flush(); err != nil {
		return fmt.Errorf("writing the Raft log: %w", err)
	}
	return nil
}

func (g *Group) proposeCommand(ctx context.Context, cmd []byte, continuation Continuation, kind proposalKind) (_ any, err error) {
	defer func() {
		if err != nil {
			g.instruments.failedProposals.Add(1)
		}
	}()
	if g.stall.isStalled() {
		return nil, errNodeStalled
	}
	p, err := g.proposals.add(cmd, continuation)
	if err != nil {
		return nil, err
	}
	p.kind = kind
	select {
	case g.propose <- p:
	case <-ctx.Done():
		g.proposals.complete(p.seq, outcome{err: ctx.Err()})
		return nil, fault.Wrap(fault.Unavailable, ctx.Err())
	}
	return awaitOutcome(ctx, p)
}

// Run runs the member until ctx ends. Run returns an error if the log or the machine fails, and ErrRemoved if the member learns
// that it was removed. It closes the log before it returns. It must be called only once.
func (g *Group) Run(ctx context.Context) error {
	defer close(g.stopped)
	eg, running := errgroup.WithContext(ctx)
	eg.Go(func() error { return g.drive(running) })
	eg.Go(func() error { return g.apply(running) })
	eg.Go(func() error { return g.runCheckpoints(running) })
	eg.Go(func() error { return g.watchStalls(running) })
	err := eg.Wait()
	told := ctx.Err() != nil
	g.proposals.stop()
	if told && errors.Is(err, context.Canceled) {
		err = nil
	}
	if err == nil {
		err = g.log.Sync() // makes the last commit index durable, so that tools find all committed entries in the directory
	}
	return errors.Join(err, g.log.Close())
}

// Close closes the log of a group that was opened but not run.
func (g *Group) Close() error {
	g.proposals.stop()
	return g.log.Close()
}
