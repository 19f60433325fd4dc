package command

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"dragg/cmd/internal/cli"
)

var updateNames = flag.Bool("update", false, "add new public names to the lists in testdata/names, and write docs/commands.md")

// names is a set of public names.
type names map[string]bool

func (n names) add(format string, args ...any) { n[fmt.Sprintf(format, args...)] = true }

// compare compares the names with a list in testdata/names. The flag -update adds new names to the list, but never removes one.
func (n names) compare(t *testing.T, file string) {
	t.Helper()
	path := filepath.Join("testdata", "names", file)
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	all := maps.Clone(n)
	stored := names{}
	for line := range strings.Lines(string(text)) {
		name := strings.TrimSpace(line)
		stored[name], all[name] = true, true
		if !n[name] {
			t.Errorf("%s: no longer works: %s; keep it as an earlier name in old_names.go of its package", path, name)
		}
	}
	sorted := slices.Sorted(maps.Keys(all))
	if *updateNames {
		if err := os.WriteFile(path, []byte(strings.Join(sorted, "\n")+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	for _, name := range sorted {
		if !stored[name] {
			t.Errorf("%s: new public name: %s; add it with go test ./cmd/command -run PublicNames -args -update", path, name)
		}
	}
}

// Every command, flag, environment variable and key of the configuration file that was ever released still exists.
func TestPublicNamesOfCommands(t *testing.T) {
	found := names{}
	addCommandNames(t, found, Root())
	found.compare(t, "commands.txt")
}

// addCommandNames adds the names of a command and its subcommands. The variables are those that the command really looks up. The keys
// are those that it accepts in a file.
func addCommandNames(t *testing.T, found names, cmd *cobra.Command) {
	t.Helper()
	path := cmd.CommandPath()
	found.add("%s", path)
	for _, alias := range cmd.Aliases {
		found.add("%s %s", cmd.Parent().CommandPath(), alias)
	}
	var keys []string
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		found.add("%s --%s", path, f.Name)
		if f.Shorthand != "" {
			found.add("%s -%s", path, f.Shorthand)
		}
		keys = append(keys, f.Name+":\n")
	})
	if cmd.Flags().Lookup("config") != nil {
		file := filepath.Join(t.TempDir(), "dragg.yaml")
		if err := os.WriteFile(file, []byte(strings.Join(keys, "")), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := cli.Fill(cmd.Flags(), func(variable string) (string, bool) {
			found.add("%s $%s", path, variable)
			if variable == cli.EnvName("config") {
				return file, true
			}
			return "", false
		}); err != nil {
			t.Errorf("%s: %v", path, err)
		}
	}
	for _, sub := range cmd.Commands() {
		addCommandNames(t, found, sub)
	}
}
