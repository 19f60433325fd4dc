package systest

import (
	_ "embed"
	"path/filepath"
	"strings"

	"dragg/internal/seed"
)

// releases has the commit of each release on one line, oldest first. make released adds a line, and make released-programs builds
// their programs.
//
//go:embed releases.txt
var releases string

// Releases returns the commits of all releases, oldest first.
func Releases() []string { return strings.Fields(releases) }

// UpgradedReleases returns the releases from which the tests upgrade running clusters: the last one, and in long tests all but the first.
func UpgradedReleases() []string {
	all := Releases()
	return all[seed.Rounds(len(all)-1, 1):]
}

// BinaryOf returns the path of the program of a release. bin is the path of the current program.
func BinaryOf(release, bin string) string {
	return filepath.Join(filepath.Dir(bin), "released", release, "dragg")
}
