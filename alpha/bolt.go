package alpha

import (
	"context"
	"net"

	"dragg/alpha/internal/bolt"
	"dragg/protos/pb"
)

// BoltOptions are the settings of the port for Bolt.
type BoltOptions = bolt.Options

// ServeBolt serves Cypher to Neo4j's drivers until ctx ends, and then closes the listener. It must be called at most once.
func (n *Node) ServeBolt(ctx context.Context, listener net.Listener, opts BoltOptions) error {
	return n.bolt.Serve(ctx, listener, opts)
}

func (n *Node) newBolt() *bolt.Server {
	return bolt.New(bolt.Config{
		Statements: n.cypher, Executor: n.txns, Limits: n.cfg.Limits, Watermark: n.shard.Watermark, Version: n.cfg.Version, Logger: n.lg,
		Peers:            bolt.Peers{ID: n.id, Pool: n.cfg.Pool, Members: func() []*pb.Member { return n.shard.State().Members() }},
		IsServing:        func() bool { return n.Ready() && !n.txns.Draining.Load() },
		HasAccessControl: func() bool { return n.shard.State().Access().GetEnabled() },
		CheckAdminToken:  n.server.CheckAdminToken, TokenLifetime: n.cfg.AccessTokenLifetime,
	})
}
