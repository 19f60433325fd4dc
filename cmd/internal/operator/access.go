package operator

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"dragg/alpha/access"
	"dragg/cluster/admin"
	"dragg/cmd/internal/cli"
)

// Access returns the command that enables and disables access control.
func Access() *cobra.Command {
	cmd := &cobra.Command{
		Use: "access", Short: "Enable or disable access control, and manage tokens, rules and limits",
		Long: "Each command sends a request to any Zero, and must run on its machine or use --token. Use dragg acl for users and groups.",
		Example: "  dragg access enable                # clients must log in from now on\n" +
			"  dragg access revoke zoe            # zoe must log in again",
		Args: cobra.NoArgs, RunE: cli.ShowHelp, FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(enableAccess(), disableAccess(), revokeTokens(),
		resetRoot(), nodeRules(), groupLimits(),
		addProgram(),
		removeCommand("remove-program NAME", "Revoke the token of a program", "/v1/access/programs", "The token of %s is removed.", false),
		showCommand("programs", "Show the tokens of programs", showPrograms),
		showCommand("status", "Show whether access control is enabled", showAccess))
	return cmd
}

func showAccess(ctx context.Context, o *Operation) error {
	var a admin.Access
	show, err := o.call(ctx, http.MethodGet, "/v1/access", nil, &a)
	if err != nil || !show {
		return err
	}
	return o.printAccess(a)
}

func (o *Operation) printAccess(a admin.Access) error {
	state := "disabled"
	if a.Enabled {
		state = "enabled"
	}
	_, err := fmt.Fprintf(o.out, "Access control is %s. The number of namespaces is %d.\n", state, max(len(a.Namespaces), 1))
	return err
}

func enableAccess() *cobra.Command {
	o, from, to := &Operation{}, "", ""
	cmd := &cobra.Command{
		Use: "enable", Short: "Require clients to log in", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			var a admin.Access
			raw, err := o.Send(cmd.Context(), http.MethodGet, "/v1/access", nil)
			if err != nil {
				return err
			}
			if err := o.Read(raw, &a); err != nil {
				return err
			}
			in, first := admin.AccessSwitch{Enabled: true}, access.FirstPassword{}
			if len(a.Namespaces) == 0 { // access control was never enabled, so the user groot does not exist yet
				if first, err = newRootPassword(from, to); err != nil {
					return err
				}
				in.RootPassword, in.DefaultPassword = first.Hash, first.Default
			}
			show, err := o.call(cmd.Context(), http.MethodPut, "/v1/access", in, &a)
			if err != nil {
				return withPendingPassword(err, first)
			}
			if err := publishPassword(cmd, first, to); err != nil || !show {
				return err
			}
			return o.printAccess(a)
		},
	}
	addPasswordFlags(cmd, &from, &to)
	return o.add(cmd)
}

func disableAccess() *cobra.Command {
	o := &Operation{}
	return o.add(&cobra.Command{
		Use: "disable", Short: "Serve every client without a login", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			var a admin.Access
			show, err := o.call(cmd.Context(), http.MethodPut, "/v1/access", admin.AccessSwitch{}, &a)
			if err != nil || !show {
				return err
			}
			return o.printAccess(a)
		},
	})
}

func revokeTokens() *cobra.Command {
	o, in := &Operation{}, admin.UserTokens{}
	cmd := &cobra.Command{
		Use: "revoke USER", Short: "Revoke the tokens of a user, who must log in again", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			in.User = args[0]
			show, err := o.call(cmd.Context(), http.MethodPost, "/v1/access/revocations", in, &in)
			if err != nil || !show {
				return err
			}
			_, err = fmt.Fprintf(o.out, "The tokens of %s are revoked.\n", in.User)
			return err
		},
	}
	cmd.Flags().Uint64Var(&in.Namespace, "namespace", 0, "namespace of the user")
	return o.add(cmd)
}

func resetRoot() *cobra.Command {
	o, from, to, in := &Operation{}, "", "", admin.RootPassword{}
	cmd := &cobra.Command{
		Use: "reset-root-password", Short: "Set a new password of the user groot", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			first, err := newRootPassword(from, to)
			if err != nil {
				return err
			}
			in.Hash = first.Hash
			if _, err := o.call(cmd.Context(), http.MethodPost, "/v1/access/root-password", in, &admin.Access{}); err != nil {
				return withPendingPassword(err, first)
			}
			return publishPassword(cmd, first, to)
		},
	}
	addPasswordFlags(cmd, &from, &to)
	cmd.Flags().Uint64Var(&in.Namespace, "namespace", 0, "namespace of the user")
	return o.add(cmd)
}

func showPrograms(ctx context.Context, o *Operation) error {
	var a admin.Programs
	if show, err := o.call(ctx, http.MethodGet, "/v1/access/programs", nil, &a); !show {
		return err
	}
	var rows [][]any
	for _, p := range a.Programs {
		rows = append(rows, []any{p.Name, p.Namespace, strings.Join(p.Groups, ","), p.Role, p.End.Format(time.RFC3339)})
	}
	return o.printTable("NAME NAMESPACE GROUPS ROLE END", rows)
}

func addProgram() *cobra.Command {
	o, in := &Operation{}, admin.NewProgram{}
	var lifetime time.Duration
	cmd := &cobra.Command{
		Use: "add-program NAME", Short: "Create a token with which a program logs in, and print it", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			token := rand.Text()
			hash := sha256.Sum256([]byte(token))
			in.Name, in.Hash, in.End = args[0], hex.EncodeToString(hash[:]), time.Now().Add(lifetime).UTC()
			if _, err := o.Send(cmd.Context(), http.MethodPost, "/v1/access/programs", in); err != nil {
				return err
			}
			_, err := fmt.Fprintln(o.out, token)
			return err
		},
	}
	const year = 365 * 24 * time.Hour
	cmd.Flags().StringSliceVarP(&in.Groups, "groups", "g", nil, "groups whose permissions the program has")
	cmd.Flags().Lookup("groups").Annotations = map[string][]string{cli.EnvKey: {"program-groups"}} // DRAGG_GROUPS is a number, for dragg up
	cmd.Flags().StringVar(&in.Role, "role", "", "role for the administration of the cluster: "+strings.Join(admin.Roles(), ", "))
	cmd.Flags().Uint64Var(&in.Namespace, "namespace", 0, "namespace that the program uses")
	cmd.Flags().DurationVar(&lifetime, "lifetime", year, "time until the token expires")
	return o.add(cmd)
}
