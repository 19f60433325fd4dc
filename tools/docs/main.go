// Command docs builds the documentation as a website that also works without a server, from the Markdown files of the project and
// the help texts of the program. It fails if a link leads nowhere.
//
// docs [-out DIR] [-program FILE]
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
)

func main() {
	out := flag.String("out", "site", "directory for the pages")
	program := flag.String("program", "bin/dragg", "the program whose commands are described")
	flag.Parse()
	if err := build(context.Background(), *out, *program); err != nil {
		fmt.Fprintln(os.Stderr, "docs:", err)
		os.Exit(1)
	}
}

// chapter is a part of the navigation.
type chapter struct {
	title string
	files []string // Markdown files
}

// chapters returns all pages in their order. The first one is the start page.
func chapters() []chapter {
	return []chapter{
		{"First steps", []string{"README.md", "docs/install.md", "docs/console.md", "docs/import.md"}},
		{"Languages", []string{"docs/dql.md", "docs/search.md", "docs/graphql.md", "docs/mcp.md", "docs/dql-facts.md"}},
		{"Operations", []string{
			"docs/operations.md", "docs/scale.md", "docs/security.md", "docs/changes.md", "docs/sites.md", "docs/adapters.md",
		}},
		{"Reference", []string{commandsFile, "docs/metrics.md", "docs/glossary.md", "docs/benchmarks.md", "CHANGELOG.md"}},
		{"Design", []string{
			"ARCHITECTURE.md", "CONTRIBUTING.md", "docs/test-data.md", "SECURITY.md", "docs/decisions/*.md", "docs/format/*.md",
		}},
	}
}

func build(ctx context.Context, out, program string) error {
	s := &site{pages: map[string]*page{}}
	help, err := commands(ctx, program)
	if err != nil {
		return err
	}
	for _, c := range chapters() {
		if err := s.read(c, help); err != nil {
			return err
		}
	}
	if err := s.convert(); err != nil {
		return err
	}
	if err := s.write(out); err != nil {
		return err
	}
	fmt.Printf("%d pages: open %s/index.html\n", len(s.pages), out)
	return nil
}
