package feed

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"dragg/alpha/changes"
	"dragg/graph"
	"dragg/protos/pb"
)

// blockedSink is a destination that does not respond.
type blockedSink struct{}

func (blockedSink) Position(context.Context) (graph.Timestamp, error) { return 0, nil }
func (blockedSink) Close() error                                      { return nil }
func (blockedSink) Write(ctx context.Context, _ []*pb.Transaction) error {
	<-ctx.Done()
	return ctx.Err()
}

// While the destination does not respond, few large transactions wait in memory.
func TestWaitingTransactionsAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const size = 1 << 20
		received := 0
		r := New(Config{Logger: slog.New(slog.DiscardHandler), Follow: func(
			_ context.Context, _ changes.Interval, _ changes.Filter, send func(*pb.Transaction) error,
		) error {
			for {
				txn := transaction(uint64(received + 1))
				txn.Changes[0].After.Text = strings.Repeat("x", size)
				if err := send(txn); err != nil {
					return err
				}
				received++
			}
		}})
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		defer cancel()
		if err := r.forward(ctx, &task{follower: &pb.Follower{Feed: &pb.Feed{}}}, blockedSink{}, 1); ctx.Err() == nil {
			t.Fatal(err)
		}
		if received == 0 || received*size > 3*maxBatchBytes {
			t.Errorf("%d MiB wait for the destination", received)
		}
	})
}
