package serve

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/cmd/internal/cli"
	"dragg/examples/film"
	"dragg/load/live"
)

// tour introduces a user to the database that dragg up has started. If there is an example, it loads the example and runs its
// queries. Then it prints the addresses of the services.
type tour struct {
	flags   *Flags
	bolt    *BoltFlags
	console bool   // whether the Alpha serves the web console
	example string // "film", or a directory with a schema, data and queries; "" if there is no example
	out     io.Writer
	lg      *slog.Logger
}

// run runs the tour. It logs errors, which do not stop the database.
func (t *tour) run(ctx context.Context, n *alpha.Node) error {
	if PollUntil(ctx, n.Ready) != nil {
		return nil
	}
	if t.flags.Parent.fd != 0 { // the parent process introduces the user
		t.flags.Parent.report(ReportReady)
		return nil
	}
	if t.example != "" {
		if err := t.show(ctx, n); err != nil && ctx.Err() == nil {
			t.lg.Error("example failed", "example", t.example, "err", err)
		}
	}
	t.addresses()
	return nil
}

// filmExample is the name of the example that is part of this program.
const filmExample = "film"

// files returns the files of the example.
func (t *tour) files() fs.FS {
	if t.example == filmExample {
		return film.Files
	}
	return os.DirFS(t.example)
}

// show runs the queries of the example. It loads the example's data first, unless an earlier run has loaded an example.
func (t *tour) show(ctx context.Context, n *alpha.Node) error {
	example := t.files()
	marker := filepath.Join(t.flags.Data, "example.loaded")
	if _, err := os.Stat(marker); errors.Is(err, fs.ErrNotExist) {
		if err := t.load(ctx, n, example); err != nil {
			return err
		}
		if err := os.WriteFile(marker, []byte(t.example+"\n"), 0o644); err != nil {
			return err
		}
	}
	queries, err := fs.Glob(example, "queries/*.dql") // in the order of their names
	if err != nil {
		return err
	}
	for _, f := range queries {
		if err := t.runExample(ctx, n, example, f); err != nil {
			return fmt.Errorf("%s: %w", f, err)
		}
	}
	return nil
}

func (t *tour) load(ctx context.Context, n *alpha.Node, example fs.FS) error {
	schemas, err := fs.Glob(example, "*.schema")
	if err != nil {
		return err
	}
	cfg := live.Config{Files: example, Paths: []string{"."}, XIDDir: filepath.Join(t.flags.Data, "example-ids"), Logger: t.lg, Progress: t.out}
	cfg.OnPlan = func(*live.Plan) error { return nil } // its note would list the queries as left out
	if len(schemas) > 0 {
		cfg.Schema = schemas[0]
	}
	fmt.Fprintf(t.out, "Loading the example %s ...\n", t.example)
	_, err = live.Run(ctx, cfg, n.Server().Loader())
	return err
}

// runExample prints the query in a file and its result.
func (t *tour) runExample(ctx context.Context, n *alpha.Node, example fs.FS, file string) error {
	text, err := fs.ReadFile(example, file)
	if err != nil {
		return err
	}
	start := time.Now()
	resp, err := n.Executor().Execute(ctx, access.System(0), &api.Request{Query: string(text), ReadOnly: true}, txn.Options{})
	if err != nil {
		return err
	}
	elapsed := time.Since(start)
	fmt.Fprintf(t.out, "\n%s\n", strings.TrimSpace(string(text)))
	if err := cli.PrintJSON(t.out, resp.Json); err != nil {
		return err
	}
	_, err = fmt.Fprintf(t.out, "(%s)\n", elapsed.Round(time.Microsecond))
	return err
}

func (t *tour) addresses() {
	fmt.Fprintf(t.out, "\nDragg %s is up. Data is in %s.\n", cli.Version(), t.flags.Data)
	for _, a := range []struct {
		what string
		port int
	}{
		{"gRPC for clients", cli.AlphaGRPCPort},
		{"HTTP for clients", cli.AlphaHTTPPort},
		{"Bolt for clients", t.bolt.openPort},
		{"HTTP for Zero", cli.ZeroHTTPPort},
	} {
		if a.port != 0 {
			fmt.Fprintf(t.out, "  %-17s localhost:%d\n", a.what, a.port+t.flags.Offset)
		}
	}
	if t.console {
		scheme := "http"
		if t.flags.Security.certs != "" {
			scheme = "https"
		}
		fmt.Fprintf(t.out, "Open %s://localhost:%d in a browser.\n", scheme, cli.AlphaHTTPPort+t.flags.Offset)
	}
	fmt.Fprintln(t.out, "Press Ctrl-C to stop.")
}
