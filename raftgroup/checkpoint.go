package raftgroup

import (
	"context"
	"fmt"
	"time"

	"dragg/internal/fault"
)

// runCheckpoints makes a checkpoint when the log has reached Config.CheckpointBytes, and periodically. Checkpoints keep the log short.
//
// A new checkpoint discards the Raft snapshot that other members may be receiving, and the log that follows it. So while a
// transfer is in progress or may be resumed, checkpoints wait until the log reaches MaxDeferredLogBytes.
func (g *Group) runCheckpoints(ctx context.Context) error {
	ticker := time.NewTicker(g.cfg.CheckpointInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		case <-g.checkpointDue:
			due, err := g.checkpointNeeded()
			if err != nil {
				return err
			}
			if !due {
				continue
			}
		}
		if g.retainsSnapshot() && g.logBytes.Load() < g.cfg.MaxDeferredLogBytes {
			continue
		}
		if err := g.Checkpoint(); err != nil {
			if fault.ClassOf(err) == fault.Exhausted {
				g.cfg.Logger.Error("checkpoint failed: the disk is full; the log grows until there is free space", "err", err)
				continue
			}
			return err
		}
	}
}

// checkpointNeeded reports whether the log is long enough for a checkpoint, or whether there is no Raft snapshot that can be sent to
// other members. If neither is the case, another checkpoint has been made since this one was requested.
func (g *Group) checkpointNeeded() (bool, error) {
	offering, err := g.stepper.tail.hasOffer()
	return !offering || g.logBytes.Load() >= int64(g.cfg.CheckpointBytes), err
}

// Checkpoint makes the applied state durable in the machine's storage, and then trims the log. After an error of class
// fault.Exhausted, the previous checkpoint remains in use. After any other error, the process must end.
func (g *Group) Checkpoint() error {
	g.logBytes.Store(0)
	desc, durable, err := g.snapshot()
	if err != nil {
		return fmt.Errorf("making the state durable: %w", err)
	}
	g.instruments.checkpoints.Add(1)
	g.checkpointMu.Lock()
	defer g.checkpointMu.Unlock()
	// The log may end before the durable state: this is the case if the machine has restored a Raft snapshot that Raft then
	// rejected.
	checkpoint, newer, err := g.stepper.tail.checkpointAt(min(durable, g.passedIndex.Load()))
	if err != nil || checkpoint.Index == 0 {
		return err
	}
	if newer {
		if err := g.log.SaveCheckpoint(checkpoint); err != nil {
			return fmt.Errorf("recording the checkpoint in the Raft log: %w", err)
		}
	}
	return g.stepper.tail.compact(checkpoint, desc, g.cfg.RetainedLogBytes)
}

func (g *Group) snapshot() (desc []byte, durable uint64, err error) {
	g.machineLock <- struct{}{}
	defer func() { <-g.machineLock }()
	desc, err = g.machine.Snapshot()
	return desc, g.machine.Durable(), err
}
