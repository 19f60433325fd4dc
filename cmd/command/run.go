package command

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	_ "golang.org/x/crypto/x509roots/fallback" // for systems without certificates of public authorities, such as the container image

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/cmd/internal/dgraph"
	"dragg/cmd/internal/operator"
)

// Main runs a command until it ends or the process receives a signal to stop. It returns the exit status.
func Main(cmd *cobra.Command) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	// The first signal stops the process in an orderly way. This restores the default handling, so that a second signal ends it
	// immediately.
	context.AfterFunc(ctx, stop)
	cmd.SilenceUsage, cmd.SilenceErrors = true, true
	cmd.Version = Version()
	err := translate(cmd, os.Args[1:])
	if err == nil {
		err = execute(ctx, cmd)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, cmd.Name()+":", err)
		return 1
	}
	return 0
}

// translate replaces the arguments of cmd if they contain flags of Dgraph, and prints those that it ignores.
func translate(cmd *cobra.Command, args []string) error {
	if !cmd.HasSubCommands() && slices.Equal(args, []string{"version"}) { // as for dragg
		cmd.SetArgs([]string{"--version"})
		return nil
	}
	t, err := dgraph.Translate(cmd, args, os.Environ())
	if err != nil || slices.Equal(t.Args, args) {
		return err
	}
	for _, note := range t.Notes {
		fmt.Fprintln(cmd.ErrOrStderr(), "note:", note)
	}
	cmd.SetArgs(append([]string{}, t.Args...)) // nil would select the original ones
	return nil
}

// ForProgram returns the command that a program with the given path runs. Links named zero and alpha run only that node.
func ForProgram(path string) *cobra.Command {
	switch filepath.Base(path) {
	case "zero":
		return Zero()
	case "alpha":
		return Alpha()
	}
	return Root()
}

// execute runs a command. If a flag or the number of arguments is wrong, the error contains the usage of the command.
func execute(ctx context.Context, cmd *cobra.Command) error {
	begun := false
	cmd.PersistentPreRun = func(*cobra.Command, []string) { begun = true }
	called, err := cmd.ExecuteContextC(cli.WithRoot(ctx, Root))
	switch {
	case err == nil:
		return nil
	case cli.IsStopped(ctx, err):
		return fmt.Errorf("interrupted: %w", err)
	case !begun:
		return fmt.Errorf("%w\nusage: %s (see %s --help)", err, called.UseLine(), called.CommandPath())
	}
	return err
}

// Root returns the dragg command with all subcommands.
func Root() *cobra.Command {
	root := &cobra.Command{
		Use:   "dragg",
		Short: "A distributed graph database that speaks DQL and Cypher",
		Long: "Dragg is a distributed graph database. Clients of Dgraph's API work with it unchanged.\n\n" +
			"  dragg up            run a database in one process, with its data in ./data\n" +
			"  dragg live -f FILE  load RDF or JSON\n" +
			"  dragg query '{ q(func: has(director.film), first: 3) { uid name@en } }'",
	}
	root.AddCommand(
		Up(), Zero(), Alpha(), Live(), Bulk(), Import(), Export(), Query(), client.Cypher(), Mutate(), Schema(), Changes(), Feed(), Adapter(),
		GraphQL(), Site(), MCP(), Cluster(), Backup(), Restore(), operator.Recover(), Cert(), Access(), Login(), ACL(), Key(), Audit(), Fsck(),
		Debug(), version(),
	)
	root.SetFlagErrorFunc(func(_ *cobra.Command, err error) error {
		var invalid *pflag.InvalidValueError
		if errors.As(err, &invalid) && invalid.GetFlag().Value.Type() == client.CredentialsType { // the message of err contains the password
			return fmt.Errorf("--%s: %w", invalid.GetFlag().Name, invalid.Unwrap())
		}
		return err
	})
	return root
}

func version() *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := fmt.Fprintln(cmd.OutOrStdout(), "dragg", Version())
			return err
		},
	}
}
