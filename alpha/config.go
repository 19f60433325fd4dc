package alpha

import (
	"cmp"
	"log/slog"
	"path/filepath"
	"time"

	"dragg/alpha/graphql"
	"dragg/alpha/txn"
	"dragg/internal/audit"
	"dragg/internal/metrics"
	"dragg/internal/rpc"
	"dragg/storage"
)

// Config has the settings of an Alpha. A zero value means the default; see DefaultConfig.
type Config struct {
	// Dir is the directory of the posting lists and the Raft log.
	Dir string
	// EncryptionKey is the file with the key that encrypts the data in Dir. By default, the data is not encrypted.
	EncryptionKey string
	// Address is the node's address for other nodes.
	Address string
	// Group is the group that a new node joins; 0 lets Zero choose.
	Group uint32
	// Learner makes a new node a learner: it stores data and serves reads, but has no vote.
	Learner bool
	// Pool has the connections to other nodes. The caller closes it. Without a pool, the node is the only member of its group.
	Pool *rpc.Pool
	// SitePool has the connections to other sites. The caller closes it. Without it, the cluster exchanges no changes with other
	// sites.
	SitePool *rpc.Pool
	// TickInterval is the interval of Raft's clock. Default 75 ms.
	TickInterval time.Duration
	// ZeroName is the name of Zero in log lines, for example "zero at localhost:5080".
	ZeroName string
	// Version is the version that /health returns. CheckVersion appends it to the version of the API.
	Version string
	// Engine stores the posting lists instead of Badger in Dir. The node closes it.
	Engine storage.Engine
	// MemoryBytes is the memory limit for caches, pending transactions and requests together.
	MemoryBytes int64
	// DiskReserveBytes is the free disk space below which client writes are refused. Changes that were accepted before may use
	// the rest. At least MinDiskReserve.
	DiskReserveBytes int64
	// TxnAbortAfter is the idle time after which a transaction is aborted. It is also the time for which a snapshot remains
	// readable.
	TxnAbortAfter time.Duration
	// MaxStaleness is the maximum age of the data that a best-effort read returns. If the replica may be older, the read fails.
	// Negative for no limit.
	MaxStaleness time.Duration
	// CompareInterval is the pause between two comparisons of replicas, each of which covers one predicate. It is also the
	// pause between two comparisons of all data with another site. Negative to disable comparisons.
	CompareInterval time.Duration
	// MoveBytesPerSecond limits the rate at which tablets move to this group.
	MoveBytesPerSecond int
	// Access enables access control if it was never enabled in the cluster.
	Access bool
	// RootPasswordFile is a file with the first password of the user groot. By default, the node writes a random password to the
	// file groot-password in Dir.
	RootPasswordFile string
	// AdminToken is a secret that clients must also send to log in, to change the schema and to use /admin. The default is none.
	AdminToken string
	// GraphQL contains the options of the GraphQL API.
	GraphQL graphql.Options
	// AccessTokenLifetime is the time after which clients must renew their login.
	AccessTokenLifetime time.Duration
	Limits              txn.Limits
	// History is the time for which queries of the past and change streams are available, if it is longer than TxnAbortAfter.
	// For this time, old versions and dropped predicates remain on the disk.
	History time.Duration
	// MaxHistory is the maximum age of the history that is kept for named followers, if it is longer than History. If
	// it is negative, nothing is kept for followers.
	MaxHistory time.Duration
	// MaxHistoryDisk is the usage of the disk in percent above which followers no longer keep the history.
	MaxHistoryDisk int
	// Audit is the audit log. Default: none.
	Audit *audit.Log
	// AuditRequests adds all client requests to the audit log, not only refused ones.
	AuditRequests bool
	// ExportDir is the directory for exports that clients request without a destination. Default: the directory export in Dir.
	ExportDir string
	// ShutDown stops the process when an operator requests it. By default, requests cannot stop it.
	ShutDown func()
	// Warnings, if not nil, returns problems of the process that /ready reports.
	Warnings func() []string
	// Metrics is the registry to which the node adds its metrics. The node also serves all metrics in it. The default is a new
	// registry.
	Metrics *metrics.Registry
	Logger  *slog.Logger
}

// MinDiskReserve is the minimum of DiskReserveBytes. It is enough for the log segments that an Alpha and a Zero on the same
// disk preallocate, and for the changes that were already accepted when the disk became full.
const MinDiskReserve = 128 << 20

// DefaultConfig returns the defaults that do not depend on other settings.
func DefaultConfig() Config {
	c := Config{
		MemoryBytes: 1 << 30, DiskReserveBytes: 256 << 20, MoveBytesPerSecond: 64 << 20,
		TxnAbortAfter: 5 * time.Minute, MaxStaleness: 5 * time.Minute, CompareInterval: time.Minute,
		AccessTokenLifetime: 6 * time.Hour, MaxHistory: 72 * time.Hour, MaxHistoryDisk: 80,
	}
	c.Limits.SetDefaults(0) // the limits that are a share of the memory remain 0
	return c
}

func (c *Config) setDefaults() {
	d := DefaultConfig()
	c.MemoryBytes = cmp.Or(c.MemoryBytes, d.MemoryBytes)
	c.DiskReserveBytes = cmp.Or(c.DiskReserveBytes, d.DiskReserveBytes)
	c.TxnAbortAfter = cmp.Or(c.TxnAbortAfter, d.TxnAbortAfter)
	c.MaxStaleness = cmp.Or(c.MaxStaleness, d.MaxStaleness)
	c.MoveBytesPerSecond = cmp.Or(c.MoveBytesPerSecond, d.MoveBytesPerSecond)
	c.CompareInterval = cmp.Or(c.CompareInterval, d.CompareInterval)
	c.AccessTokenLifetime = cmp.Or(c.AccessTokenLifetime, d.AccessTokenLifetime)
	c.MaxHistory = cmp.Or(c.MaxHistory, d.MaxHistory)
	c.MaxHistoryDisk = cmp.Or(c.MaxHistoryDisk, d.MaxHistoryDisk)
	c.Limits.SetDefaults(c.MemoryBytes)
	c.ZeroName = cmp.Or(c.ZeroName, "zero")
	c.ExportDir = cmp.Or(c.ExportDir, filepath.Join(c.Dir, "export"))
	if c.Metrics == nil {
		c.Metrics = metrics.New(c.Version)
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
}
