// Package replica names the parts of an Alpha that serve requests, and tracks the age of its data.
package replica

import (
	"context"
	"fmt"
	"log/slog"

	"dragg/alpha/alter"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/graph"
	"dragg/schema"
)

// Replica has the parts of an Alpha that the execution of a request calls. It has no state of its own.
type Replica struct {
	Zero       cluster.Zero
	Shard      *shard.Shard
	Peers      *peers.Peers
	Alterer    *alter.Alterer
	Timestamps *cluster.TimestampBatcher
	Group      graph.GroupID
	Logger     *slog.Logger
}

// Now allocates a start timestamp.
func (r *Replica) Now(ctx context.Context) (cluster.StartTimestamp, error) {
	newest, err := r.Timestamps.Next(ctx)
	if err != nil {
		return newest, fmt.Errorf("allocating a timestamp: %w", err)
	}
	return newest, nil
}

// Schema returns the newest schema that the replica has applied, of all namespaces.
func (r *Replica) Schema() schema.Snapshot { return r.Shard.State().Schema() }
