// Package unfinished marks a data directory that a bulk load or a restore has not filled completely. No database starts in such a
// directory, because it would seem to have lost its data.
package unfinished

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"dragg/internal/file"
)

// Dir is the subdirectory of the data directory in which the load or restore works. Its existence is the mark.
const Dir = "unfinished-load"

// Check returns an error if dir has the mark. It also checks the parent, because dir may be the directory of a single node.
func Check(dir string) error {
	places := []string{dir, filepath.Join(dir, "..")}
	if target, err := filepath.EvalSymlinks(dir); err == nil {
		places = append(places, filepath.Join(target, ".."))
	}
	for _, data := range places {
		if _, err := os.Stat(filepath.Join(data, Dir)); err == nil {
			return fmt.Errorf("dragg bulk or dragg restore has not finished filling %s: wait for it. If it has ended, delete %[1]s and repeat it",
				data)
		}
	}
	return nil
}

// Remove durably removes the mark from a data directory.
func Remove(data string) error {
	err := errors.Join(os.RemoveAll(filepath.Join(data, Dir)), file.Sync(data))
	if parentErr := file.Sync(filepath.Join(data, "..")); !errors.Is(parentErr, fs.ErrPermission) { // the parent may belong to another user
		err = errors.Join(err, parentErr)
	}
	return err
}
