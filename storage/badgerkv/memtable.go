package badgerkv

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"dragg/internal/file"
)

// memtableName is the file that contains the maximum size of the existing memtables, as a decimal number of bytes.
const memtableName = "memtable.size"

// memtableBytes returns the size of memtables with which dir can be opened. configured is the configured size. Badger ends the
// process if it finds a memtable larger than the configured size, for example after a kill and a restart with less memory. So
// the old size remains until the existing memtables are flushed.
func memtableBytes(dir string, configured int64) (int64, error) {
	left, err := file.Glob(dir, "*.mem")
	if err != nil {
		return 0, err
	}
	name := filepath.Join(dir, memtableName)
	noted, err := readMemtableSize(name)
	if err != nil {
		return 0, err
	}
	size := configured
	if len(left) > 0 {
		size = max(configured, noted)
	}
	if size == noted {
		return size, nil
	}
	return size, writeMemtableSize(name, size)
}

// readMemtableSize returns the recorded size, or 0 if there is none.
func readMemtableSize(name string) (int64, error) {
	text, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	n, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
	if err != nil || n < 0 || n > maxMemtable {
		return 0, fmt.Errorf("%s: %q is not a valid memtable size", name, text)
	}
	return n, nil
}

// writeMemtableSize atomically and durably records the size. It must be called before the first memtable of that size is
// created.
func writeMemtableSize(name string, size int64) error {
	_, err := file.Replace(name, fmt.Appendln(nil, size))
	return err
}
