package operator

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"dragg/cluster/admin"
	"dragg/cmd/internal/cli"
)

// get requests a path and decodes the response into result, also with --json.
func (o *Operation) get(ctx context.Context, path string, result any) error {
	raw, err := o.Send(ctx, http.MethodGet, path, nil)
	if err != nil {
		return err
	}
	return o.Read(raw, result)
}

func showNodes(ctx context.Context, o *Operation) error {
	raw, err := o.Send(ctx, http.MethodGet, "/v1/nodes", nil)
	if err != nil {
		return err
	}
	var a admin.Nodes
	if err := o.Read(raw, &a); err != nil {
		return err
	}
	// A Zero of version 0.1.0-08dd9995 has the versions only in its measurements.
	var m admin.Measurements
	if !slices.ContainsFunc(a.Nodes, func(n admin.Node) bool { return n.Version != "" }) && o.get(ctx, "/v1/measurements", &m) == nil {
		a.SetVersions(m)
		if raw, err = json.Marshal(a); err != nil {
			return err
		}
	}
	if o.asJSON {
		return cli.PrintJSON(o.out, raw)
	}
	var rows [][]any
	row := func(n admin.Node, role string) {
		var notes []string
		if n.Unresponsive {
			notes = append(notes, "unresponsive")
		}
		if n.Joining {
			notes = append(notes, "receiving the data")
		}
		if n.Draining {
			notes = append(notes, "draining")
		}
		rows = append(rows, []any{n.ID, n.Kind, n.Group, n.Address, role, cmp.Or(n.Version, "unknown"), strings.Join(notes, ", ")})
	}
	for _, n := range a.Nodes {
		switch {
		case n.Leader:
			row(n, "leader")
		case n.Learner:
			row(n, "learner")
		default:
			row(n, "follower")
		}
	}
	for _, n := range a.Removed {
		row(n, "removed")
	}
	return o.printTable("ID KIND GROUP ADDRESS ROLE VERSION NOTES", rows)
}

func addNode() *cobra.Command {
	o, want := &Operation{}, admin.NewNode{}
	cmd := &cobra.Command{
		Use: "join-command", Short: "Print the command that adds an Alpha", Args: cobra.NoArgs,
		Long: "An Alpha joins the cluster when it is started. This prints the command for its machine, or an error if its group is full.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			var a admin.AddNodeReply
			if show, err := o.call(cmd.Context(), http.MethodPost, "/v1/nodes", want, &a); !show {
				return err
			}
			_, err := fmt.Fprintf(o.out, "%s\n\n%s\n", a.Command, a.Note)
			return err
		},
	}
	cmd.Flags().Uint32Var(&want.Group, "group", 0, "group of the new Alpha; 0 lets Zero choose")
	cmd.Flags().BoolVar(&want.Learner, "learner", false, "add a learner, which serves reads and has no vote")
	return o.add(cmd)
}

func drain() *cobra.Command {
	o := &Operation{}
	return o.add(&cobra.Command{
		Use: "drain NODE", Short: "Move leaderships and tablets off an Alpha", Args: cobra.ExactArgs(1),
		Long: "The Alpha transfers its leadership if another voter of its group can lead. When all voters of a group are drained, the\n" +
			"group's tablets move to other groups. When dragg cluster operations reports the drain as done, stop or remove the Alpha.",
		RunE: func(cmd *cobra.Command, args []string) error {
			id, err := numberOf("NODE", args[0])
			if err != nil {
				return err
			}
			var op admin.Operation
			if show, err := o.call(cmd.Context(), http.MethodPost, fmt.Sprintf("/v1/nodes/%d/drain", id), struct{}{}, &op); !show {
				return err
			}
			_, err = fmt.Fprintf(o.out, "Draining node %d of group %d; dragg cluster operations %s shows the progress.\n",
				op.Node, op.From, op.ID)
			return err
		},
	})
}

func undrain() *cobra.Command {
	o := &Operation{}
	return o.add(&cobra.Command{
		Use: "undrain NODE", Short: "End the draining of an Alpha", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			id, err := numberOf("NODE", args[0])
			if err != nil {
				return err
			}
			var n admin.Node
			if show, err := o.call(cmd.Context(), http.MethodPost, fmt.Sprintf("/v1/nodes/%d/undrain", id), struct{}{}, &n); !show {
				return err
			}
			_, err = fmt.Fprintf(o.out, "Node %d of group %d is no longer draining.\n", n.ID, n.Group)
			return err
		},
	})
}

func removeNode() *cobra.Command {
	o, kind := &Operation{}, ""
	cmd := &cobra.Command{
		Use: "remove NODE", Short: "Remove an Alpha or a Zero from the cluster permanently", Args: cobra.ExactArgs(1),
		Long: "The id of a removed node is not reused. The last replica of a group with data cannot be removed. If a node has lost its\n" +
			"data, remove it and start a new one.",
		RunE: func(cmd *cobra.Command, args []string) error {
			id, err := numberOf("NODE", args[0])
			if err != nil {
				return err
			}
			var n admin.Node
			path := fmt.Sprintf("/v1/nodes/%d?kind=%s", id, url.QueryEscape(kind))
			if show, err := o.call(cmd.Context(), http.MethodDelete, path, nil, &n); !show {
				return err
			}
			_, err = fmt.Fprintf(o.out, "%s at %s was removed from group %d.\n", nodeName(n), n.Address, n.Group)
			return err
		},
	}
	cmd.Flags().StringVar(&kind, "kind", "alpha", "kind of the node: alpha or zero, which have separate ids")
	return o.add(cmd)
}

func transferLeader() *cobra.Command {
	o := &Operation{}
	return o.add(&cobra.Command{
		Use: "transfer-leader GROUP NODE", Short: "Make a voter the leader of its group; group 0 is the Zeros", Args: cobra.ExactArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			group, err1 := numberOf("GROUP", args[0])
			node, err2 := numberOf("NODE", args[1])
			if err := errors.Join(err1, err2); err != nil {
				return err
			}
			want := admin.LeaderRequest{Node: node}
			if show, err := o.call(cmd.Context(), http.MethodPost, fmt.Sprintf("/v1/groups/%d/leader", group), want, &want); !show {
				return err
			}
			_, err := fmt.Fprintf(o.out, "Node %d leads group %d.\n", want.Node, group)
			return err
		},
	})
}
