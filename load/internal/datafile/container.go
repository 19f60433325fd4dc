package datafile

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"net/url"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"dragg/graph/types"
	"dragg/internal/textfile"
	"dragg/load/internal/parquetfile"
	"dragg/load/internal/record"
	"dragg/load/internal/table"
	"dragg/load/internal/workbook"
)

// This file has the formats that are no text, and are read at any position: ZIP archives, workbooks and Parquet.

const (
	zipMagic     = "PK\x03\x04"
	parquetMagic = "PAR1"
	// maxEntries is the maximum number of the files in an archive, and of the sheets in a workbook.
	maxEntries = 2000
)

// addData adds a file with data, or the files or sheets within it.
func (s *Set) addData(f *File) error {
	if slices.ContainsFunc(s.Data, func(other *File) bool { return filepath.Clean(other.Path) == filepath.Clean(f.Path) }) {
		add(&s.Data, f)
		return nil
	}
	magic, err := f.makeSeekable()
	switch {
	case err != nil:
		return fmt.Errorf("%s: %w", f.Path, err)
	case magic == zipMagic:
		return s.addArchive(f)
	case magic == parquetMagic:
		err = f.describeParquet()
	}
	s.Data = append(s.Data, f)
	return err
}

// makeSeekable returns the first bytes of the content. If these begin a ZIP archive or Parquet, openRaw then returns an io.ReaderAt.
func (f *File) makeSeekable() (magic string, err error) {
	raw, err := f.openRaw()
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, raw.Close()) }()
	in, isCompressed, err := textfile.Decompress(raw)
	if err != nil {
		return "", err
	}
	head, _ := in.Peek(len(parquetMagic) + 1) // the reader of the text reports errors
	if magic = string(head[:min(len(head), len(zipMagic))]); magic != zipMagic && (magic != parquetMagic || len(head) > 4 && head[4] >= ' ') {
		return "", nil
	}
	if _, isSeekable := raw.(io.ReaderAt); isSeekable && !isCompressed {
		return magic, nil
	}
	limit, modified := f.set.cfg.MaxBytes, f.Modified
	if limit == 0 {
		err, f.Modified = f.copyFrom(in), modified
		return magic, err
	}
	var content bytes.Buffer // a server writes no data of users to temporary files
	for n := int64(1); n > 0 && err == nil; {
		if n, err = io.CopyN(&content, in, 1<<20); errors.Is(err, io.EOF) {
			n, err = 0, nil
		}
		err = errors.Join(err, f.set.checkSize(int64(content.Len())), f.set.cfg.reserve(2*int(n)))
	}
	f.content, f.Size = content.Bytes(), int64(content.Len())
	return magic, err
}

func (s *Set) checkSize(bytes int64) error {
	if limit := s.cfg.MaxBytes; limit > 0 && bytes > limit {
		return fmt.Errorf("the content is larger than the limit of %d MiB: load the file with dragg live", limit>>20)
	}
	return nil
}

// memoryFile is the content of a file.
type memoryFile struct{ *bytes.Reader }

func (memoryFile) Close() error { return nil }

// addArchive adds the sheets of a workbook, or the files of another archive as those of a directory.
func (s *Set) addArchive(f *File) error {
	raw, err := f.openRaw()
	if err != nil {
		return err
	}
	s.archives = append(s.archives, raw)
	archive, err := zip.NewReader(raw.(io.ReaderAt), f.Size)
	if err != nil {
		return fmt.Errorf("%s: the ZIP archive or workbook of Excel is incomplete or damaged: %w", f.Path, err)
	}
	if err := s.checkArchive(f, archive); err != nil {
		return fmt.Errorf("%s: %w", f.Path, err)
	}
	if workbook.Is(archive) {
		return s.addWorkbook(f, archive)
	}
	var names []string
	for _, entry := range archive.File {
		name := f.entryName(entry)
		if entry.FileInfo().IsDir() || strings.Contains(name, "/.") || strings.HasPrefix(name, "/__MACOSX/") {
			continue
		}
		if name = f.Path + record.Printable(name); s.entries[name] != nil {
			return fmt.Errorf("%s is in the archive twice: unpack the archive", name)
		}
		entry.Modified = f.Modified // some programs give each entry the same time, and a load resumes only in an unchanged file
		s.entries[name], names = entry, append(names, name)
	}
	slices.Sort(names)
	if len(names) == 1 {
		return s.addPath(names[0])
	}
	return s.addDirectory(f.Path, names)
}

