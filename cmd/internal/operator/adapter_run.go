package operator

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"

	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"

	"dragg/adapter"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/cmd/internal/serve"
	"dragg/internal/metrics"
	"dragg/protos/pb"
)

// openAdapter returns the configuration for a mapping file, without the graph.
func openAdapter(file string) (adapter.Config, error) {
	c := adapter.Config{Logger: slog.New(slog.DiscardHandler)}
	text, err := os.ReadFile(file)
	if err != nil {
		return c, err
	}
	if c.Mapping, err = adapter.ReadMapping(text); err == nil {
		c.Database, err = openDatabase(c.Mapping.Source, c.Mapping.Name, c.Mapping.Described())
	}
	if err != nil {
		return c, fmt.Errorf("%s: %w", file, err)
	}
	return c, nil
}

// withAdapter calls fn with the configuration for a mapping file. See client.WithClient for wait.
func withAdapter(ctx context.Context, at *client.Target, file string, wait bool, fn func(adapter.Config) error) error {
	cfg, err := openAdapter(file)
	if err != nil {
		return err
	}
	return client.WithClient(ctx, at, wait, func(c *client.Client) error {
		cfg.Client, cfg.Changes = c, pb.NewChangeStreamClient(c.Conn)
		return fn(cfg)
	})
}

