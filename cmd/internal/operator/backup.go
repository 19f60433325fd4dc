package operator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/graph"
	"dragg/load/backup"
	"dragg/protos/pb"
)

// backupFlags are the flags that the commands backup and restore share.
type backupFlags struct {
	cfg   backup.Config
	at    client.Target
	store string
	log   cli.LogFlags
}

func (b *backupFlags) add(cmd *cobra.Command, flag, use string) {
	f := cmd.Flags()
	f.StringVar(&b.store, flag, "", use+": a directory, or s3://BUCKET/PATH")
	f.StringVar(&b.cfg.KeyFile, "encryption-key", "", "file with the key that encrypts the backup, of 16, 24 or 32 bytes")
	b.at.AddAlpha(f)
	b.at.AddOffset(f)
	b.log.Add(f)
}

// open sets the store and the logger of b.cfg. flag is the name of the flag for the store.
func (b *backupFlags) open(cmd *cobra.Command, flag string) (err error) {
	if b.store == "" {
		return fmt.Errorf("specify --%s with a directory, or s3://BUCKET/PATH", flag)
	}
	if b.cfg.Store, err = backup.OpenStore(b.store); err != nil {
		return fmt.Errorf("--%s: %w", flag, err)
	}
	b.cfg.Logger, err = b.log.Logger(cmd.ErrOrStderr())
	return err
}

// run calls fn with the backup.Config that the flags describe.
func (b *backupFlags) run(cmd *cobra.Command, flag string, fn func(context.Context, backup.Config) error) error {
	if err := b.open(cmd, flag); err != nil {
		return err
	}
	return client.WithClient(cmd.Context(), &b.at, false, func(c *client.Client) error {
		cluster := backup.Client{Backups: pb.NewBackupClient(c.Conn), Changes: pb.NewChangeStreamClient(c.Conn)}
		b.cfg.Source, b.cfg.Target, b.cfg.Blocks = cluster, cluster, true
		return fn(cmd.Context(), b.cfg)
	})
}

// Backup returns the command that backs up a running cluster.
func Backup() *cobra.Command {
	b, rate := &backupFlags{}, cli.Size(0)
	keep, isDryRun := time.Duration(0), false
	cmd := &cobra.Command{
		Use: "backup", Short: "Back up a running cluster", Args: cobra.NoArgs,
		Long: "Back up all data, definitions, users and groups of a running cluster.\n\n" +
			"The first backup in a directory contains everything, and each later one the transactions since then. An interrupted backup\n" +
			"continues when you run the command again. The environment contains the credentials for S3, as for other clients:\n" +
			"AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and AWS_ENDPOINT_URL.",
		Example: "  dragg backup --to /backup/shop\n  dragg backup check /backup/shop\n" +
			"  dragg backup schedule add nightly --to s3://backups/shop --every 24h --keep 720h\n" +
			"  dragg restore --from /backup/shop --at 2026-12-01T09:59:30Z",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if isDryRun {
				return printExpired(cmd, b.store, keep)
			}
			b.cfg.BytesPerSecond = int(rate)
			return b.run(cmd, "to", func(ctx context.Context, cfg backup.Config) error {
				m, err := backup.RunAndPrune(ctx, cfg, keep)
				if err != nil {
					return err
				}
				_, err = fmt.Fprintf(cmd.OutOrStdout(), "The %s backup up to %s is complete.\n", kindOf(m), timeOf(m.Upto))
				return err
			})
		},
	}
	b.add(cmd, "to", "destination")
	cmd.Flags().BoolVar(&b.cfg.Full, "full", false, "back up everything, not only the transactions since the last backup")
	cmd.Flags().BoolVar(&b.cfg.Fast, "fast", false, "read at full speed, which slows down clients")
	cmd.Flags().Var(&rate, "rate", "maximum bytes per second, before compression; 0 for no limit")
	cmd.Flags().DurationVar(&keep, "keep", 0,
		"time for which every past state can be restored; deletes backups that this does not need; 0 keeps all backups")
	cmd.Flags().BoolVar(&isDryRun, "dry-run", false, "only list the backups that --keep would delete")
	cmd.AddCommand(listBackups(), checkBackup(), scheduleBackups())
	return cli.Configurable(cmd)
}

// printExpired prints the backups that a successful backup with the retention keep would delete now.
func printExpired(cmd *cobra.Command, location string, keep time.Duration) error {
	if location == "" || keep == 0 {
		return errors.New("--dry-run lists the backups that --keep would delete: specify --to and --keep")
	}
	s, err := backup.OpenStore(location)
	if err != nil {
		return fmt.Errorf("--to: %w", err)
	}
	expired, ifFull, err := backup.PreviewPrune(cmd.Context(), s, keep, time.Now())
	if err != nil {
		return err
	}
	out := cmd.OutOrStdout()
	list := func(title string, backups []*backup.Manifest) error {
		if len(backups) == 0 {
			return nil
		}
		if _, err := fmt.Fprintf(out, title+"\n", counted(len(backups), "backup")); err != nil {
			return err
		}
		return printBackups(out, backups, nil)
	}
	if len(expired)+len(ifFull) == 0 {
		_, err := fmt.Fprintln(out, "A backup would delete nothing.")
		return err
	}
	return errors.Join(list("A backup would delete %s:", expired),
		list("If the cluster no longer has the history since the last backup, the new one is a full backup, and replaces %s:", ifFull))
}

func kindOf(m *backup.Manifest) string {
	if m.IsFull() {
		return "full"
	}
	return "incremental"
}

func timeOf(ts graph.Timestamp) string { return ts.Time().UTC().Format(time.RFC3339Nano) }

// printBackups prints a table of the complete backups, and says how many are not.
func printBackups(w io.Writer, complete, incomplete []*backup.Manifest) error {
	var rows [][]any
	for _, m := range complete {
		bytes := 0
		for _, f := range m.Files {
			bytes += f.Bytes
		}
		rows = append(rows, []any{timeOf(m.Upto), kindOf(m), len(m.Files), formatBytes(int64(bytes))})
	}
	err := (&Operation{out: w}).printTable("END KIND FILES SIZE", rows)
	if err == nil && len(incomplete) > 0 {
		_, err = fmt.Fprintf(w, "\nStill running or interrupted: %s.\n", counted(len(incomplete), "backup"))
	}
	return err
}

func listBackups() *cobra.Command {
	return cli.Configurable(&cobra.Command{
		Use: "list DIRECTORY", Short: "List backups, without reading their data", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := backup.OpenStore(args[0])
			if err != nil {
				return err
			}
			complete, incomplete, err := backup.Manifests(cmd.Context(), s)
			if err != nil {
				return err
			}
			if len(complete)+len(incomplete) == 0 {
				return fmt.Errorf("%s contains no backup: specify the destination of dragg backup --to", args[0])
			}
			return printBackups(cmd.OutOrStdout(), complete, incomplete)
		},
	})
}

func checkBackup() *cobra.Command {
	keyFile := ""
	cmd := &cobra.Command{
		Use: "check DIRECTORY", Short: "Check that backups can be restored", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := backup.OpenStore(args[0])
			if err != nil {
				return err
			}
			all, err := backup.Check(cmd.Context(), s, keyFile)
			if err != nil {
				return err
			}
			if err := printBackups(cmd.OutOrStdout(), all, nil); err != nil {
				return err
			}
			_, err = fmt.Fprintln(cmd.OutOrStdout(), "\nAll files are intact, and each backup can be restored.")
			return err
		},
	}
	cmd.Flags().StringVar(&keyFile, "encryption-key", "", "file with the key of an encrypted backup")
	return cli.Configurable(cmd)
}
