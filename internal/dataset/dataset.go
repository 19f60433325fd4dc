// Package dataset finds the public data sets that some tests use. They are not part of the repository.
//
// The flag -data or the environment variable TEST_DATA names their directory. docs/test-data.md describes its layout, and where
// the sets come from.
package dataset

import (
	"cmp"
	"flag"
	"os"
	"path/filepath"
	"testing"
)

var dirFlag = flag.String("data", "", "absolute path of the directory with the public data sets (default $TEST_DATA)")

// Find returns the path of a file or directory of the data sets, or "" if no directory is set. If the directory is set but lacks
// the name, the test fails, so that a wrong path does not turn tests off.
func Find(t testing.TB, name string) string {
	t.Helper()
	dir := cmp.Or(*dirFlag, os.Getenv("TEST_DATA"))
	if dir == "" {
		return ""
	}
	path := filepath.Join(dir, name)
	if _, err := os.Stat(path); err != nil {
		t.Fatalf("%v; -data or TEST_DATA must be the absolute path of a directory as in docs/test-data.md", err)
	}
	return path
}

// Require is like Find, but skips the test if no directory is set.
func Require(t testing.TB, name string) string {
	t.Helper()
	path := Find(t, name)
	if path == "" {
		t.Skipf("needs the public data set %s: pass -data DIR or set TEST_DATA, see docs/test-data.md", name)
	}
	return path
}
