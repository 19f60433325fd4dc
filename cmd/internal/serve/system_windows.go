package serve

import (
	"errors"
	"os"
)

// errNoServer is returned by every command that opens data. Windows has no call that makes directory entries durable, so a
// power failure could destroy acknowledged commits.
var errNoServer = errors.New("servers do not support Windows, which cannot store data durably: use WSL or a container; " +
	"query, mutate, schema, live and cluster work on Windows")

// checkSystem returns an error if the operating system cannot store data durably, as is the case here.
func checkSystem() error { return errNoServer }

func lockFile(*os.File) (free bool, err error) { return false, errNoServer }

func unlockFile(*os.File) error { return errNoServer }
