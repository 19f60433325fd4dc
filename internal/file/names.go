package file

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Glob returns the sorted paths of the entries of dir whose names match a pattern of filepath.Match. A missing directory has none.
//
// Unlike filepath.Glob, it does not take dir for a pattern. With a name such as data[1], that would find the files of the directory data1.
func Glob(dir, pattern string) (paths []string, err error) {
	entries, err := os.ReadDir(filepath.Clean(dir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, e := range entries {
		matches, err := filepath.Match(pattern, e.Name())
		if err != nil {
			return nil, err
		}
		if matches {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths, nil
}

// UnusedName returns path if no such file exists. Otherwise it appends a suffix and a number.
func UnusedName(path, suffix string) string {
	for name, n := path, 1; ; n++ {
		if _, err := os.Lstat(name); err != nil { // writing the file reports other errors
			return name
		}
		name = fmt.Sprintf("%s.%s%d", path, suffix, n)
	}
}

// SetAside frees a path without losing its file, which may still be needed. It returns the new path of the file, such as path.old1, or ""
// if there is none.
func SetAside(path string) (string, error) {
	old := UnusedName(path, "old")
	if old == path {
		return "", nil
	}
	return old, os.Rename(path, old)
}
