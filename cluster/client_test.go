package cluster_test

import (
	"context"
	"errors"
	"net"
	"strconv"
	"sync"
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
	"dragg/schema"
	"dragg/zero"
)

// remoteZero is a Zero behind a simulated network, which can be disconnected.
type remoteZero struct {
	*zero.Server
	wire *bufconn.Listener
	stop func() // stops the gRPC server, but not the Zero
}

func startFar(t *testing.T) *remoteZero {
	t.Helper()
	z, err := zero.Open(context.Background(), zero.Config{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- z.Run(ctx) }()
	select {
	case <-z.Ready():
	case <-time.After(10 * time.Second):
		t.Fatal("Zero did not become ready")
	}
	s, wire := grpc.NewServer(), bufconn.Listen(1<<20)
	z.Register(s)
	served := make(chan error, 1)
	go func() { served <- s.Serve(wire) }()
	f := &remoteZero{Server: z, wire: wire, stop: sync.OnceFunc(func() { s.Stop(); <-served })}
	t.Cleanup(func() {
		f.stop()
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	return f
}

// clientOf returns a client of the given Zeros. The address of a Zero is its index.
func clientOf(t *testing.T, timeout time.Duration, zeros ...*remoteZero) *cluster.Client {
	t.Helper()
	var addresses []string
	for i := range zeros {
		addresses = append(addresses, strconv.Itoa(i))
	}
	pool := rpc.NewPool(rpc.Config{Dial: func(ctx context.Context, address string) (net.Conn, error) {
		i, err := strconv.Atoi(address)
		if err != nil {
			return nil, err
		}
		return zeros[i].wire.DialContext(ctx)
	}})
	t.Cleanup(func() {
		if err := pool.Close(); err != nil {
			t.Error(err)
		}
	})
	return cluster.NewClient(cluster.ClientConfig{Addresses: addresses, Pool: pool, LeaderTimeout: timeout})
}

// remote starts a Zero and returns it twice: local calls it without a network, and overGRPC through gRPC. stop stops the gRPC
// server, but not the Zero.
func remote(t *testing.T) (local, overGRPC cluster.Zero, stop func()) {
	t.Helper()
	f := startFar(t)
	return f.Server, clientOf(t, 200*time.Millisecond, f), f.stop
}

// A client finds the only running Zero and continues to use it.
func TestClientFindsTheLeader(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		gone, there := startFar(t), startFar(t)
		gone.stop()
		c := clientOf(t, 10*time.Second, gone, there)
		for range 3 {
			if _, _, err := c.Timestamps(t.Context(), 1); err != nil {
				t.Error(err)
			}
		}
		only := clientOf(t, 100*time.Millisecond, gone, there)
		there.stop()
		if _, err := only.Commit(t.Context(), &pb.CommitRequest{StartTs: 1}); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("commit without a running Zero: error %v", err)
		}
		if _, err := only.State(t.Context()); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("state without a running Zero: error %v", err)
		}
		only.AddAddress("")
		only.AddAddress("0")
	})
}

