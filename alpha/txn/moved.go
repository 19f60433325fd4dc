package txn

import (
	"context"

	"dragg/alpha/access"
	"dragg/alpha/alter"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/backups"
	"dragg/graph"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/schema"
)

// These names belong to the admission of requests.
type (
	// RequestMemory is the memory budget that client requests share.
	RequestMemory = admission.RequestMemory
	// Reservation is the reserved memory of one request.
	Reservation = admission.Reservation
	// RunningQueries contains the running queries of a node.
	RunningQueries = admission.RunningQueries
	// RunningQuery describes a query that a node executes.
	RunningQuery = admission.RunningQuery
)

// SmallRequest is the maximum size in bytes of a request that RequestMemory does not count.
const SmallRequest = admission.SmallRequest

// ErrRequestMemory reports that RequestMemory has too little memory for a request.
var ErrRequestMemory = admission.ErrRequestMemory

// NewRequestMemory returns a budget of limit bytes.
func NewRequestMemory(limit int64) *RequestMemory { return admission.NewRequestMemory(limit) }

// Deprecated: Use Executor.NewSnapshot.
func NewSnapshot(ctx context.Context, e *Executor, identity access.Identity) (Snapshot, error) {
	return e.NewSnapshot(ctx, identity)
}

// Deprecated: Use Executor.PreviewAlter.
func PreviewAlter(ctx context.Context, e *Executor, identity access.Identity, text string) (*alter.Preview, error) {
	return e.PreviewAlter(ctx, identity, text)
}

// Deprecated: Use Executor.AlterGraphQL.
func AlterGraphQL(
	ctx context.Context, e *Executor, identity access.Identity, build func(graph.Namespace, schema.Snapshot) (schema.Update, error),
) error {
	return e.AlterGraphQL(ctx, identity, build)
}

// Deprecated: Use Executor.Merge.
func Merge(ctx context.Context, e *Executor, m MergeOptions, build MergeEdges) ([]posting.LostWrite, error) {
	return e.Merge(ctx, m, build)
}

// Restore writes a part of a backup.
//
// Deprecated: Use the gRPC service pb.Backup of package server.
func Restore(ctx context.Context, e *Executor, part *pb.BackupPart) error {
	return (&backups.Service{Zero: e.replica.Zero, Shard: e.replica.Shard, Txns: e}).Write(ctx, part)
}

// CheckRestore returns an error if a backup cannot be restored into the cluster.
//
// Deprecated: A restore makes this check itself.
func CheckRestore(e *Executor, b *pb.BackupBegin) error {
	return (&backups.Service{Shard: e.replica.Shard}).CheckRestore(b)
}
