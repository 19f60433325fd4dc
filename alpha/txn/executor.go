package txn

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/alter"
	"dragg/alpha/internal/accounts"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/commit"
	"dragg/alpha/internal/gate"
	"dragg/alpha/internal/merge"
	"dragg/alpha/internal/replica"
	"dragg/alpha/internal/schemachange"
	"dragg/alpha/internal/transaction"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/metrics"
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
	Context       context.Context // ends when the node stops
	Audit         *audit.Log      // nil if there is no audit log
	AuditRequests bool            // Audit contains all requests, not only refused ones
	HomeLease     HomeLease       // nil if homes need no lease
	Logger        *slog.Logger

	// Deprecated: Use Guard.
	StoreMu *sync.RWMutex
}

// HomeLease returns the last timestamp at which this site may commit as a home under the topology of own, or an error if it has no lease.
type HomeLease = commit.HomeLease

// ErrAborted reports an aborted transaction. Clients recognize it by this text.
var ErrAborted = commit.ErrAborted

// Executor executes the requests of clients: queries, mutations, upserts and commits.
type Executor struct {
	Running admission.RunningQueries
	// Draining makes the node refuse queries, mutations and schema changes of clients. Open transactions can still be committed.
	Draining atomic.Bool
	// StreamMemory is the memory budget of the change streams that clients read.
	StreamMemory *admission.RequestMemory

	runner *transaction.Runner
	blanks blankNamer

	replica   *replica.Replica
	staleness *replica.Staleness
	gate      *gate.Gate
	commits   *commit.Committer
	accounts  *accounts.Accounts
	schema    *schemachange.Changer
	merger    *merge.Merger
}

// New returns an Executor.
func New(c Config) *Executor {
	r := &replica.Replica{
		Zero: c.Zero, Shard: c.Shard, Peers: c.Peers, Alterer: c.Alterer, Timestamps: c.Timestamps, Group: c.Group, Logger: c.Logger,
	}
	guard := c.Guard.Or(c.StoreMu)
	e := &Executor{
		StreamMemory: admission.NewRequestMemory(c.MemoryBytes / 8), blanks: blankNamer{node: time.Now().UnixNano()},
		replica: r, staleness: replica.NewStaleness(r, c.MaxStaleness), commits: commit.New(c.Context, r, c.HomeLease),
	}
	e.gate = gate.New(gate.Config{
		Replica: r, Access: c.Access, Guard: guard, InFlight: c.Limits.InFlight, Draining: &e.Draining, Audit: c.Audit,
		AuditRequests: c.AuditRequests,
	})
	e.runner = transaction.NewRunner(transaction.Config{
		Replica: r, Staleness: e.staleness, Gate: e.gate, Commits: e.commits, Running: &e.Running, Limits: c.Limits,
		MemoryBytes: c.MemoryBytes, AbortAfter: c.TxnAbortAfter, Secret: c.TxnSecret,
	})
	e.accounts = &accounts.Accounts{Replica: r, Gate: e.gate, Execute: e.executeNested}
	e.schema = &schemachange.Changer{
		Replica: r, Staleness: e.staleness, Gate: e.gate, Accounts: e.accounts, Auditor: admin.Auditor{Log: c.Audit, Logger: c.Logger},
	}
	e.merger = &merge.Merger{Replica: r, Commits: e.commits, Guard: guard}
	return e
}

// Runner returns the runner of transactions, for the front ends of other languages.
func (e *Executor) Runner() *transaction.Runner { return e.runner }

// SchemaChanger returns the part that changes the schema, for the front ends of other languages.
func (e *Executor) SchemaChanger() *schemachange.Changer { return e.schema }

// AddMetrics adds the metrics of client requests.
func (e *Executor) AddMetrics(s *metrics.Set) {
	e.gate.AddMetrics(s)
	e.runner.AddMetrics(s)
	e.commits.AddMetrics(s)
}
