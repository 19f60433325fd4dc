package shard

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/storage"
)

// Config configures a shard. Zero fields take the defaults.
type Config struct {
	Group graph.GroupID
	// CacheBytes limits the memory of decoded posting lists. Default 64 MiB.
	CacheBytes int64
	// PendingBytes limits the pending changes of all open transactions. Default 256 MiB.
	PendingBytes int
	// CheckFreeSpace returns an error if the disk lacks space for the given bytes of changes; new writes are then refused.
	// Accepted changes are stored nevertheless, so it must return the error before the disk is full. nil means no limit.
	CheckFreeSpace func(bytes int64) error
	// Horizon is the time for which a snapshot stays readable. Default 5 min.
	Horizon time.Duration
	// History is the time for which all changes are kept, also those of dropped predicates. If it is longer than Horizon, it
	// replaces Horizon. Default: the data of dropped predicates is deleted immediately.
	History time.Duration
	// MaxHistory is the time for which named followers can keep all changes. Default: they keep none.
	MaxHistory time.Duration
	// HasHistorySpace reports whether the disk has space for the changes that only followers need. Default: always.
	HasHistorySpace func() bool
	// FlushLog makes all applied entries durable in the Raft log. If it is set, Zero's decisions may be applied before they are synced;
	// see raftgroup.Group.ProposeRepeatable.
	FlushLog func() error
	// Processors is the number of processors that the replica may use. By default, an index build uses one goroutine, and copies do not
	// pause for clients.
	Processors int
	Sizes      Sizes
	Logger     *slog.Logger
}

// Shard is the replicated state of a group on this replica. Each of its parts has its own lock.
type Shard struct {
	cfg    Config
	lg     *slog.Logger
	engine storage.Engine
	store  *posting.Store

	state    publishedState
	log      logState
	pending  pendingTxns
	claims   claims
	record   recorder
	captures captureSet
	horizon  horizon
	clients  clientCalls
	// gate admits users of the engine outside of Apply. It is closed while Restore replaces the engine's contents.
	gate gate

	indexBuilder *indexBuilder
	janitorWake  chan struct{} // capacity 1; receives a value to wake the janitor
	damage       atomic.Pointer[error]
	stopOnce     sync.Once
	stopped      chan struct{} // closed by Stop

	defaultWriter *Writer // for the deprecated methods; see SetProposer
}

// logState is the replicated state that readers do not need.
type logState struct {
	// mu is held by Apply for a whole batch of entries, and by code that needs the state between two batches.
	mu      sync.Mutex
	applied uint64                             // guarded by mu: Raft index of the last applied entry
	types   map[graph.Predicate]*pb.TypeChange // guarded by mu
	ended   endedTxns                          // guarded by mu
}

// publishedState is the State that readers see.
type publishedState struct {
	atomic.Pointer[State]
	demand  chan struct{} // capacity 1; receives a value when a caller waits for a newer state
	readers chan struct{} // capacity 1; receives a value when a caller waits for a newer state, or reads data

	mu      sync.Mutex
	changed chan struct{} // guarded by mu: closed and replaced when the state changes
}

// publish replaces the state, and wakes waiting callers.
func (p *publishedState) publish(next *State) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.Store(next)
	close(p.changed)
	p.changed = make(chan struct{})
}

// nextChange returns a channel that is closed when the state changes.
func (p *publishedState) nextChange() <-chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.changed
}

// Open opens the shard that is stored in engine. A new engine is empty. The caller closes the engine.
func Open(cfg Config, engine storage.Engine) (*Shard, error) {
	if cfg.CacheBytes == 0 {
		cfg.CacheBytes = 64 << 20
	}
	if cfg.PendingBytes == 0 {
		cfg.PendingBytes = 256 << 20
	}
	if cfg.Horizon == 0 {
		cfg.Horizon = 5 * time.Minute
	}
	cfg.Horizon = max(cfg.Horizon, cfg.History)
	cfg.Sizes = cfg.Sizes.withDefaults()
	if cfg.CheckFreeSpace == nil {
		cfg.CheckFreeSpace = func(int64) error { return nil }
	}
	if cfg.HasHistorySpace == nil {
		cfg.HasHistorySpace = func() bool { return true }
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	s := &Shard{
		cfg: cfg, lg: cfg.Logger, engine: engine, stopped: make(chan struct{}), janitorWake: make(chan struct{}, 1),
		state:   publishedState{demand: make(chan struct{}, 1), readers: make(chan struct{}, 1), changed: make(chan struct{})},
		pending: pendingTxns{maxBytes: cfg.PendingBytes}, record: recorder{engine: engine, flushLog: cfg.FlushLog},
		captures: captureSet{sending: map[*capture]bool{}},
	}
	s.store = posting.NewStore(engine, posting.Config{
		CacheBytes: cfg.CacheBytes, SplitBytes: cfg.Sizes.ListBytes, Logger: cfg.Logger,
		OldestReader: func() graph.Timestamp { return graph.Timestamp(s.horizon.oldestReaderTs.Load()) },
	})
	s.indexBuilder = &indexBuilder{shard: s, wake: make(chan struct{}, 1)}
	if err := s.loadMeta(); err != nil {
		return nil, err
	}
	return s, nil
}

// Stop ends every wait: for the watermark, and in Apply for free disk space. Call it when the process stops. Entries that are
// not applied remain in the log.
func (s *Shard) Stop() { s.stopOnce.Do(func() { close(s.stopped) }) }

// State returns the current tablets, schema and watermark.
func (s *Shard) State() *State { return s.state.Load() }

// Watermark returns the watermark of the current state.
func (s *Shard) Watermark() graph.Timestamp { return s.State().Watermark() }

// Store returns the posting store, for tools that check it.
func (s *Shard) Store() *posting.Store { return s.store }

// WaitTimestamp waits until every decision up to ts is applied.
func (s *Shard) WaitTimestamp(ctx context.Context, ts graph.Timestamp) error {
	if s.Watermark() >= ts {
		return nil
	}
	return s.waitUntil(ctx, func() bool { return s.Watermark() >= ts })
}

// WaitForDemand returns after d, or as soon as a reader waits for a newer state.
func (s *Shard) WaitForDemand(ctx context.Context, d time.Duration) error {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
	case <-s.state.demand:
	case <-ctx.Done():
		return ctx.Err()
	}
	return nil
}

// Readers returns a channel that has a value if the replica has had readers since the last one was received.
func (s *Shard) Readers() <-chan struct{} { return s.state.readers }

// AddReader records that a request reads a snapshot that depends on the watermark; see Readers.
func (s *Shard) AddReader() { signal(s.state.readers) }

// signal adds a value to a channel, unless it is full.
func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// WaitSeq waits until event seq of Zero's event stream is applied.
func (s *Shard) WaitSeq(ctx context.Context, seq uint64) error {
	return s.waitUntil(ctx, func() bool { return s.State().Seq() >= seq })
}

// errStopping is returned by pending waits when the process stops.
var errStopping = fault.New(fault.Unavailable, "this Alpha is stopping")

// waitUntil waits until condition returns true. It calls condition after every change of the state.
func (s *Shard) waitUntil(ctx context.Context, condition func() bool) error {
	for {
		moved := s.state.nextChange()
		if condition() {
			return nil
		}
		signal(s.state.demand)
		s.AddReader()
		select {
		case <-moved:
		case <-s.stopped:
			return errStopping
		case <-s.gate.leaving():
			return errRestoreInProgress
		case <-ctx.Done():
			return fault.New(fault.Unavailable, "this replica did not catch up in time: %w", ctx.Err())
		}
	}
}
