package loader

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/cmd/internal/operator"
	"dragg/load/convert"
)

// Export returns the command that writes the data of a cluster to files.
func Export() *cobra.Command {
	dst, stopped, dir, format := &client.Target{}, &operator.StoppedFlags{}, "", "rdf"
	cmd := &cobra.Command{
		Use: "export [DIR...]", Short: "Write the data and schema of a cluster to files",
		Long: "Write one snapshot of everything that the user may read, with languages, facets and types. The files contain the hashes\n" +
			"of passwords if the user may make a backup. An export may take as long as the servers keep old snapshots: see\n" +
			"--history of dragg alpha.\n\n" +
			"With arguments, read the data directories of stopped nodes instead of a running cluster, as dragg recover does.",
		Example: "  dragg export --to export\n" +
			"  dragg live -s export/export.schema -f export/export.rdf.gz     # load it elsewhere",
		RunE: func(cmd *cobra.Command, dirs []string) error {
			switch {
			case dir == "":
				return errors.New("--to: give a directory for the files")
			case format != "rdf" && format != "json":
				return fmt.Errorf("--format must be rdf or json, not %q", format)
			}
			if err := os.MkdirAll(dir, 0o700); err != nil {
				return err
			}
			data, schema := filepath.Join(dir, "export."+format+".gz"), filepath.Join(dir, "export.schema")
			connect := func(fn func(*client.Client) error) error { return client.WithClient(cmd.Context(), dst, false, fn) }
			if stopped.Dirs = dirs; len(dirs) > 0 {
				connect = func(fn func(*client.Client) error) error {
					return withStoppedClient(cmd.Context(), stopped, cmd.OutOrStdout(), fn)
				}
			}
			return connect(func(c *client.Client) error {
				query := c.Snapshot()
				o, err := convertTo(cmd, data, schema, func(ctx context.Context, o *convert.Output) (string, error) {
					return convert.Dgraph(ctx, query, o)
				})
				if err != nil {
					return err
				}
				for _, name := range slices.Sorted(maps.Keys(o.Omitted)) {
					_, _ = fmt.Fprintf(cmd.ErrOrStderr(), "left out the passwords in %s: only a current version of Dragg returns their hashes, "+
						"and only to a user who may make a backup\n", name)
				}
				_, err = fmt.Fprintf(cmd.OutOrStdout(), "wrote %d %s; load them with: dragg live -s %s -f %s\n", o.Quads, unitOf(o), schema, data)
				return errors.Join(err, exportGraphQL(cmd, query, filepath.Join(dir, "export.graphql")))
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&dir, "to", "", "directory for the files")
	f.StringVar(&format, "format", format, "format of the data: rdf or json")
	f.StringVar(&stopped.KeyFile, "encryption-key", "", "file with the key of the data directories")
	stopped.Add(f)
	dst.AddAlpha(f)
	dst.AddOffset(f)
	return cli.Configurable(cmd)
}

// exportGraphQL writes the GraphQL schema to a file. If there is none, it removes the file of an earlier export.
func exportGraphQL(cmd *cobra.Command, query convert.QueryFunc, name string) error {
	text, err := convert.GraphQLSchema(cmd.Context(), query)
	if err != nil {
		return err
	}
	if text == "" {
		if err := os.Remove(name); !errors.Is(err, os.ErrNotExist) {
			return err
		}
		return nil
	}
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		return err
	}
	_, err = fmt.Fprintf(cmd.OutOrStdout(), "wrote the GraphQL schema to %s; the load uploads it\n", name)
	return err
}
