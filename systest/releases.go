package systest

import (
	_ "embed"
	"path/filepath"
	"strings"
)

// releases has the commit of each release on one line, oldest first. make released adds a line, and make released-programs builds
// their programs.
//
//go:embed releases.txt
var releases string

// Releases returns the commits of all releases, oldest first.
func Releases() []string { return strings.Fields(releases) }

// BinaryOf returns the path of the program of a release. bin is the path of the current program.
func BinaryOf(release, bin string) string {
	return filepath.Join(filepath.Dir(bin), "released", release, "dragg")
}

// ReleasedBinary returns the path of the program of the last release. bin is the path of the current program.
func ReleasedBinary(bin string) string {
	all := Releases()
	return BinaryOf(all[len(all)-1], bin)
}
