package loader

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"dragg/cluster"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/internal/rpc"
	"dragg/load/live"
)

// Live returns the command that loads data into a running cluster.
func Live() *cobra.Command {
	cfg := live.Config{}
	dst, loads := &client.Target{}, loadFlags{}
	var log cli.LogFlags
	cmd := &cobra.Command{
		Use: "live", Short: "Load files into a running cluster", Args: cobra.NoArgs,
		Example: "  dragg live --files film.rdf.gz --schema film.schema\n" +
			"  dragg live -f data/ --xidmap ids --on-error skip",
		RunE: func(cmd *cobra.Command, _ []string) error {
			lg, err := log.Logger(cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			if err := loads.set(cmd, &cfg); err != nil {
				return err
			}
			cfg.Logger = lg
			return client.WithClient(cmd.Context(), dst, true, func(c *client.Client) error {
				return runLive(cmd.Context(), c, dst.ZeroAddresses(), cfg)
			})
		},
	}
	f := cmd.Flags()
	loads.add(f, &cfg, "directory for ids and progress, so that an interrupted load can resume")
	dst.AddZero(f, nil, ", to lease uids from; empty to lease through the Alpha")
	f.IntVarP(&cfg.Batch, "batch", "b", 1000, "N-Quads per transaction")
	f.IntVarP(&cfg.Concurrency, "conc", "c", 4, "number of concurrent transactions")
	log.Add(f)
	dst.AddAlpha(f)
	dst.AddOffset(f)
	return cli.Configurable(cmd)
}

func runLive(ctx context.Context, c *client.Client, zeros []string, cfg live.Config) (err error) {
	if err := c.DescribeServer(ctx, &cfg); err != nil {
		return err
	}
	if len(zeros) == 0 {
		_, err := live.Run(ctx, cfg, c)
		return err
	}
	pool := rpc.NewPool(rpc.Config{})
	err = anyReachable(ctx, pool, zeros) // without this check, the load would wait forever for its first uids
	if err == nil {
		c.Leases = cluster.NewClient(cluster.ClientConfig{Addresses: zeros, Pool: pool})
		_, err = live.Run(ctx, cfg, c)
	}
	return errors.Join(err, pool.Close())
}

// anyReachable returns nil if one of the Zeros accepts connections.
func anyReachable(ctx context.Context, pool *rpc.Pool, zeros []string) error {
	for _, address := range zeros {
		conn, err := pool.Conn(address)
		if err != nil {
			return fmt.Errorf("--zero: %w", err)
		}
		if client.IsReachable(ctx, conn, false) {
			return nil
		}
	}
	return fmt.Errorf("no Zero responds at %s: give the address of its gRPC service (port 5080) with --zero, or omit it",
		strings.Join(zeros, ", "))
}
