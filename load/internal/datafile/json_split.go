package datafile

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"

	"dragg/internal/textfile"
)

// jsonSplitter finds the objects in a sequence of objects and of arrays of objects. It only matches brackets, so that the text after an
// invalid object can still be read.
type jsonSplitter struct {
	source
	text    *bufio.Reader
	isLines bool // whether each line is known to be an object
	line    int
	count   int // objects so far
	value   []byte
	add     func(number, line int, text []byte) error
}

// splitJSON is the splitFunc for objects.
func (s source) splitJSON(add func(number, line int, text []byte) error) error {
	ext := extension(s.name)
	p := &jsonSplitter{source: s, text: s.in.Reader, isLines: ext == ".jsonl" || ext == ".ndjson", line: 1, add: add}
	return p.sequence(true)
}

// sequence reads values up to the end of the text.
func (p *jsonSplitter) sequence(mayBeMutation bool) error {
	for {
		c, err := p.skipSpace()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return p.errorAt(p.line, err)
		case c == '[':
			err = p.array()
		case c == ',' && p.count > 0: // after an object that was copied from an array
			_, err = p.text.Discard(1)
		default:
			err = p.object(false, mayBeMutation)
		}
		if err != nil {
			return err
		}
	}
}

// skipSpace returns the next byte that is no white space, without reading it.
func (p *jsonSplitter) skipSpace() (byte, error) {
	for {
		c, err := p.text.ReadByte()
		switch {
		case err != nil:
			return 0, err
		case c == '\n':
			p.line++
		case c != ' ' && c != '\t' && c != '\r' && c != '\x1e': // the last one separates the texts of RFC 7464
			return c, p.text.UnreadByte()
		}
	}
}

func (p *jsonSplitter) array() error {
	for expected := byte('['); ; expected = ',' {
		c, err := p.skipSpace()
		if err == nil && c == expected {
			_, _ = p.text.Discard(1) // the byte is in the buffer
			c, err = p.skipSpace()
		} else if err == nil && c != ']' {
			err = fmt.Errorf("invalid JSON: a comma or ] must follow object %d, not %q", p.count, c)
		}
		switch {
		case errors.Is(err, io.EOF):
			return p.errorAt(p.line, errors.New("invalid JSON: the file ends within an array, so it may be incomplete"))
		case err != nil:
			return p.errorAt(p.line, err)
		case c == ']':
			_, err := p.text.Discard(1)
			return err
		}
		if err := p.object(true, false); err != nil {
			return err
		}
	}
}

var mutationStart = regexp.MustCompile(`^\{\s*"(?:set|delete|query|cond|mutations)"\s*:`)

// object reads the next value, which should be an object.
func (p *jsonSplitter) object(isInArray, mayBeMutation bool) error {
	line := p.line
	if err := p.readValue(isInArray); err != nil {
		return p.errorAt(line, fmt.Errorf("object %d: %w", p.count+1, err))
	}
	if mayBeMutation && mutationStart.Match(p.value[:min(len(p.value), 200)]) {
		set, err := setOf(p.value)
		if err != nil {
			return p.errorAt(line, err)
		}
		if set != nil {
			inner := *p
			inner.text, inner.value = bufio.NewReader(bytes.NewReader(set)), nil
			inner.line = line + bytes.Count(p.value[:bytes.Index(p.value, set)], []byte("\n"))
			err := inner.sequence(false)
			p.count = inner.count
			return err
		}
	}
	p.count++
	return p.add(p.count, line, bytes.TrimRight(p.value, " \t\r\n"))
}

// setOf returns the objects of a mutation such as {"set": […]}. It returns nil if the object is no mutation.
func setOf(object []byte) ([]byte, error) {
	var fields map[string]json.RawMessage
	if json.Unmarshal(object, &fields) != nil {
		return nil, nil //nolint:nilerr // the record gets the error
	}
	hasObjects := false
	for key, v := range fields {
		switch key {
		case "set", "delete", "mutations":
			start := bytes.TrimLeft(v, "[ \t\r\n")
			hasObjects = hasObjects || start[0] == '{' || start[0] == ']'
		case "query", "cond":
		default:
			return nil, nil
		}
	}
	if !hasObjects {
		return nil, nil
	}
	if len(fields) > 1 || fields["set"] == nil {
		return nil, errors.New("the file is a mutation that does more than set data: send it with dragg mutate --file")
	}
	return fields["set"], nil
}

// readValue reads a value into p.value. Outside of an array, a value that is not complete ends before the next line that must be another.
func (p *jsonSplitter) readValue(isInArray bool) error {
	p.value = p.value[:0]
	scan := valueScanner{isInArray: isInArray, isLines: p.isLines}
	for {
		if _, err := p.text.Peek(1); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		part, _ := p.text.Peek(p.text.Buffered()) // the bytes are in the buffer
		n, isComplete := scan.advance(part)
		if len(p.value)+n > textfile.MaxRecordBytes {
			return textfile.ErrTooLong
		}
		p.value, p.line = append(p.value, part[:n]...), p.line+bytes.Count(part[:n], []byte("\n"))
		if _, err := p.text.Discard(n); err != nil || isComplete {
			return err
		}
	}
}

// valueScanner finds the end of a value.
type valueScanner struct {
	isInArray, isLines  bool
	depth               int
	isQuoted, isEscaped bool
	isLineStart         bool
	last                byte // the last byte outside of quotes that is no white space
}

// advance returns the number of the bytes that belong to the value, and reports whether it ends there.
func (s *valueScanner) advance(text []byte) (n int, isComplete bool) {
	for i, c := range text {
		if s.isQuoted && c != '\n' {
			s.isQuoted, s.isEscaped = c != '"' || s.isEscaped, c == '\\' && !s.isEscaped
			continue
		}
		mayNest := s.last == ':' || s.last == '[' || s.last == ',' && s.depth > 1
		if s.isLineStart && c == '{' && !s.isInArray && (s.isLines || !mayNest) {
			return i, true
		}
		switch s.isLineStart = c == '\n'; c {
		case '\n':
			if s.depth == 0 || s.isQuoted && !s.isInArray {
				return i, true
			}
			continue
		case ' ', '\t', '\r':
			continue
		case '"':
			s.isQuoted = true
		case '{', '[':
			s.depth++
		case '}', ']', ',':
			if s.depth == 0 && s.isInArray {
				return i, true
			}
			if c != ',' && s.depth > 0 {
				if s.depth--; s.depth == 0 {
					return i + 1, true
				}
			}
		}
		s.last = c
	}
	return len(text), false
}
