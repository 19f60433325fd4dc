package textfile

import (
	"bufio"
	"bytes"
	"compress/bzip2"
	"errors"
	"fmt"
	"io"
	"regexp"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
)

const (
	// MaxRecordBytes is the maximum size of a line, or of another record of a file.
	MaxRecordBytes = 64 << 20
	// headBytes is the size of the beginning of a text, from which its form is detected.
	headBytes = 64 << 10
	// maxWindowBytes is the memory that the decompression of zstd may use. It is the default limit of the program zstd.
	maxWindowBytes = 128 << 20
)

// ErrTooLong is the error for a record of more than MaxRecordBytes.
var ErrTooLong = fmt.Errorf("the record is larger than the limit of %d MiB: divide it", MaxRecordBytes>>20)

// Reader reads a text in UTF-8. Its lines end in LF or CR LF.
type Reader struct {
	*bufio.Reader
	guesser *guesser // nil if the encoding is known
}

// NewReader returns a Reader for the content of a file. encoding is a name such as "shift_jis", or "" to detect UTF-8, UTF-16, UTF-32 and
// Windows-1252. A byte order mark has priority.
func NewReader(file io.Reader, encoding string) (*Reader, error) {
	in, _, err := Decompress(file)
	if err != nil {
		return nil, err
	}
	head, err := peek(in)
	if err != nil {
		return nil, err
	}
	if name := binaryFormat(head); name != "" {
		return nil, fmt.Errorf("the file is %s", name)
	}
	r := &Reader{}
	text, err := r.decode(in, head, encoding)
	if err != nil {
		return nil, err
	}
	r.Reader = bufio.NewReaderSize(text, headBytes)
	if head, err = peek(r.Reader); err != nil {
		return nil, err
	}
	if endsLinesWithCR(head) {
		r.Reader = bufio.NewReaderSize(crReader{r.Reader}, headBytes)
	}
	return r, nil
}

// Limit makes reads fail after a number of bytes of text.
func (r *Reader) Limit(bytes int64) {
	r.Reader = bufio.NewReaderSize(io.MultiReader(io.LimitReader(r.Reader, bytes), beyondLimit{r.Reader, bytes}), headBytes)
}

// beyondLimit fails unless its text has ended.
type beyondLimit struct {
	rest  *bufio.Reader
	limit int64
}

func (b beyondLimit) Read([]byte) (int, error) {
	if _, err := b.rest.Peek(1); err != nil {
		return 0, err
	}
	return 0, fmt.Errorf("the text is larger than the limit of %d MiB: load the file with dragg live", b.limit>>20)
}

// Head returns the beginning of the unread text, until the next read.
func (r *Reader) Head() ([]byte, error) { return peek(r.Reader) }

// IsWindows1252 reports whether the text so far was read as Windows-1252, because it is not UTF-8.
func (r *Reader) IsWindows1252() bool { return r.guesser != nil && r.guesser.isWindows1252 }

// Line returns the next line without its end, or io.EOF. The line is valid until the next read.
func (r *Reader) Line() ([]byte, error) {
	line, err := r.LineWithCR()
	for len(line) > 0 && line[len(line)-1] == '\r' {
		line = line[:len(line)-1]
	}
	return line, err
}

// LineWithCR is like Line, but keeps the CR of CR LF.
func (r *Reader) LineWithCR() ([]byte, error) {
	line, err := r.ReadSlice('\n')
	if errors.Is(err, bufio.ErrBufferFull) {
		line = bytes.Clone(line)
		for errors.Is(err, bufio.ErrBufferFull) {
			var part []byte
			part, err = r.ReadSlice('\n')
			if len(line)+len(part) > MaxRecordBytes {
				return nil, ErrTooLong
			}
			line = append(line, part...)
		}
	}
	if err != nil && (len(line) == 0 || !errors.Is(err, io.EOF)) {
		return nil, err
	}
	return bytes.TrimSuffix(line, []byte("\n")), nil
}

func peek(in *bufio.Reader) ([]byte, error) {
	head, err := in.Peek(headBytes)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return head, err
}

var bzip2Start = regexp.MustCompile(`^BZh[1-9](1AY&SY|\x17rE8P)`)

