package operator

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/internal/audit"
)

// Audit returns the commands for audit logs.
func Audit() *cobra.Command {
	cmd := &cobra.Command{Use: "audit", Short: "Print and check the audit log of a node", Args: cobra.NoArgs}
	known := ""
	verify := &cobra.Command{
		Use: "verify [DIR]", Short: "Find lines that were changed, removed or inserted", Args: cobra.MaximumNArgs(1),
		Example: "  dragg audit verify data/audit\n" +
			"  dragg audit verify data/audit --known 1207:5e884898da28…   # newest line and hash, as reported in the node's log",
		RunE: func(cmd *cobra.Command, args []string) error {
			line, hash, err := parseKnown(known)
			if err != nil {
				return err
			}
			dir := "data/audit"
			if len(args) > 0 {
				dir = args[0]
			}
			s, err := audit.Verify(dir, line, hash)
			if err != nil {
				return err
			}
			return printAudit(cmd, dir, s)
		},
	}
	verify.Flags().StringVar(&known, "known", "", "LINE:HASH that the node reported in its log; reveals that the newest lines were replaced")
	cmd.AddCommand(cli.Configurable(verify), showAudit())
	return cmd
}

func showAudit() *cobra.Command {
	o, from := &Operation{}, uint64(0)
	cmd := &cobra.Command{
		Use: "show", Short: "Print the audit log of a running node", Args: cobra.NoArgs,
		Example: "  dragg audit show                                # of a Zero\n" +
			"  dragg audit show --zero http://localhost:8080   # of an Alpha, with the address of its HTTP service",
		RunE: func(cmd *cobra.Command, _ []string) error {
			for {
				lines, err := o.Send(cmd.Context(), http.MethodGet, "/v1/audit?from="+strconv.FormatUint(from, 10), nil)
				if err != nil || len(lines) == 0 {
					return err
				}
				if _, err := o.out.Write(lines); err != nil {
					return err
				}
				last := audit.Event{}
				if err := json.Unmarshal(lines[bytes.LastIndexByte(lines[:len(lines)-1], '\n')+1:], &last); err != nil {
					return fmt.Errorf("the response is not an audit log: %w", err)
				}
				from = last.Seq + 1
			}
		},
	}
	cmd.Flags().Uint64Var(&from, "first-line", 1, "number of the first line")
	return o.add(cmd)
}

// parseKnown parses the value of --known, which has the form LINE:HASH. It returns zero values if the flag is not set.
func parseKnown(s string) (line uint64, hash string, err error) {
	if s == "" {
		return 0, "", nil
	}
	number, hash, ok := strings.Cut(s, ":")
	if line, err = strconv.ParseUint(number, 10, 64); err != nil || !ok || line == 0 || hash == "" {
		return 0, "", fmt.Errorf("--known %q: must be LINE:HASH, such as 1207:5e884898da28…", s)
	}
	return line, hash, nil
}

func printAudit(cmd *cobra.Command, dir string, s audit.Summary) error {
	for _, p := range s.Problems {
		if _, err := fmt.Fprintln(cmd.OutOrStdout(), p); err != nil {
			return err
		}
	}
	if len(s.Problems) > 0 {
		return fmt.Errorf("the audit log in %s was changed", dir)
	}
	old := ""
	if s.First > 1 {
		old = fmt.Sprintf(" Lines 1 to %d were deleted with old files.", s.First-1)
	}
	_, err := fmt.Fprintf(cmd.OutOrStdout(), "%d lines in %d files are as they were written.%s\nThe newest is %d:%s\n",
		s.Lines, s.Files, old, s.Last, s.Hash)
	return err
}
