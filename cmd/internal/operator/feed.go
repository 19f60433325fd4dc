package operator

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"dragg/alpha/feed"
	"dragg/cluster/admin"
	"dragg/cmd/internal/cli"
	"dragg/graph"
	"dragg/protos/pb"
)

// Feed returns the commands for feeds to other systems.
func Feed() *cobra.Command {
	cmd := &cobra.Command{
		Use: "feed", Short: "Send committed transactions to Kafka or to files", Args: cobra.NoArgs, RunE: cli.ShowHelp,
		Long: "A feed sends each committed transaction once, in the order of the commits, also after failures of the destination or of a\n" +
			"server. The cluster keeps the history for it up to --max-history. Each command sends a request to any Zero.",
		Example: "  dragg feed add shop --to kafka://broker:9092/shop --format debezium\n" +
			"  dragg feed add audit --to file:///var/lib/dragg/changes --predicates salary\n" +
			"  dragg feed list",
		FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(addFeed(), showCommand("list", "Show the feeds, with their positions and errors", showFeeds),
		removeCommand("remove NAME", "Remove a feed", "/v1/feeds", "The feed %s is removed.", true))
	return cmd
}

func addFeed() *cobra.Command {
	o, in, after := &Operation{}, admin.Feed{}, ""
	cmd := &cobra.Command{
		Use: "add NAME", Short: "Add a feed, or change its destination", Args: cobra.ExactArgs(1),
		Long: "Destinations:\n" + feed.Destinations,
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Name = args[0]
			if err := feed.Check(&pb.Feed{To: in.To, Format: in.Format}); err != nil {
				return err
			}
			if after != "" {
				ts, err := graph.ParseTimestamp(after, time.Now())
				if err != nil {
					return fmt.Errorf("--after: %w", err)
				}
				in.After = uint64(ts)
			}
			var out admin.Feed
			show, err := o.call(cmd.Context(), http.MethodPut, "/v1/feeds", in, &out)
			if err != nil || !show {
				return err
			}
			_, err = fmt.Fprintf(o.out, "The feed %s sends everything after %s to %s. Check it with dragg feed list.\n",
				out.Name, out.Time.Format(time.RFC3339), out.To)
			return err
		},
	}
	f := cmd.Flags()
	f.StringVar(&in.To, "to", "", "destination")
	f.StringVar(&in.Format, "format", "", "format of the messages: "+strings.Join(feed.Formats(), ", "))
	f.StringSliceVar(&in.Predicates, "predicates", nil, "only these predicates")
	f.StringSliceVar(&in.Types, "types", nil, "only graph nodes of these types")
	f.StringVar(&after, "after", "", "start of a new feed: a commit_ts, a time, or a duration before now such as 10m; default: now")
	f.Uint64Var(&in.Namespace, "namespace", 0, "namespace of the feed")
	return o.add(cmd)
}

func showFeeds(ctx context.Context, o *Operation) error {
	var a admin.Feeds
	if show, err := o.call(ctx, http.MethodGet, "/v1/feeds", nil, &a); !show {
		return err
	}
	var rows [][]any
	for _, f := range a.Feeds {
		state := "ok"
		if f.Error != "" {
			state = f.Error
		}
		rows = append(rows, []any{f.Name, f.Namespace, f.To, f.Time.Format(time.RFC3339), state})
	}
	return o.printTable("FEED NAMESPACE TO POSITION STATE", rows)
}
