package feed

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"dragg/graph"
	"dragg/internal/file"
	"dragg/protos/pb"
)

// maxFileBytes is the size at which a feed begins a new file.
const maxFileBytes = 64 << 20

// files is a sink that stores messages as lines in files. The name of a file is the commit timestamp of its first transaction.
//
// The file position.json contains the end of the last complete write. It is replaced after each write. If later lines exist,
// they are from an interrupted write, and the next start removes them.
type files struct {
	dir      string
	d        *destination
	position filePosition
	f        *os.File // nil before the first write
}

type filePosition struct {
	CommitTs uint64 `json:"commit_ts"`
	File     string `json:"file"`
	Bytes    int64  `json:"bytes"`
}

const (
	positionFile = "position.json"
	ownerFile    = ".feed" // contains the name of the feed that writes to the directory
)

func openFiles(dir string, d *destination) (sink, error) {
	s := &files{dir: dir, d: d}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	if err := claim(dir, d.name); err != nil {
		return nil, err
	}
	text, err := os.ReadFile(filepath.Join(dir, positionFile))
	switch {
	case errors.Is(err, os.ErrNotExist):
		return s, nil
	case err != nil:
		return nil, err
	}
	if err := json.Unmarshal(text, &s.position); err != nil || s.position.File != filepath.Base(s.position.File) {
		return nil, fmt.Errorf("%s is damaged: remove the directory, or use another one", filepath.Join(dir, positionFile))
	}
	return s, s.reopen()
}

// claim returns an error if a directory belongs to another feed than name. Two feeds would cut each other's files, and skip the
// transactions up to each other's position.
func claim(dir, name string) error {
	path := filepath.Join(dir, ownerFile)
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	info, err := f.Stat()
	if err == nil && info.Size() == 0 { // if two feeds append at once, the first line counts
		_, err = f.WriteString(name + "\n")
	}
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	text, err := os.ReadFile(path)
	if owner, _, _ := strings.Cut(string(text), "\n"); err == nil && owner != name {
		return fmt.Errorf("%s belongs to another feed, %s, and this one is %s: choose another directory, or delete %s if that feed "+
			"no longer exists, to continue after its last transaction", dir, owner, name, path)
	}
	return err
}

// reopen opens the newest file, and removes the lines of an interrupted write. If a consumer has deleted or shortened the file, the next
// write begins a new one.
func (s *files) reopen() error {
	path := filepath.Join(s.dir, s.position.File)
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, os.ErrNotExist) || err == nil && info.Size() < s.position.Bytes:
		return nil
	case err != nil:
		return err
	}
	if err := os.Truncate(path, s.position.Bytes); err != nil {
		return err
	}
	s.f, err = os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	return err
}

// Position implements sink.
func (s *files) Position(context.Context) (graph.Timestamp, error) {
	return graph.Timestamp(s.position.CommitTs), nil
}

// Write implements sink.
func (s *files) Write(_ context.Context, all []*pb.Transaction) error {
	if s.f == nil || s.position.Bytes >= maxFileBytes {
		if err := s.rotate(all[0].CommitTs); err != nil {
			return err
		}
	}
	var lines bytes.Buffer
	for _, t := range all {
		messages, err := s.d.format(&s.d.encoder, t)
		if err != nil {
			return err
		}
		for _, m := range messages {
			lines.Write(m.value)
			lines.WriteByte('\n')
		}
	}
	if _, err := s.f.Write(lines.Bytes()); err != nil {
		return err
	}
	if err := s.f.Sync(); err != nil {
		return err
	}
	s.position.Bytes += int64(lines.Len())
	s.position.CommitTs = all[len(all)-1].CommitTs
	return s.savePosition()
}

// rotate begins a new file, whose first transaction has the given commit timestamp.
func (s *files) rotate(first uint64) (err error) {
	if err := s.Close(); err != nil {
		return err
	}
	s.position.File, s.position.Bytes = fmt.Sprintf("%020d.jsonl", first), 0
	s.f, err = os.OpenFile(filepath.Join(s.dir, s.position.File), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	return err
}

func (s *files) savePosition() error {
	text, err := json.Marshal(s.position)
	if err != nil {
		return err
	}
	_, err = file.Replace(filepath.Join(s.dir, positionFile), append(text, '\n'))
	return err
}

// Close implements sink.
func (s *files) Close() error {
	if s.f == nil {
		return nil
	}
	f := s.f
	s.f = nil
	return f.Close()
}
