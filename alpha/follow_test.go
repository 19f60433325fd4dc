package alpha

import (
	"context"
	"sync/atomic"
	"testing"

	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// deletesEvents is a Zero that once reports that the requested events are deleted. Before that, it delivers some of the events,
// so that the group advances.
type deletesEvents struct {
	cluster.Zero
	times atomic.Int64
}

func (f *deletesEvents) Stream(ctx context.Context, g graph.GroupID, seq uint64, send func(*pb.StreamBatch) error) error {
	if f.times.Add(1) > 1 {
		return f.Zero.Stream(ctx, g, seq, send)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	err := f.Zero.Stream(ctx, g, seq, func(b *pb.StreamBatch) error { // the group applies one batch of events
		defer cancel()
		return send(b)
	})
	if ctx.Err() == nil {
		return err
	}
	return fault.New(fault.Invalid, "the events of group %d are deleted", g)
}

// A leader can request events that Zero has deleted, because the leader was behind its group. The leader must then continue
// from the current position.
func TestStreamContinuesAfterDeletedEvents(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		f := &deletesEvents{}
		p := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { f.Zero = z; return f }}.start(t)
		p.alter(t, "name: string @index(exact) .")
		p.set(t, `_:a <name> "ada" .`)
		if got := p.query(t, `{ q(func: eq(name, "ada")) { name } }`); got != `{"q":[{"name":"ada"}]}` {
			t.Error(got)
		}
		await.Until(t, "the second request of the stream", func() bool { return f.times.Load() >= 2 })
	})
}
