package operator

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/serve"
	"dragg/load/backup"
	"dragg/recovery"
)

// Recover returns the command that copies the data of stopped nodes into a new cluster.
func Recover() *cobra.Command {
	b, stopped, dryRun := &backupFlags{}, &StoppedFlags{}, false
	cmd := &cobra.Command{
		Use: "recover DIR...", Short: "Copy the data of a cluster that cannot run into a new one", Args: cobra.MinimumNArgs(1),
		Long: "Use this if all Zeros are lost, or the majority of a group. Stop the remaining nodes, and name all their data directories.\n" +
			"The command prints what may be missing, and then restores the data, users and groups into a new, empty cluster that was\n" +
			"started without --access. It does not change the directories.",
		Example: "  dragg recover --dry-run alpha1 alpha4 zero2     # only print what may be missing\n" +
			"  dragg recover alpha1 alpha4 zero2 --alpha new-cluster:9080\n" +
			"  dragg recover data --to /backup/rescued         # write a backup instead",
		RunE: func(cmd *cobra.Command, dirs []string) error {
			lg, err := b.log.Logger(cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			stopped.Dirs, stopped.KeyFile, stopped.allowLost = dirs, b.cfg.KeyFile, stopped.allowLost || dryRun
			return stopped.Open(cmd.Context(), cmd.OutOrStdout(), lg, func(c *recovery.Cluster, temp string) error {
				if dryRun {
					return nil
				}
				return b.recover(cmd, c, temp, lg)
			})
		},
	}
	b.add(cmd, "to", "write a backup instead of restoring the data")
	cmd.Flags().Lookup("encryption-key").Usage = "file with the key of the directories, which also encrypts the backup"
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "only print what may be missing")
	stopped.Add(cmd.Flags())
	return cli.Configurable(cmd)
}

// recover writes a backup of c. Unless the operator has asked for one, it is in the directory temp and is then restored.
func (b *backupFlags) recover(cmd *cobra.Command, c *recovery.Cluster, temp string, lg *slog.Logger) error {
	isKept := b.store != ""
	b.store = cmp.Or(b.store, filepath.Join(temp, "backup"))
	if _, err := BackUpStopped(cmd.Context(), c, b.store, b.cfg.KeyFile, lg); err != nil {
		return err
	}
	if isKept {
		_, err := fmt.Fprintf(cmd.OutOrStdout(), "The backup is complete. Restore it with: dragg restore --from %s\n", b.store)
		return err
	}
	return b.run(cmd, "to", func(ctx context.Context, cfg backup.Config) error {
		restored, err := backup.RestoreAndReport(ctx, cfg, 0)
		if err != nil {
			return err
		}
		_, err = fmt.Fprint(cmd.OutOrStdout(), "The data is restored. Do not start the old nodes again. Sites are not restored.\n",
			describeJobs(restored))
		return err
	})
}

// BackUpStopped writes a full backup of c to a location, and returns the settings that restore it.
func BackUpStopped(ctx context.Context, c *recovery.Cluster, location, keyFile string, lg *slog.Logger) (cfg backup.Config, err error) {
	cfg = backup.Config{Source: c, KeyFile: keyFile, Fast: true, Logger: lg}
	if cfg.Store, err = backup.OpenStore(location); err != nil {
		return cfg, fmt.Errorf("--to: %w", err)
	}
	_, err = backup.Run(ctx, cfg)
	return cfg, err
}

// StoppedFlags select the directories of stopped nodes.
type StoppedFlags struct {
	Dirs             []string
	KeyFile, tempDir string
	allowLost        bool
}

// Add adds the flags to a command.
func (s *StoppedFlags) Add(f *pflag.FlagSet) {
	f.StringVar(&s.tempDir, "tmp", "", "directory for temporary copies of the stopped nodes' data (default: that of the system)")
	f.BoolVar(&s.allowLost, "allow-lost-predicates", false, "continue although no directory is left of a group")
}

// Open locks and reads the directories, prints what may be missing, and calls use. temp is a directory that exists until use returns.
func (s *StoppedFlags) Open(
	ctx context.Context, out io.Writer, lg *slog.Logger, use func(c *recovery.Cluster, temp string) error,
) (err error) {
	nodes, err := recovery.FindNodes(s.Dirs)
	if err != nil {
		return err
	}
	for _, dir := range nodes {
		lock, err := serve.LockDir("reading", dir)
		if errors.Is(err, serve.ErrDirInUse) {
			return fmt.Errorf("a node is running on %s, or the directory is named twice: stop all nodes of the old cluster first", dir)
		}
		if err == nil { // otherwise, the directory is read-only, and no node can run on it
			defer func() { _ = lock.Release() }()
		}
	}
	temp, err := os.MkdirTemp(s.tempDir, "dragg-recover-")
	if err != nil {
		return fmt.Errorf("--tmp: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()
	c, err := recovery.Open(ctx, recovery.Config{Nodes: nodes, KeyFile: s.KeyFile, TempDir: temp, Logger: lg})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	report := c.Report()
	if _, err := fmt.Fprint(out, report); err != nil {
		return err
	}
	if len(report.Lost) > 0 && !s.allowLost {
		return errors.New("some predicates are in no directory: add a directory of their group, or continue with --allow-lost-predicates")
	}
	return use(c, temp)
}
