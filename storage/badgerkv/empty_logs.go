package badgerkv

import (
	"fmt"
	"log/slog"
	"os"

	"dragg/internal/file"
)

// removeEmptyLogs deletes the files of memtables and of the value log that have length zero. Badger creates such a file before it extends
// it, and truncates it before it deletes it, so a killed process can leave one. It contains no data, but Badger would refuse to open the
// store.
func removeEmptyLogs(dir string, lg *slog.Logger) error {
	memtables, err := file.Glob(dir, "[0-9]*.mem")
	if err != nil {
		return err
	}
	values, err := file.Glob(dir, "[0-9]*.vlog")
	if err != nil {
		return err
	}
	for _, f := range append(memtables, values...) {
		info, err := os.Stat(f)
		if err != nil {
			return err
		}
		if info.Size() > 0 {
			continue
		}
		if err := os.Remove(f); err != nil {
			return fmt.Errorf("removing an empty file: %w", err)
		}
		lg.Warn("removed an empty file of a killed process", "file", f)
	}
	return nil
}
