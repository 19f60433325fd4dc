package operator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"dragg/alpha/changes"
	"dragg/cluster/admin"
	"dragg/cluster/wire"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Changes returns the command that prints committed transactions.
func Changes() *cobra.Command {
	dst, after, follow := &client.Target{}, "", false
	in := &pb.FollowRequest{}
	cmd := &cobra.Command{
		Use: "changes", Short: "Print committed transactions, one JSON object per line", Args: cobra.NoArgs,
		Long: "Print the transactions after a point in time, with the values before and after, in the order of their commits.\n\n" +
			"commit_ts in the last line is the position from which --after continues. A line without changes only advances it.\n" +
			"The servers keep the history for --history, and for a named follower up to --max-history.",
		Example: "  dragg changes --after 10m                    # of the last ten minutes\n" +
			"  dragg changes --follow --predicates name     # from now on\n" +
			"  dragg changes --follower shop                # what this follower has not received yet",
		RunE: func(cmd *cobra.Command, _ []string) error {
			in.Once = !follow
			if after != "" {
				ts, err := graph.ParseTimestamp(after, time.Now())
				if err != nil {
					return fmt.Errorf("--after: %w", err)
				}
				in.After = uint64(ts)
			} else if !follow && in.Follower == "" {
				return errors.New("specify --after, --follow or --follower")
			}
			err := followChanges(cmd.Context(), dst, in, func(t *pb.Transaction) error {
				line, err := changes.JSON(t)
				if err != nil {
					return err
				}
				_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s\n", line)
				return err
			})
			if follow {
				return cli.UntilStopped(cmd.Context(), err)
			}
			return err
		},
	}
	dst.AddAlpha(cmd.Flags())
	dst.AddOffset(cmd.Flags())
	cmd.Flags().StringVar(&after, "after", "",
		"position: a commit_ts, a time such as 2026-12-01T10:00:00Z, or a duration before now such as 10m")
	cmd.Flags().BoolVar(&follow, "follow", false, "wait for further transactions")
	cmd.Flags().StringVar(&in.Follower, "follower", "",
		"name of a follower: the servers keep the history for it, and it continues after the last transaction that it received")
	cmd.Flags().StringSliceVar(&in.Predicates, "predicates", nil, "only these predicates")
	cmd.Flags().StringSliceVar(&in.Types, "types", nil, "only nodes of these types")
	cmd.AddCommand(showCommand("followers", "Show the named followers", showFollowers),
		removeCommand("remove-follower NAME", "Remove a follower, so that the history is no longer kept for it", "/v1/followers",
			"The follower %s is removed.", true))
	return cli.Configurable(cmd)
}

// followChanges calls visit for every transaction of a change stream. If the connection is lost, it continues the stream, unless
// req.Once is set.
func followChanges(ctx context.Context, dst *client.Target, req *pb.FollowRequest, visit func(*pb.Transaction) error) error {
	return client.WithClient(ctx, dst, false, func(c *client.Client) error {
		for {
			err := followOnce(ctx, c, req, visit)
			if err == nil || ctx.Err() != nil {
				return ctx.Err()
			}
			if fault.ClassOf(fault.FromGRPC(err)) != fault.Unavailable || req.Once {
				return err
			}
			select {
			case <-ctx.Done():
				return ctx.Err()
			case <-time.After(time.Second):
			}
		}
	})
}

// followOnce receives a change stream until it ends. It updates the position in the request, with which the caller can continue
// the stream.
func followOnce(ctx context.Context, c *client.Client, req *pb.FollowRequest, visit func(*pb.Transaction) error) error {
	req.Pieces = true
	stream, err := pb.NewChangeStreamClient(c.Conn).Follow(ctx, req)
	if err != nil {
		return err
	}
	confirmed := time.Now()
	for {
		t, err := wire.ReceiveTransaction(stream.Recv)
		if errors.Is(err, io.EOF) {
			return confirm(ctx, c, req)
		}
		if err != nil {
			return err
		}
		if err := visit(t); err != nil {
			return err
		}
		req.After = t.CommitTs
		if time.Since(confirmed) > confirmInterval {
			if err := confirm(ctx, c, req); err != nil {
				return err
			}
			confirmed = time.Now()
		}
	}
}

// confirmInterval is the minimum time between two reports of a follower's position during a stream.
const confirmInterval = 10 * time.Second

// confirm reports the position of a named follower, so that the servers can delete the history up to it.
func confirm(ctx context.Context, c *client.Client, req *pb.FollowRequest) error {
	if req.Follower == "" || req.After == 0 {
		return nil
	}
	_, err := pb.NewChangeStreamClient(c.Conn).Confirm(ctx, &pb.ConfirmRequest{Follower: req.Follower, Position: req.After})
	return err
}

func showFollowers(ctx context.Context, o *Operation) error {
	var a admin.Followers
	if show, err := o.call(ctx, http.MethodGet, "/v1/followers", nil, &a); !show {
		return err
	}
	var rows [][]any
	for _, f := range a.Followers {
		rows = append(rows, []any{f.Name, f.Namespace, f.Position, f.Time.Format(time.RFC3339), f.Confirmed.Format(time.RFC3339)})
	}
	return o.printTable("FOLLOWER NAMESPACE POSITION TIME CONFIRMED", rows)
}
