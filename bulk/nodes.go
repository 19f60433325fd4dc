package bulk

import (
	"context"
	"errors"
	"slices"
	"time"

	"google.golang.org/grpc"

	"dragg/alpha"
	"dragg/internal/rpc"
	"dragg/internal/sleep"
	"dragg/zero"
)

// pollInterval is the interval at which a load checks whether the nodes have done something.
const pollInterval = 10 * time.Millisecond

// nodes are the Zero and the Alphas of a load. The Alphas call one another through memory.
type nodes struct {
	zero    *zero.Server
	alphas  []*alpha.Node // one for each group
	network *rpc.MemoryNetwork
	stops   []func() error
}

// startNodes starts the Zero and the first Alpha. The caller must call stop, also after an error.
func startNodes(ctx context.Context, cfg Config) (n *nodes, err error) {
	n = &nodes{}
	if len(cfg.MoreGroups) > 0 {
		var addresses []string
		for _, a := range cfg.alphas() {
			addresses = append(addresses, a.Address)
		}
		n.network = new(rpc.NewMemoryNetwork(addresses...))
	}
	cfg.Zero.RebalanceInterval = -1 // a tablet must stay where its lists will be written
	if n.zero, err = zero.Open(ctx, cfg.Zero); err != nil {
		return n, err
	}
	select {
	case <-n.run(ctx, n.zero.Run).Done():
		return n, errors.New("the Zero has not started") // stop returns the cause
	case <-ctx.Done():
		return n, ctx.Err()
	case <-n.zero.Ready():
	}
	return n, n.addGroup(ctx, cfg.Alpha)
}

// addGroup starts the Alpha of a new group, and waits until it is ready.
func (n *nodes) addGroup(ctx context.Context, cfg alpha.Config) error {
	if n.network != nil {
		cfg.Group, cfg.Pool = uint32(len(n.alphas)+1), rpc.NewPool(rpc.Config{Dial: n.network.Dial})
		n.stops = append(n.stops, cfg.Pool.Close)
	}
	a, err := alpha.Open(ctx, cfg, n.zero)
	if err != nil {
		return err
	}
	n.alphas = append(n.alphas, a)
	ended := n.run(ctx, a.Run)
	if n.network != nil {
		s := grpc.NewServer(grpc.MaxRecvMsgSize(64 << 20))
		a.RegisterPeer(s)
		n.run(ctx, func(ctx context.Context) error {
			context.AfterFunc(ctx, s.Stop)
			return s.Serve(n.network.Listener(cfg.Address))
		})
	}
	for !a.Ready() {
		if ended.Err() != nil {
			return errors.New("an Alpha has not started") // stop returns the cause
		}
		if err := sleep.For(ctx, pollInterval); err != nil {
			return err
		}
	}
	return nil
}

// run calls fn in the background until stop is called. The result ends when fn has returned.
func (n *nodes) run(ctx context.Context, fn func(context.Context) error) context.Context {
	running, cancel := context.WithCancel(context.WithoutCancel(ctx))
	result := make(chan error, 1)
	go func() {
		defer cancel()
		result <- fn(running)
	}()
	n.stops = append(n.stops, func() error {
		cancel()
		return <-result
	})
	return running
}

// stop stops the Alphas, and then the Zero.
func (n *nodes) stop() (err error) {
	for _, stop := range slices.Backward(n.stops) {
		err = errors.Join(err, stop())
	}
	return err
}
