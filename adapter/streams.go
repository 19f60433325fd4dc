package adapter

import (
	"context"
	"fmt"
	"sync"

	"dragg/graph"
	"dragg/internal/sleep"
	"dragg/protos/pb"
)

// streams reads the changes of both sides. Its methods run in goroutines of their own, so it has none of the state of the exchange.
// readErrors has the error of each source from which reading has failed, until it returns something again.
type streams struct {
	*sides

	readErrors *sync.Map
}

// readDatabase sends the transactions after the stored position to a channel. It only returns if ctx ends.
func (sr *streams) readDatabase(ctx context.Context, after string, skip partial, to chan<- *piece) {
	sr.keepReading(ctx, "database", func() error {
		return sr.cfg.Database.Read(ctx, sr.mapping.names(), after, func(t *Transaction) error {
			sr.readErrors.Delete("database")
			if t.Position == "" {
				return nil
			}
			done := 0
			if t.Position == skip.Position && skip.Rows < len(t.Rows) {
				done = skip.Rows
			}
			for after = t.Position; ; {
				p := &piece{Transaction: *t}
				p.Rows = t.Rows[done:]
				if p.bytes = sizeOf(p.Rows[:min(len(p.Rows), maxPieceRows+1)]); t.Applied == "" &&
					(p.bytes > maxWriteBytes || len(p.Rows) > maxPieceRows) {
					p.Rows = p.Rows[:leadingRows(p.Rows, maxWriteBytes)]
				}
				if done += len(p.Rows); done < len(t.Rows) {
					p.bytes, p.done = maxWriteBytes, done
				}
				if err := deliver(ctx, to, p); err != nil || p.done == 0 {
					return err
				}
			}
		})
	})
}

// maxPieceRows is a number of rows that always exceeds maxWriteBytes.
const maxPieceRows = maxWriteBytes / quadBytes

// readGraph sends the transactions after a timestamp to a channel. It only returns if ctx ends.
func (sr *streams) readGraph(ctx context.Context, last graph.Timestamp, to chan<- *pb.Transaction) {
	sr.keepReading(ctx, "graph", func() error {
		return sr.follow(ctx, last, false, func(t *pb.Transaction) error {
			sr.readErrors.Delete("graph")
			last = graph.Timestamp(t.CommitTs)
			return deliver(ctx, to, t)
		})
	})
}

func deliver[T any](ctx context.Context, to chan<- T, t T) error {
	select {
	case to <- t:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// keepReading repeats read until ctx ends.
func (sr *streams) keepReading(ctx context.Context, source string, read func() error) {
	for ctx.Err() == nil {
		if err := read(); err != nil && ctx.Err() == nil {
			sr.cfg.Logger.Warn("reading changes failed; retrying", "source", source, "err", err)
			sr.readErrors.Store(source, fmt.Errorf("reading changes of the %s: %w", source, err))
		}
		_ = sleep.For(ctx, retryDelay) // the loop checks ctx
	}
}

// readError returns the error of reading from a source, or nil if the adapter can read it.
func (sr *streams) readError(source string) error {
	if err, ok := sr.readErrors.Load(source); ok {
		return err.(error)
	}
	return nil
}
