// Package nodes runs a Zero and Alphas in this process, without ports. Programs use package embedded instead.
package nodes

import (
	"context"
	"errors"
	"net"
	"slices"
	"time"

	"google.golang.org/grpc"

	"dragg/alpha"
	"dragg/internal/rpc"
	"dragg/internal/sleep"
	"dragg/zero"
)

// pollInterval is the interval at which AddGroup checks whether an Alpha is ready.
const pollInterval = 10 * time.Millisecond

// Nodes are a Zero, and an Alpha for each group. The Alphas call one another through memory.
type Nodes struct {
	Zero   *zero.Server
	Alphas []*alpha.Node

	network *rpc.MemoryNetwork
	stops   []func() error
}

// Start starts the Zero and the first Alpha. laterAddresses has the address of each Alpha that AddGroup will start. The caller must call
// Stop, also after an error.
func Start(ctx context.Context, z zero.Config, first alpha.Config, laterAddresses ...string) (n *Nodes, err error) {
	n = &Nodes{}
	if len(laterAddresses) > 0 {
		n.network = new(rpc.NewMemoryNetwork(append([]string{first.Address}, laterAddresses...)...))
	}
	if n.Zero, err = zero.Open(ctx, z); err != nil {
		return n, err
	}
	select {
	case <-n.run(ctx, n.Zero.Run).Done():
		return n, errors.New("the Zero has not started") // Stop returns the cause
	case <-ctx.Done():
		return n, ctx.Err()
	case <-n.Zero.Ready():
	}
	return n, n.AddGroup(ctx, first)
}

// AddGroup starts the Alpha of a new group, and waits until it is ready.
func (n *Nodes) AddGroup(ctx context.Context, cfg alpha.Config) error {
	if n.network != nil {
		cfg.Group, cfg.Pool = uint32(len(n.Alphas)+1), rpc.NewPool(rpc.Config{Dial: n.network.Dial})
		n.stops = append(n.stops, cfg.Pool.Close)
	}
	a, err := alpha.Open(ctx, cfg, n.Zero)
	if err != nil {
		return err
	}
	n.Alphas = append(n.Alphas, a)
	ended := n.run(ctx, a.Run)
	if n.network != nil {
		s := grpc.NewServer(grpc.MaxRecvMsgSize(64 << 20))
		a.RegisterPeer(s)
		n.Serve(ctx, s, n.network.Listener(cfg.Address))
	}
	for !a.Ready() {
		if ended.Err() != nil {
			return errors.New("an Alpha has not started") // Stop returns the cause
		}
		if err := sleep.For(ctx, pollInterval); err != nil {
			return err
		}
	}
	return nil
}

// Serve runs a server until Stop is called.
func (n *Nodes) Serve(ctx context.Context, s *grpc.Server, l net.Listener) {
	n.run(ctx, func(ctx context.Context) error {
		context.AfterFunc(ctx, s.Stop)
		if err := s.Serve(l); !errors.Is(err, grpc.ErrServerStopped) {
			return err
		}
		return nil
	})
}

// run calls fn in the background until Stop is called. The result ends when fn has returned.
func (n *Nodes) run(ctx context.Context, fn func(context.Context) error) context.Context {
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

// Stop stops the Alphas, and then the Zero.
func (n *Nodes) Stop() (err error) {
	for _, stop := range slices.Backward(n.stops) {
		err = errors.Join(err, stop())
	}
	return err
}
