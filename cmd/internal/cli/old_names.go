package cli

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// oldFlag is an earlier name of a flag. It also works as an environment variable and in the configuration file.
type oldFlag struct {
	name string
	// convert returns the value for the current flag; nil if both flags take the same values.
	convert func(value string) (string, error)
}

// oldFlags contains the earlier names of flags by their current name.
var oldFlags = map[string]oldFlag{
	"limit-mutation-quads":      {name: "limit-mutation"},
	"limit-query-recurse-depth": {name: "limit-query-recurse"},
	"limit-request-size":        {name: "limit-request"},
	"limit-response-size":       {name: "limit-query-answer"},
	"min-bytes":                 {name: "least-bytes"},
	"min-gain":                  {name: "least-gain", convert: thousandthsToPercent},
	"skipped-file":              {name: "skipped"},
}

// oldVariable is an earlier environment variable of a flag that has kept its name.
type oldVariable struct {
	name string
	// applies reports whether a value is meant for this flag, because the variable also sets a flag of another command.
	applies func(value string) bool
}

// oldVariables contains earlier environment variables by their current name.
var oldVariables = map[string]oldVariable{
	"DRAGG_DEBUG_TOKEN": {"DRAGG_TOKEN", isIndexKey},
	"DRAGG_LOCAL_ZEROS": {"DRAGG_ZEROS", isNumber},
}

func thousandthsToPercent(value string) (string, error) {
	n, err := strconv.ParseUint(value, 0, 32)
	if err != nil {
		return "", fmt.Errorf("%q is not a number of thousandths", value)
	}
	return fmt.Sprintf("%d.%d", n/10, n%10), nil
}

func isNumber(value string) bool {
	_, err := strconv.Atoi(value)
	return err == nil
}

// isIndexKey reports whether value has the form TOKENIZER:VALUE. The token of a login has no colon.
func isIndexKey(value string) bool { return strings.Contains(value, ":") }

// WithOldName gives a command an earlier name and hides it. The command warns before it runs. An alias of cobra would appear in
// the help.
func WithOldName(name string, cmd *cobra.Command) *cobra.Command {
	current, run := cmd.Name(), cmd.RunE
	cmd.Use, cmd.Hidden = name+cmd.Use[len(current):], true
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		rename{cmd.CommandPath(), cmd.Parent().CommandPath() + " " + current}.warn(warningLogger(cmd))
		return run(cmd, args)
	}
	return cmd
}

// addOldFlags adds a hidden flag for each earlier name of a flag.
func addOldFlags(flags *pflag.FlagSet) {
	for name, old := range oldFlags {
		if current := flags.Lookup(name); current != nil {
			flags.VarPF(&flagAlias{old, current}, old.name, "", "earlier name of --"+name).Hidden = true
		}
	}
}

// flagAlias is the value of a flag with an earlier name. It sets the current flag.
type flagAlias struct {
	old     oldFlag
	current *pflag.Flag
}

// String implements pflag.Value.
func (a *flagAlias) String() string { return a.current.Value.String() }

// Type implements pflag.Value.
func (a *flagAlias) Type() string { return a.current.Value.Type() }

// Set implements pflag.Value.
func (a *flagAlias) Set(value string) (err error) {
	if a.old.convert != nil {
		if value, err = a.old.convert(value); err != nil {
			return err
		}
	}
	a.current.Changed = true
	return a.current.Value.Set(value)
}
