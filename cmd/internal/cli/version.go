package cli

import (
	"runtime/debug"
)

// release is the version of this source tree. It differs from that of every release in systest/releases.txt.
const release = "0.2.0"

// commit is set by the Makefile, because the settings of Go can disable its own record of the commit.
var commit = ""

// Version returns the release, with the commit if the build recorded it.
func Version() string {
	if commit != "" {
		return "v" + release + "-" + commit
	}
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			if s.Key == "vcs.revision" && len(s.Value) >= 12 {
				return "v" + release + "-" + s.Value[:12]
			}
		}
	}
	return "v" + release
}
