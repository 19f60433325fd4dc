package zero

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"dragg/graph"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// A group without readers gets few of the batches that only have a new watermark. When it reports a reader, it gets the newest at once.
func TestStreamOnDemand(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 1)
		leaderOf(t, w.startAll())
		c := w.client(time.Second)
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		var batches, watermark atomic.Uint64
		go func() { // this goroutine ends with ctx
			_ = c.StreamOnDemand(ctx, 2, 0, func(b *pb.StreamBatch) error {
				batches.Add(1)
				watermark.Store(b.Watermark)
				return nil
			})
		}()
		const commits = 100
		commit := func() (sent, newest uint64, took time.Duration) {
			before, start := batches.Load(), time.Now()
			for range commits {
				startTs, _, err := c.Timestamps(ctx, 1)
				if err != nil {
					t.Fatal(err)
				}
				reply, err := c.Commit(ctx, &pb.CommitRequest{StartTs: uint64(startTs)})
				if err != nil {
					t.Fatal(err)
				}
				newest = reply.CommitTs
			}
			time.Sleep(time.Millisecond)
			return batches.Load() - before, newest, time.Since(start)
		}
		time.Sleep(2 * demandLifetime)
		sent, newest, took := commit()
		if sent > 1+uint64(took/watermarkInterval) {
			t.Errorf("without readers, %d commits caused %d batches in %v", commits, sent, took)
		}
		if err := c.Demand(ctx, graph.GroupID(2)); err != nil {
			t.Fatal(err)
		}
		if time.Sleep(time.Millisecond); watermark.Load() != newest {
			t.Errorf("after a demand, the watermark is %d, want %d", watermark.Load(), newest)
		}
		if sent, _, _ := commit(); sent != commits {
			t.Errorf("with readers, %d commits caused %d batches", commits, sent)
		}
		time.Sleep(2 * demandLifetime)
		_, newest, _ = commit()
		if time.Sleep(watermarkInterval); watermark.Load() != newest {
			t.Errorf("in the end, the watermark is %d, want %d", watermark.Load(), newest)
		}
	})
}
