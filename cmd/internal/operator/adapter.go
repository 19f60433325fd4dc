package operator

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/spf13/cobra"
	"gopkg.in/yaml.v3"

	"dragg/adapter"
	"dragg/adapter/debezium"
	"dragg/adapter/mariadb"
	"dragg/adapter/mongodb"
	"dragg/adapter/plugin"
	"dragg/adapter/postgres"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/protos/pb"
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
	cmd.AddCommand(initAdapter(), runAdapter(), adapterStatus(), checkAdapter())
	return cmd
}

// openDatabase returns the database at a URL. described are the tables that the mapping file describes.
func openDatabase(source, name string, described []adapter.Table) (adapter.Database, error) {
	u, err := url.Parse(source)
	if err != nil {
		return nil, fmt.Errorf("the address of the database: %w", err)
	}
	switch u.Scheme {
	case "postgres", "postgresql":
		return postgres.New(source, name), nil
	case "mariadb":
		return mariadb.New(source, name)
	case "mongodb", "mongodb+srv":
		return mongodb.New(source, name, described)
	case "kafka":
		return debezium.New(source, described)
	case "grpc":
		conn, err := client.Dial(u.Host, nil)
		if err != nil {
			return nil, err
		}
		return plugin.New(conn), nil
	}
	return nil, fmt.Errorf("%q: use an address such as postgres://ann@db-server/shop, mariadb://ann@db-server/shop or "+
		"mongodb://db-server/shop, kafka://broker:9092/shop for the topics of Debezium, or that of a plugin, such as "+
		"grpc://localhost:7200", source)
}

func initAdapter() *cobra.Command {
	name := ""
	cmd := &cobra.Command{
		Use: "init URL", Short: "Write a mapping file for a database", Args: cobra.ExactArgs(1),
		Long: "Print a mapping of all tables to the graph. Change it before you run the adapter: rename predicates, and remove the columns\n" +
			"and tables that the graph does not need.",
		RunE: func(cmd *cobra.Command, args []string) error {
			u, err := url.Parse(args[0])
			if err != nil {
				return err
			}
			if name == "" {
				name = strings.Trim(u.Path, "/")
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
			if len(m.Tables) == 0 {
				return errors.New("the database has no table with a primary key")
			}
			for _, t := range without {
				if _, err := fmt.Fprintf(cmd.OutOrStdout(), "# Table %s has no primary key, so its rows cannot be followed.\n", t); err != nil {
					return err
				}
			}
			out := yaml.NewEncoder(cmd.OutOrStdout())
			out.SetIndent(2)
			return errors.Join(out.Encode(m), out.Close())
		},
	}
	cmd.Flags().StringVar(&name, "name", "", "name of the adapter; the default is the name of the database")
	return cli.Configurable(cmd)
}

func runAdapter() *cobra.Command {
	at, log := &client.Target{}, &cli.LogFlags{}
	cmd := &cobra.Command{
		Use: "run FILE", Short: "Copy a database, and pass on the changes of both sides until Ctrl-C", Args: cobra.ExactArgs(1),
		Long: "Run the adapter that a mapping file describes. The first run copies all rows. Each later run continues where the one before\n" +
			"has ended. Run only one adapter with the same name at a time.",
		RunE: func(cmd *cobra.Command, args []string) error {
			lg, err := log.Logger(cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			text, err := os.ReadFile(args[0])
			if err != nil {
				return err
			}
			m, err := adapter.ReadMapping(text)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			db, err := openDatabase(m.Source, m.Name, m.Described())
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			return cli.UntilStopped(cmd.Context(), client.WithClient(cmd.Context(), at, true, func(c *client.Client) error {
				return adapter.Run(cmd.Context(), adapter.Config{
					Client: c, Changes: pb.NewChangeStreamClient(c.Conn), Database: db, Mapping: m, Logger: lg, Progress: cmd.OutOrStdout(),
				})
			}))
		},
	}
	at.AddAlpha(cmd.Flags())
	at.AddOffset(cmd.Flags())
	log.Add(cmd.Flags())
	return cli.Configurable(cmd)
}

func adapterStatus() *cobra.Command {
	at, asJSON := &client.Target{}, false
	cmd := &cobra.Command{
		Use: "status", Short: "Show the adapters, how far behind they are, and errors", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return client.WithClient(cmd.Context(), at, false, func(c *client.Client) error {
				states, err := readAdapters(cmd.Context(), c)
				if err != nil {
					return err
				}
				if asJSON {
					return json.NewEncoder(cmd.OutOrStdout()).Encode(states)
				}
				if len(states) == 0 {
					_, err := fmt.Fprintln(cmd.OutOrStdout(), "There are no adapters. dragg adapter init writes a mapping file for one.")
					return err
				}
				var rows [][]any
				for _, s := range states {
					state := s.Error
					switch {
					case state != "":
					case s.Position == "":
						state = "copying"
					case time.Since(s.Written) > time.Minute:
						state = "stopped"
					default:
						state = "running"
					}
					rows = append(rows, []any{s.Name, s.Position, ago(s.Time), ago(s.Written), state})
				}
				return cli.PrintTable(cmd.OutOrStdout(), "ADAPTER POSITION LAST-CHANGE ACTIVE STATE", rows)
			})
		},
	}
	at.AddAlpha(cmd.Flags())
	at.AddOffset(cmd.Flags())
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return cli.Configurable(cmd)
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
			return adapter.Check(cmd.Context(), db, args[1], func(name string, err error) {
				result := "ok"
				if err != nil {
					result = "FAILED"
				}
				_, _ = fmt.Fprintf(cmd.OutOrStdout(), "%-7s %s\n", result, name)
			})
		},
	})
}

// adapterState is the state of an adapter, which the adapter stores in the graph.
type adapterState struct {
	Name     string    `json:"name"`
	Position string    `json:"position,omitempty"` // in the changes of the other database
	Time     time.Time `json:"time,omitzero"`      // of the last change that the graph has received
	Written  time.Time `json:"written,omitzero"`   // when the adapter last wrote to the graph
	Error    string    `json:"error,omitempty"`
}

func readAdapters(ctx context.Context, c *client.Client) ([]adapterState, error) {
	resp, err := c.Query(ctx, &api.Request{ReadOnly: true, Query: `{ q(func: has(adapter.name), orderasc: adapter.name) {
		name: adapter.name position: adapter.position time: adapter.time written: adapter.written error: adapter.error
	} }`})
	if err != nil {
		return nil, err
	}
	var found struct{ Q []adapterState }
	return found.Q, json.Unmarshal(resp.Json, &found)
}
