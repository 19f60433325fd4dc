package operator

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"dragg/cluster/admin"
	"dragg/cmd/internal/cli"
)

// scheduleBackups returns the commands for backups that the cluster makes itself.
func scheduleBackups() *cobra.Command {
	cmd := &cobra.Command{
		Use: "schedule", Short: "Let the cluster make backups at an interval", Args: cobra.NoArgs, RunE: cli.ShowHelp,
		Long: "Let the cluster make backups at an interval. The leader of the first group writes them, so the destination must be the same\n" +
			"for all its replicas: an S3 service, whose credentials are in the environment of the Alphas, or a shared directory.",
		Example:            "  dragg backup schedule add nightly --to s3://backups/shop --every 24h --keep 720h\n  dragg backup schedule list",
		FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(addSchedule(), showCommand("list", "Show the schedules, with the times of the last backups and errors", showSchedules),
		removeCommand("remove NAME", "Remove a schedule; its backups remain", "/v1/backups",
			"The schedule %s is removed. Its backups remain.", false))
	return cmd
}

func addSchedule() *cobra.Command {
	o, in := &Operation{}, admin.BackupSchedule{}
	var every, keep time.Duration
	cmd := &cobra.Command{
		Use: "add NAME", Short: "Add a schedule, or change it", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Name, in.Every = args[0], every.String()
			if keep != 0 {
				in.Keep = keep.String()
			}
			var out admin.BackupSchedule
			show, err := o.call(cmd.Context(), http.MethodPut, "/v1/backups", in, &out)
			if err != nil || !show {
				return err
			}
			if out.Warning != "" {
				fmt.Fprintln(cmd.ErrOrStderr(), "warning:", out.Warning)
			}
			_, err = fmt.Fprintf(o.out, "The cluster makes a backup to %s every %s. Check it with dragg backup schedule list.\n", out.To, every)
			return err
		},
	}
	f := cmd.Flags()
	f.StringVar(&in.To, "to", "", "destination: the full path of a directory of the Alphas, or s3://BUCKET/PATH")
	f.DurationVar(&every, "every", 24*time.Hour, "interval")
	f.DurationVar(&keep, "keep", 0,
		"time for which every past state can be restored; deletes backups that this does not need; 0 keeps all backups")
	f.StringVar(&in.EncryptionKey, "encryption-key", "", "file on the Alphas with the key that encrypts the backups, of 16, 24 or 32 bytes")
	return o.add(cmd)
}

func showSchedules(ctx context.Context, o *Operation) error {
	var a admin.BackupSchedules
	if show, err := o.call(ctx, http.MethodGet, "/v1/backups", nil, &a); !show {
		return err
	}
	var rows [][]any
	for _, s := range a.Backups {
		state := "ok"
		if s.Error != "" {
			state = s.Error
		}
		rows = append(rows, []any{s.Name, s.To, s.Every, s.Time.Format(time.RFC3339), state})
	}
	return o.printTable("SCHEDULE TO EVERY LAST STATE", rows)
}
