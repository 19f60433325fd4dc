package devcluster

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/serve"
)

// Up returns the command that runs a Zero and an Alpha in one process, or a local cluster.
func Up() *cobra.Command {
	f, a, l := &serve.Flags{}, &serve.AlphaFlags{}, &localFlags{}
	var example string
	var small bool
	single := func() string { // a flag that applies to one process only
		switch {
		case small:
			return "--small"
		case example != "":
			return "--example"
		case f.Profile != "":
			return "--cpu-profile"
		}
		return ""
	}
	cmd := &cobra.Command{
		Use: "up", Short: "Run a database in one process, or a cluster on this machine", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if small {
				if err := setSmallDefaults(cmd.Flags()); err != nil {
					return err
				}
			}
			if err := errors.Join(f.Check(), a.Check(&f.Security), l.check()); err != nil {
				return err
			}
			l.bolt = &a.Bolt
			switch {
			case (l.isCluster() || l.sites > 0) && single() != "":
				return fmt.Errorf("%s needs a database in one process: omit --zeros, --groups, --replicas and --sites", single())
			case (l.isCluster() || l.sites > 0) && cmd.Flags().Changed("bolt-advertise"):
				return errors.New("--bolt-advertise names one Alpha: omit it, because the Alphas of a local cluster advertise their own ports")
			case l.sites > 0:
				l.alphaFlags = serve.ChangedAlphaFlags(cmd.Flags())
				return runSites(cmd.Context(), f, l, cmd.InOrStdin(), cmd.OutOrStdout(), cmd.ErrOrStderr())
			case l.isCluster():
				l.alphaFlags = serve.ChangedAlphaFlags(cmd.Flags())
				return runLocal(cmd.Context(), f, l, cmd.OutOrStdout(), cmd.ErrOrStderr())
			}
			if err := checkSingleNodeDir(f.Data); err != nil {
				return err
			}
			return serve.RunUp(cmd.Context(), f, a, example, cmd.OutOrStdout(), cmd.ErrOrStderr())
		},
	}
	f.Add(cmd.Flags(), "data")
	f.Parent.Add(cmd.Flags())
	a.Add(cmd.Flags())
	l.add(cmd.Flags())
	cmd.Flags().StringVar(&example, "example", "",
		"film, or a directory with a schema, data and queries; loaded into new data, then queried")
	cmd.Flags().BoolVar(&small, "small", false,
		"use little memory, and keep history for other sites for 30 days, for a device that is often offline; other flags take precedence")
	return cli.Configurable(cmd)
}
