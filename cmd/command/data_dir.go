package command

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// dirLock is an exclusive lock on the data directory of a node. A node locks it before it calls the cluster. Otherwise a second
// process with the same data could register its own address in the cluster, and other nodes could no longer call the first
// process.
type dirLock struct{ lock *os.File }

// lockName is the name of the locked file in the directory. The file is empty and never deleted. The lock ends with the
// process.
const lockName = "LOCK"

// errDirInUse is returned by lockDir if another process has locked the directory.
var errDirInUse = errors.New("each node needs its own directory")

// lockDir creates dir if it does not exist, and locks it until release is called. Errors begin with flag, the name of the flag that
// specifies dir.
func lockDir(flag, dir string) (dirLock, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return dirLock{}, fmt.Errorf("%s: %w", flag, err)
	}
	f, err := os.OpenFile(filepath.Join(dir, lockName), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return dirLock{}, fmt.Errorf("%s: %w", flag, err)
	}
	free, err := lockFile(f)
	switch {
	case err != nil:
		return dirLock{}, errors.Join(fmt.Errorf("%s: locking %s: %w", flag, dir, err), f.Close())
	case !free:
		return dirLock{}, errors.Join(fmt.Errorf("%s: another process runs on %s: %w", flag, dir, errDirInUse), f.Close())
	}
	return dirLock{f}, nil
}

// release unlocks the directory.
func (f dirLock) release() error { return f.lock.Close() }

// checkSingleNodeDir returns an error if dir contains data of a local cluster or of a node that was started alone. Otherwise dragg up
// without cluster flags would create an empty database in the same directory, and the existing data would seem to be lost.
func checkSingleNodeDir(dir string) error {
	return checkAbsent(dir, map[string]string{
		"wal":   "a single node: start it with dragg zero or dragg alpha",
		"zero1": "a local cluster: start it with the same --zeros, --groups and --replicas",
	})
}

// checkClusterDir returns an error if dir contains data other than that of a local cluster, or of a cluster with more nodes than l
// specifies. A cluster must be started with all its nodes.
func (l *localFlags) checkClusterDir(dir string) error {
	zeros, alphas := l.zeros+1, l.groups*l.replicas+1
	return checkAbsent(dir, map[string]string{
		"wal":                          "a single node: start it with dragg zero or dragg alpha",
		"zero":                         "a database in one process: omit --zeros, --groups and --replicas",
		fmt.Sprintf("zero%d", zeros):   fmt.Sprintf("a cluster with more Zeros: --zeros must be at least %d", zeros),
		fmt.Sprintf("alpha%d", alphas): fmt.Sprintf("a cluster with more Alphas: --groups times --replicas must be at least %d", alphas),
	})
}

// checkNodeDir returns an error if dir contains the data of dragg up. Otherwise dragg zero or dragg alpha, the given kind, would create an
// empty node next to that data.
func checkNodeDir(dir, kind string) error {
	if _, err := os.Stat(filepath.Join(dir, "wal")); err == nil {
		return nil // an earlier version has created such a node, which may have data of its own by now
	}
	return checkAbsent(dir, map[string]string{
		kind:       fmt.Sprintf("dragg up: to run its nodes separately, start dragg %s with --data %s", kind, filepath.Join(dir, kind)),
		kind + "1": fmt.Sprintf("a local cluster: start it with dragg up, or one node with --data %s", filepath.Join(dir, kind+"1")),
	})
}

// checkAbsent returns an error if dir contains an entry whose name is a key of entries. The value of the key describes the data in
// that entry.
func checkAbsent(dir string, entries map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		_, err := os.Stat(filepath.Join(dir, name))
		if err == nil {
			return fmt.Errorf("--data: %s contains the data of %s", dir, entries[name])
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("--data: %w", err)
		}
	}
	return nil
}
