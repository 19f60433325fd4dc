package command

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

const (
	commandsPage = "../../docs/commands.md"
	// generatedMark ends the part of the page that is not generated.
	generatedMark = "<!-- make commands generates the rest of this page from the help texts. -->\n"
	// minCommonUses is the number of commands from which a flag is described once for all of them.
	minCommonUses = 8
)

// docs/commands.md describes the current commands and flags. The flag -update writes it.
func TestPublicNamesAreDocumented(t *testing.T) {
	page, err := os.ReadFile(commandsPage)
	if err != nil {
		t.Fatal(err)
	}
	head, _, found := strings.Cut(string(page), generatedMark)
	if !found {
		t.Fatalf("%s lacks the line %s", commandsPage, generatedMark)
	}
	want := head + generatedMark + describeCommands(visibleCommands(Root()))
	if *updateNames {
		if err := os.WriteFile(commandsPage, []byte(want), 0o600); err != nil {
			t.Fatal(err)
		}
	} else if string(page) != want {
		t.Error("docs/commands.md is stale: run make commands, and commit the result")
	}
}

// visibleCommands returns the commands below parent that the help shows, each before its subcommands.
func visibleCommands(parent *cobra.Command) (all []*cobra.Command) {
	for _, cmd := range parent.Commands() {
		if cmd.IsAvailableCommand() {
			all = append(append(all, cmd), visibleCommands(cmd)...)
		}
	}
	return all
}

const flagHeader = "\n| flag | default | meaning |\n|---|---|---|\n"

func describeCommands(commands []*cobra.Command) string {
	var b strings.Builder
	uses := map[string]int{}
	b.WriteString("\n## Commands\n\n| command | purpose |\n|---|---|\n")
	for _, cmd := range commands {
		visitFlags(cmd, func(f *pflag.Flag) { uses[f.Name+"\x00"+flagRow(f)]++ })
		if !cmd.Parent().HasParent() {
			fmt.Fprintf(&b, "| [`%[1]s`](#dragg-%[1]s) | %[2]s |\n", cmd.Name(), escapeMarkdown(cmd.Short))
		}
	}
	b.WriteString("\n## Common flags\n" + flagHeader)
	common := map[string]string{} // rows by the name of the flag; of flags with the same name, the first frequent one
	for _, key := range slices.Sorted(maps.Keys(uses)) {
		if name, row, _ := strings.Cut(key, "\x00"); uses[key] >= minCommonUses && common[name] == "" {
			common[name] = row
			b.WriteString(row)
		}
	}
	for _, cmd := range commands {
		describeCommand(&b, cmd, common)
	}
	return b.String()
}

func describeCommand(b *strings.Builder, cmd *cobra.Command, common map[string]string) {
	level := strings.Repeat("#", len(strings.Fields(cmd.CommandPath())))
	fmt.Fprintf(b, "\n%s %s\n\n%s.\n", level, cmd.CommandPath(), escapeMarkdown(cmd.Short))
	var text []string
	if !cmd.HasAvailableSubCommands() || cmd.HasAvailableLocalFlags() {
		text = append(text, "Usage: "+cmd.UseLine())
	}
	text = slices.DeleteFunc(append(text, cmd.Long, cmd.Example), func(s string) bool { return s == "" })
	if len(text) > 0 {
		fmt.Fprintf(b, "\n```text\n%s\n```\n", strings.Join(text, "\n\n"))
	}
	var rows, shared []string
	visitFlags(cmd, func(f *pflag.Flag) {
		if row := flagRow(f); row == common[f.Name] {
			shared = append(shared, "`--"+f.Name+"`")
		} else {
			rows = append(rows, row)
		}
	})
	if len(rows) > 0 {
		b.WriteString(flagHeader + strings.Join(rows, ""))
	}
	if len(shared) > 0 {
		fmt.Fprintf(b, "\n[Common flags](#common-flags): %s.\n", strings.Join(shared, ", "))
	}
}

// visitFlags visits the flags that the help of a command shows.
func visitFlags(cmd *cobra.Command, visit func(*pflag.Flag)) {
	for _, set := range []*pflag.FlagSet{cmd.LocalFlags(), cmd.InheritedFlags()} {
		set.VisitAll(func(f *pflag.Flag) {
			if !f.Hidden {
				visit(f)
			}
		})
	}
}

func flagRow(f *pflag.Flag) string {
	kind, usage := pflag.UnquoteUsage(f)
	name := "`" + strings.TrimSpace("--"+f.Name+" "+kind) + "`"
	if f.Shorthand != "" {
		name += ", `-" + f.Shorthand + "`"
	}
	value := strings.Trim(f.DefValue, "[]")
	if slices.Contains([]string{"", "0", "0s", "0B", "false"}, value) {
		value = ""
	} else {
		value = "`" + value + "`"
	}
	return fmt.Sprintf("| %s | %s | %s |\n", name, value, escapeMarkdown(usage))
}

func escapeMarkdown(text string) string {
	return strings.NewReplacer("|", `\|`, "<", `\<`, "*", `\*`, "\n", " ").Replace(text)
}
