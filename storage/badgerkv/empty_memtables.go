package badgerkv

import (
	"fmt"
	"log/slog"
	"os"

	"dragg/internal/file"
)

// removeEmptyMemtables deletes memtable files of length zero. A process leaves such a file if it is killed between creating and
// extending it. The file contains no data, but Badger would refuse to open the store.
func removeEmptyMemtables(dir string, lg *slog.Logger) error {
	files, err := file.Glob(dir, "[0-9]*.mem")
	if err != nil {
		return err
	}
	for _, f := range files {
		info, err := os.Stat(f)
		if err != nil {
			return err
		}
		if info.Size() > 0 {
			continue
		}
		if err := os.Remove(f); err != nil {
			return fmt.Errorf("removing an empty memtable file: %w", err)
		}
		lg.Warn("removed an empty memtable file of a killed process", "file", f)
	}
	return nil
}
