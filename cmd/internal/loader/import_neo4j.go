package loader

import (
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/client"
	"dragg/load/live"
	"dragg/load/neo4j"
)

func importNeo4j() *cobra.Command {
	i, from := &importer{cfg: live.Config{Reading: live.Reading{Format: "neo4j"}}}, neo4j.Config{}
	cmd := &cobra.Command{
		Use: "neo4j URL | FILE...", Short: "Copy a running Neo4j, or load its export", Args: cobra.MinimumNArgs(1),
		Long: "With a URL, copy the nodes, relationships, indexes and constraints of a running Neo4j into an empty database, and compare\n" +
			"the two. Stop the programs that write to Neo4j first.\n\n" +
			"Otherwise, load the file that Neo4j writes with: CALL apoc.export.json.all('export.json')\n" +
			"For the CSV files of neo4j-admin import and of APOC, use dragg import csv.",
		Example: "  DRAGG_FROM_PASSWORD=secret dragg import neo4j bolt://old-server:7687\n" +
			"  dragg import neo4j export.json --parallel-edges",
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case !slices.ContainsFunc(args, neo4j.IsURL):
				return i.runFiles(cmd, args)
			case len(args) > 1:
				return errors.New("give either one URL, or files")
			}
			from.URL = args[0]
			return i.copyNeo4j(cmd, from)
		},
	}
	f := cmd.Flags()
	f.StringVar(&from.User, "from-user", "neo4j", "name for the login at a running Neo4j")
	f.StringVar(&from.Password, "from-password", "", "password for this login; other users cannot see it in DRAGG_FROM_PASSWORD")
	f.StringVar(&from.Database, "from-database", "", "database of a running Neo4j; by default that of the user")
	addEncoding(f, &i.cfg)
	return i.add(cmd)
}

// copyNeo4j copies a running Neo4j.
func (i *importer) copyNeo4j(cmd *cobra.Command, from neo4j.Config) error {
	for _, name := range []string{"out", "dry-run", "upsert-predicate", "encoding", "skipped-file"} {
		if f := cmd.Flags().Lookup(name); f.Value.String() != f.DefValue {
			return fmt.Errorf("--%s is only for files: remove it to copy a running Neo4j", name)
		}
	}
	if err := i.loads.set(cmd, &i.cfg); err != nil {
		return err
	}
	from.Concurrency, from.SkipErrors, from.Progress, from.Notices = i.cfg.Concurrency, i.cfg.SkipErrors, cmd.OutOrStdout(), cmd.ErrOrStderr()
	return client.WithClient(cmd.Context(), &i.at, true, func(c *client.Client) error {
		from.Target = c.CommitCypher
		return neo4j.Copy(cmd.Context(), from)
	})
}
