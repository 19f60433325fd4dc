package deploy

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"dragg/cmd/command"
)

// operations returns the text of the pages for operators.
func operations(t *testing.T) string {
	t.Helper()
	var all strings.Builder
	for _, name := range []string{"cluster", "backup", "monitoring", "security", "guarantees"} {
		text, err := os.ReadFile("../docs/" + name + ".md")
		if err != nil {
			t.Fatal(err)
		}
		all.Write(text)
	}
	return all.String()
}

// docs/monitoring.md describes exactly the existing alerts.
func TestOperationsDescribeEveryAlert(t *testing.T) {
	var rules, rows []string
	groups, _ := at(documents(t, "prometheus", "alerts.yml")[0], "groups").([]any)
	for _, g := range groups {
		list, _ := at(g, "rules").([]any)
		for _, r := range list {
			name, _ := at(r, "alert").(string)
			rules = append(rules, name)
		}
	}
	for _, m := range regexp.MustCompile("(?m)^\\| `(Dragg[A-Za-z]+)` \\|").FindAllStringSubmatch(operations(t), -1) {
		rows = append(rows, m[1])
	}
	if len(rules) < 10 || !slices.Equal(rules, rows) {
		t.Errorf("alarms: %v\ndescribed: %v", rules, rows)
	}
}

// The commands of the manual that need other machines exist, and accept the given flags and arguments. Package systest runs the others.
func TestOperationsPrintCommands(t *testing.T) {
	pages, err := filepath.Glob("../docs/*.md")
	if err != nil {
		t.Fatal(err)
	}
	var commands [][]string
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, block := range regexp.MustCompile("(?ms)^```sh elsewhere\n.*?^```").FindAllString(string(text), -1) {
			commands = append(commands, regexp.MustCompile(`(?m)^dragg ((?:.*\\\n)*[^>\n]*)`).FindAllStringSubmatch(block, -1)...)
		}
	}
	if len(commands) < 20 {
		t.Fatalf("only %d commands", len(commands))
	}
	quoted := regexp.MustCompile(`'[^']*'|"[^"]*"`)
	for _, c := range commands {
		text, _, _ := strings.Cut(strings.ReplaceAll(c[1], "\\\n", ""), " #")       // removes the comment
		words := strings.Fields(quoted.ReplaceAllString(text, "user=a;password=b")) // every flag accepts this text
		cmd, rest, err := command.Root().Find(words)
		if err == nil {
			err = cmd.ParseFlags(rest)
		}
		if err == nil && cmd.Args != nil {
			err = cmd.Args(cmd, cmd.Flags().Args())
		}
		if err != nil || !cmd.Runnable() {
			t.Errorf("dragg %s: %v", c[1], err)
		}
	}
}

// The tests that the pages for operators refer to exist.
func TestOperationsCallTests(t *testing.T) {
	named := regexp.MustCompile("`([a-z/]+)\\.(Test[A-Za-z]+)`").FindAllStringSubmatch(operations(t), -1)
	if len(named) < 15 {
		t.Fatalf("only %d tests", len(named))
	}
	for _, n := range named {
		files, err := fs.Glob(os.DirFS(".."), n[1]+"/*_test.go")
		if err != nil {
			t.Fatal(err)
		}
		if !slices.ContainsFunc(files, func(path string) bool {
			text, err := os.ReadFile(filepath.Join("..", path))
			return err == nil && strings.Contains(string(text), "\nfunc "+n[2]+"(")
		}) {
			t.Errorf("there is no %s.%s", n[1], n[2])
		}
	}
}
