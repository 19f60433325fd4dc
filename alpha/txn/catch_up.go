package txn

import (
	"context"
	"fmt"

	"dragg/alpha/shard"
	"dragg/cluster"
)

// catchUp waits until a replica has applied everything that any Alpha has acknowledged. A request that is judged by the schema alone
// needs this, because the client may have changed the schema through another Alpha a moment ago.
func catchUp(ctx context.Context, timestamps *cluster.TimestampBatcher, s *shard.Shard) error {
	now, err := timestamps.Next(ctx)
	if err != nil {
		return fmt.Errorf("allocating a timestamp: %w", err)
	}
	return s.WaitTimestamp(ctx, now.MaxCommitTs)
}
