package txn

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"golang.org/x/time/rate"

	"dragg/alpha/access"
	"dragg/alpha/alter"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/query"
)

// Config has the dependencies and limits of an Executor.
type Config struct {
	Zero         cluster.Zero
	Shard        *shard.Shard
	Peers        *peers.Peers
	Alterer      *alter.Alterer
	Access       *access.Control
	Timestamps   *cluster.TimestampBatcher
	Group        graph.GroupID
	Limits       Limits
	MemoryBytes  int64         // memory limit of the process; requests and queries may each use a quarter of it
	MaxStaleness time.Duration // maximum staleness of best-effort reads
	// TxnAbortAfter is the time after which an idle transaction is aborted.
	TxnAbortAfter time.Duration
	TxnSecret     []byte          // signs transaction tokens; all Alphas have the same secret
	StoreMu       *sync.RWMutex   // read-locked during each request, and locked to close the store
	Context       context.Context //nolint:containedctx // ends when the node stops
	Audit         *audit.Log      // nil if there is no audit log
	AuditRequests bool            // Audit contains all requests, not only refused ones
	HomeLease     HomeLease       // nil if homes need no lease
	Logger        *slog.Logger
}

// Executor executes the requests of clients: queries, mutations, upserts and commits.
type Executor struct {
	Running RunningQueries
	// Draining makes the node refuse queries, mutations and schema changes of clients. Open transactions can still be committed.
	Draining atomic.Bool
	// StreamMemory is the memory budget of the change streams that clients read.
	StreamMemory *RequestMemory

	zero       cluster.Zero
	shard      *shard.Shard
	peers      *peers.Peers
	alterer    *alter.Alterer
	access     *access.Control
	timestamps *cluster.TimestampBatcher
	group      graph.GroupID
	limits     Limits
	txnSecret  []byte
	storeMu    *sync.RWMutex
	runCtx     context.Context
	audit      *auditor
	lg         *slog.Logger

	uids          uidPool
	sites         siteRules
	requestSlots  chan struct{} // contains an element for each request in flight
	memory        *RequestMemory
	queryMemory   *query.Budget // memory of running queries
	instruments   *instruments
	staleness     staleness
	blankNames    blankNamer
	owners        txnOwners
	usage         userUsage
	started       time.Time
	abortWarnings rate.Sometimes // limits the number of warnings about failed aborts
}

// New returns an Executor.
func New(c Config) *Executor {
	now := time.Now()
	return &Executor{
		zero: c.Zero, shard: c.Shard, peers: c.Peers, alterer: c.Alterer, access: c.Access, timestamps: c.Timestamps, group: c.Group,
		limits:    c.Limits,
		txnSecret: c.TxnSecret, storeMu: c.StoreMu, runCtx: c.Context, lg: c.Logger,
		audit:        &auditor{log: c.Audit, logsAll: c.AuditRequests, access: c.Access, lg: c.Logger},
		uids:         uidPool{allocator: c.Zero, minUID: func() graph.UID { return c.Shard.State().MinUID() }},
		sites:        siteRules{shard: c.Shard, timestamps: c.Timestamps, lease: c.HomeLease},
		requestSlots: make(chan struct{}, c.Limits.InFlight), memory: NewRequestMemory(c.MemoryBytes / 4),
		StreamMemory: NewRequestMemory(c.MemoryBytes / 8),
		queryMemory:  query.NewBudget(c.MemoryBytes / 4), Running: RunningQueries{requests: map[uint64]*request{}},
		instruments: newInstruments(), staleness: staleness{limit: c.MaxStaleness, base: now},
		owners:  txnOwners{lifetime: c.TxnAbortAfter},
		usage:   userUsage{maxRequests: max(c.Limits.InFlight/2, 1), lifetime: c.TxnAbortAfter, users: map[txnOwner]*usage{}},
		started: now, abortWarnings: rate.Sometimes{First: 1, Interval: time.Second},
	}
}

// AcquireSlot admits a request. It returns an error if the node is not ready or too many requests are in flight. Otherwise, the
// caller must call ReleaseSlot after the request.
func (e *Executor) AcquireSlot() error {
	if !e.peers.Ready() {
		return peers.ErrNotReady
	}
	if isJoining(e.shard.State()) {
		return errJoining
	}
	if !e.storeMu.TryRLock() {
		return peers.ErrNotReady
	}
	select {
	case e.requestSlots <- struct{}{}:
		return nil
	default:
		e.storeMu.RUnlock()
		return errOverload
	}
}

// ReleaseSlot must be called at the end of an admitted request.
func (e *Executor) ReleaseSlot() {
	<-e.requestSlots
	e.storeMu.RUnlock()
}

// withSlot runs fn between AcquireSlot and ReleaseSlot.
func (e *Executor) withSlot(fn func() error) error {
	if err := e.AcquireSlot(); err != nil {
		return err
	}
	defer e.ReleaseSlot()
	return fn()
}

// checkDraining returns an error if the node refuses the requests of clients.
func (e *Executor) checkDraining(identity access.Identity) error {
	if e.Draining.Load() && !identity.IsSystem() {
		return fault.New(fault.Unavailable, "this Alpha is in draining mode and refuses requests: "+
			"use another one, or end the mode with the mutation draining(enable: false) at /admin")
	}
	return nil
}

// errOverload starts with 429, because clients look for this number (docs/dql-facts.md, fact 132).
var errOverload = fault.New(fault.Exhausted, "429 Too Many Requests: overloaded by the requests in flight; please throttle")

// Alter changes the schema or drops data. Unless op.RunInBackground is set, it waits for the index builds.
func (e *Executor) Alter(ctx context.Context, identity access.Identity, op *api.Operation) error {
	startTime := time.Now()
	err := e.checkDraining(identity)
	if err == nil {
		err = e.withSlot(func() error { return fault.Wrap(fault.Invalid, e.alter(ctx, identity, op)) })
	}
	e.instruments.observe(kindAlter, startTime, err) // the caller adds the change to the audit log
	return err
}

// InFlight returns the number of requests in flight.
func (e *Executor) InFlight() int { return len(e.requestSlots) }

// QueryMemory returns the memory of the running queries in bytes.
func (e *Executor) QueryMemory() int64 { return e.queryMemory.Used() }

// RequestMemory returns the memory budget of client requests.
func (e *Executor) RequestMemory() *RequestMemory { return e.memory }
