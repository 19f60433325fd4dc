package serve

import (
	"fmt"
	"log/slog"
	"path/filepath"
	"runtime"
	"strconv"

	"dragg/bulk"
	"dragg/cmd/internal/cli"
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
