package loader

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"dragg/bulk"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/serve"
	"dragg/load/live"
	"dragg/zero"
)

// Bulk returns the command that loads data into a new database.
func Bulk() *cobra.Command {
	f, a, cfg, loads := &serve.Flags{}, &serve.AlphaFlags{}, live.Config{}, loadFlags{}
	defaults := pflag.NewFlagSet("", pflag.ContinueOnError)
	f.Add(defaults, "data")
	a.Add(defaults)
	cmd := &cobra.Command{
		Use: "bulk", Short: "Load files into a new database, before it is started", Args: cobra.NoArgs,
		Long: "Load files into an empty data directory, many times faster than dragg live. Then start the database with dragg up. For a\n" +
			"cluster, start dragg zero with the directory zero in it, and dragg alpha with the directory alpha; further nodes receive the\n" +
			"data when they join.",
		Example: "  dragg bulk --data ./data --schema film.schema --files film.rdf.gz\n" +
			"  dragg up --data ./data",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if err := errors.Join(f.Check(), a.Check(&f.Security)); err != nil {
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
			zeroDir, alphaDir, temp := filepath.Join(f.Data, "zero"), filepath.Join(f.Data, "alpha"), filepath.Join(f.Data, "bulk")
			lock, err := serve.LockDir("--data", alphaDir)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, lock.Release()) }()
			stop, err := serve.ProfileCPU(f.Profile)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, stop()) }()
			if err := os.MkdirAll(temp, 0o700); err != nil {
				return err
			}
			memory := serve.LimitMemory(cmd.Context(), f.Memory)
			cfg.Logger = lg
			err = bulk.Run(cmd.Context(), bulk.Config{
				Live: cfg, Zero: f.Zero(zero.DefaultConfig(), zeroDir, lg), Alpha: a.Config(f, alphaDir, memory, lg),
				TempDir: temp, Workers: runtime.GOMAXPROCS(0),
			})
			if cfg.DryRun {
				return err
			}
			if err != nil {
				return errors.Join(err, fmt.Errorf("the load is incomplete: delete %s before you repeat it", f.Data))
			}
			return os.RemoveAll(temp)
		},
	}
	flags := cmd.Flags()
	loads.add(flags, &cfg, "directory for the ids of nodes, for later loads that refer to them")
	flags.StringVarP(&f.Data, "data", "d", "data", "new data directory")
	flags.Var(&f.Memory, "memory-limit", "memory limit of the process, such as 2GiB; 0 for 70 % of the container's or machine's memory")
	flags.StringVar(&f.Profile, "cpu-profile", "", "file for a CPU profile, for pprof")
	cli.AddKeyFile(flags, &f.KeyFile)
	f.Log.Add(flags)
	return cli.Configurable(cmd)
}
