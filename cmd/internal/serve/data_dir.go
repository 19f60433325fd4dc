package serve

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// DirLock is an exclusive lock on the data directory of a node. A node locks it before it calls the cluster. Otherwise a second
// process with the same data could register its own address in the cluster, and other nodes could no longer call the first
// process.
type DirLock struct{ lock *os.File }

// lockName is the name of the locked file in the directory. The file is empty and never deleted. The lock ends with the
// process.
const lockName = "LOCK"

// ErrDirInUse is returned by LockDir if another process has locked the directory.
var ErrDirInUse = errors.New("each node needs its own directory")

// LockDir creates dir if it does not exist, and locks it until release is called. Errors begin with flag, the name of the flag that
// specifies dir.
func LockDir(flag, dir string) (DirLock, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return DirLock{}, fmt.Errorf("%s: %w", flag, err)
	}
	f, err := os.OpenFile(filepath.Join(dir, lockName), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return DirLock{}, fmt.Errorf("%s: %w", flag, err)
	}
	free, err := lockFile(f)
	switch {
	case err != nil:
		return DirLock{}, errors.Join(fmt.Errorf("%s: locking %s: %w", flag, dir, err), f.Close())
	case !free:
		return DirLock{}, errors.Join(fmt.Errorf("%s: another process runs on %s: %w", flag, dir, ErrDirInUse), f.Close())
	}
	return DirLock{f}, nil
}

// Release unlocks the directory.
func (f DirLock) Release() error { return errors.Join(unlockFile(f.lock), f.lock.Close()) }

// checkNodeDir returns an error if dir contains the data of dragg up. Otherwise dragg zero or dragg alpha, the given kind, would create an
// empty node next to that data.
func checkNodeDir(dir, kind string) error {
	if Contains(dir, "wal") {
		return nil // an earlier version has created such a node, which may have data of its own by now
	}
	const ofDgraph = "Dgraph, which Dragg cannot read: copy the data with dragg import dgraph, or load an export"
	return CheckAbsent(dir, map[string]string{
		"MANIFEST": ofDgraph, "wal.meta": ofDgraph,
		kind:       fmt.Sprintf("dragg up: to run its nodes separately, start dragg %s with --data %s", kind, filepath.Join(dir, kind)),
		kind + "1": fmt.Sprintf("a local cluster: start it with dragg up, or one node with --data %s", filepath.Join(dir, kind+"1")),
	})
}

// Contains reports whether dir has an entry with the given name.
func Contains(dir, name string) bool {
	_, err := os.Stat(filepath.Join(dir, name))
	return err == nil
}

// CheckAbsent returns an error if dir contains an entry whose name is a key of entries. The value of the key describes the data in
// that entry.
func CheckAbsent(dir string, entries map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		_, err := os.Stat(filepath.Join(dir, name))
		if err == nil {
			return fmt.Errorf("--data: %s shows that %s contains the data of %s. For a new database, choose another directory",
				filepath.Join(dir, name), dir, entries[name])
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("--data: %w", err)
		}
	}
	return nil
}
