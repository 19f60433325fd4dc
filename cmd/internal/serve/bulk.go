package serve

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strconv"

	"dragg/bulk"
	"dragg/cmd/internal/cli"
	"dragg/internal/file"
	"dragg/zero"
)

const maxBulkGroups = 100

// CheckBulkGroups returns an error unless a new database can be filled with this number of groups.
func CheckBulkGroups(groups int) error {
	if groups < 1 || groups > maxBulkGroups {
		return fmt.Errorf("--groups %d: use 1 to %d", groups, maxBulkGroups)
	}
	return nil
}

// UnfinishedDir is the subdirectory of a data directory in which a bulk load or a restore works. No server starts while it exists, because
// the server would seem to have lost the data.
const UnfinishedDir = "unfinished-load"

// checkFinished returns an error if dir, or the directory above that of a single node, has an UnfinishedDir.
func checkFinished(dir string) error {
	places := []string{dir, filepath.Join(dir, "..")}
	if target, err := filepath.EvalSymlinks(dir); err == nil {
		places = append(places, filepath.Join(target, ".."))
	}
	for _, data := range places {
		if Contains(data, UnfinishedDir) {
			return fmt.Errorf("--data: dragg bulk or dragg restore has not finished filling %s: wait for it. If it has ended, delete %[1]s "+
				"and repeat it", data)
		}
	}
	return nil
}

// RemoveUnfinished durably removes the UnfinishedDir of a data directory.
func RemoveUnfinished(data string) error {
	err := errors.Join(os.RemoveAll(filepath.Join(data, UnfinishedDir)), file.Sync(data))
	if parentErr := file.Sync(filepath.Join(data, "..")); !errors.Is(parentErr, fs.ErrPermission) { // it may belong to another user
		err = errors.Join(err, parentErr)
	}
	return err
}

// BulkConfig returns the settings for filling a new database in f.Data. The nodes have the directories and addresses that dragg up gives
// them.
func BulkConfig(f *Flags, a *AlphaFlags, groups int, memory int64, lg *slog.Logger) bulk.Config {
	dir := func(kind string, i int) string {
		if groups > 1 {
			kind += strconv.Itoa(i + 1)
		}
		return filepath.Join(f.Data, kind)
	}
	c := bulk.Config{
		Zero: f.Zero(zero.DefaultConfig(), dir("zero", 0), lg), Alpha: a.Config(f, dir("alpha", 0), memory, lg), Workers: runtime.GOMAXPROCS(0),
	}
	for i := 1; i < groups; i++ {
		more := a.Config(f, dir("alpha", i), memory, lg)
		more.Address = f.LocalAddress(cli.AlphaNodePort + i)
		c.MoreGroups = append(c.MoreGroups, more)
	}
	return c
}
