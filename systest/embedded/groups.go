package embedded

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"google.golang.org/grpc"

	"dragg/alpha"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/storage/memkv"
)

// Groups is a Database with further groups of one Alpha each. The Alphas call one another over gRPC, through memory.
type Groups struct {
	*Database // the Zero and the Alpha of group 1
	Others    []*alpha.Node
}

// GroupsForTest is like ForTestWith, for a database with n groups. intercept sees the calls of the first Alpha, unless it is nil. The
// rebalancer is off.
func GroupsForTest(tb testing.TB, cfg alpha.Config, n int, intercept grpc.UnaryClientInterceptor) *Groups {
	tb.Helper()
	configs, addresses := make([]alpha.Config, n), make([]string, n)
	for i := range addresses {
		addresses[i] = fmt.Sprintf("alpha%d.test:7080", i+1)
	}
	network := rpc.NewMemoryNetwork(addresses...)
	for i := range configs {
		c := cfg
		c.Group, c.Address = uint32(i+1), addresses[i]
		pool := rpc.Config{Dial: network.Dial}
		if i == 0 && intercept != nil {
			pool.Options = append(pool.Options, grpc.WithChainUnaryInterceptor(intercept))
		}
		c.Pool = rpc.NewPool(pool)
		tb.Cleanup(func() { _ = c.Pool.Close() }) // its connections may have ended with their servers
		configs[i] = c
	}
	serve := func(node *alpha.Node, address string) {
		s := grpc.NewServer(grpc.MaxRecvMsgSize(64 << 20))
		node.RegisterPeer(s)
		go func() { _ = s.Serve(network.Listener(address)) }() // ends with Stop
		tb.Cleanup(s.Stop)
	}
	g := &Groups{Database: ForTestWith(tb, configs[0])}
	serve(g.Node, configs[0].Address)
	if err := g.zero.SetPolicy(tb.Context(), &pb.RebalancePolicy{Off: true, IntervalMs: 60_000}); err != nil {
		tb.Fatal(err)
	}
	for _, c := range configs[1:] {
		c.Dir, c.Engine = tb.TempDir(), memkv.New(memkv.Config{})
		node, err := alpha.Open(tb.Context(), c, g.zero)
		if err != nil {
			tb.Fatal(err)
		}
		ended := make(chan error, 1)
		go func() { ended <- node.Run(tb.Context()) }()
		tb.Cleanup(func() {
			if err := <-ended; err != nil {
				tb.Error(err)
			}
		})
		serve(node, c.Address)
		await.Until(tb, "an Alpha is ready", node.Ready)
		g.Others = append(g.Others, node)
	}
	return g
}

// Place moves each predicate of namespace 0 to the group that groupOf returns. It leaves a predicate where it is if that is 0.
func (g *Groups) Place(tb testing.TB, groupOf func(predicate string) uint32) {
	tb.Helper()
	g.PlaceIn(tb, 0, groupOf)
}

// PlaceIn is like Place, for any namespace.
func (g *Groups) PlaceIn(tb testing.TB, ns graph.Namespace, groupOf func(predicate string) uint32) {
	tb.Helper()
	await.Until(tb, "the predicates have moved", func() error {
		st, err := g.zero.State(tb.Context())
		if err != nil {
			return err
		}
		for _, t := range st.Tablets {
			to := groupOf(t.Predicate)
			if t.Namespace != uint64(ns) || to == 0 {
				continue
			}
			name := graph.Predicate{Namespace: ns, Name: t.Predicate}
			if _, _, missing := slices.Concat([]*alpha.Node{g.Node}, g.Others)[to-1].TabletCopy(name); missing != nil {
				begin := &pb.MoveStep{Namespace: t.Namespace, Predicate: t.Predicate, Kind: pb.MoveKind_MOVE_BEGIN, To: to}
				_, refusal := g.zero.Move(tb.Context(), begin)
				err = errors.Join(err, missing, refusal)
			}
		}
		return err
	})
}
