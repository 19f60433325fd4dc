package zero

import (
	"testing"
	"time"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// A new leader aborts the transactions that needed the memory of the old one, even if their commit requests do not show it. Transactions
// that start after the tracking bound survive the next change of the leader.
func TestFailoverAbortsTrackedTransactions(t *testing.T) {
	node := []uint64{uint64(mark.Of(graph.Predicate{Name: "p"}).Node(1))}
	for name, isSealed := range map[string]bool{"kept reads": false, "seal": true} {
		t.Run(name, func(t *testing.T) {
			simtime.Test(t, func(t *testing.T) {
				ctx, w := t.Context(), newTestZeros(t, 3)
				all := w.startAll()
				c := w.client(20 * time.Second)
				epochs := []uint64{define(ctx, t, c)}
				begin := func() uint64 {
					ts, _, err := c.Timestamps(ctx, 1)
					if err != nil {
						t.Fatal(err)
					}
					return uint64(ts)
				}
				commit := func(r *pb.CommitRequest, want pb.AbortReason) {
					t.Helper()
					if r.HasMarks = true; r.Reads == nil {
						r.Epochs = epochs
					}
					if reply, err := c.Commit(ctx, r); err != nil || reply.Reason != want {
						t.Fatalf("the reply is %v, %v; want %v", reply, err, want)
					}
				}
				failOver := func() {
					leader := leaderOf(t, all)
					all[leader].kill()
					delete(all, leader)
					leaderOf(t, all)
					all[leader] = w.start(leader)
				}
				open := begin()
				if isSealed {
					commit(&pb.CommitRequest{StartTs: begin(), Reads: &pb.ReadSet{Seals: node, Epochs: epochs}}, pb.AbortReason_NOT_ABORTED)
				} else if err := c.KeepReads(ctx, &pb.ReadSet{StartTs: open, Isolation: pb.Isolation_BEGINS_SERIALIZABLE}); err != nil {
					t.Fatal(err)
				}
				if begin(); c.TrackedBelow() <= graph.Timestamp(open) {
					t.Errorf("the client knows the bound %d for transaction %d", c.TrackedBelow(), open)
				}
				for id, z := range all {
					if err := z.KeepReads(ctx, &pb.ReadSet{StartTs: open}); (err == nil) != (id == leaderOf(t, all)) {
						t.Errorf("Zero %d returns %v", id, err)
					}
				}
				failOver()
				commit(&pb.CommitRequest{StartTs: open, Marks: node}, pb.AbortReason_UNTRACKED)
				for open = begin(); graph.Timestamp(open) < c.TrackedBelow(); open = begin() {
					if _, _, err := c.Timestamps(ctx, maxTimestamps); err != nil { // the clock of this leader may be behind
						t.Fatal(err)
					}
				}
				failOver()
				commit(&pb.CommitRequest{StartTs: open, Marks: node}, pb.AbortReason_NOT_ABORTED)
			})
		})
	}
}
