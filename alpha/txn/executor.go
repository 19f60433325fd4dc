package txn

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"dragg/alpha/access"
	"dragg/alpha/alter"
	"dragg/alpha/internal/admission"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/query"
	"dragg/storage"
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
	Guard         storage.Guard   // keeps the store open during each request
	Context       context.Context //nolint:containedctx // ends when the node stops
	Audit         *audit.Log      // nil if there is no audit log
	AuditRequests bool            // Audit contains all requests, not only refused ones
	HomeLease     HomeLease       // nil if homes need no lease
	Logger        *slog.Logger

	// Deprecated: Use Guard.
	StoreMu *sync.RWMutex
}

// Executor executes the requests of clients: queries, mutations, upserts and commits. It consists of parts with their own state.
type Executor struct {
	Running RunningQueries
	// Draining makes the node refuse queries, mutations and schema changes of clients. Open transactions can still be committed.
	Draining atomic.Bool
	// StreamMemory is the memory budget of the change streams that clients read.
	StreamMemory *RequestMemory

	*replica
	*admitter
	*staleness
	*accounts
	*schemaChanger
	requests *requestRunner
	commits  *committer
}

// New returns an Executor.
func New(c Config) *Executor {
	r := &replica{zero: c.Zero, shard: c.Shard, peers: c.Peers, alterer: c.Alterer, timestamps: c.Timestamps, group: c.Group, lg: c.Logger}
	e := &Executor{StreamMemory: admission.NewRequestMemory(c.MemoryBytes / 8), replica: r}
	e.admitter = &admitter{
		replica: r, guard: c.Guard.Or(c.StoreMu), slots: admission.NewSlots(c.Limits.InFlight), draining: &e.Draining, access: c.Access,
		audit: &auditor{log: c.Audit, logsAll: c.AuditRequests, access: c.Access, lg: c.Logger}, instruments: newInstruments(),
	}
	e.staleness = &staleness{replica: r, limit: c.MaxStaleness, base: time.Now()}
	e.commits = &committer{
		replica: r, sites: siteRules{shard: c.Shard, timestamps: c.Timestamps, lease: c.HomeLease}, runCtx: c.Context,
		conflicts: conflicts{shard: c.Shard}, abortWarnings: rate.Sometimes{First: 1, Interval: time.Second},
	}
	e.requests = &requestRunner{
		admitter: e.admitter, commits: e.commits, staleness: e.staleness, limits: c.Limits, running: &e.Running,
		memory: admission.NewRequestMemory(c.MemoryBytes / 4), queryMemory: query.NewBudget(c.MemoryBytes / 4),
		usage:  admission.NewUsage(c.Limits.InFlight, c.TxnAbortAfter),
		tokens: txnTokens{secret: c.TxnSecret, owners: txnOwners{lifetime: c.TxnAbortAfter}},
		uids:   uidPool{allocator: c.Zero, minUID: func() graph.UID { return c.Shard.State().MinUID() }},
		blanks: blankNamer{node: time.Now().UnixNano()},
	}
	e.accounts = &accounts{admitter: e.admitter, requests: e.requests}
	e.schemaChanger = &schemaChanger{accounts: e.accounts, staleness: e.staleness}
	return e
}

// Alterer returns the part of the node that changes the schema, without checks of permissions.
func (e *Executor) Alterer() *alter.Alterer { return e.alterer }

// QueryMemory returns the memory of the running queries in bytes.
func (e *Executor) QueryMemory() int64 { return e.requests.queryMemory.Used() }

// RequestMemory returns the memory budget of client requests.
func (e *Executor) RequestMemory() *RequestMemory { return e.requests.memory }

// replica has the parts of the node that an Executor calls. It has no state of its own.
type replica struct {
	zero       cluster.Zero
	shard      *shard.Shard
	peers      *peers.Peers
	alterer    *alter.Alterer
	timestamps *cluster.TimestampBatcher
	group      graph.GroupID
	lg         *slog.Logger
}

// now allocates a start timestamp.
func (r *replica) now(ctx context.Context) (cluster.StartTimestamp, error) {
	newest, err := r.timestamps.Next(ctx)
	if err != nil {
		return newest, fmt.Errorf("allocating a timestamp: %w", err)
	}
	return newest, nil
}
