package cluster

import (
	"context"
	"sync"
	"time"

	"dragg/protos/pb"
)

// A start timestamp is valid if a quorum of the Zeros was still in the term of its leader after the request began. The leader confirms this
// itself, in a second round trip, unless the client asks enough other Zeros at the same time. These Zeros are its witnesses. If they do not
// agree in time, the client discards the timestamps and lets the leader confirm new ones. So the times below affect only the latency.
const (
	// witnessPatience is the least time for which the witnesses may respond later than the leader.
	witnessPatience = 20 * time.Millisecond
	// witnessPause is the time for which the client asks no witnesses after they have failed.
	witnessPause = time.Second
)

// witnesses chooses the Zeros that a Client asks besides the leader. It is safe for concurrent use.
type witnesses struct {
	mu       sync.Mutex
	chosen   *pb.Quorum // contains only the needed members; nil if there are no witnesses; guarded by mu
	failures int        // guarded by mu
	resume   time.Time  // end of the pause after the last failure; guarded by mu
}

func (w *witnesses) get() *pb.Quorum {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.chosen
}

// choose chooses among the Zeros that the leader has named. After each failure, it chooses other ones.
func (w *witnesses) choose(q *pb.Quorum) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.chosen = nil; q.GetNeeded() == 0 || int(q.Needed) > len(q.Others) || time.Now().Before(w.resume) {
		return
	}
	w.chosen = &pb.Quorum{ClusterId: q.ClusterId, Term: q.Term, Needed: q.Needed}
	for i := range int(q.Needed) {
		w.chosen.Others = append(w.chosen.Others, q.Others[(w.failures+i)%len(q.Others)])
	}
}

func (w *witnesses) fail() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.chosen, w.failures, w.resume = nil, w.failures+1, time.Now().Add(witnessPause)
}

// timestamps returns n confirmed timestamps.
func (c *Client) timestamps(ctx context.Context, n uint32) (*pb.TimestampsReply, error) {
	if q := c.witnesses.get(); q != nil {
		if reply, ok, err := c.witnessedTimestamps(ctx, n, q); ok || err != nil {
			return reply, err
		}
		c.witnesses.fail()
	}
	return c.requestTimestamps(ctx, &pb.TimestampsRequest{Count: n, TakesTurns: true})
}

func (c *Client) requestTimestamps(ctx context.Context, r *pb.TimestampsRequest) (*pb.TimestampsReply, error) {
	reply, err := callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.TimestampsReply, error) {
		return z.Timestamps(ctx, r)
	})
	if err == nil && !reply.NeedsWitnesses {
		c.witnesses.choose(reply.Quorum)
	}
	return reply, err
}

// witnessedTimestamps asks the leader and the witnesses at the same time. ok is false if the witnesses have not confirmed the timestamps.
func (c *Client) witnessedTimestamps(ctx context.Context, n uint32, q *pb.Quorum) (_ *pb.TimestampsReply, ok bool, _ error) {
	asking, cancel := context.WithCancel(ctx)
	defer cancel()
	start, answers := time.Now(), make(chan error, len(q.Others))
	r := &pb.TimestampsRequest{Count: n, ClusterId: q.ClusterId, Term: q.Term, TakesTurns: true}
	for _, m := range q.Others {
		r.Witnesses = append(r.Witnesses, m.Id)
		c.cfg.Pool.Go(func() {
			conn, err := c.cfg.Pool.Conn(m.Address)
			if err == nil {
				_, err = pb.NewZeroReadsClient(conn).Witness(asking, &pb.WitnessRequest{ClusterId: q.ClusterId, Id: m.Id, Term: q.Term})
			}
			answers <- err
		})
	}
	reply, err := c.requestTimestamps(ctx, r)
	if err != nil || !reply.NeedsWitnesses {
		return reply, true, err
	}
	patience := time.NewTimer(max(witnessPatience, time.Since(start)))
	defer patience.Stop()
	for range q.Others {
		select {
		case err := <-answers:
			if err != nil {
				return nil, false, ctx.Err()
			}
		case <-patience.C:
			return nil, false, nil
		}
	}
	return reply, true, nil
}
