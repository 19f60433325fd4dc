// Package embedded runs a complete database in the test's process: a Zero and an Alpha that call each other directly. Both have
// real Raft logs; posting lists are in memory. It suits tests that need no processes, ports or disk, such as tests of the query
// language.
package embedded

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http/httptest"
	"path/filepath"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/test/bufconn"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/protos/pb"
	"dragg/storage/memkv"
	"dragg/zero"
)

// Database is a database in this process. Call Close to stop it.
type Database struct {
	*alpha.Node
	zero  *zero.Server
	stop  context.CancelFunc
	ended chan error // receives the result of each of the two nodes
}

// Start opens a database with its logs in dir, and returns when it is ready. cfg has settings for the Alpha. If it
// names a directory, the posting lists are on disk there.
func Start(ctx context.Context, dir string, cfg alpha.Config) (*Database, error) {
	return StartWithFaults(ctx, dir, cfg, func(z *zero.Server) cluster.Zero { return z })
}

// StartWithFaults is like Start. The Alpha calls the result of wrap instead of the Zero.
func StartWithFaults(ctx context.Context, dir string, cfg alpha.Config, wrap func(*zero.Server) cluster.Zero) (*Database, error) {
	z, err := zero.Open(ctx, zero.Config{Dir: filepath.Join(dir, "zero")})
	if err != nil {
		return nil, err
	}
	life, stop := context.WithCancel(context.WithoutCancel(ctx))
	d := &Database{zero: z, stop: stop, ended: make(chan error, 2)}
	go func() { d.ended <- z.Run(life) }()
	if cfg.Dir == "" {
		cfg.Dir, cfg.Engine = filepath.Join(dir, "alpha"), memkv.New(memkv.Config{})
	}
	d.Node, err = alpha.Open(ctx, cfg, wrap(z))
	if err != nil {
		stop()
		return nil, errors.Join(err, <-d.ended)
	}
	go func() { d.ended <- d.Run(life) }()
	if err := until(ctx, "the database to be ready", d.Ready); err != nil {
		return nil, errors.Join(err, d.Close())
	}
	return d, nil
}

// ForTest starts a database and stops it at the end of the test.
func ForTest(tb testing.TB) *Database { return ForTestWith(tb, alpha.Config{}) }

// ForTestWith is like ForTest, with settings for the Alpha.
func ForTestWith(tb testing.TB, cfg alpha.Config) *Database {
	tb.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), await.Limit)
	defer cancel()
	d, err := Start(ctx, tb.TempDir(), cfg)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() {
		if err := d.Close(); err != nil {
			tb.Error(err)
		}
	})
	return d
}

// Close stops both nodes and waits for them.
func (d *Database) Close() error {
	d.stop()
	return errors.Join(<-d.ended, <-d.ended)
}

// until waits until the function condition returns true, or ctx ends.
func until(ctx context.Context, goal string, condition func() bool) error {
	for ; !condition(); time.Sleep(time.Millisecond) {
		if ctx.Err() != nil {
			return fmt.Errorf("wait for %s: %w", goal, ctx.Err())
		}
	}
	return nil
}

// Lease leases n uids, so that mutations can refer to them, and returns the first. It returns when the Alpha knows the lease.
func (d *Database) Lease(ctx context.Context, n uint64) (uint64, error) {
	first, err := d.zero.LeaseUIDs(ctx, n)
	if err != nil {
		return 0, err
	}
	last := first + graph.UID(n-1)
	// The Alpha receives the lease in Zero's event stream.
	return uint64(first), until(ctx, "the lease", func() bool {
		_, err := d.Executor().Execute(ctx, access.System(0), &api.Request{CommitNow: true, Mutations: []*api.Mutation{{
			DelNquads: fmt.Appendf(nil, "<%s> <dgraph.type> * .", last),
		}}}, txn.Options{})
		return err == nil
	})
}

// Serve serves the gRPC API over an in-memory connection and the HTTP API at url. closeServers stops both.
func (d *Database) Serve() (client *dgo.Dgraph, url string, closeServers func(), err error) {
	pipe := bufconn.Listen(1 << 20)
	server := grpc.NewServer(d.Server().ServerOptions()...)
	d.Server().Register(server)
	go func() { _ = server.Serve(pipe) }() // ends with Stop
	web := httptest.NewServer(d.Server().Handler())
	client, err = dgo.NewClient("passthrough:///embedded",
		dgo.WithGrpcOption(grpc.WithTransportCredentials(insecure.NewCredentials())),
		dgo.WithGrpcOption(grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return pipe.DialContext(ctx) })))
	return client, web.URL, func() { web.Close(); server.Stop() }, err
}

// Connect returns a connection in memory to the gRPC API, which ends with the test.
func (d *Database) Connect(tb testing.TB) *grpc.ClientConn {
	tb.Helper()
	const maxBytes = 1 << 30
	pipe, server := bufconn.Listen(1<<20), grpc.NewServer(append(d.Server().ServerOptions(), grpc.MaxRecvMsgSize(64<<20))...)
	d.Server().Register(server)
	go func() { _ = server.Serve(pipe) }() // ends with Stop
	tb.Cleanup(server.Stop)
	conn, err := grpc.NewClient("passthrough:///embedded", grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return pipe.DialContext(ctx) }),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxBytes)))
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { _ = conn.Close() })
	return conn
}

// Zero returns the Zero of the database.
func (d *Database) Zero() *zero.Server { return d.zero }

// ChangeAccess changes the state of access control, as an operator does through Zero.
func (d *Database) ChangeAccess(ctx context.Context, c *pb.AccessChange) error {
	_, err := d.zero.ChangeSchema(ctx, &pb.AlterRequest{Access: c})
	return err
}
