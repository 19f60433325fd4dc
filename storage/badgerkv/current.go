package badgerkv

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"dragg/internal/file"
)

// currentName is the file that contains the number of the current generation. A generation is a directory with the content of the
// store. Without the file, the store directory itself is generation 0.
const currentName = "current"

func generationDir(dir string, n int) string {
	if n == 0 {
		return dir
	}
	return filepath.Join(dir, contentPrefix+strconv.Itoa(n))
}

const contentPrefix = "content-"

func currentGeneration(dir string) (int, error) {
	name := filepath.Join(dir, currentName)
	text, err := os.ReadFile(name)
	if errors.Is(err, os.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	n, err := strconv.Atoi(strings.TrimSpace(string(text)))
	if err != nil || n < 1 {
		return 0, fmt.Errorf("%s: %q is not a valid generation number", name, text)
	}
	if _, err := os.Stat(generationDir(dir, n)); err != nil {
		return 0, fmt.Errorf("%s names the missing generation %d: %w", name, n, err)
	}
	return n, nil
}

// setCurrent durably makes generation n the current one. If it returns an error, named reports whether the file may contain n
// nevertheless.
func setCurrent(dir string, n int) (named bool, err error) {
	if err := file.Sync(dir); err != nil { // makes the directory of the generation durable
		return false, err
	}
	return file.Replace(filepath.Join(dir, currentName), fmt.Appendln(nil, n))
}

// removeStaleGenerations deletes all generations except the current one and, if keepStaged is true, the staged one after it.
func removeStaleGenerations(dir string, current int, keepStaged bool) error {
	folders, err := file.Glob(dir, contentPrefix+"*")
	if err != nil {
		return err
	}
	for _, f := range folders {
		n, err := strconv.Atoi(strings.TrimPrefix(filepath.Base(f), contentPrefix))
		isGeneration := err == nil && n > 0 && f == generationDir(dir, n) // and not, for example, a user's copy of one
		if isGeneration && n != current && !(keepStaged && n == current+1) {
			if err := os.RemoveAll(f); err != nil {
				return err
			}
		}
	}
	if current == 0 {
		return nil
	}
	return removeGeneration(dir, 0)
}

// generationFile matches the names of the files of a generation: those of Badger, and the engine's own.
var generationFile = regexp.MustCompile(
	`^(\d+\.(sst|vlog|mem)|MANIFEST(-REWRITE)?|(REWRITE-)?KEYREGISTRY|DISCARD|LOCK|batch-\d+\.journal|memtable\.size(\.tmp)?)$`)

// removeGeneration deletes the files of generation n.
func removeGeneration(dir string, n int) error {
	if n > 0 {
		return os.RemoveAll(generationDir(dir, n))
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, f := range entries {
		if f.IsDir() || !generationFile.MatchString(f.Name()) {
			continue
		}
		if err := os.Remove(filepath.Join(dir, f.Name())); err != nil {
			return err
		}
	}
	return nil
}
