package operator

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"dragg/cluster/admin"
	"dragg/cmd/internal/cli"
)

// nodeRules returns the command for rules, which determine the graph nodes that user groups see.
func nodeRules() *cobra.Command {
	cmd := &cobra.Command{
		Use: "rule", Short: "Manage the rules that specify which graph nodes a group sees",
		Example: "  dragg access rule set nurses Patient 'eq(ward, $groups) OR eq(contact, $user)'\n" +
			"  dragg access rule remove nurses Patient",
		Args: cobra.NoArgs, RunE: cli.ShowHelp, FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(setNodeRule(), removeNodeRule(), showCommand("list", "Show all rules", showNodeRules))
	return cmd
}

func setNodeRule() *cobra.Command {
	o, in := &Operation{}, admin.NodeRule{}
	cmd := &cobra.Command{
		Use: "set GROUP TYPE FILTER", Short: "Let a group see the graph nodes of a type that satisfy a DQL filter", Args: cobra.ExactArgs(3),
		Long: "The first rule for a type hides its graph nodes from all users without a rule, except guardians. In the filter, $user is the\n" +
			"name of the user, and $groups are the user's groups. The rule replaces that of the same group and type.",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Group, in.Type, in.Filter = args[0], args[1], args[2]
			show, err := o.call(cmd.Context(), http.MethodPut, "/v1/access/rules", in, &in)
			if err != nil || !show {
				return err
			}
			_, err = fmt.Fprintf(o.out, "The group %s sees graph nodes of type %s if %s.\n%s", in.Group, in.Type, in.Filter, remarkOn(in))
			return err
		},
	}
	cmd.Flags().StringVar(&in.Variables, "variables", "", "DQL blocks that define variables for the filter")
	addNamespaceFlag(cmd, &in.Namespace)
	return o.add(cmd)
}

func addNamespaceFlag(cmd *cobra.Command, ns *uint64) {
	cmd.Flags().Uint64Var(ns, "namespace", 0, "namespace of the group")
}

func removeNodeRule() *cobra.Command {
	o, removed, ns := &Operation{}, admin.NodeRule{}, uint64(0)
	cmd := &cobra.Command{
		Use: "remove GROUP TYPE", Short: "Remove the rule of a group for a type", Args: cobra.ExactArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			path := fmt.Sprintf("/v1/access/rules/%d/%s/%s", ns, url.PathEscape(args[0]), url.PathEscape(args[1]))
			show, err := o.call(cmd.Context(), http.MethodDelete, path, nil, &removed)
			if err != nil || !show {
				return err
			}
			raw, err := o.Send(cmd.Context(), http.MethodGet, "/v1/access/rules", nil)
			if err != nil {
				return err
			}
			var left admin.NodeRules
			if err := o.Read(raw, &left); err != nil {
				return err
			}
			now := "The group no longer sees graph nodes of this type"
			if !slices.ContainsFunc(left.Rules, func(r admin.NodeRule) bool { return r.Namespace == ns && r.Type == removed.Type }) {
				now = "No rule for this type is left, so that all users see its graph nodes"
			}
			_, err = fmt.Fprintf(o.out, "The rule of group %s for type %s is removed. %s.\n", removed.Group, removed.Type, now)
			return err
		},
	}
	addNamespaceFlag(cmd, &ns)
	return o.add(cmd)
}

func showNodeRules(ctx context.Context, o *Operation) error {
	var a admin.NodeRules
	if show, err := o.call(ctx, http.MethodGet, "/v1/access/rules", nil, &a); !show {
		return err
	}
	var rows [][]any
	var remarks strings.Builder
	for _, r := range a.Rules {
		rows = append(rows, []any{r.Namespace, r.Group, r.Type, r.Filter, r.Variables})
		remarks.WriteString(remarkOn(r))
	}
	if err := o.printTable("NAMESPACE GROUP TYPE FILTER VARIABLES", rows); err != nil || remarks.Len() == 0 {
		return err
	}
	_, err := fmt.Fprint(o.out, "\n", remarks.String())
	return err
}

// remarkOn returns a line with the problem or the note of a rule, or "" if it has neither.
func remarkOn(r admin.NodeRule) string {
	name := fmt.Sprintf("rule of group %s for type %s", r.Group, r.Type)
	if r.Namespace != 0 {
		name += fmt.Sprintf(" in namespace %d", r.Namespace)
	}
	switch {
	case r.Problem != "":
		return fmt.Sprintf("The %s is broken: %s. The queries of the group fail until you change the schema or the rule.\n", name, r.Problem)
	case r.Note != "":
		return fmt.Sprintf("Note on the %s: %s.\n", name, r.Note)
	}
	return ""
}

// groupLimits returns the command for the limits of user groups.
func groupLimits() *cobra.Command {
	cmd := &cobra.Command{
		Use: "limit", Short: "Manage the limits of users, which are set for groups",
		Example: "  dragg access limit set analysts --requests 4 --query-edges 1000000 --query-timeout 10s",
		Args:    cobra.NoArgs, RunE: cli.ShowHelp, FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(setGroupLimits(), showCommand("list", "Show the limits of all groups", showGroupLimits))
	return cmd
}

func setGroupLimits() *cobra.Command {
	o, in, timeout := &Operation{}, admin.GroupLimits{}, time.Duration(0)
	cmd := &cobra.Command{
		Use: "set GROUP", Short: "Limit the requests of each member of a group", Args: cobra.ExactArgs(1),
		Long: "The command replaces all limits of the group. Without a flag, it removes them. The lowest limit of a user's groups applies.",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Group, in.QueryTimeout = args[0], timeout.Milliseconds()
			show, err := o.call(cmd.Context(), http.MethodPut, "/v1/access/limits", in, &in)
			if err != nil || !show {
				return err
			}
			return o.groupLimits([]admin.GroupLimits{in})
		},
	}
	cmd.Flags().Uint32Var(&in.Requests, "requests", 0, "requests at the same time")
	cmd.Flags().Uint64Var(&in.PendingBytes, "pending-bytes", 0, "bytes of changes that are not committed")
	cmd.Flags().Uint64Var(&in.QueryEdges, "query-edges", 0, "edges that a query follows")
	cmd.Flags().DurationVar(&timeout, "query-timeout", 0, "duration of a query")
	addNamespaceFlag(cmd, &in.Namespace)
	return o.add(cmd)
}

func showGroupLimits(ctx context.Context, o *Operation) error {
	var a admin.AllGroupLimits
	if show, err := o.call(ctx, http.MethodGet, "/v1/access/limits", nil, &a); !show {
		return err
	}
	return o.groupLimits(a.Limits)
}

func (o *Operation) groupLimits(all []admin.GroupLimits) error {
	number := func(n uint64) any {
		if n == 0 {
			return ""
		}
		return n
	}
	var rows [][]any
	for _, l := range all {
		timeout := any("")
		if l.QueryTimeout > 0 {
			timeout = time.Duration(l.QueryTimeout) * time.Millisecond
		}
		rows = append(rows, []any{l.Namespace, l.Group, number(uint64(l.Requests)), number(l.PendingBytes), number(l.QueryEdges), timeout})
	}
	return o.printTable("NAMESPACE GROUP REQUESTS PENDING-BYTES QUERY-EDGES QUERY-TIMEOUT", rows)
}
