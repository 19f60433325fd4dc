package backups

import (
	"context"
	"log/slog"
	"path/filepath"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/alter"
	"dragg/alpha/changes"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/load/backup"
	"dragg/raftgroup/raftlog"
	"dragg/storage/diskspace"
)

// Service makes the backups, restores and exports of an Alpha.
type Service struct {
	ID      raftlog.Identity
	Zero    cluster.Zero
	Shard   *shard.Shard
	Peers   *peers.Peers
	Changes *changes.Source
	Txns    Executor
	Auditor admin.Auditor
	Context context.Context // ends when the node stops
	Logger  *slog.Logger

	LogDir      string // directory of the Raft log
	ExportDir   string // directory for exports without a destination, and for those to a bucket until they are uploaded
	KeyFile     string // file with the key that encrypts backups; "" for plain backups
	IsEncrypted bool   // the node encrypts its data
}

// Executor is the part of txn.Executor that a Service uses.
type Executor interface {
	AcquireSlot() error
	ReleaseSlot()
	CatchUp(ctx context.Context) error
	Alterer() *alter.Alterer
	ReserveUIDs(ctx context.Context, ns graph.Namespace, used graph.UIDBounds) error
	CommitEdges(ctx context.Context, steps [][]graph.Edge) error
	CommitUniqueEdges(ctx context.Context, steps [][]graph.Edge) error
	QueryForExport(ctx context.Context, identity access.Identity, req *api.Request, maxBytes int, withPasswords bool) (*api.Response, error)
}

// Job is work that has been checked and can run later.
type Job func(ctx context.Context) error

// Location is the full path of a directory, or the location of a bucket with its credentials.
type Location struct {
	Field       string // name of the argument, for errors
	Text        string
	Credentials backup.Credentials
}

// check returns an error unless l is a full path or the location of a bucket.
func (l Location) check() error {
	if filepath.IsAbs(l.Text) || strings.HasPrefix(l.Text, "s3://") || strings.HasPrefix(l.Text, "minio://") {
		return nil
	}
	return fault.New(fault.Invalid, "%s: %q is not the full path of a directory, or s3://BUCKET/PATH", l.Field, l.Text)
}

// Open returns the store of backups at l.
func (l Location) Open() (backup.Store, error) {
	if err := l.check(); err != nil {
		return nil, err
	}
	store, err := backup.OpenStoreAs(l.Text, l.Credentials)
	return store, fault.Wrap(fault.Invalid, err)
}

// spareBytes is the free space that an export or backup leaves for changes of clients, in addition to --disk-reserve.
const spareBytes = 128 << 20

// CheckSpace returns an error of class fault.Exhausted if the node itself needs the space that a file of the given size in dir would use.
func (s *Service) CheckSpace(dir string, bytes int64) error {
	if isSame, err := diskspace.IsSameDisk(dir, s.LogDir); err != nil || !isSame {
		return err
	}
	return s.Shard.CheckFreeSpace(bytes + spareBytes)
}
