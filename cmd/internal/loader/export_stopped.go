package loader

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net"
	"path/filepath"
	"slices"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"
	"google.golang.org/grpc/test/bufconn"
	"google.golang.org/protobuf/proto"

	"dragg/alpha"
	"dragg/cmd/internal/client"
	"dragg/cmd/internal/operator"
	"dragg/internal/sleep"
	"dragg/load/backup"
	"dragg/protos/pb"
	"dragg/recovery"
	"dragg/zero"
)

// withStoppedClient calls fn with a client of a temporary database that has namespace 0 of the stopped nodes, without access control.
func withStoppedClient(ctx context.Context, s *operator.StoppedFlags, out io.Writer, fn func(*client.Client) error) error {
	lg := slog.New(slog.DiscardHandler)
	return s.Open(ctx, out, lg, func(stopped *recovery.Cluster, temp string) error {
		cfg, err := operator.BackUpStopped(ctx, stopped, filepath.Join(temp, "backup"), s.KeyFile, lg)
		if err != nil {
			return err
		}
		return withPrivateDatabase(ctx, temp, s.KeyFile, lg, func(c *client.Client) error {
			omitted := map[uint64]bool{}
			cfg.Target = defaultNamespace{backup.Client{Backups: pb.NewBackupClient(c.Conn)}, omitted}
			if _, err := backup.Restore(ctx, cfg, 0); err != nil {
				return err
			}
			if len(omitted) > 0 {
				_, _ = fmt.Fprintf(out, "This export has only namespace 0. It leaves out the namespaces %v: to export them, "+
					"run dragg recover, and export each from the new cluster.\n", slices.Sorted(maps.Keys(omitted)))
			}
			return fn(c)
		})
	})
}

// defaultNamespace restores namespace 0, without the state of access control.
type defaultNamespace struct {
	backup.Client
	omitted map[uint64]bool // the other namespaces that have data
}

func (t defaultNamespace) Write(ctx context.Context, part *pb.BackupPart) error {
	return t.Client.Write(ctx, t.filter(part))
}

// filter returns what is restored of a part, and records the namespaces that it omits.
func (t defaultNamespace) filter(part *pb.BackupPart) *pb.BackupPart {
	part = proto.CloneOf(part) // the restore may use the part again
	part.Access = nil
	for _, txn := range part.Transactions {
		txn.Schema = slices.DeleteFunc(txn.Schema, func(c *pb.SchemaChange) bool { return c.Namespace != 0 })
		txn.Changes = slices.DeleteFunc(txn.Changes, func(c *pb.Change) bool {
			if c.Namespace != 0 {
				t.omitted[c.Namespace] = true
			}
			return c.Namespace != 0
		})
	}
	return part
}

// withPrivateDatabase runs a Zero and an Alpha in dir while it calls fn. They listen on no port.
func withPrivateDatabase(ctx context.Context, dir, keyFile string, lg *slog.Logger, fn func(*client.Client) error) (err error) {
	z, err := zero.Open(ctx, zero.Config{Dir: filepath.Join(dir, "zero"), EncryptionKey: keyFile, Logger: lg})
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	nodes, ctx := errgroup.WithContext(ctx)
	defer func() {
		stop()
		err = errors.Join(err, nodes.Wait())
	}()
	nodes.Go(func() error { return z.Run(ctx) })
	n, err := alpha.Open(ctx, alpha.Config{Dir: filepath.Join(dir, "alpha"), EncryptionKey: keyFile, History: 24 * time.Hour, Logger: lg}, z)
	if err != nil {
		return err
	}
	nodes.Go(func() error { return n.Run(ctx) })
	for !n.Ready() {
		if err := sleep.For(ctx, 10*time.Millisecond); err != nil {
			return err
		}
	}
	pipe, server := bufconn.Listen(1<<20), grpc.NewServer(n.Server().ServerOptions()...)
	n.Server().Register(server)
	nodes.Go(func() error { return server.Serve(pipe) })
	defer server.Stop()
	connect := func(ctx context.Context, _ string) (net.Conn, error) { return pipe.DialContext(ctx) }
	conn, err := client.Dial("passthrough:///private", nil, grpc.WithContextDialer(connect))
	if err != nil {
		return err
	}
	return errors.Join(fn(&client.Client{Conn: conn, Dgraph: api.NewDgraphClient(conn)}), conn.Close())
}
