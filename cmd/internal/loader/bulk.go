package loader

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"dragg/bulk"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/serve"
	"dragg/internal/unfinished"
	"dragg/load/live"
)

// Bulk returns the command that loads data into a new database.
func Bulk() *cobra.Command {
	f, a, cfg, loads := &serve.Flags{}, &serve.AlphaFlags{}, live.Config{}, loadFlags{}
	var groups int
	defaults := pflag.NewFlagSet("", pflag.ContinueOnError)
	f.Add(defaults, "data")
	a.Add(defaults)
	cmd := &cobra.Command{
		Use: "bulk", Short: "Load files into a new database, before it is started", Args: cobra.NoArgs,
		Long: "Load files into an empty data directory, many times faster than dragg live. Then start the database with dragg up. For a\n" +
			"cluster, start dragg zero with the directory zero in it, and dragg alpha with the directory alpha; further nodes receive the\n" +
			"data when they join. With --groups, the directories are zero1, and alpha1, alpha2 and so on for the groups.",
		Example: "  dragg bulk --data ./data --schema film.schema --files film.rdf.gz\n" +
			"  dragg up --data ./data",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if err := errors.Join(f.Check(), a.Check(&f.Security)); err != nil {
				return err
			}
			if err := serve.CheckBulkGroups(groups); err != nil {
				return err
			}
			if entries, err := os.ReadDir(f.Data); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			} else if len(entries) > 0 {
				return fmt.Errorf("--data: %s is not empty; use dragg live to load files into a running database", f.Data)
			}
			if err := loads.set(cmd, &cfg); err != nil {
				return err
			}
			if cfg.DryRun {
				if f.Data, err = os.MkdirTemp("", "dragg-bulk-"); err != nil {
					return err
				}
				defer func() { err = errors.Join(err, os.RemoveAll(f.Data)) }()
			}
			lg, err := f.Log.Logger(cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			cfg.Logger = lg
			load := serve.BulkConfig(f, a, groups, serve.LimitMemory(cmd.Context(), f.Memory), lg)
			load.Live = cfg
			lock, err := serve.LockDir("--data", load.Alpha.Dir)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, lock.Release()) }()
			stop, err := serve.ProfileCPU(f.Profile)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, stop()) }()
			load.TempDir = filepath.Join(f.Data, unfinished.Dir)
			if err := os.Mkdir(load.TempDir, 0o700); err != nil { // a new directory has none of the user's files, so it can be deleted
				return err
			}
			switch err := bulk.Run(cmd.Context(), load); {
			case cfg.DryRun:
				return err
			case errors.Is(err, bulk.ErrLacksUnique): // a server may start, so that the user can correct the duplicates
				return errors.Join(err, unfinished.Remove(f.Data))
			case err != nil:
				return errors.Join(err, fmt.Errorf("the load is incomplete: delete %s before you repeat it", f.Data))
			}
			if err := unfinished.Remove(f.Data); err != nil {
				return err
			}
			if groups > 1 {
				fmt.Fprintf(cmd.ErrOrStderr(), "to run all groups on this machine: dragg up --data %s --groups %d\n", f.Data, groups)
			}
			return nil
		},
	}
	flags := cmd.Flags()
	loads.add(flags, &cfg, "directory for the ids of nodes, for later loads that refer to them")
	flags.StringVarP(&f.Data, "data", "d", "data", "new data directory")
	flags.IntVar(&groups, "groups", 1, "number of groups, among which the predicates are divided by size")
	flags.Var(&f.Memory, "memory-limit", "memory limit of the process, such as 2GiB; 0 for 70 % of the container's or machine's memory")
	flags.StringVar(&f.Profile, "cpu-profile", "", "file for a CPU profile, for pprof")
	cli.AddKeyFile(flags, &f.KeyFile)
	f.Log.Add(flags)
	flags.Lookup("log-level").DefValue, f.Log.Level = "warn", "warn" // the load prints its own progress
	return cli.Configurable(cmd)
}
