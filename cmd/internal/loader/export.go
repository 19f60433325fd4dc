package loader

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/cmd/internal/operator"
	"dragg/cmd/internal/serve"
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
			"  dragg live -s export/export.schema -f export/export.rdf.gz     # load it elsewhere\n" +
			"  dragg export --to tables --format parquet",
		RunE: func(cmd *cobra.Command, dirs []string) (err error) {
			isTables := slices.Contains([]string{"csv", "parquet", "graphml"}, format)
			switch {
			case dir == "":
				return errors.New("--to: give a directory for the files")
			case format != "rdf" && format != "json" && !isTables:
				return fmt.Errorf("--format must be rdf, json, csv, parquet or graphml, not %q", format)
			}
			if err := os.MkdirAll(dir, 0o700); err != nil {
				return err
			}
			data, schema := filepath.Join(dir, "export."+format+".gz"), filepath.Join(dir, "export.schema")
			if isTables {
				if data, err = tablesSource(dir); err != nil {
					return err
				}
				defer func() { err = errors.Join(err, os.RemoveAll(filepath.Dir(data))) }()
			}
			otherData := "export.json.gz"
			if format == "json" {
				otherData = "export.rdf.gz"
			}
			if err := checkOwnFiles(dir, "export.graphql", otherData); err != nil {
				return err
			}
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
				// A load of the directory would mix the two exports.
				if err := os.Remove(filepath.Join(dir, otherData)); err != nil && !errors.Is(err, os.ErrNotExist) {
					return err
				}
				for _, name := range slices.Sorted(maps.Keys(o.Omitted)) {
					_, _ = fmt.Fprintf(cmd.ErrOrStderr(), "left out the passwords in %s: only a current version of Dragg returns their hashes, "+
						"and only to a user who may make a backup\n", name)
				}
				if isTables {
					if err := writeTables(cmd, convert.TablesConfig{Data: data, Dir: dir, Format: format}, schema); err != nil {
						return errors.Join(err, os.Remove(schema))
					}
				} else {
					_, err = fmt.Fprintf(cmd.OutOrStdout(), "wrote %d %s; load them with: dragg live -s %s -f %s\n", o.Quads, unitOf(o), schema, data)
				}
				if format == "graphml" { // the schema does not describe its attributes
					return errors.Join(err, os.Remove(schema))
				}
				return errors.Join(err, exportGraphQL(cmd, query, filepath.Join(dir, "export.graphql")))
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&dir, "to", "", "directory for the files")
	f.StringVar(&format, "format", format, "format of the data: rdf, json, csv, parquet or graphml")
	f.StringVar(&stopped.KeyFile, "encryption-key", "", "file with the key of the data directories")
	stopped.Add(f)
	dst.AddAlpha(f)
	dst.AddOffset(f)
	return cli.Configurable(cmd)
}

// checkOwnFiles returns an error if dir has one of the named files, but no earlier export. An export replaces or deletes them.
func checkOwnFiles(dir string, names ...string) error {
	for _, name := range names {
		if serve.Contains(dir, name) && !serve.Contains(dir, "export.schema") {
			return fmt.Errorf("--to: %s has a file %s, but no earlier export; give another directory", dir, name)
		}
	}
	return nil
}

// tablesSource returns the name of a file for the N-Quads from which tables are written, in a new directory.
func tablesSource(dir string) (string, error) {
	if entries, err := os.ReadDir(dir); err != nil {
		return "", err
	} else if len(entries) > 0 { // a load of the directory would mix two exports
		return "", fmt.Errorf("--to: %s is not empty; give a new directory", dir)
	}
	temp, err := os.MkdirTemp(dir, ".temp-")
	return filepath.Join(temp, "export.rdf.gz"), err
}

func writeTables(cmd *cobra.Command, cfg convert.TablesConfig, schemaFile string) error {
	text, err := os.ReadFile(schemaFile)
	if err != nil {
		return err
	}
	cfg.Schema = string(text)
	n, err := convert.WriteTables(cmd.Context(), cfg)
	if err != nil {
		return err
	}
	summary := fmt.Sprintf("wrote %d nodes and %d edges", n.Nodes, n.Edges)
	switch {
	case cfg.Format == "graphml" && n.Rest > 0:
		summary += fmt.Sprintf("; %d values or edges are left out or lack their facets, which the other formats keep", n.Rest)
	case cfg.Format == "graphml":
	case n.Rest > 0:
		summary += fmt.Sprintf(", and %d N-Quads that tables cannot keep to %s", n.Rest, convert.RestFile)
		fallthrough
	default:
		summary += "; load them with: dragg live -f " + cfg.Dir
	}
	_, err = fmt.Fprintln(cmd.OutOrStdout(), summary)
	return err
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
	if err := writeText(name, text); err != nil {
		return err
	}
	_, err = fmt.Fprintf(cmd.OutOrStdout(), "wrote the GraphQL schema to %s; the load uploads it\n", name)
	return err
}

// writeText creates or replaces a file. If it fails, an earlier file stays as it is.
func writeText(name, text string) error {
	return convert.WriteFile(name, func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	})
}