// A Zero returns the same values and error classes through gRPC as for direct calls.
func TestClientReturnsServerResults(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		direct, far, _ := remote(t)
		ctx := t.Context()
		var tablet *pb.Tablet
		for _, z := range []cluster.Zero{far, direct} {
			if _, _, err := z.Timestamps(ctx, 3); err != nil {
				t.Error(err)
			}
			if _, err := z.LeaseUIDs(ctx, 0); fault.ClassOf(err) != fault.Invalid {
				t.Errorf("lease of 0 uids: error %v", err)
			}
			if tablet == nil {
				r, err := z.ChangeSchema(ctx, &pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "p", Schema: (&schema.Predicate{Name: graph.Pred("p")}).AppendBinary(nil)}}})
				if err != nil || len(r.Tablets) != 1 || r.Seqs[1] != 1 {
					t.Fatalf("%v %v", r, err)
				}
				tablet = r.Tablets[0]
			}
			startTs, _, err := z.Timestamps(ctx, 1)
			if err != nil {
				t.Fatal(err)
			}
			r := &pb.CommitRequest{StartTs: uint64(startTs), Keys: []uint64{7}, Epochs: []uint64{tablet.Epoch}, Groups: []uint32{1}}
			if _, known, err := z.Outcome(ctx, startTs); known || err != nil {
				t.Errorf("outcome before the decision: known %v, error %v", known, err)
			}
			v, err := z.Commit(ctx, r)
			if err != nil || v.CommitTs == 0 {
				t.Fatalf("%v %v", v, err)
			}
			if commitTs, known, err := z.Outcome(ctx, startTs); !known || err != nil || uint64(commitTs) != v.CommitTs {
				t.Errorf("outcome: commit %d, known %v, error %v", commitTs, known, err)
			}
			if _, err := z.Commit(ctx, &pb.CommitRequest{}); fault.ClassOf(err) != fault.Invalid {
				t.Errorf("commit without a start timestamp: error %v", err)
			}
			if _, err := z.JoinAlpha(ctx, &pb.JoinRequest{ClusterId: "another"}); fault.ClassOf(err) != fault.Invalid {
				t.Errorf("join from another cluster: error %v", err)
			}
			if st, err := z.State(ctx); err != nil || len(st.Tablets) != 1 || st.ClusterId == "" {
				t.Errorf("state %v %v", st, err)
			}
			if err := z.Acknowledge(ctx, &pb.StreamAck{Group: 1, Seq: 1}); err != nil {
				t.Error(err)
			}
		}
		if _, _, err := far.Timestamps(ctx, 1<<20); fault.ClassOf(err) != fault.Invalid {
			t.Errorf("too many timestamps: error %v", err)
		}
	})
}

// A stream delivers every event over gRPC. It ends with the error of send, and with the context.
func TestClientStreams(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		direct, far, stop := remote(t)
		if _, err := direct.ChangeSchema(t.Context(), &pb.AlterRequest{Predicates: []*pb.PredicateChange{
			{Predicate: "a", Schema: (&schema.Predicate{Name: graph.Pred("a")}).AppendBinary(nil)},
			{Predicate: "b", Schema: (&schema.Predicate{Name: graph.Pred("b")}).AppendBinary(nil)},
		}}); err != nil {
			t.Fatal(err)
		}
		enough := errors.New("enough")
		var got []*pb.Event
		err := far.Stream(t.Context(), 1, 0, func(b *pb.StreamBatch) error {
			if got = append(got, b.Events...); len(got) == 2 {
				return enough
			}
			return nil
		})
		if !errors.Is(err, enough) || got[0].TabletSet.GetTablet().GetPredicate() != "a" || got[1].Seq != 2 {
			t.Errorf("%v %v", got, err)
		}
		if err := far.Stream(t.Context(), 1, 99, func(*pb.StreamBatch) error { return nil }); fault.ClassOf(err) != fault.Invalid {
			t.Errorf("stream from a position after its end: error %v", err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		if err := far.Stream(ctx, 1, 2, func(*pb.StreamBatch) error { cancel(); return nil }); !errors.Is(err, context.Canceled) {
			t.Errorf("canceled stream: error %v", err)
		}
		broken := make(chan error, 1)
		go func() {
			broken <- far.Stream(context.Background(), 1, 2, func(*pb.StreamBatch) error { go stop(); return nil })
		}()
		if err := <-broken; fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("broken stream: error %v", err)
		}
	})
}

// If a commit request may have reached a server, its outcome is unknown. If it was never sent, the error is Unavailable, as for
// every other request.
func TestClientWithoutServer(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		_, far, stop := remote(t)
		given, giveUp := context.WithCancel(t.Context())
		giveUp()
		if _, err := far.Commit(given, &pb.CommitRequest{StartTs: 1}); fault.ClassOf(err) != fault.Unknown {
			t.Errorf("canceled commit: error %v", err)
		}
		stop()
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		if _, _, err := far.Timestamps(ctx, 1); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("timestamps: error %v", err)
		}
		// Now the client knows that its connection is closed. A commit that was sent just before would have an unknown outcome.
		if _, err := far.Commit(ctx, &pb.CommitRequest{StartTs: 1}); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("commit: error %v", err)
		}
		if _, _, err := far.Outcome(ctx, 1); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("outcome: error %v", err)
		}
	})
}
