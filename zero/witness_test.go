package zero

import (
	"context"
	"net"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/test/bufconn"

	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// With witnesses, a start timestamp takes one round trip. Without them, the leader needs a second one.
func TestWitnessesSaveARoundTrip(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader, c := leaderOf(t, all), w.client(time.Second)
		fastest := func() (least time.Duration) {
			least = time.Hour
			for range 20 {
				start := time.Now()
				if _, _, err := c.Timestamps(t.Context(), 1); err != nil {
					t.Fatal(err)
				}
				least = min(least, time.Since(start))
				time.Sleep(100 * time.Millisecond)
			}
			return least
		}
		const roundTrip = 2 * time.Millisecond
		if got := fastest(); got != roundTrip {
			t.Errorf("a timestamp takes %v of simulated time, want %v", got, roundTrip)
		}
		for _, id := range []uint64{leader%3 + 1, (leader+1)%3 + 1} {
			all[id].kill()
			if got := fastest(); got != roundTrip {
				t.Errorf("without Zero %d, a timestamp takes %v of simulated time, want %v", id, got, roundTrip)
			}
			all[id] = w.start(id)
			time.Sleep(2 * time.Second)
		}
	})
}

// formerLeader is a Zero that was cut off or frozen, and still regards itself as the leader of its term.
type formerLeader struct {
	pb.UnimplementedZeroServer
	quorum *pb.Quorum
}

func (f *formerLeader) Timestamps(_ context.Context, r *pb.TimestampsRequest) (*pb.TimestampsReply, error) {
	if f.quorum != nil {
		defer func() { f.quorum = nil }()
		return &pb.TimestampsReply{First: 1, Quorum: f.quorum}, nil
	}
	if len(r.Witnesses) == 0 {
		return nil, fault.ToPeer(errNoLeader) // no quorum confirms its term
	}
	return &pb.TimestampsReply{First: 2, NeedsWitnesses: true}, nil
}

// The witnesses of a former leader refuse its timestamps, and so does a Zero of another cluster or with another id.
func TestWitnessesRefuse(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader := all[leaderOf(t, all)]
		term := leader.group.Term()
		for name, change := range map[string]func(*pb.Quorum){
			"":              func(*pb.Quorum) {},
			"earlier term":  func(q *pb.Quorum) { q.Term-- },
			"other cluster": func(q *pb.Quorum) { q.ClusterId = "other" },
			"other id":      func(q *pb.Quorum) { q.Others[0] = &pb.Member{Id: 9, Address: q.Others[0].Address} },
		} {
			former := &formerLeader{quorum: leader.describeQuorum(term)}
			change(former.quorum)
			c := w.clientOf(former)
			var got graph.Timestamp
			for range 2 {
				got, _, _ = c.Timestamps(t.Context(), 1)
			}
			if (got == 2) != (name == "") {
				t.Errorf("%q: got the timestamp %d", name, got)
			}
		}
		other := leader.id.Node%3 + 1
		for _, r := range []*pb.TimestampsRequest{
			{Term: term, ClusterId: leader.id.Cluster},
			{Term: term, ClusterId: leader.id.Cluster, Witnesses: []uint64{leader.id.Node, 9}},
			{Term: term - 1, ClusterId: leader.id.Cluster, Witnesses: []uint64{other}},
			{Term: term, ClusterId: "other", Witnesses: []uint64{other}},
		} {
			r.Count = 1
			if reply, err := leader.timestampsWith(t.Context(), r); err != nil || reply.NeedsWitnesses {
				t.Errorf("the leader relies on %v: %v", r, err)
			}
		}
	})
}

// clientOf returns a client that only knows the given Zero.
func (w *testZeros) clientOf(z pb.ZeroServer) *cluster.Client {
	server, wire := grpc.NewServer(), bufconn.Listen(1<<20)
	pb.RegisterZeroServer(server, z)
	go func() { _ = server.Serve(wire) }() // this goroutine ends with the test
	pool := rpc.NewPool(rpc.Config{Dial: func(ctx context.Context, address string) (net.Conn, error) {
		if address == "former" {
			return wire.DialContext(ctx)
		}
		return w.dial(ctx, address)
	}})
	w.t.Cleanup(func() {
		server.Stop()
		_ = pool.Close() // the server has closed a connection
	})
	return cluster.NewClient(cluster.ClientConfig{Addresses: []string{"former"}, Pool: pool, LeaderTimeout: time.Millisecond})
}
