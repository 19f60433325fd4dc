package command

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
	"dragg/load/live"
)

// Bulk returns the command that loads data into a new database.
func Bulk() *cobra.Command {
	f, a, cfg, loads := &serverFlags{}, &alphaFlags{}, live.Config{}, loadFlags{}
	defaults := pflag.NewFlagSet("", pflag.ContinueOnError)
	f.add(defaults, "data")
	a.add(defaults)
	cmd := &cobra.Command{
		Use: "bulk", Short: "Load files into a new database, before it is started", Args: cobra.NoArgs,
		Long: "Load files into an empty data directory, many times faster than dragg live. Then start the database with dragg up. For a\n" +
			"cluster, start dragg zero with the directory zero in it, and dragg alpha with the directory alpha; further nodes receive the\n" +
			"data when they join.",
		Example: "  dragg bulk --data ./data --schema film.schema --files film.rdf.gz\n" +
			"  dragg up --data ./data",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if err := errors.Join(f.check(), a.check(&f.security)); err != nil {
				return err
			}
			if entries, err := os.ReadDir(f.data); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			} else if len(entries) > 0 {
				return fmt.Errorf("--data: %s is not empty; use dragg live to load files into a running database", f.data)
			}
			if err := loads.set(cmd, &cfg); err != nil {
				return err
			}
			if cfg.DryRun {
				if f.data, err = os.MkdirTemp("", "dragg-bulk-"); err != nil {
					return err
				}
				defer func() { err = errors.Join(err, os.RemoveAll(f.data)) }()
			}
			lg, err := f.log.logger(cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			zeroDir, alphaDir, temp := filepath.Join(f.data, "zero"), filepath.Join(f.data, "alpha"), filepath.Join(f.data, "bulk")
			lock, err := lockDir("--data", alphaDir)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, lock.release()) }()
			stop, err := profileCPU(f.profile)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, stop()) }()
			if err := os.MkdirAll(temp, 0o700); err != nil {
				return err
			}
			memory := limitMemory(cmd.Context(), f.memory)
			cfg.Logger = lg
			err = bulk.Run(cmd.Context(), bulk.Config{
				Live: cfg, Zero: f.zero(zeroDir, lg), Alpha: a.config(f, alphaDir, memory, lg),
				TempDir: temp, Workers: runtime.GOMAXPROCS(0),
			})
			if cfg.DryRun {
				return err
			}
			if err != nil {
				return errors.Join(err, fmt.Errorf("the load is incomplete: delete %s before you repeat it", f.data))
			}
			return os.RemoveAll(temp)
		},
	}
	flags := cmd.Flags()
	loads.add(flags, &cfg, "directory for the ids of nodes, for later loads that refer to them")
	flags.StringVarP(&f.data, "data", "d", "data", "new data directory")
	flags.Var(&f.memory, "memory-limit", "memory limit of the process, such as 2GiB; 0 for 70 % of the container's or machine's memory")
	flags.StringVar(&f.profile, "cpu-profile", "", "file for a CPU profile, for pprof")
	addKeyFile(flags, &f.keyFile)
	f.log.add(flags)
	return configurable(cmd)
}
