// Command docs builds the documentation as a website that also works without a server, from the Markdown files of the project.
// It fails if a link leads nowhere.
//
// docs [-out DIR]
package main

import (
	"flag"
	"fmt"
	"os"
)

func main() {
	out := flag.String("out", "site", "directory for the pages")
	flag.Parse()
	if err := build(*out); err != nil {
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
		{"Start", []string{"README.md", "docs/install.md", "docs/tutorial.md", "docs/console.md", "docs/from-dgraph.md", "docs/from-neo4j.md"}},
		{"Use", []string{
			"docs/clients.md", "docs/dql.md", "docs/cypher.md", "docs/schema-and-mutations.md", "docs/search.md", "docs/algorithms.md",
			"docs/graphql.md", "docs/import.md", "docs/changes.md", "docs/adapters.md", "docs/mcp.md",
		}},
		{"Operate", []string{"docs/cluster.md", "docs/backup.md", "docs/monitoring.md", "docs/security.md", "docs/sites.md"}},
		{"Reference", []string{
			"docs/commands.md", "docs/guarantees.md", "docs/limits.md", "docs/benchmarks.md", "docs/metrics.md",
			"docs/dql-facts.md", "docs/glossary.md", "CHANGELOG.md",
		}},
		{"Design", []string{
			"ARCHITECTURE.md", "docs/models.md", "CONTRIBUTING.md", "docs/test-data.md", "SECURITY.md",
			"docs/decisions/README.md", "docs/decisions/0*.md", "docs/format/README.md", "docs/format/[a-z]*.md",
		}},
	}
}

func build(out string) error {
	s := &site{pages: map[string]*page{}}
	for _, c := range chapters() {
		if err := s.read(c); err != nil {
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
