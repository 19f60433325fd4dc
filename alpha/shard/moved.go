package shard

import (
	"context"

	"dragg/graph"
	"dragg/protos/pb"
)

// SetProposer sets the group to which the deprecated methods of Shard propose. Call it once, before the first of them.
//
// Deprecated: Use Shard.Writer.
func (s *Shard) SetProposer(g Proposer) { s.defaultWriter = s.Writer(g) }

// Deprecated: Use Writer.Prewrite.
func (s *Shard) Prewrite(ctx context.Context, w PrewriteRequest) (WriteSet, error) {
	return s.defaultWriter.Prewrite(ctx, w)
}

// Deprecated: Use Writer.CloseTxn.
func (s *Shard) CloseTxn(ctx context.Context, startTs, minTs graph.Timestamp) (WriteSet, bool, error) {
	return s.defaultWriter.CloseTxn(ctx, startTs, minTs)
}

// Deprecated: Use Writer.Barrier.
func (s *Shard) Barrier(ctx context.Context) error {
	return s.defaultWriter.Barrier(ctx)
}

// Deprecated: Use Writer.ProposeEvents.
func (s *Shard) ProposeEvents(ctx context.Context, b *pb.StreamBatch) error {
	return s.defaultWriter.ProposeEvents(ctx, b)
}

// Deprecated: Use Writer.ProposeChunk.
func (s *Shard) ProposeChunk(ctx context.Context, chunk *pb.TabletChunk) error {
	return s.defaultWriter.ProposeChunk(ctx, chunk)
}

// Deprecated: Use Shard.ReadContents.
func ReadContents(ctx context.Context, s *Shard, ts graph.Timestamp, from []byte, send ContentsSender) error {
	return s.ReadContents(ctx, ts, from, send)
}

// Deprecated: Use Shard.ReadChanges.
func ReadChanges(ctx context.Context, s *Shard, sinceTs, maxTs graph.Timestamp, o ChangeOptions) ([]*pb.Change, graph.Timestamp, error) {
	return s.ReadChanges(ctx, sinceTs, maxTs, o)
}

// Deprecated: Use Shard.ReadSchemaChanges.
func ReadSchemaChanges(ctx context.Context, s *Shard, sinceTs, maxTs graph.Timestamp) ([]*pb.SchemaChange, error) {
	return s.ReadSchemaChanges(ctx, sinceTs, maxTs)
}

// Deprecated: Use Shard.OldestSnapshot.
func OldestSnapshot(s *Shard) graph.Timestamp {
	return s.OldestSnapshot()
}

// Deprecated: Use Shard.Middle.
func Middle(ctx context.Context, s *Shard, inc graph.Incarnation) (graph.UID, error) {
	return s.Middle(ctx, inc)
}

// Deprecated: Shard has the methods of Inspector.
type Inspector struct{ *Shard }

// Deprecated: Shard has the methods of Inspector.
func NewInspector(s *Shard) Inspector { return Inspector{s} }
