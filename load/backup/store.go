package backup

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"dragg/internal/file"
)

// Store holds the files of a destination. The name of a file is a relative path with slashes.
type Store interface {
	// Put creates or replaces a file atomically.
	Put(ctx context.Context, name string, data []byte) error
	// Create is Put for a new file. If the file exists, the error wraps fs.ErrExist.
	Create(ctx context.Context, name string, data []byte) error
	// Get returns a file. The error of a missing one wraps fs.ErrNotExist.
	Get(ctx context.Context, name string) ([]byte, error)
	// List returns the names of all files in ascending order.
	List(ctx context.Context) ([]string, error)
	Remove(ctx context.Context, name string) error
}

// OpenStore returns the store at a directory or an address such as s3://bucket/path.
func OpenStore(location string) (Store, error) { return OpenStoreAs(location, Credentials{}) }

// OpenStoreAs is like OpenStore, with credentials for a bucket.
func OpenStoreAs(location string, c Credentials) (Store, error) {
	switch kind, _, isURL := strings.Cut(location, "://"); {
	case !isURL:
		return directory(location), nil
	case kind == "s3" || kind == "minio":
		return openBucket(location, c)
	}
	return nil, fmt.Errorf("%s: specify a directory or s3://BUCKET/PATH", location)
}

// IsSameLocation reports whether two arguments of OpenStore name the same destination.
func IsSameLocation(a, b string) bool {
	if strings.Contains(a, "://") && strings.Contains(b, "://") {
		x, errA := locateBucket(a)
		y, errB := locateBucket(b)
		return errA == nil && errB == nil && x.name == y.name && x.prefix == y.prefix // a service can have several addresses
	}
	x, errA := os.Stat(filepath.Clean(a))
	y, errB := os.Stat(filepath.Clean(b))
	return filepath.Clean(a) == filepath.Clean(b) || errA == nil && errB == nil && os.SameFile(x, y)
}

// directory is a Store on a file system.
type directory string

func (d directory) path(name string) string {
	return filepath.Join(string(d), filepath.FromSlash(name))
}

// Put implements Store.
func (d directory) Put(_ context.Context, name string, data []byte) error {
	return d.write(name, data, os.Rename)
}

// Create implements Store.
func (d directory) Create(_ context.Context, name string, data []byte) error {
	return d.write(name, data, os.Link)
}

// write writes a complete file under a temporary name, and then calls publish, which gives the file its final name.
func (d directory) write(name string, data []byte, publish func(unique, path string) error) error {
	path := d.path(name)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	unique := path + "." + rand.Text() + ".tmp" // other processes may replace the same file
	if _, err := file.Replace(unique, data); err != nil {
		return err
	}
	err := publish(unique, path)
	if removeErr := os.Remove(unique); !errors.Is(removeErr, fs.ErrNotExist) { // it does not exist after a rename
		err = errors.Join(err, removeErr)
	}
	if err != nil {
		return err
	}
	if err := file.Sync(filepath.Dir(path)); err != nil {
		return err
	}
	return file.Sync(string(d)) // the directory of the backup may be new
}

// Get implements Store.
func (d directory) Get(_ context.Context, name string) ([]byte, error) {
	return os.ReadFile(d.path(name))
}

// List implements Store.
func (d directory) List(context.Context) (names []string, err error) {
	root, err := filepath.EvalSymlinks(d.path(".")) // WalkDir follows no link, not even its root
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	err = filepath.WalkDir(root, func(path string, e fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err != nil || e.IsDir() || strings.HasSuffix(path, ".tmp") {
			return err
		}
		name, err := filepath.Rel(root, path)
		names = append(names, filepath.ToSlash(name))
		return err
	})
	return names, err
}

// Remove implements Store.
func (d directory) Remove(_ context.Context, name string) error { return os.Remove(d.path(name)) }

// WithSpaceCheck returns a store that calls check with the directory and size of each file before it is written. Buckets have no check.
func WithSpaceCheck(s Store, check func(dir string, bytes int64) error) Store {
	if d, ok := s.(directory); ok {
		return checkedDirectory{d, check}
	}
	return s
}

type checkedDirectory struct {
	directory
	check func(dir string, bytes int64) error
}

// Put implements Store.
func (d checkedDirectory) Put(ctx context.Context, name string, data []byte) error {
	if err := d.check(string(d.directory), int64(len(data))); err != nil {
		return err
	}
	return d.directory.Put(ctx, name, data)
}
