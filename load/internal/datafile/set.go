package datafile

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"dragg/graph"
	"dragg/internal/textfile"
	"dragg/load/internal/record"
	"dragg/load/internal/table"
)

// Config selects and describes files.
type Config struct {
	// Files contains the paths; nil for the files of the operating system.
	Files fs.FS
	// Input is the content of the path -; nil if there is no such path.
	Input io.Reader
	// Paths lists files and directories.
	Paths []string
	// Schema is a file with schema text, and Mapping one that describes tables. Both may be "".
	Schema, Mapping string
	// Format and Encoding apply to all files; "" to detect them.
	Format   Format
	Encoding string
	// MaxBytes is the maximum size of the text of a file; 0 if there is no limit.
	MaxBytes int64
	Options
}

// Options are the settings of the readers.
type Options struct {
	// UIDField is node or value if the key uid of JSON always or never identifies a graph node; "" to decide by its value.
	UIDField string
	// EdgeColumn is the attribute that has the predicate of each edge in GraphML and node-link JSON; "" if there is none.
	EdgeColumn string
	// IRIPredicate stores the IRIs of graph nodes; "" if none does.
	IRIPredicate string
	// Sheets selects the sheets of workbooks; nil for all.
	Sheets []string
	// Reserve adds to the memory that the load keeps, and ReserveRecord sets the memory for one record. Both may be nil.
	Reserve, ReserveRecord func(bytes int) error
}

// Set is the files of a load. Call Close after the last read.
type Set struct {
	// Data contains the files with records. Schemas contains Config.Schema and the schemas of exports, and GraphQL their GraphQL schemas.
	Data, Schemas, GraphQL []*File
	// Mapping describes the tables.
	Mapping table.Mapping
	Notes   record.Notes

	cfg      Config
	copies   []string // temporary files with the content of pipes
	archives []io.Closer
	entries  map[string]*zip.File // the files in the archives, by path
	unpacked int64                // size of the content of the archives and of Parquet
	// exportMapping is the text of Mapping if that comes from an export, or "".
	exportMapping string
}

// File is a file that can be read several times.
type File struct {
	Path     string
	Format   Format
	Size     int64
	Modified time.Time
	// Namespace is set if the file is in a directory of an export that contains one of several namespaces.
	Namespace *graph.Namespace

	set     *Set
	copy    string      // the temporary file to read instead, or ""
	outline outline     // of JSON
	entry   *zip.File   // nil outside of an archive
	content []byte      // to read instead; nil if there is none
	grid    *table.Grid // nil for a text
}

// ExportMapping is the name of the mapping in the directory of an export. It applies unless the user gives another one.
const ExportMapping = "export.mapping.yaml"

var (
	exportSchema       = regexp.MustCompile(`^(g\d+|export|import)\.schema(\.gz)?$`)
	exportGraphQL      = regexp.MustCompile(`^(g\d+\.gql_schema|(export|import)\.graphql)(\.gz)?$`)
	namespaceDirectory = regexp.MustCompile(`^namespace-(\d+)$`)
)

// Find finds the files, and detects their formats.
func Find(cfg Config) (_ *Set, err error) {
	if cfg.Format != "" && !slices.Contains(formats, cfg.Format) {
		return nil, fmt.Errorf("there is no format %q; the formats are %s", cfg.Format, strings.Trim(fmt.Sprint(formats), "[]"))
	}
	if !slices.Contains([]string{"", "node", "value"}, cfg.UIDField) {
		return nil, fmt.Errorf("--uid-field must be node or value, not %q", cfg.UIDField)
	}
	s := &Set{cfg: cfg, entries: map[string]*zip.File{}}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.Close())
		}
	}()
	if err := errors.Join(s.readMapping(), s.addSchema()); err != nil {
		return nil, err
	}
	for _, p := range cfg.Paths {
		if err := s.addPath(p); err != nil {
			return nil, err
		}
	}
	for _, f := range s.Data {
		if f.Format, err = f.detect(); err != nil {
			return nil, err
		}
		if f.grid == nil || f.grid.Fields == nil {
			f.explainPartitions()
		}
	}
	return s, nil
}

func (s *Set) readMapping() (err error) {
	if s.cfg.Mapping != "" {
		_, s.Mapping, err = s.parseMapping(s.cfg.Mapping)
	}
	return err
}

func (s *Set) parseMapping(name string) (text string, m table.Mapping, err error) {
	f, _, err := s.file(name)
	if err != nil {
		return "", nil, err
	}
	if text, err = f.Text(); err != nil {
		return "", nil, err
	}
	if m, err = table.ParseMapping(text); err != nil {
		return "", nil, fmt.Errorf("%s: %w", f.Path, err)
	}
	return text, m, nil
}

