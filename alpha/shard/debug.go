package shard

import (
	"context"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/storage"
)

// Read calls fn with a reader of all stored versions, including those above the watermark. Before a Raft snapshot from another
// replica replaces the data, the context of fn is canceled, and the replacement waits until fn returns.
func (s *Shard) Read(ctx context.Context, fn func(ctx context.Context, r storage.Reader) error) error {
	work, leave, err := s.gate.enterLong(ctx)
	if err != nil {
		return err
	}
	defer leave()
	r := s.engine.ReaderAt(graph.MaxTimestamp)
	defer r.Close()
	return fn(work, r)
}

// lockInterval is the time between two attempts to lock applyMu.
const lockInterval = 5 * time.Millisecond

// Record returns the replica's record as of now. It omits the changes and conflict keys of pending transactions after the first
// maxPendingBytes. It returns an error if the replica does not finish its current batch of log entries before ctx ends, for
// example because the disk is full.
func (s *Shard) Record(ctx context.Context, maxPendingBytes int) (*pb.ShardMeta, error) {
	ticker := time.NewTicker(lockInterval)
	defer ticker.Stop()
	for !s.log.mu.TryLock() {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return nil, fault.New(fault.Unavailable, "the replica is busy with a batch of log entries; check its free disk space: %w", ctx.Err())
		}
	}
	c := s.collect()
	s.log.mu.Unlock()
	n := 0
	for n < len(c.pending) && c.pending[n].pending.Bytes() <= maxPendingBytes {
		maxPendingBytes -= c.pending[n].pending.Bytes()
		n++
	}
	rest := c.pending[n:]
	c.pending = c.pending[:n]
	meta, err := c.record()
	if err != nil {
		return nil, err
	}
	for _, t := range rest {
		meta.Pending = append(meta.Pending, &pb.Prewrite{StartTs: uint64(t.startTs), Epochs: t.epochs, Final: t.closed, Groups: t.groups})
	}
	return meta, nil
}
