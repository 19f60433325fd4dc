package operator

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"gopkg.in/yaml.v3"

	"dragg/adapter"
	"dragg/adapter/cassandra"
	"dragg/adapter/debezium"
	"dragg/adapter/mongodb"
	"dragg/adapter/mysql"
	"dragg/adapter/plugin"
	"dragg/adapter/postgres"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
)

// Adapter returns the commands that keep another database and the graph equal.
func Adapter() *cobra.Command {
	cmd := &cobra.Command{
		Use: "adapter", Short: "Keep another database and the graph equal", Args: cobra.NoArgs, RunE: cli.ShowHelp,
		Long: "An adapter copies a database into the graph, and then passes on the changes of both sides. Rows become graph nodes, and\n" +
			"foreign keys become edges. docs/adapters.md is the guide.",
		Example: "  dragg adapter init postgres://ann@db-server/shop > shop.yaml\n" +
			"  dragg adapter run shop.yaml\n" +
			"  dragg adapter status",
		FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(initAdapter(), runAdapter(), adapterStatus(), retryAdapter(), verifyAdapter(), removeAdapter(), checkAdapter())
	return cmd
}

// openDatabase returns the database at a URL. described are the tables that the mapping file describes.
func openDatabase(source, name string, described []adapter.Table) (adapter.Database, error) {
	scheme, _, _ := strings.Cut(source, ":") // url.Parse refuses some lists of hosts
	switch strings.ToLower(scheme) {
	case "postgres", "postgresql":
		return postgres.New(source, name), nil
	case "mysql", "mariadb":
		return mysql.New(source, name)
	case "mongodb", "mongodb+srv":
		return mongodb.New(source, name, described)
	case "cassandra":
		return cassandra.New(source, name)
	case "kafka":
		return debezium.New(source, described)
	case "grpc":
		host, secure, err := plugin.ParseAddress(source)
		if err != nil {
			return nil, fmt.Errorf("the address of the plugin: %w", err)
		}
		conn, err := client.Dial(host, secure)
		if err != nil {
			return nil, err
		}
		return plugin.New(conn), nil
	}
	return nil, fmt.Errorf("%q: use an address such as postgres://ann@db-server/shop, mysql://ann@db-server/shop, "+
		"mongodb://db-server/shop or cassandra://node/shop?kafka=broker:9092/cdc, "+
		"kafka://broker:9092/shop for the topics of Debezium, or that of a plugin, such as "+
		"grpc://localhost:7200", source)
}

// databaseName returns the path of an address, which may have several hosts.
func databaseName(source string) string {
	_, rest, _ := strings.Cut(source, "://")
	rest, _, _ = strings.Cut(rest, "?")
	_, path, _ := strings.Cut(rest, "/")
	if text, err := url.PathUnescape(path); err == nil {
		path = text
	}
	return strings.Trim(path, "/")
}

func initAdapter() *cobra.Command {
	name := ""
	cmd := &cobra.Command{
		Use: "init URL", Short: "Write a mapping file for a database", Args: cobra.ExactArgs(1),
		Long: "Print a mapping of all tables to the graph. Change it before you run the adapter: rename predicates, and remove the columns\n" +
			"and tables that the graph does not need.",
		RunE: func(cmd *cobra.Command, args []string) error {
			if name == "" {
				name = databaseName(args[0])
			}
			db, err := openDatabase(args[0], name, nil)
			if err != nil {
				return err
			}
			tables, err := db.Tables(cmd.Context())
			if err != nil {
				return err
			}
			m, without := adapter.Propose(name, args[0], tables)
			if _, err := fmt.Fprint(cmd.OutOrStdout(), tableNotes(tables, without)); err != nil {
				return err
			}
			if len(m.Tables) == 0 {
				return errors.New("the database has no table with a primary key that can be followed")
			}
			out := yaml.NewEncoder(cmd.OutOrStdout())
			out.SetIndent(2)
			return errors.Join(out.Encode(m), out.Close())
		},
	}
	cmd.Flags().StringVar(&name, "name", "", "name of the adapter; the default is the name of the database")
	return cli.Configurable(cmd)
}

// tableNotes returns the comments at the start of a mapping file. without contains the tables that have no key.
func tableNotes(tables []adapter.Table, without []string) string {
	var b strings.Builder
	note := func(format string, args ...any) {
		b.WriteString("# " + strings.Join(strings.Fields(fmt.Sprintf(format, args...)), " ") + "\n")
	}
	for _, t := range tables {
		if t.Unsupported != "" {
			note("Table %s cannot be followed: %s.", t.Name, t.Unsupported)
		} else if slices.Contains(without, t.Name) {
			note("Table %s has no primary key, so its rows cannot be followed.", t.Name)
		}
		for _, text := range t.Notes {
			note("Table %s: %s", t.Name, text)
		}
		for _, c := range t.Columns {
			if c.Generated && len(t.Key) > 0 {
				note("Table %s: the database computes column %s, so the graph cannot change it.", t.Name, c.Name)
			}
		}
	}
	return b.String()
}

func checkAdapter() *cobra.Command {
	return cli.Configurable(&cobra.Command{
		Use: "check URL TABLE", Short: "Test a plugin", Args: cobra.ExactArgs(2),
		Long: "Test whether a plugin does what an adapter needs. The test writes a row to the table and deletes it.",
		RunE: func(cmd *cobra.Command, args []string) error {
			db, err := openDatabase(args[0], "check", nil)
			if err != nil {
				return err
			}
			hasBegun := false // the first test changes nothing, and fails if an adapter has the same name
			err = adapter.Check(cmd.Context(), db, args[1], func(name string, err error) {
				result := "FAILED"
				if err == nil {
					result, hasBegun = "ok", true
				}
				_, _ = fmt.Fprintf(cmd.OutOrStdout(), "%-7s %s\n", result, name)
			})
			if r, ok := db.(adapter.Remover); ok && hasBegun && !strings.HasPrefix(args[0], "grpc:") { // a plugin serves only one adapter
				_, failed := r.Remove(cmd.Context())
				err = errors.Join(err, failed)
			}
			return err
		},
	})
}
