package cli

import (
	"cmp"
	"context"
	"log/slog"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// warningLogger returns the logger for warnings about the settings of a command. It follows the logging flags, if the command has
// valid ones.
func warningLogger(cmd *cobra.Command) *slog.Logger {
	if level, format := cmd.Flags().Lookup("log-level"), cmd.Flags().Lookup("log-format"); level != nil && format != nil {
		flags := LogFlags{level.Value.String(), format.Value.String()}
		if lg, err := flags.Logger(cmd.ErrOrStderr()); err == nil {
			return lg
		}
	}
	return slog.New(slog.NewTextHandler(cmd.ErrOrStderr(), nil))
}

// rename is an earlier name that the user has used, and its successor.
type rename struct{ Old, current string }

func (r rename) warn(lg *slog.Logger) {
	lg.Warn("deprecated name; use its successor", "name", r.Old, "successor", r.current)
}

// serviceVariable matches the entries that Kubernetes and Docker add to the environment for a service such as dragg-zero.
var serviceVariable = regexp.MustCompile(
	`^\w*_(SERVICE_(HOST|PORT\w*)=|PORT=(tcp|udp|sctp)://|PORT_\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?=)`)

// WarnOfUnknownVariables logs each variable with the prefix DRAGG_ that sets no flag of any command. environment has the form
// of os.Environ. The log omits the values, which may be secrets.
func WarnOfUnknownVariables(lg *slog.Logger, root func() *cobra.Command, environment []string) {
	var known []string // filled only if it is needed
	for _, entry := range environment {
		name, _, _ := strings.Cut(entry, "=")
		if !strings.HasPrefix(name, envPrefix) || serviceVariable.MatchString(entry) {
			continue
		}
		if known == nil {
			known = variablesOf(root(), true)
		}
		if !slices.Contains(known, name) {
			lg.Warn("unknown environment variable has no effect", "name", name, "nearest", nearest(name, variablesOf(root(), false)))
		}
	}
}

// VariablesFor returns the entries of the environment about which a command may warn. A server warns about all. Scripts compare the
// output of other commands and have variables of their own, so these warn only if a variable resembles one of their flags.
func VariablesFor(cmd *cobra.Command, root func() *cobra.Command, environment []string) []string {
	if cmd.Flags().Lookup("bind") != nil {
		return environment
	}
	return slices.DeleteFunc(slices.Clone(environment), func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		return !strings.HasPrefix(name, envPrefix) || !slices.Contains(variablesOf(cmd, false), nearest(name, variablesOf(root(), false)))
	})
}

// variablesOf returns the environment variables of a command and its subcommands.
func variablesOf(cmd *cobra.Command, includeHidden bool) (names []string) {
	if cmd.Flags().Lookup("config") != nil { // only configurable commands read variables
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if includeHidden || !f.Hidden {
				names = append(names, FlagVariable(f))
			}
		})
	}
	for _, sub := range cmd.Commands() {
		names = append(names, variablesOf(sub, includeHidden)...)
	}
	return names
}

// nearest returns the variable that is most similar to name.
func nearest(name string, variables []string) string {
	score := func(v string) float64 {
		return similarity(strings.TrimPrefix(name, envPrefix), strings.TrimPrefix(v, envPrefix))
	}
	return slices.MaxFunc(variables, func(a, b string) int { return cmp.Compare(score(a), score(b)) })
}

// similarity returns the share of the bytes of a and b that are in their longest common subsequence, from 0 to 1. b is not empty.
func similarity(a, b string) float64 {
	common := make([]int, len(b)+1) // length of the longest common subsequence with each prefix of b
	for i := range len(a) {
		diagonal := 0
		for j := range len(b) {
			above := common[j+1]
			if a[i] == b[j] {
				common[j+1] = diagonal + 1
			} else {
				common[j+1] = max(above, common[j])
			}
			diagonal = above
		}
	}
	return float64(2*common[len(b)]) / float64(len(a)+len(b))
}

type rootKey struct{}

// WithRoot returns a context in which commands know the variables of root and its subcommands. The programs zero and alpha need it,
// because they have only one command.
func WithRoot(ctx context.Context, root func() *cobra.Command) context.Context {
	return context.WithValue(ctx, rootKey{}, root)
}

// rootOf returns the function that WithRoot has stored for a running command or, by default, one that returns its own root.
func rootOf(cmd *cobra.Command) func() *cobra.Command {
	if root, ok := cmd.Context().Value(rootKey{}).(func() *cobra.Command); ok {
		return root
	}
	return cmd.Root
}
