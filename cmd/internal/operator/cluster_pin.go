package operator

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"dragg/cluster/admin"
	"dragg/internal/storedname"
)

func pin() *cobra.Command {
	o, want := &Operation{}, admin.MoveRequest{}
	cmd := &cobra.Command{
		Use: "pin PREDICATE... GROUP", Short: "Keep predicates in a group", Args: cobra.MinimumNArgs(2),
		Long: "Zero moves the predicates to the group, even if rebalancing is off, and moves them away only while the group is draining.\n" +
			"The command does not wait for the moves; dragg cluster tablets shows them and the pins.",
		Example: "  dragg cluster pin name friend 2",
		RunE: func(cmd *cobra.Command, args []string) error {
			last := len(args) - 1
			group, err := numberOf("GROUP", args[last])
			if err != nil {
				return err
			}
			if want.Group = uint32(group); uint64(want.Group) != group {
				return fmt.Errorf("GROUP: %d is not a valid group", group)
			}
			return o.setPins(cmd.Context(), want.Namespace, args[:last], http.MethodPut, "", want)
		},
	}
	cmd.Flags().Uint64Var(&want.Namespace, "namespace", 0, "namespace of the predicates")
	return o.add(cmd)
}

func unpin() *cobra.Command {
	o, namespace := &Operation{}, uint64(0)
	cmd := &cobra.Command{
		Use: "unpin PREDICATE...", Short: "Let rebalancing move pinned predicates again", Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return o.setPins(cmd.Context(), namespace, args, http.MethodDelete, fmt.Sprintf("?namespace=%d", namespace), nil)
		},
	}
	cmd.Flags().Uint64Var(&namespace, "namespace", 0, "namespace of the predicates")
	return o.add(cmd)
}

// setPins sends the same request about the pin of each predicate, and prints the results. It changes nothing if a name is unknown.
func (o *Operation) setPins(ctx context.Context, namespace uint64, predicates []string, method, query string, body any) error {
	if len(predicates) > 1 {
		var all admin.Tablets
		if err := o.get(ctx, "/v1/tablets", &all); err != nil {
			return err
		}
		unknown := slices.DeleteFunc(slices.Clone(predicates), func(name string) bool {
			return slices.ContainsFunc(all.Tablets, func(t admin.TabletInfo) bool { return t.Namespace == namespace && t.Predicate == name })
		})
		if len(unknown) > 0 {
			return fmt.Errorf("there is no predicate %s, so no pin was changed; dragg cluster tablets lists them%s",
				strings.Join(unknown, " or "), storedname.Hint(unknown[0]))
		}
	}
	for _, name := range predicates {
		var p admin.Pin
		show, err := o.call(ctx, method, "/v1/tablets/"+url.PathEscape(name)+"/pin"+query, body, &p)
		switch {
		case !show:
		case p.PinnedTo == 0:
			_, err = fmt.Fprintf(o.out, "Predicate %s is not pinned.\n", name)
		case p.PinnedTo == p.Group:
			_, err = fmt.Fprintf(o.out, "Predicate %s is pinned to group %d.\n", name, p.PinnedTo)
		default:
			_, err = fmt.Fprintf(o.out, "Predicate %s is pinned to group %d, and will move there from group %d.\n", name, p.PinnedTo, p.Group)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
