package operator

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"dragg/cluster/admin"
	"dragg/cmd/internal/cli"
	"dragg/internal/certs"
)

// Cert returns the commands that create and show certificates.
func Cert() *cobra.Command {
	dir, days := "certs", 365
	cmd := &cobra.Command{
		Use: "cert", Short: "Create and show the certificates of a cluster", Args: cobra.NoArgs,
		Example: "  dragg cert ca                          # once; keep ca.key off the nodes\n" +
			"  dragg cert node db1.example.com 10.0.0.1\n" +
			"  dragg cert user ann\n" +
			"  dragg cert list",
		RunE: cli.ShowHelp,
	}
	lifetime := func() (time.Duration, error) {
		if days < 1 || days > 3650 {
			return 0, fmt.Errorf("--days %d: must be from 1 to 3650", days)
		}
		return time.Duration(days) * 24 * time.Hour, nil
	}
	type action func(cmd *cobra.Command, args []string, lifetime time.Duration) error
	add := func(use, short string, args cobra.PositionalArgs, run action) *cobra.Command {
		c := &cobra.Command{Use: use, Short: short, Args: args, RunE: func(cmd *cobra.Command, args []string) error {
			life, err := lifetime()
			if err != nil {
				return err
			}
			return run(cmd, args, life)
		}}
		c.Flags().StringVar(&dir, "certs", "certs", "directory of the certificates")
		cmd.AddCommand(cli.Configurable(c))
		return c
	}
	written := func(cmd *cobra.Command, name string, err error) error {
		if err == nil {
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "Wrote %s/%s.crt and %s/%s.key.\n", dir, name, dir, name)
		}
		return err
	}
	add("ca", "Create the authority that signs all other certificates", cobra.NoArgs,
		func(cmd *cobra.Command, _ []string, _ time.Duration) error {
			return written(cmd, "ca", certs.CreateCA(dir))
		})
	node := add("node HOST...", "Create the certificate of a node that is reached at the given names and addresses", cobra.MinimumNArgs(1),
		func(cmd *cobra.Command, hosts []string, life time.Duration) error {
			return written(cmd, "node", certs.CreateNode(dir, hosts, life))
		})
	user := add("user NAME", "Create the certificate of a user of the database", cobra.ExactArgs(1),
		func(cmd *cobra.Command, args []string, life time.Duration) error {
			return written(cmd, "client."+args[0], certs.CreateClient(dir, args[0], certs.UserRole(args[0]), life))
		})
	role := ""
	operator := add("operator NAME", "Create the certificate of an operator of the cluster", cobra.ExactArgs(1),
		func(cmd *cobra.Command, args []string, life time.Duration) error {
			if !slices.Contains(admin.Roles(), role) {
				return fmt.Errorf("--role %q: must be one of %s", role, strings.Join(admin.Roles(), ", "))
			}
			return written(cmd, "client."+args[0], certs.CreateClient(dir, args[0], certs.OperatorRole(role), life))
		})
	operator.Flags().StringVar(&role, "role", "operator", "role: "+strings.Join(admin.Roles(), ", "))
	renew := add("renew NAME", "Replace a certificate, such as node or client.ann, by a new one", cobra.ExactArgs(1),
		func(cmd *cobra.Command, args []string, life time.Duration) error {
			return written(cmd, args[0], certs.Renew(dir, args[0], life))
		})
	for _, c := range []*cobra.Command{node, user, operator, renew} {
		c.Flags().IntVar(&days, "days", 365, "days until the certificate expires")
	}
	add("list", "Show the certificates and when they expire", cobra.NoArgs, func(cmd *cobra.Command, _ []string, _ time.Duration) error {
		list, err := certs.List(dir)
		if err != nil {
			return err
		}
		if len(list) == 0 {
			return fmt.Errorf("%s has no certificates; create them with dragg cert ca and dragg cert node", dir)
		}
		w := tabwriter.NewWriter(cmd.OutOrStdout(), 0, 0, 2, ' ', 0)
		_, err = fmt.Fprintln(w, "NAME\tROLE\tEXPIRES\tDAYS\tKEY\tHOSTS")
		for _, c := range list {
			key := "no"
			if c.HasKey {
				key = "yes"
			}
			days := int(time.Until(c.Expires).Hours() / 24)
			_, e := fmt.Fprintf(w, "%s\t%s\t%s\t%d\t%s\t%s\n", c.Name, c.Role, c.Expires.Format(time.DateOnly), days, key,
				strings.Join(c.Hosts, ", "))
			err = errors.Join(err, e)
		}
		return errors.Join(err, w.Flush())
	}).Aliases = []string{"ls"}
	return cmd
}
