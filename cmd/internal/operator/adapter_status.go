package operator

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"dragg/adapter"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
)

func adapterStatus() *cobra.Command {
	at, asJSON := &client.Target{}, false
	cmd := &cobra.Command{
		Use: "status", Short: "Show the adapters, how far behind they are, errors, and rows that are set aside", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return client.WithClient(cmd.Context(), at, false, func(c *client.Client) error {
				states, err := adapter.Statuses(cmd.Context(), c)
				if err != nil {
					return err
				}
				if asJSON {
					return json.NewEncoder(cmd.OutOrStdout()).Encode(states)
				}
				if len(states) == 0 {
					_, err := fmt.Fprintln(cmd.OutOrStdout(), "There are no adapters. dragg adapter init writes a mapping file for one.")
					return err
				}
				var rows [][]any
				for _, s := range states {
					rows = append(rows, []any{s.Name, s.Position, ago(s.Time), ago(s.Written), s.State()})
				}
				err = cli.PrintTable(cmd.OutOrStdout(), "ADAPTER POSITION LAST-CHANGE ACTIVE STATE", rows)
				for i := 0; i < len(states) && err == nil; i++ {
					err = printAdapterDetails(cmd.OutOrStdout(), &states[i])
				}
				return err
			})
		},
	}
	at.AddAlpha(cmd.Flags())
	at.AddOffset(cmd.Flags())
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return cli.Configurable(cmd)
}

// maxShownRefusals is the number of rows that are set aside up to which a table shows all.
const maxShownRefusals = 20

func printAdapterDetails(w io.Writer, s *adapter.Status) error {
	if len(s.Reloading) > 0 {
		fmt.Fprintf(w, "\nAdapter %s is reloading the tables %s.\n", s.Name, strings.Join(s.Reloading, ", "))
	}
	if len(s.Dropped) > 0 {
		fmt.Fprintf(w, "\nThe database of adapter %s no longer has: %s. Adapt the mapping file.\n", s.Name, strings.Join(s.Dropped, ", "))
	}
	if len(s.SetAside) == 0 {
		return nil
	}
	fmt.Fprintf(w, "\nRows that adapter %s has set aside: %d\n", s.Name, len(s.SetAside))
	var rows [][]any
	for _, r := range s.SetAside[:min(len(s.SetAside), maxShownRefusals)] {
		rows = append(rows, []any{r.Table, fmt.Sprintf("%.60s", r.Key), r.By, ago(r.Since), strings.Join(strings.Fields(r.Reason), " ")})
	}
	err := cli.PrintTable(w, "TABLE ROW REFUSED-BY SINCE REASON", rows)
	if len(s.SetAside) > maxShownRefusals {
		fmt.Fprintln(w, "dragg adapter status --json shows all.")
	}
	return err
}

// adapterNamed returns the status of an adapter.
func adapterNamed(ctx context.Context, c adapter.Client, name string) (*adapter.Status, error) {
	states, err := adapter.Statuses(ctx, c)
	if err != nil {
		return nil, err
	}
	for i := range states {
		if states[i].Name == name {
			return &states[i], nil
		}
	}
	return nil, fmt.Errorf("the graph has no adapter %s: start it with dragg adapter run", name)
}

func retryAdapter() *cobra.Command {
	at := &client.Target{}
	cmd := &cobra.Command{
		Use: "retry FILE", Short: "Try the rows again that an adapter has set aside", Args: cobra.ExactArgs(1),
		Long: "Make the running adapter try again all rows that it has set aside, with their present values. The command fails if some remain.",
		RunE: func(cmd *cobra.Command, args []string) error {
			return withAdapter(cmd.Context(), at, args[0], false, func(c adapter.Config) error {
				c.Progress = cmd.ErrOrStderr()
				if err := adapter.RetryWith(cmd.Context(), c); err != nil {
					return err
				}
				s, err := adapterNamed(cmd.Context(), c.Client, c.Mapping.Name)
				if err != nil {
					return err
				}
				if len(s.SetAside) == 0 {
					_, err := fmt.Fprintln(cmd.OutOrStdout(), "No rows are set aside.")
					return err
				}
				if err := printAdapterDetails(cmd.OutOrStdout(), s); err != nil {
					return err
				}
				return fmt.Errorf("some rows are still refused: correct them, or give them up with dragg adapter verify --repair %s", args[0])
			})
		},
	}
	at.AddAlpha(cmd.Flags())
	at.AddOffset(cmd.Flags())
	return cli.Configurable(cmd)
}
