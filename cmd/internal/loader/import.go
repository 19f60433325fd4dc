package loader

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/load/convert"
	"dragg/load/live"
)

// importer converts the data of another database and loads it.
type importer struct {
	at    client.Target
	out   string // directory for the converted data; "" to load the data into the cluster
	log   cli.LogFlags
	cfg   live.Config
	loads loadFlags
	// graphQL is the GraphQL schema of the source; "" if it has none.
	graphQL string
}

// Import returns the commands that load data from other databases.
func Import() *cobra.Command {
	cmd := &cobra.Command{
		Use: "import", Short: "Load data from Dgraph, PostgreSQL, Neo4j, CSV or GraphML", Args: cobra.NoArgs, RunE: cli.ShowHelp,
		Long: "Convert the data and schema of another database, and load them into a running cluster. With --out, the converted\n" +
			"data is written to files for dragg live instead.",
		Example: "  dragg import dgraph old-server:9080\n" +
			"  dragg import postgres postgres://user@host/shop\n" +
			"  dragg import neo4j bolt://old-server:7687\n" +
			"  dragg import csv people.csv companies.csv --mapping mapping.yaml",
		FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(importDgraph(), importPostgres(), importNeo4j(), importCSV(), importGraphML())
	return cmd
}

func (i *importer) add(cmd *cobra.Command) *cobra.Command {
	f := cmd.Flags()
	f.StringVar(&i.out, "out", "", "directory for the converted data, instead of loading it")
	f.IntVarP(&i.cfg.Concurrency, "conc", "c", 4, "number of concurrent transactions")
	i.loads.addCommon(f, &i.cfg)
	i.log.Add(f)
	i.at.AddAlpha(f)
	i.at.AddOffset(f)
	return cli.Configurable(cmd)
}

func importDgraph() *cobra.Command {
	i, from := &importer{}, client.Target{}
	cmd := &cobra.Command{
		Use: "dgraph HOST[:PORT]", Short: "Load everything from a running cluster with the API of Dgraph", Args: cobra.ExactArgs(1),
		Long: "Copy the schema and data of a running cluster in one snapshot. Nodes keep their uids. From Dgraph, passwords are not copied,\n" +
			"and floats have six decimals, because its queries return no more. To keep both, export from that cluster and use dragg live.",
		RunE: func(cmd *cobra.Command, args []string) error {
			from.Alpha = args[0]
			return client.WithClient(cmd.Context(), &from, true, func(c *client.Client) error {
				return i.run(cmd, func(ctx context.Context, o *convert.Output) (_ string, err error) {
					query := c.Snapshot()
					if i.graphQL, err = convert.GraphQLSchema(ctx, query); err != nil {
						return "", err
					}
					return convert.Dgraph(ctx, query, o)
				})
			})
		},
	}
	cmd.Flags().Var(&from.Creds, "from-creds", `login at the other cluster: "user=NAME;password=PASSWORD;namespace=NUMBER"`)
	cmd.Flags().StringVar(&from.Certs, "from-certs", "", "directory with ca.crt and a client certificate for the other cluster")
	return i.add(cmd)
}

func importPostgres() *cobra.Command {
	i := &importer{}
	return i.add(&cobra.Command{
		Use: "postgres URL", Short: "Load a PostgreSQL database, with its foreign keys as edges", Args: cobra.ExactArgs(1),
		Long: "Copy all tables in one snapshot. Rows become nodes with the table as type, columns become predicates such as\n" +
			"film.title, and foreign keys become edges. The rows of a table that only connects two others become edges with facets.",
		RunE: func(cmd *cobra.Command, args []string) error {
			return i.run(cmd, func(ctx context.Context, o *convert.Output) (string, error) {
				return "", convert.Postgres(ctx, args[0], o)
			})
		},
	})
}

func importCSV() *cobra.Command {
	return importFiles("csv", &cobra.Command{
		Use: "csv FILE...", Short: "Load tables and edge lists, with their columns as predicates",
		Long: "Load tables whose first lines contain the names of the columns. The file name becomes the type, and each row a node.\n" +
			"A mapping changes this, and turns columns and whole tables into edges: see docs/import.md.",
	})
}

func importGraphML() *cobra.Command {
	return importFiles("graphml", &cobra.Command{Use: "graphml FILE...", Short: "Load GraphML, with the attributes of edges as facets"})
}

// importFiles completes a command that loads files of one format.
func importFiles(format string, cmd *cobra.Command) *cobra.Command {
	i := &importer{cfg: live.Config{Reading: live.Reading{Format: format}}}
	cmd.Args = cobra.MinimumNArgs(1)
	cmd.RunE = i.runFiles
	if addEncoding(cmd.Flags(), &i.cfg); format == "csv" {
		i.loads.addTables(cmd.Flags(), &i.cfg)
	} else if format == "graphml" {
		addEdgeColumn(cmd.Flags(), &i.cfg)
	}
	return i.add(cmd)
}

// runFiles loads or converts files.
func (i *importer) runFiles(cmd *cobra.Command, paths []string) error {
	if i.cfg.Paths = paths; i.out == "" {
		return i.load(cmd)
	}
	if err := i.loads.setEnds(&i.cfg.Table); err != nil {
		return err
	}
	files := convert.FileConfig{Paths: paths, Format: i.cfg.Format, Encoding: i.cfg.Encoding, Mapping: i.cfg.Mapping, Table: i.cfg.Table}
	return i.run(cmd, func(ctx context.Context, o *convert.Output) (string, error) { return "", convert.Files(ctx, files, o) })
}

// load loads the files of the importer, without changing a definition.
func (i *importer) load(cmd *cobra.Command) (err error) {
	if i.cfg.Logger, err = i.log.Logger(cmd.ErrOrStderr()); err != nil {
		return err
	}
	if err := i.loads.set(cmd, &i.cfg); err != nil {
		return err
	}
	i.cfg.KeepDefinitions = true
	return client.WithClient(cmd.Context(), &i.at, true, func(c *client.Client) error { return runLive(cmd.Context(), c, nil, i.cfg) })
}

// run converts data to files and loads them, unless the user requested only the files. source writes the data to the Output, and may
// return schema text. If it returns "", the schema is derived from the data.
func (i *importer) run(cmd *cobra.Command, source func(context.Context, *convert.Output) (schema string, err error)) (err error) {
	if i.out != "" && (i.cfg.DryRun || i.cfg.UpsertPredicate != "" || i.loads.onError != "stop" || i.loads.mappingTo != "") {
		return errors.New("--out only converts, so it excludes --dry-run, --upsert-predicate, --on-error and --write-mapping")
	}
	dir := i.out
	if dir == "" {
		if dir, err = os.MkdirTemp("", "dragg-import-"); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	} else if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	i.cfg.Schema, i.cfg.Paths = filepath.Join(dir, "import.schema"), []string{filepath.Join(dir, "import.rdf.gz")}
	o, err := convertTo(cmd, i.cfg.Paths[0], i.cfg.Schema, source)
	if err != nil {
		return err
	}
	if i.graphQL != "" {
		if err := writeText(filepath.Join(dir, "import.graphql"), i.graphQL); err != nil {
			return err
		}
	}
	if err := (&live.Plan{Notes: o.Notes()}).Print(cmd.OutOrStdout(), true); err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(o.Omitted)) {
		if _, err := fmt.Fprintf(cmd.ErrOrStderr(), "left out %d values of %s, which have no equivalent\n", o.Omitted[name], name); err != nil {
			return err
		}
	}
	if i.out != "" {
		_, err := fmt.Fprintf(cmd.OutOrStdout(), "wrote %d N-Quads; load them with: dragg live -s %s -f %s%s\n",
			o.Quads, i.cfg.Schema, i.cfg.Paths[0], map[bool]string{true: " --parallel-edges"}[i.cfg.ParallelEdges])
		return err
	}
	return i.load(cmd)
}

// convertTo is convert.WriteFiles, and prints the progress.
func convertTo(
	cmd *cobra.Command, data, schema string, source func(context.Context, *convert.Output) (string, error),
) (*convert.Output, error) {
	return convert.WriteFiles(data, schema, func(o *convert.Output) (string, error) {
		reported := time.Now()
		o.Progress = func() {
			if time.Since(reported) > time.Second {
				reported = time.Now()
				_, _ = fmt.Fprintf(cmd.OutOrStdout(), "converted %d %s\n", o.Quads, unitOf(o))
			}
		}
		text, err := source(cmd.Context(), o)
		for _, notice := range o.Notices {
			_, _ = fmt.Fprintln(cmd.ErrOrStderr(), notice)
		}
		return text, err
	})
}

func unitOf(o *convert.Output) string {
	if o.JSON {
		return "JSON objects"
	}
	return "N-Quads"
}
