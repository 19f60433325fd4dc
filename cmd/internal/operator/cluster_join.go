package operator

import (
	"fmt"
	"net/http"
	"net/url"

	"github.com/spf13/cobra"

	"dragg/cluster/admin"
)

func joinParts() *cobra.Command {
	o, want := &Operation{}, admin.JoinRequest{}
	var background, cancel bool
	cmd := &cobra.Command{
		Use: "join PREDICATE", Short: "Join the parts of a split predicate without interrupting its use", Args: cobra.ExactArgs(1),
		Long: "All parts move to the group of the first one, and become one tablet there. The command waits for the end of the join.\n" +
			"Ctrl-C ends only the wait. To add a node to the cluster, see dragg cluster join-command.",
		Example: "  dragg cluster join friend",
		RunE: func(cmd *cobra.Command, args []string) error {
			method, path, body := http.MethodPost, "/v1/tablets/"+url.PathEscape(args[0])+"/join", any(want)
			var op admin.Operation
			if cancel {
				method, path, body = http.MethodDelete, fmt.Sprintf("%s?namespace=%d", path, want.Namespace), nil
			}
			if background || cancel {
				if show, err := o.call(cmd.Context(), method, path, body, &op); !show {
					return err
				}
				return o.operations([]admin.Operation{op})
			}
			return o.startAndWait(cmd, method, path, body)
		},
	}
	cmd.Flags().Uint64Var(&want.Namespace, "namespace", 0, "namespace of the predicate")
	cmd.Flags().BoolVar(&background, "background", false, "return without waiting for the end of the join")
	cmd.Flags().BoolVar(&cancel, "cancel", false, "stop a join after its current move")
	cmd.MarkFlagsMutuallyExclusive("background", "cancel")
	return o.add(cmd)
}

// printJoin prints the outcome of a join. It returns an error if the join has failed.
func (o *Operation) printJoin(op admin.Operation) error {
	if op.State != admin.StateDone {
		return fmt.Errorf("predicate %s is still split: %s", op.Predicate, op.Reason)
	}
	if o.asJSON {
		return nil
	}
	_, err := fmt.Fprintf(o.out, "Predicate %s is one tablet in group %d now.\n", op.Predicate, op.To)
	return err
}
