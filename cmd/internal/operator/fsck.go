package operator

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/fsck"
	"dragg/graph"
)

// errDamaged is returned if fsck finds damage, so that it exits with status 1.
var errDamaged = errors.New("data is damaged")

// Fsck returns the command that checks the data of a stopped server.
func Fsck() *cobra.Command {
	var log cli.LogFlags
	var dir, zeroDir string
	cfg := fsck.Config{}
	cmd := &cobra.Command{
		Use: "fsck", Short: "Check the data of a stopped server", Args: cobra.NoArgs,
		Long: "fsck checks that indexes, reverse edges with their facets, and counts match the data. It also checks that every key on\n" +
			"disk belongs to a tablet, and that no decided transaction still has pending changes.\n\n" +
			"The server must be stopped. Like a starting server, fsck first applies the Raft log after the last checkpoint, and then\n" +
			"checks the resulting state. It repairs nothing. The exit status is 1 if the data is damaged or the check could not be\n" +
			"completed.",
		Example: "  dragg fsck --data ./data",
		RunE: func(cmd *cobra.Command, _ []string) error {
			lg, err := log.Logger(cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			folder, err := fsck.FindData(dir)
			if err != nil {
				return fmt.Errorf("--data: %w", err)
			}
			if zeroDir != "" {
				folder.Zero = zeroDir
			}
			return runFsck(cmd.Context(), cfg, cmd.OutOrStdout(), func(ctx context.Context, cfg fsck.Config) (fsck.Summary, error) {
				return fsck.Run(ctx, cfg, folder, lg)
			})
		},
	}
	f := cmd.Flags()
	f.StringVarP(&dir, "data", "d", "data", "data directory of dragg up or of an Alpha")
	f.StringVar(&zeroDir, "zero-data", "", "data directory of Zero, if it is not next to that of the Alpha; used to check pending changes")
	cli.AddKeyFile(f, &cfg.KeyFile)
	f.IntVar(&cfg.MaxFindings, "max-findings", 100, "maximum number of printed findings; all are counted")
	log.Add(f)
	f.Lookup("log-level").DefValue, log.Level = "warn", "warn" // fsck prints its own progress and findings
	return cli.Configurable(cmd)
}

// runFsck runs a check and prints its findings.
func runFsck(
	ctx context.Context, cfg fsck.Config, out io.Writer, run func(context.Context, fsck.Config) (fsck.Summary, error),
) error {
	var broken error
	say := func(what any) {
		if _, err := fmt.Fprintln(out, what); err != nil && broken == nil {
			broken = err
		}
	}
	cfg.Report = func(f fsck.Finding) { say(f) }
	cfg.Progress = func(p graph.Predicate, s fsck.Summary) {
		say(fmt.Sprintf("… %s: %d keys, %d nodes, %d derived entries, %d findings", checkedName(p), s.Keys, s.Nodes, s.Derived, s.Findings))
	}
	sum, err := run(ctx, cfg)
	if err != nil {
		return errors.Join(err, broken)
	}
	say(sum)
	if sum.Findings > 0 {
		return errDamaged
	}
	return broken
}

// checkedName returns a name for the data that is being checked.
func checkedName(p graph.Predicate) string {
	if p.Name == "" {
		return "all keys"
	}
	return "predicate " + p.String()
}
