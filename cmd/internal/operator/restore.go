package operator

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/graph"
	"dragg/load/backup"
)

// Restore returns the command that restores a backup.
func Restore() *cobra.Command {
	b, at, only, into := &backupFlags{}, "", &backup.Selection{}, uint64(0)
	directory := &directoryFlags{}
	cmd := &cobra.Command{
		Use: "restore", Short: "Restore a backup", Args: cobra.NoArgs,
		Long: "Restore the data of any moment between the first and the last backup into a new cluster.\n\n" +
			"It may have another number of groups, and has the users and groups of the backup afterwards.\n\n" +
			"The fastest way is --data, which fills a new data directory like dragg bulk. Start the database afterwards.\n" +
			"Without --data, the command writes to a running cluster, which you have started without --access. Such a restore continues\n" +
			"after an interruption when you run the command again, unless clients have written meanwhile.",
		Example: "  dragg restore --from /backup/shop --data ./data && dragg up --data ./data\n" +
			"  dragg restore --from s3://backups/shop --at 2026-12-01T09:59:30Z\n" +
			"  dragg restore --from /backup/shop --at 10m --predicates name,age     # into the running cluster\n" +
			"  dragg restore --from /backup/shop --namespace 3 --into-namespace 7",
		RunE: func(cmd *cobra.Command, _ []string) error {
			var ts graph.Timestamp
			if at != "" {
				var err error
				if ts, err = graph.ParseTimestamp(at, time.Now()); err != nil {
					return fmt.Errorf("--at: %w", err)
				}
			}
			isPartial := len(only.Predicates) > 0 || cmd.Flags().Changed("namespace")
			if !isPartial && cmd.Flags().Changed("into-namespace") {
				return errors.New("--into-namespace needs the data to write there: specify --namespace or --predicates")
			}
			if isPartial {
				only.Into = only.Namespace
				if cmd.Flags().Changed("into-namespace") {
					only.Into = graph.Namespace(into)
				}
				b.cfg.Only = only
			}
			if err := directory.check(cmd.Flags(), isPartial); err != nil {
				return err
			}
			restored, err := restore(cmd, b, directory, ts)
			if err != nil {
				return err
			}
			text := fmt.Sprintf("The data as of %s is restored.\n", timeOf(restored.At))
			if directory.dir != "" {
				text += fmt.Sprintf("Start the database with: %s\n", directory.startCommand(b.cfg.KeyFile))
			}
			if !isPartial {
				text += describeJobs(restored)
			}
			_, err = fmt.Fprint(cmd.OutOrStdout(), text)
			return err
		},
	}
	directory.add(cmd.Flags())
	b.add(cmd, "from", "directory of the backups")
	cmd.Flags().StringVar(&b.cfg.Cluster, "cluster-id", "", "cluster whose backups are restored, if the directory has those of several")
	cmd.Flags().StringSliceVar(&only.Predicates, "predicates", nil, "restore only these predicates, into a cluster that lacks them")
	cmd.Flags().Uint64Var((*uint64)(&only.Namespace), "namespace", 0, "restore only this namespace, without its users and groups")
	cmd.Flags().Uint64Var(&into, "into-namespace", 0, "existing namespace to which the data of --namespace is written; default: the same")
	cmd.Flags().StringVar(&at, "at", "",
		"moment to restore: a time such as 2026-12-01T10:00:00Z, a duration before now such as 10m, or a commit_ts; default: the newest backup")
	return cli.Configurable(cmd)
}

// restore restores the backups as of ts into the new directory if there is one, and otherwise into the running cluster.
func restore(cmd *cobra.Command, b *backupFlags, directory *directoryFlags, ts graph.Timestamp) (restored backup.Restored, err error) {
	if directory.dir == "" {
		err = b.run(cmd, "from", func(ctx context.Context, cfg backup.Config) (err error) {
			restored, err = backup.RestoreAndReport(ctx, cfg, ts)
			return err
		})
		return restored, err
	}
	if err := b.open(cmd, "from"); err != nil {
		return restored, err
	}
	quiet := b.log
	if quiet.Level == "info" { // the restore logs its own progress
		quiet.Level = "warn"
	}
	nodeLog, err := quiet.Logger(cmd.ErrOrStderr())
	if err != nil {
		return restored, err
	}
	return directory.restore(cmd.Context(), b.cfg, ts, nodeLog)
}
