package systest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// Every test that the list of guarantees names exists, and runs in make test.
func TestGuaranteesAreTested(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "docs", "guarantees.md"))
	if err != nil {
		t.Fatal(err)
	}
	guarantees := strings.Split(string(page), "\n- **")[1:]
	if len(guarantees) == 0 {
		t.Fatal("the page lists no guarantees")
	}
	name := regexp.MustCompile("`([a-z/]+)\\.(Test\\w+)`")
	for _, g := range guarantees {
		tests := name.FindAllStringSubmatch(g, -1)
		if len(tests) == 0 {
			t.Errorf("no test is named for: %s", g)
		}
		for _, test := range tests {
			body := bodyOf(t, test[1], test[2])
			if body == "" {
				t.Errorf("%s does not exist", test[0])
			} else if strings.Contains(body, "longOnly(") {
				t.Errorf("%s runs only in make test-long", test[0])
			}
		}
	}
}

// bodyOf returns the source of a test, or "" if the package has no such test.
func bodyOf(t *testing.T, pkg, name string) string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("..", pkg, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if _, rest, ok := strings.Cut(string(text), "func "+name+"(t *testing.T)"); ok {
			body, _, _ := strings.Cut(rest, "\n}\n")
			return body
		}
	}
	return ""
}
