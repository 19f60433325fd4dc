package vitals

import (
	"context"
	"slices"
	"sync"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/protos/pb"
)

// callTimeout limits the time for which a Zero that hangs delays a call.
const callTimeout = time.Second

// Zeros is a Monitor that calls several Zeros at the same time.
type Zeros struct {
	Pool      *rpc.Pool
	Addresses []string
	Local     *Store // of a Zero in this process; may be nil
}

// RecordSample implements Monitor.
func (z Zeros) RecordSample(ctx context.Context, s *pb.NodeSample) {
	if z.Local != nil {
		z.Local.Add(s, time.Now())
	}
	z.callAll(ctx, func(ctx context.Context, _ int, c pb.ZeroMonitorClient) {
		_, _ = c.Record(ctx, s) // the next sample follows soon
	})
}

// History implements Monitor. It combines the responses, because each Zero lacks the time in which it was down or disconnected.
func (z Zeros) History(ctx context.Context, r *pb.HistoryRequest) (*pb.HistoryReply, error) {
	replies, errs := make([]*pb.HistoryReply, len(z.Addresses)), make([]error, len(z.Addresses))
	z.callAll(ctx, func(ctx context.Context, i int, c pb.ZeroMonitorClient) { replies[i], errs[i] = c.History(ctx, r) })
	if z.Local != nil {
		replies = append(replies, z.Local.History(r, time.Now()))
	}
	switch {
	case slices.ContainsFunc(replies, func(r *pb.HistoryReply) bool { return r != nil }):
		return merge(replies), nil
	case slices.ContainsFunc(errs, func(err error) bool { return status.Code(err) == codes.Unimplemented }):
		return nil, fault.New(fault.Disabled, "the Zeros run a version that keeps no measurements; upgrade them")
	}
	return nil, fault.New(fault.Unavailable, "no Zero responds, so the measurements are unknown; check that the Zeros run")
}

func (z Zeros) callAll(ctx context.Context, call func(ctx context.Context, i int, c pb.ZeroMonitorClient)) {
	if z.Pool == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	var calls sync.WaitGroup
	for i, address := range z.Addresses {
		if conn, err := z.Pool.Conn(address); err == nil {
			calls.Go(func() { call(ctx, i, pb.NewZeroMonitorClient(conn)) })
		}
	}
	calls.Wait()
}

// merge returns the newest sample of each node and, for each time, the point that includes the most nodes. The events are those of
// the Zero that has run longest, because each Zero has its own times for the same events.
func merge(replies []*pb.HistoryReply) *pb.HistoryReply {
	nodes, points := map[nodeKey]*pb.NodeSample{}, map[int64]*pb.HistoryPoint{}
	var oldest *pb.HistoryReply
	for _, r := range replies {
		if r.GetWatchedMs() > oldest.GetWatchedMs() {
			oldest = r
		}
		for _, s := range r.GetNodes() {
			if key := keyOf(s); s.ReceivedMs > nodes[key].GetReceivedMs() {
				nodes[key] = s
			}
		}
		for _, p := range r.GetPoints() {
			if p.Nodes > points[p.TimeMs].GetNodes() {
				points[p.TimeMs] = p
			}
		}
	}
	reply := replyOf(nodes, points)
	reply.WatchedMs = oldest.GetWatchedMs()
	reply.Events = slices.DeleteFunc(slices.Clone(oldest.GetEvents()), func(e *pb.NodeEvent) bool {
		// A node is not silent if only this Zero receives nothing from it.
		isLast := slices.ContainsFunc(oldest.Nodes, func(s *pb.NodeSample) bool {
			return keyOf(s) == nodeKey{e.Group, e.Id} && s.ReceivedMs == e.TimeMs
		})
		return e.Kind == silent && isLast && silenceOf(&pb.NodeSample{ReceivedMs: e.TimeMs}, nodes[nodeKey{e.Group, e.Id}].ReceivedMs) != nil
	})
	return reply
}