// entryName returns the path of a file within this archive, with a slash at the beginning.
func (f *File) entryName(entry *zip.File) string {
	name := entry.Name
	if name == "-" { // zip has read a pipe
		name = strings.TrimSuffix(filepath.Base(f.Path), filepath.Ext(f.Path))
	} else if !utf8.ValidString(name) {
		name, _ = charmap.CodePage437.NewDecoder().String(name) // the default of the format, in which each byte is valid
	}
	return path.Clean("/" + strings.ReplaceAll(name, `\`, "/"))
}

func (s *Set) checkArchive(f *File, archive *zip.Reader) error {
	has := func(name string) bool {
		_, err := fs.Stat(archive, name)
		return err == nil
	}
	switch isWorkbook := workbook.Is(archive); {
	case has("xl/workbook.bin"), has("mimetype") && has("content.xml"):
		return errors.New("the file is a workbook in a format that Dragg does not read: save it as xlsx")
	case f.entry != nil && !isWorkbook:
		return errors.New("the file is an archive within an archive: unpack it first")
	case len(archive.File) > maxEntries:
		return fmt.Errorf("the archive has more files than the limit of %d: unpack it first", maxEntries)
	}
	for _, entry := range archive.File {
		if entry.Flags&1 != 0 {
			return errors.New("the archive is encrypted: unpack it first")
		}
		s.unpacked += int64(min(entry.UncompressedSize64, 1<<48)) // package zip reads no more than this size
	}
	return s.checkSize(s.unpacked)
}

// addWorkbook adds a file for each sheet that is not empty. An only sheet has the name of the workbook.
func (s *Set) addWorkbook(f *File, archive *zip.Reader) error {
	book, err := workbook.Open(archive)
	if err == nil {
		err = s.cfg.reserve(book.Bytes())
	}
	if err == nil && len(book.Sheets) > maxEntries {
		err = fmt.Errorf("the workbook has more sheets than the limit of %d", maxEntries)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", f.Path, err)
	}
	var names []string
	before := len(s.Data)
	for _, sheet := range book.Sheets {
		names = append(names, sheet.Name)
		if len(s.cfg.Sheets) > 0 && !slices.Contains(s.cfg.Sheets, sheet.Name) {
			continue
		}
		part := &File{Path: f.Path, Format: Table, Size: f.Size, Modified: f.Modified, set: s}
		if len(book.Sheets) > 1 {
			part.Path += "/" + record.Printable(sheet.Name)
		}
		if part.grid, err = sheet.Grid(part.Path, &s.Notes); err != nil {
			return err
		} else if part.grid != nil {
			add(&s.Data, part)
		}
	}
	for _, name := range s.cfg.Sheets {
		if !slices.Contains(names, name) {
			return fmt.Errorf("%s has no sheet %q; its sheets are %s", f.Path, name, record.Printable(record.Names(names)))
		}
	}
	if len(s.Data) == before {
		s.Notes.Add("%s has no further sheet with cells", f.Path)
	}
	return nil
}

func (f *File) withParquet(fn func(*parquetfile.File) error) (err error) {
	raw, err := f.openRaw()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, raw.Close()) }()
	file, err := parquetfile.Open(f.Path, raw.(io.ReaderAt), f.Size, &f.set.Notes)
	if err != nil {
		return err
	}
	return fn(file)
}

// describeParquet makes the file a table. A directory such as year=2024 adds a column, as in the partitions of Hive.
func (f *File) describeParquet() error {
	f.Format, f.grid = Table, &table.Grid{Format: "Parquet"}
	var constants []string
	f.grid.Rows = func(fn func(int, []string) error) error {
		return f.withParquet(func(file *parquetfile.File) error {
			return file.Rows(func(number int, cells []string) error { return fn(number, append(cells, constants...)) })
		})
	}
	return f.withParquet(func(file *parquetfile.File) error {
		f.grid.Fields, f.set.unpacked = file.Fields, f.set.unpacked+file.Bytes
		for name, value := range f.partitions() {
			if !slices.ContainsFunc(file.Fields, func(f table.Field) bool { return f.Name == name }) {
				f.grid.Fields = append(f.grid.Fields, table.Field{Name: name, Type: types.Default})
				constants = append(constants, strings.TrimPrefix(value, "__HIVE_DEFAULT_PARTITION__"))
			}
		}
		if err := errors.Join(f.set.checkSize(f.set.unpacked), f.set.cfg.reserve(int(file.PageBytes))); err != nil {
			return fmt.Errorf("%s: %w", f.Path, err)
		}
		return nil
	})
}

// partitions yields the name and the value of each directory such as year=2024 in the path.
func (f *File) partitions() iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		for directory := range strings.SplitSeq(filepath.ToSlash(filepath.Dir(f.Path)), "/") {
			name, escaped, _ := strings.Cut(strings.TrimSuffix(directory, ".zip"), "=")
			if value, err := url.PathUnescape(escaped); err == nil && value != "" && !yield(name, value) {
				return
			}
		}
	}
}

// explainPartitions adds a note for each partition in the path of a file that is no Parquet.
func (f *File) explainPartitions() {
	for name := range f.partitions() {
		f.set.Notes.Lost("%[1]s from the names of the directories %[1]s=…, which are read only for Parquet; "+
			"unless the files have this column, write it into them, or write Parquet", name)
	}
}

// Grid implements table.Source.
func (f *File) Grid() *table.Grid { return f.grid }
