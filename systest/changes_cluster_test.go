//go:build systest

package systest

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/protos/pb"
)

// followThroughFailures collects the change stream until it contains the commit timestamp in last, or ctx ends. last is 0 while the
// test does not know this timestamp. After an interruption, the function continues at the next Alpha.
func followThroughFailures(
	ctx context.Context, alphas []grpc.ClientConnInterface, last *atomic.Uint64,
) (all []*pb.Transaction, interruptions int) {
	after := uint64(1)
	for i := 0; ctx.Err() == nil; i++ {
		stream, err := pb.NewChangeStreamClient(alphas[i%len(alphas)]).Follow(ctx, &pb.FollowRequest{After: after})
		for err == nil {
			var tx *pb.Transaction
			if tx, err = stream.Recv(); err == nil {
				all = append(all, tx)
				after = tx.CommitTs
			}
			if last.Load() != 0 && after >= last.Load() {
				return all, interruptions
			}
		}
		interruptions++
		time.Sleep(50 * time.Millisecond)
	}
	return all, interruptions - 1
}

// The change stream of a cluster, applied up to any commit, equals the data at this commit, although predicates move between the
// groups and Alphas are killed.
func TestChangeStreamOfCluster(t *testing.T) {
	t.Parallel()
	c, _ := startCluster(t, 1, 2, 1, keepHistory)
	ctx := guarded(t)
	var alphas []grpc.ClientConnInterface
	var addresses []string
	for _, n := range c.Alphas {
		conn, err := grpc.NewClient(n.GRPC(), grpc.WithTransportCredentials(insecure.NewCredentials()))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = conn.Close() })
		alphas, addresses = append(alphas, conn), append(addresses, n.GRPC())
	}
	connect := func() *dgo.Dgraph {
		client, err := dgo.NewRoundRobinClient(addresses, dgo.WithGrpcOption(grpc.WithTransportCredentials(insecure.NewCredentials())))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(client.Close)
		return client
	}
	client := connect()
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 1000) })
	if err := client.Alter(ctx, &api.Operation{Schema: writerSchema}); err != nil {
		t.Fatal(err)
	}
	working, stop := context.WithCancel(ctx)
	defer stop()
	var end atomic.Uint64
	var stream []*pb.Transaction
	interruptions := 0
	var follower, workers sync.WaitGroup
	follower.Go(func() { stream, interruptions = followThroughFailures(ctx, alphas, &end) })
	w := &writer{client: client, nodes: 50}
	for i := range 4 {
		workers.Go(func() { w.run(working, seed.Stream(t, uint64(1+i))) })
	}
	m := &mover{z: c.Zero(), groups: []uint32{1, 2}, splitUpto: 20}
	workers.Go(func() {
		m.run(working, seed.Rand(t), 200*time.Millisecond, "name", "age", "tags", "friend")
	})
	for i := range *chaosRounds {
		moves := m.successes.Load()
		w.awaitCommits(t, 100)
		await.Until(t, "a move", func() bool { return m.successes.Load() > moves })
		n := c.Alphas[i%2]
		if err := n.Kill(); err != nil {
			t.Fatal(err)
		}
		if err := n.Run(); err != nil {
			t.Fatal(err)
		}
	}
	stop()
	workers.Wait()
	if err := c.Await(ctx); err != nil {
		t.Fatal(err)
	}
	client = connect() // the first client connects to each restarted Alpha again only after a pause
	var last *api.Response
	await.Until(t, "the last write", func() (err error) {
		last, err = client.NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(`<0x1> <name> "last" .`), CommitNow: true})
		return err
	})
	end.Store(last.Txn.CommitTs)
	follower.Wait()
	if len(stream) == 0 || stream[len(stream)-1].CommitTs < last.Txn.CommitTs {
		t.Error("the stream lacks the last transaction")
	}
	in := map[uint64]bool{}
	for _, tx := range stream {
		if in[tx.CommitTs] {
			t.Errorf("transaction %d came twice", tx.CommitTs)
		}
		in[tx.CommitTs] = true
	}
	t.Logf("%v; %d commits; the stream was interrupted %d times", m, len(w.commits), interruptions)
	if interruptions == 0 {
		t.Error("the stream was never interrupted")
	}
	compareHistory(ctx, t, client, stream, 200)
}
