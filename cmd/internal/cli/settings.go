package cli

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"gopkg.in/yaml.v3"
)

// envPrefix is the beginning of the name of every environment variable that sets a flag.
const envPrefix = "DRAGG_"

// Configurable lets users set the flags of a command by environment variables and in a YAML file.
func Configurable(cmd *cobra.Command) *cobra.Command {
	cmd.Flags().String("config", "", "YAML file with flags, one 'name: value' per line")
	addOldFlags(cmd.Flags())
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		renames, err := Fill(cmd.Flags(), os.LookupEnv)
		if err != nil {
			return err
		}
		lg := warningLogger(cmd)
		for _, r := range renames {
			r.warn(lg)
		}
		root := rootOf(cmd)
		WarnOfUnknownVariables(lg, root, VariablesFor(cmd, root, os.Environ()))
		return run(cmd, args)
	}
	return cmd
}

// Fill sets the flags that are not set on the command line, from environment variables and the YAML file. It returns the earlier
// names that have set a flag, also on the command line.
func Fill(flags *pflag.FlagSet, lookup func(string) (string, bool)) (renames []rename, err error) {
	if v, ok := lookup(EnvName("config")); ok && !flags.Changed("config") {
		if err := flags.Set("config", v); err != nil {
			return nil, err
		}
	}
	path, err := flags.GetString("config")
	if err != nil {
		return nil, err
	}
	file, err := readSettings(path)
	if err != nil {
		return nil, err
	}
	var problems []error
	for name := range file {
		problems = append(problems, file.check(path, name, flags.Lookup(name)))
	}
	flags.VisitAll(func(f *pflag.Flag) {
		alias, isAlias := f.Value.(*flagAlias)
		if isAlias && f.Changed {
			renames = append(renames, rename{"--" + f.Name, "--" + alias.current.Name})
		}
		if isAlias || f.Changed || f.Name == "config" || f.Name == "help" {
			return
		}
		s := findSetting(f, flags.Lookup(oldFlags[f.Name].name), lookup, file, path)
		if s.text == "" {
			return
		}
		if err := s.flag.Value.Set(s.text); err != nil {
			problems = append(problems, fmt.Errorf("%s: --%s: %w", s.source, s.flag.Name, err))
			return
		}
		f.Changed = true
		if s.rename.Old != "" {
			renames = append(renames, s.rename)
		}
	})
	return renames, errors.Join(problems...)
}

// setting is the value of a flag in the environment or the YAML file.
type setting struct {
	flag   *pflag.Flag
	text   string
	source string // name of the variable or file
	rename rename // zero if the setting has its current name
}

// findSetting returns the setting of a flag. alias is the flag with its earlier name, or nil. The environment takes precedence over
// the file at path, and in each of them the current name over the earlier one.
func findSetting(f, alias *pflag.Flag, lookup func(string) (string, bool), file fileSettings, path string) setting {
	variable := FlagVariable(f)
	text, isSet := lookup(variable)
	if serviceVariable.MatchString(variable + "=" + text) { // a service called dragg-bolt sets DRAGG_BOLT_PORT
		text, isSet = "", false
	}
	if text != "" {
		return setting{flag: f, text: text, source: variable}
	}
	if old, ok := oldVariables[variable]; ok {
		if text, _ := lookup(old.name); old.applies(text) {
			return setting{f, text, old.name, rename{old.name, variable}}
		}
	}
	if alias != nil {
		old := FlagVariable(alias)
		if text, ok := lookup(old); ok {
			return setting{alias, text, old, rename{old, variable}}
		}
	}
	switch {
	case isSet: // an empty variable hides the value in the file
		return setting{}
	case alias != nil && file[f.Name].text == "":
		return setting{alias, file[alias.Name].text, path, rename{alias.Name, f.Name}}
	}
	return setting{flag: f, text: file[f.Name].text, source: path}
}

// EnvName returns the environment variable for the name of a flag.
func EnvName(flag string) string {
	return envPrefix + strings.ToUpper(strings.ReplaceAll(flag, "-", "_"))
}

// EnvKey is the key of an annotation of a flag. The annotation replaces the flag's name in the name of its environment
// variable. It is used if another command has a flag with the same name and another meaning.
const EnvKey = "variable"

// FlagVariable returns the name of the environment variable that sets a flag.
func FlagVariable(f *pflag.Flag) string {
	if other := f.Annotations[EnvKey]; len(other) > 0 {
		return EnvName(other[0])
	}
	return EnvName(f.Name)
}

// fileSettings contains the values in a configuration file by flag name.
type fileSettings map[string]fileValue

type fileValue struct {
	text string
	list bool
}

// check returns an error if there is no flag with the given name, or if the file has a list for a flag with one value. flag is nil if
// the flag does not exist.
func (s fileSettings) check(path, name string, flag *pflag.Flag) error {
	switch {
	case flag == nil:
		return fmt.Errorf("%s: there is no flag %q", path, name)
	case s[name].list && flag.Value.Type() != "stringSlice":
		return fmt.Errorf("--config %s: %s must be one value", path, name)
	}
	return nil
}

func readSettings(path string) (fileSettings, error) {
	if path == "" {
		return nil, nil
	}
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("--config: %w", err)
	}
	var in map[string]any
	if err := yaml.Unmarshal(b, &in); err != nil {
		return nil, fmt.Errorf("--config %s: %w", path, err)
	}
	out := make(fileSettings, len(in))
	for k, v := range in {
		switch v := v.(type) {
		case map[string]any:
			return nil, fmt.Errorf("--config %s: %s must be one value, or a list", path, k)
		case []any:
			parts := make([]string, len(v))
			for i, part := range v {
				parts[i] = fmt.Sprint(part)
			}
			out[k] = fileValue{strings.Join(parts, ","), true}
		case nil:
			out[k] = fileValue{} // a name without a value has no effect
		default:
			out[k] = fileValue{fmt.Sprint(v), false}
		}
	}
	return out, nil
}

// LogFlags are the logging flags.
type LogFlags struct{ Level, Format string }

// Add adds the flags to a set.
func (l *LogFlags) Add(f *pflag.FlagSet) {
	f.StringVar(&l.Level, "log-level", "info", "minimum level of log lines: debug, info, warn or error")
	f.StringVar(&l.Format, "log-format", "text", "format of log lines: text or json")
}

// Logger returns a logger that writes to w.
func (l *LogFlags) Logger(w io.Writer) (*slog.Logger, error) {
	var level slog.Level
	if err := level.UnmarshalText([]byte(l.Level)); err != nil {
		return nil, fmt.Errorf("--log-level: %w", err)
	}
	opts := &slog.HandlerOptions{Level: level}
	switch l.Format {
	case "text":
		return slog.New(slog.NewTextHandler(w, opts)), nil
	case "json":
		return slog.New(slog.NewJSONHandler(w, opts)), nil
	}
	return nil, fmt.Errorf("--log-format must be text or json, not %q", l.Format)
}

// WithoutSettings returns the environment without the variables that set flags. These variables are for the parent process, which
// passes the relevant settings to its nodes as flags.
func WithoutSettings(environment []string) (out []string) {
	for _, v := range environment {
		if !strings.HasPrefix(v, envPrefix) {
			out = append(out, v)
		}
	}
	return out
}
