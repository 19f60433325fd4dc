package lint

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// ARCHITECTURE.md lists the directories of each layer, and the files that it names exist.
func TestArchitecture(t *testing.T) {
	root := filepath.Join("..", "..")
	page, err := os.ReadFile(filepath.Join(root, "ARCHITECTURE.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range layers {
		row := regexp.MustCompile(`(?m)^\| ` + l.name + ` \|.*`).Find(page)
		for _, directory := range l.directories {
			if !bytes.Contains(row, []byte("`"+directory+"`")) {
				t.Errorf("the row of the layer %s lacks %s", l.name, directory)
			}
		}
	}
	for _, m := range regexp.MustCompile("`([a-z/_]+/[a-z_]+\\.(?:go|proto|json|md))`|\\]\\(([^)#:]+)[^)]*\\)").FindAllStringSubmatch(string(page), -1) {
		if name := strings.TrimSpace(m[1] + m[2]); !exists(filepath.Join(root, name)) {
			t.Errorf("%s does not exist", name)
		}
	}
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}
