// Package csvfile opens and reads the files of LOAD CSV.
//
// Its dialect is the one that statements for Neo4j expect, and differs from that of dragg live: an empty field is null unless it has
// quotes, nothing is trimmed or converted, and a backslash also escapes a quote.
package csvfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"dragg/alpha/internal/cypher/value"
	"dragg/internal/textfile"
)

// Reader reads the records of a file.
type Reader struct {
	text      *textfile.Reader
	separator string
	line      int // number of the last line that was read
	returns   int // number of the CRs at the end of that line

	// keys are the names in the header in ascending order, and positions their fields. keys is nil without a header.
	keys      []string
	positions []int
}

// maxFields is the maximum number of fields in a record.
const maxFields = 1 << 16

// NewReader returns a Reader. With hasHeader, it reads the first record. It returns io.EOF if there is none.
func NewReader(file io.Reader, separator rune, hasHeader bool) (*Reader, error) {
	text, err := textfile.NewReader(file, "")
	if err != nil {
		return nil, err
	}
	r := &Reader{text: text, separator: string(separator)}
	if !hasHeader {
		return r, nil
	}
	header, err := r.fields()
	if err != nil {
		return nil, err
	}
	if err := r.checkSeparator(header); err != nil {
		return nil, err
	}
	byName := map[string]int{}
	r.keys = []string{}
	for i, name := range header {
		if _, isRepeated := byName[name.Str()]; !isRepeated && name.Str() != "" {
			r.keys = append(r.keys, name.Str())
		}
		byName[name.Str()] = i
	}
	slices.Sort(r.keys)
	for _, key := range r.keys {
		r.positions = append(r.positions, byName[key])
	}
	return r, nil
}

// separatorLine matches the first field of the line that names the separator for Excel.
var separatorLine = regexp.MustCompile(`^sep=(.?)$`)

// checkSeparator returns an error if the header shows that the file has another separator. All its fields would otherwise be null.
func (r *Reader) checkSeparator(header []value.Value) error {
	if m := separatorLine.FindStringSubmatch(header[0].Str()); m != nil && (len(header) == 1 || header[1].Str() == "") {
		other := cmp.Or(m[1], r.separator)
		return fmt.Errorf("line %d: %q is no header: remove this line, and use FIELDTERMINATOR %q", r.line, "sep="+other, other)
	}
	for _, other := range []string{";", "\t"} {
		if len(header) == 1 && r.separator == "," && strings.Contains(header[0].Str(), other) {
			return fmt.Errorf("the header has a single field, which contains %q: add FIELDTERMINATOR %[1]q", other)
		}
	}
	return nil
}

// Header returns the names of the columns in ascending order. The caller must not change the slice.
func (r *Reader) Header() []string { return r.keys }

// Next returns the next record as a map, or as a list if the file has no header. It returns io.EOF after the last one.
func (r *Reader) Next() (value.Value, error) {
	fields, err := r.fields()
	if err != nil || r.keys == nil {
		return value.OfList(fields), err
	}
	values := make([]value.Value, len(r.keys))
	for i, position := range r.positions {
		if position < len(fields) {
			values[i] = fields[position]
		}
	}
	return value.OfSortedMap(r.keys, values), nil
}

func (r *Reader) nextLine() (string, error) {
	whole, err := r.text.LineWithCR()
	line := bytes.TrimRight(whole, "\r")
	r.line, r.returns = r.line+1, len(whole)-len(line)
	if err == nil {
		err = checkUTF8(line)
	}
	if err != nil && !errors.Is(err, io.EOF) {
		err = fmt.Errorf("line %d: %w", r.line, err)
	}
	return string(line), err
}

// checkUTF8 returns an error that names the first invalid byte of a line.
func checkUTF8(line []byte) error {
	if utf8.Valid(line) {
		return nil
	}
	for {
		c, size := utf8.DecodeRune(line)
		if c == utf8.RuneError && size == 1 {
			return fmt.Errorf("the byte 0x%X is not UTF-8, unlike other text of the file: save the whole file as UTF-8", line[0])
		}
		line = line[size:]
	}
}

// fields returns the fields of the next line that is not empty.
func (r *Reader) fields() (fields []value.Value, err error) {
	rest := ""
	for rest == "" {
		if rest, err = r.nextLine(); err != nil {
			return nil, err
		}
	}
	for more := true; more; {
		var field value.Value
		var text string
		if quoted, ok := strings.CutPrefix(rest, `"`); ok {
			if text, rest, err = r.quoted(quoted); err != nil {
				return nil, err
			}
			field = value.OfString(text)
			if rest, more = strings.CutPrefix(rest, r.separator); !more && rest != "" {
				return nil, fmt.Errorf(`line %d: %.20q follows the closing quote of a field: write a quote inside of a field as ""`, r.line, rest)
			}
		} else {
			text, rest, more = strings.Cut(rest, r.separator)
		}
		if text != "" {
			field = value.OfString(text)
		}
		if fields = append(fields, field); len(fields) > maxFields {
			return nil, fmt.Errorf("line %d: the record exceeds the limit of %d fields", r.line, maxFields)
		}
	}
	return fields, nil
}

// quoted reads a field from behind its opening quote, and returns the rest of its last line.
func (r *Reader) quoted(line string) (text, rest string, err error) {
	var field strings.Builder
	for firstLine := r.line; field.Len() <= textfile.MaxRecordBytes; {
		i := strings.IndexAny(line, `"\`)
		switch {
		case i < 0:
			field.WriteString(line + strings.Repeat("\r", r.returns) + "\n")
			if line, err = r.nextLine(); errors.Is(err, io.EOF) {
				return "", "", fmt.Errorf(`line %d: the quote of a field is never closed: write a quote inside as "", and a final \ as \\`, firstLine)
			} else if err != nil {
				return "", "", err
			}
		case strings.HasPrefix(line[i:], `""`), strings.HasPrefix(line[i:], `\"`), strings.HasPrefix(line[i:], `\\`):
			field.WriteString(line[:i])
			field.WriteByte(line[i+1])
			line = line[i+2:]
		case line[i] == '\\':
			field.WriteString(line[:i+1])
			line = line[i+1:]
		default:
			return field.String() + line[:i], line[i+1:], nil
		}
	}
	return "", "", fmt.Errorf("line %d: %w", r.line, textfile.ErrTooLong)
}
