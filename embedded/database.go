// Package embedded runs a durable database inside a Go program or its tests. It opens no ports.
//
//	db, err := embedded.Open(ctx, "data", embedded.Options{})
//	defer db.Close()
//	resp, err := db.NewTxn().Query(ctx, `{ q(func: has(name)) { name } }`)
//
// A Database is the usual client of the package dgo, so the same code works with a cluster. Its directory is that of dragg up, and only one
// of them can use it at a time.
package embedded

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"sync"

	"github.com/dgraph-io/dgo/v250"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/alpha"
	"dragg/embedded/nodes"
	"dragg/internal/rpc"
	"dragg/internal/unfinished"
	"dragg/zero"
)

// Options are the settings of a database. The zero Options are valid.
type Options struct {
	// MemoryBytes limits the caches and requests. Default 256 MiB.
	MemoryBytes int64
	// EncryptionKey is the file with the key that encrypts the data. By default, it is not encrypted.
	EncryptionKey string
	// Logger receives the log. By default, it is discarded.
	Logger *slog.Logger
}

// Database is a database in this process. It is safe for concurrent use.
type Database struct {
	*dgo.Dgraph
	handler http.Handler
	close   func() error
}

// maxMessageBytes limits a response; the server limits requests.
const maxMessageBytes = 1 << 30

// Open opens the database in dir, or creates it. ctx limits only the start.
func Open(ctx context.Context, dir string, opts Options) (*Database, error) {
	if err := unfinished.Check(dir); err != nil {
		return nil, err
	}
	z := zero.Config{Dir: filepath.Join(dir, "zero"), EncryptionKey: opts.EncryptionKey, Logger: opts.Logger}
	a := alpha.Config{
		Dir: filepath.Join(dir, "alpha"), EncryptionKey: opts.EncryptionKey, Logger: opts.Logger, MemoryBytes: cmp.Or(opts.MemoryBytes, 256<<20),
	}
	n, err := nodes.Start(ctx, z, a)
	if err != nil {
		return nil, fmt.Errorf("opening the database in %s: %w", dir, errors.Join(err, n.Stop()))
	}
	const address = "embedded"
	api, network := n.Alphas[0].Server(), rpc.NewMemoryNetwork(address)
	server := grpc.NewServer(api.ServerOptions()...)
	api.Register(server)
	n.Serve(ctx, server, network.Listener(address))
	client, err := dgo.NewClient("passthrough:///"+address,
		dgo.WithGrpcOption(grpc.WithTransportCredentials(insecure.NewCredentials())), dgo.WithGrpcOption(grpc.WithContextDialer(network.Dial)),
		dgo.WithGrpcOption(grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxMessageBytes))))
	if err != nil {
		return nil, errors.Join(err, n.Stop())
	}
	return &Database{Dgraph: client, handler: api.Handler(), close: sync.OnceValue(func() error {
		client.Close()
		return n.Stop()
	})}, nil
}

// Handler returns the HTTP API, including /graphql and /admin/schema. Everybody who reaches it can read and change the data.
func (d *Database) Handler() http.Handler { return d.handler }

// Close stops the database. Committed transactions are durable without it, but the next start takes longer.
func (d *Database) Close() error { return d.close() }
