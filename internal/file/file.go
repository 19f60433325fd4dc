// Package file replaces files so that after a crash or power failure, a file has either its complete old or its complete new
// content.
package file

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
)

// Replace durably replaces the content of a file by b. Only the owner of the file can read it. If Replace returns an error,
// replaced reports whether the file may have the content b nevertheless.
func Replace(path string, b []byte) (replaced bool, err error) {
	return ReplaceWithMode(path, b, 0o600)
}

// ReplaceWithMode is like Replace, but creates the file with the given permissions, reduced by the umask.
func ReplaceWithMode(path string, b []byte, mode os.FileMode) (replaced bool, err error) {
	_ = os.Remove(path + ".tmp") // a file from before a crash would keep its mode; OpenFile reports other causes
	f, err := os.OpenFile(path+".tmp", os.O_CREATE|os.O_EXCL|os.O_WRONLY, mode)
	if err != nil {
		return false, err
	}
	_, err = f.Write(b)
	err = errors.Join(err, f.Sync(), f.Close())
	if err == nil {
		err = os.Rename(path+".tmp", path)
	}
	if err != nil {
		return false, errors.Join(err, os.Remove(path+".tmp"))
	}
	return true, Sync(filepath.Dir(path))
}

// Sync makes the content of a file, or the entries of a directory, durable. On Windows, it has no effect for directories.
func Sync(path string) error {
	mode := os.O_RDONLY
	if runtime.GOOS == "windows" {
		if info, err := os.Stat(path); err != nil || info.IsDir() {
			return err
		}
		mode = os.O_RDWR // otherwise, Windows refuses to sync the file
	}
	f, err := os.OpenFile(path, mode, 0)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}