func runAdapter() *cobra.Command {
	at, log := &client.Target{}, &cli.LogFlags{}
	isDryRun, listen, certs := false, "", ""
	cmd := &cobra.Command{
		Use: "run FILE", Short: "Copy a database, and pass on the changes of both sides until Ctrl-C", Args: cobra.ExactArgs(1),
		Long: "Run the adapter that a mapping file describes. It first checks the database, and prints what it will change there.\n" +
			"The first run copies all rows. Each later run continues where the one before has ended.\n" +
			"Run only one adapter with the same name at a time.",
		RunE: func(cmd *cobra.Command, args []string) error {
			lg, err := log.Logger(cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			if isDryRun {
				return withAdapter(cmd.Context(), at, args[0], false, func(c adapter.Config) error {
					changes, err := adapter.Plan(cmd.Context(), c)
					if err == nil {
						printChanges(cmd, "The adapter would change the database:", "The adapter would change only rows.", changes)
					}
					return err
				})
			}
			secure, err := serve.ListenTLS(listen, certs, lg)
			if err != nil {
				return err
			}
			return cli.UntilStopped(cmd.Context(), withAdapter(cmd.Context(), at, args[0], true, func(c adapter.Config) error {
				c.Logger, c.Progress = lg, cmd.OutOrStdout()
				if listen == "" {
					return adapter.Run(cmd.Context(), c)
				}
				on, err := net.Listen("tcp", listen)
				if err != nil {
					return fmt.Errorf("--listen: %w", err)
				}
				registry, routes := metrics.New(cli.Version()), http.NewServeMux()
				c.Metrics = registry
				routes.Handle("GET /metrics", registry.Handler())
				both, ctx := errgroup.WithContext(cmd.Context())
				both.Go(func() error { return serve.HTTPOn(routes, secure)(ctx, on) })
				both.Go(func() error { return adapter.Run(ctx, c) })
				return both.Wait()
			}))
		},
	}
	at.AddAlpha(cmd.Flags())
	at.AddOffset(cmd.Flags())
	log.Add(cmd.Flags())
	cmd.Flags().BoolVar(&isDryRun, "dry-run", false, "only check the database, and print what the adapter would change there")
	cmd.Flags().StringVar(&listen, "listen", "", "host:port to serve /metrics on")
	cmd.Flags().StringVar(&certs, "listen-certs", "", serve.ListenCertsHelp)
	return cli.Configurable(cmd)
}

// printChanges prints a list after a heading, or the text none if it is empty.
func printChanges(cmd *cobra.Command, heading, none string, changes []string) {
	if len(changes) == 0 {
		heading = none
	}
	fmt.Fprintln(cmd.OutOrStdout(), heading)
	for _, text := range changes {
		fmt.Fprintln(cmd.OutOrStdout(), "-", text)
	}
}

func verifyAdapter() *cobra.Command {
	at, repair := &client.Target{}, false
	cmd := &cobra.Command{
		Use: "verify FILE", Short: "Compare all rows of a database with the graph", Args: cobra.ExactArgs(1),
		Long: "Compare all rows of both sides, and print those that differ. The command fails if differences remain.\n" +
			"While the adapter runs, clients can change both sides in the meantime.",
		RunE: func(cmd *cobra.Command, args []string) error {
			return withAdapter(cmd.Context(), at, args[0], false, func(c adapter.Config) error {
				out := cmd.OutOrStdout()
				c.Progress = cmd.ErrOrStderr()
				v, err := adapter.Verify(cmd.Context(), c, repair, func(d adapter.Difference) {
					if d.IsKeyless {
						fmt.Fprintf(out, "table %s, node %s: %s\n", d.Table, d.Key, d)
					} else {
						fmt.Fprintf(out, "table %s, row %.200q: %s\n", d.Table, d.Key, d)
					}
				})
				if err != nil {
					return err
				}
				fmt.Fprintf(out, "Rows in the database: %d. Differences: %d.\n", v.Rows, v.Differences)
				if repair {
					fmt.Fprintf(out, "Repaired: %d.\n", v.Differences-v.Remaining)
				}
				if v.Busy > 0 {
					fmt.Fprintf(out, "Not compared, because clients changed them all the time: %d.\n", v.Busy)
				}
				if s, err := adapterNamed(cmd.Context(), c.Client, c.Mapping.Name); err == nil && len(s.SetAside) > 0 {
					fmt.Fprintf(out, "Set aside: %d; see dragg adapter status.\n", len(s.SetAside))
				}
				switch {
				case v.Remaining == 0:
					return nil
				case v.IsStopped:
					return errors.New("both sides differ, but the adapter does not run: start it, and compare again")
				case v.Remaining == v.Keyless:
					return errors.New("some nodes have no key, and so no row: give each node a key, or delete it")
				case repair:
					return errors.New("some rows could not be repaired: dragg adapter status shows the reasons")
				}
				return errors.New("both sides differ: to make the graph equal to the database, add --repair")
			})
		},
	}
	at.AddAlpha(cmd.Flags())
	at.AddOffset(cmd.Flags())
	cmd.Flags().BoolVar(&repair, "repair", false, "make the graph equal to the database; gives up the changes that the database has refused")
	return cli.Configurable(cmd)
}

func removeAdapter() *cobra.Command {
	at, isDatabaseOnly := &client.Target{}, false
	cmd := &cobra.Command{
		Use: "remove FILE", Short: "Undo the changes of a stopped adapter to its database", Args: cobra.ExactArgs(1),
		Long: "Undo what an adapter has changed in its database, and delete its state in the graph. Both sides keep their rows, and no longer\n" +
			"keep history for the adapter. If an adapter of another graph has the same name in the database, only --database-only\n" +
			"changes the database.",
		RunE: func(cmd *cobra.Command, args []string) error {
			remove := func(c adapter.Config) error {
				c.Progress = cmd.ErrOrStderr()
				changes, err := adapter.Remove(cmd.Context(), c)
				if err == nil || len(changes) > 0 {
					printChanges(cmd, "Done:", "There is nothing to remove.", changes)
				}
				return err
			}
			if !isDatabaseOnly {
				return withAdapter(cmd.Context(), at, args[0], false, remove)
			}
			c, err := openAdapter(args[0])
			if err != nil {
				return err
			}
			return remove(c)
		},
	}
	at.AddAlpha(cmd.Flags())
	at.AddOffset(cmd.Flags())
	cmd.Flags().BoolVar(&isDatabaseOnly, "database-only", false, "do not connect to the graph, for example because it no longer exists")
	return cli.Configurable(cmd)
}