// addSchema adds Config.Schema. If it belongs to an export, it also adds the GraphQL schema next to it.
func (s *Set) addSchema() error {
	if s.cfg.Schema == "" {
		return nil
	}
	f, _, err := s.file(s.cfg.Schema)
	if err != nil {
		return err
	}
	s.Schemas = append(s.Schemas, f)
	if m := exportSchema.FindStringSubmatch(filepath.Base(f.Path)); m != nil {
		for _, ext := range []string{".graphql", ".gql_schema", ".gql_schema.gz"} {
			if sibling, _, err := s.file(strings.TrimSuffix(f.Path, m[0]) + m[1] + ext); err == nil {
				add(&s.GraphQL, sibling)
			}
		}
	}
	return nil
}

// add adds a file to a list, unless it is there already.
func add(list *[]*File, f *File) {
	at := slices.IndexFunc(*list, func(other *File) bool { return filepath.Clean(other.Path) == filepath.Clean(f.Path) })
	if at < 0 {
		*list = append(*list, f)
	} else if f.Namespace != nil {
		(*list)[at].Namespace = f.Namespace
	}
}

// file returns the File for a path. It copies a pipe, which could be read only once.
func (s *Set) file(name string) (f *File, isDir bool, err error) {
	f = &File{Path: name, set: s}
	if s.cfg.Input != nil && name == "-" {
		return f, false, f.copyFrom(s.cfg.Input)
	}
	if f.entry = s.entries[name]; f.entry != nil {
		f.Size, f.Modified = int64(f.entry.UncompressedSize64), f.entry.Modified
		return f, false, nil
	}
	var info fs.FileInfo
	if s.cfg.Files != nil {
		info, err = fs.Stat(s.cfg.Files, name)
	} else {
		info, err = os.Stat(name)
	}
	if err != nil {
		return nil, false, err
	}
	if f.Size, f.Modified = info.Size(), info.ModTime(); info.IsDir() || info.Mode().IsRegular() {
		return f, info.IsDir(), nil
	}
	pipe, err := f.openRaw()
	if err != nil {
		return nil, false, err
	}
	return f, false, errors.Join(f.copyFrom(pipe), pipe.Close())
}

func (f *File) copyFrom(pipe io.Reader) error {
	to, err := os.CreateTemp("", "dragg-load-")
	if err != nil {
		return err
	}
	f.copy, f.Modified, f.set.copies = to.Name(), time.Now(), append(f.set.copies, to.Name())
	f.Size, err = io.Copy(to, pipe)
	return errors.Join(err, to.Close())
}

// addPath adds a file, or the files below a directory that have data.
func (s *Set) addPath(root string) error {
	f, isDir, err := s.file(root)
	if err != nil {
		return err
	}
	if !isDir {
		return s.addData(f)
	}
	names, err := s.list(root)
	if err != nil {
		return err
	}
	return s.addDirectory(root, names)
}

// Close closes the archives, and removes the temporary files.
func (s *Set) Close() (err error) {
	for _, archive := range s.archives {
		err = errors.Join(err, archive.Close())
	}
	for _, name := range s.copies {
		err = errors.Join(err, os.Remove(name))
	}
	return err
}

// Name implements table.Source.
func (f *File) Name() string { return f.Path }

func (f *File) openRaw() (io.ReadCloser, error) {
	switch {
	case f.content != nil:
		return memoryFile{bytes.NewReader(f.content)}, nil
	case f.copy != "":
	case f.entry != nil:
		return f.entry.Open()
	case f.set.cfg.Files != nil:
		return f.set.cfg.Files.Open(f.Path)
	}
	return os.Open(cmp.Or(f.copy, f.Path))
}

// Open implements table.Source.
func (f *File) Open(encoding string) (*textfile.Reader, io.Closer, error) {
	raw, err := f.openRaw()
	if err != nil {
		return nil, nil, err
	}
	in, err := textfile.NewReader(raw, cmp.Or(encoding, f.set.cfg.Encoding))
	if err != nil {
		return nil, nil, errors.Join(fmt.Errorf("%s: %w", f.Path, err), raw.Close())
	}
	if limit := f.set.cfg.MaxBytes; limit > 0 {
		in.Limit(limit)
	}
	return in, closer{f, in, raw}, nil
}

// closer closes a file, and reports a guessed encoding.
type closer struct {
	file *File
	text *textfile.Reader
	raw  io.Closer
}

func (c closer) Close() error {
	if c.text.IsWindows1252() {
		c.file.set.Notes.Guess("%s is not UTF-8, and is read as Windows-1252; --encoding names another encoding", c.file.Path)
	}
	return c.raw.Close()
}

// Text returns the whole text of the file.
func (f *File) Text() (string, error) {
	in, closer, err := f.Open("")
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(in)
	if err := errors.Join(err, closer.Close()); err != nil {
		return "", fmt.Errorf("%s: %w", f.Path, err)
	}
	return string(text), nil
}