// Decompress detects the compression of a file by its first bytes, and returns the content.
func Decompress(file io.Reader) (_ *bufio.Reader, isCompressed bool, err error) {
	in := bufio.NewReaderSize(file, headBytes)
	head, err := peek(in)
	var content io.Reader
	switch {
	case err != nil:
	case bytes.HasPrefix(head, []byte("\x1f\x8b")):
		content, err = gzip.NewReader(in)
	case bytes.HasPrefix(head, []byte("\x28\xb5\x2f\xfd")): // without concurrency, the decoder needs no Close
		content, err = zstd.NewReader(in, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(maxWindowBytes))
	case bzip2Start.Match(head):
		content = bzip2.NewReader(in)
	default:
		return in, false, nil
	}
	if err != nil {
		return nil, false, damaged(err)
	}
	return bufio.NewReaderSize(decompressed{content}, headBytes), true, nil
}

// decompressed explains the errors of a decompression.
type decompressed struct{ io.Reader }

func (d decompressed) Read(p []byte) (int, error) {
	n, err := d.Reader.Read(p)
	return n, damaged(err)
}

func damaged(err error) error {
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, gzip.ErrChecksum) || errors.Is(err, gzip.ErrHeader) {
		return fmt.Errorf("the compressed file is incomplete or damaged: %w", err)
	}
	return err
}

// binaryFormat returns the name of a format that is not text, with the next step. It returns "" for other files.
func binaryFormat(head []byte) string {
	const export, unpack = ", which Dragg does not read: export the data as Parquet, CSV or JSON", ": unpack it first"
	for _, f := range []struct {
		at          int
		magic, name string
	}{
		{0, "PK\x03\x04", "a ZIP archive or a workbook of Excel: load its data with dragg live"},
		{0, "\xd0\xcf\x11\xe0", "a workbook of Excel 97-2003, or one with a password: save it as xlsx without a password"},
		{0, "PAR1\x15", "Parquet: load its data with dragg live"},

		{0, "ARROW1\x00", "Arrow" + export},
		{0, "Obj\x01", "Avro" + export},
		{0, "ORC\x11", "ORC" + export},
		{0, "SQLite format 3\x00", "a database of SQLite" + export},
		{0, "PGDMP", "a dump of PostgreSQL: restore it, and use dragg import postgres"},
		{0, "DZV1", "a dump of Neo4j: restore it, and export the graph with APOC"},
		{0, "$HDT", "HDT: convert it to N-Triples"},
		{0, "%PDF-", "PDF" + export},
		{0, "\xfd7zXZ\x00", "compressed with xz" + unpack},
		{0, "\x04\x22\x4d\x18", "compressed with LZ4" + unpack},
		{0, "\x1f\x8b", "compressed twice" + unpack},
		{0, "7z\xbc\xaf", "an archive of 7-Zip" + unpack},
		{0, "Rar!\x1a", "a RAR archive" + unpack},
		{257, "ustar\x00", "a tar archive" + unpack},
		{257, "ustar  \x00", "a tar archive" + unpack},
	} {
		if len(head) > f.at && bytes.HasPrefix(head[f.at:], []byte(f.magic)) {
			return f.name
		}
	}
	return ""
}

// endsLinesWithCR reports whether the lines of a text end in CR alone. Otherwise, a CR is part of a value.
func endsLinesWithCR(head []byte) bool {
	if bytes.IndexByte(head, '\r') < 0 {
		return false
	}
	head = bytes.ReplaceAll(head, []byte("\r\r\n"), []byte("\n"))
	head = bytes.ReplaceAll(head, []byte("\r\n"), []byte("\n"))
	isQuoted := false
	for i, c := range head {
		switch {
		case c == '"':
			isQuoted = !isQuoted
		case c == '\n':
			isQuoted = false
		case c == '\r' && !isQuoted && (i < len(head)-1 || bytes.IndexByte(head, '\n') < 0) && isClosed(head[i+1:]):
			return true
		}
	}
	return false
}

// isClosed reports whether the first line of a text has an even number of quotes, so that it does not continue a quoted value.
func isClosed(text []byte) bool {
	if end := bytes.IndexAny(text, "\r\n"); end >= 0 {
		text = text[:end]
	}
	return bytes.Count(text, []byte(`"`))%2 == 0
}

// crReader replaces each CR that no LF follows by LF.
type crReader struct{ in *bufio.Reader }

func (r crReader) Read(p []byte) (int, error) {
	n, err := r.in.Read(p)
	for i, c := range p[:n] {
		if c != '\r' {
			continue
		}
		next := p[i+1 : n]
		if len(next) == 0 && err == nil {
			next, err = r.in.Peek(1)
		}
		if len(next) == 0 || next[0] != '\n' {
			p[i] = '\n'
		}
	}
	return n, err
}
