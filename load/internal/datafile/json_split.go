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
	counter *countingReader // below text
	scout   *jsonScout      // for the format JSON
	isLines bool            // whether each line is known to be an object
	line    int
	count   int // objects so far
	divided int // large objects so far
	value   []byte
	add     func(number, line int, text []byte) error
}

// splitJSON is the splitFunc for objects.
func (s source) splitJSON(add func(number, line int, text []byte) error) error {
	p := s.newSplitter(add)
	if s.format != JSON {
		return p.sequence(true)
	}
	return s.readAgain(func(ahead source) error {
		p.scout = &jsonScout{source: ahead, text: ahead.in}
		return p.sequence(true)
	})
}

func (s source) newSplitter(add func(number, line int, text []byte) error) *jsonSplitter {
	p := &jsonSplitter{source: s, isLines: isJSONLines(s.name), line: 1, add: add}
	p.setText(s.in, largeBytes)
	return p
}

func isJSONLines(name string) bool {
	return extension(name) == ".jsonl" || extension(name) == ".ndjson"
}

func (p *jsonSplitter) setText(text io.Reader, bufferBytes int) {
	p.counter = &countingReader{in: text}
	p.text = bufio.NewReaderSize(p.counter, bufferBytes)
}

// offset returns the position of the next byte in the text.
func (p *jsonSplitter) offset() int64 { return p.counter.bytes - int64(p.text.Buffered()) }

type countingReader struct {
	in    io.Reader
	bytes int64
}

// Read implements io.Reader.
func (r *countingReader) Read(b []byte) (int, error) {
	n, err := r.in.Read(b)
	r.bytes += int64(n)
	return n, err
}

// emit adds a record.
func (p *jsonSplitter) emit(line int, text []byte) error {
	p.count++
	return p.add(p.count, line, bytes.TrimRight(text, " \t\r\n"))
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
	return p.eachElement(func() error { return p.object(true, false) })
}

// eachElement reads an array. fn must read the element.
func (p *jsonSplitter) eachElement(fn func() error) error { return p.eachChild('[', ']', fn) }

// eachMember reads an object. fn receives the key with its quotes, and must read the value.
func (p *jsonSplitter) eachMember(fn func(key string) error) error {
	return p.eachChild('{', '}', func() error {
		head, _ := p.text.Peek(p.text.Buffered()) // the bytes are in the buffer
		key := memberKey.Find(head[:min(len(head), 256)])
		if key == nil {
			head, _ = p.text.Peek(maxKeyBytes) // the check below reports a text that is too short
			key = memberKey.Find(head)
		}
		if key == nil {
			return p.errorAt(p.line, fmt.Errorf("invalid JSON: found %.30q where a key belongs", head))
		}
		name := string(key[:bytes.LastIndexByte(key, '"')+1])
		p.line += bytes.Count(key, []byte("\n"))
		_, _ = p.text.Discard(len(key)) // the bytes are in the buffer
		if _, err := p.skipSpace(); err != nil {
			return p.errorAt(p.line, fmt.Errorf("invalid JSON: the key %s has no value: %w", name, err))
		}
		return fn(name)
	})
}

var memberKey = regexp.MustCompile(`^"(?:[^"\\\n]|\\.)*"\s*:`)

// maxKeyBytes is the size of the longest key of a large object.
const maxKeyBytes = 64 << 10

func (p *jsonSplitter) eachChild(open, closing byte, fn func() error) error {
	for expected := open; ; expected = ',' {
		c, err := p.skipSpace()
		switch {
		case err != nil:
		case c == expected:
			_, _ = p.text.Discard(1) // the byte is in the buffer
			c, err = p.skipSpace()
		case expected == open:
			err = fmt.Errorf("found %q where %c belongs", c, open)
		case c != closing:
			err = fmt.Errorf("invalid JSON: a comma or %c must follow object %d, not %q", closing, p.count, c)
		}
		switch {
		case errors.Is(err, io.EOF):
			return p.errorAt(p.line, errors.New("invalid JSON: the file ends within an array or object, so it may be incomplete"))
		case err != nil:
			return p.errorAt(p.line, err)
		case c == closing:
			_, err := p.text.Discard(1)
			return err
		}
		if err := fn(); err != nil {
			return err
		}
	}
}

var mutationStart = regexp.MustCompile(`^\{\s*"(?:set|delete|query|cond|mutations)"\s*:`)

// object reads the next value, which should be an object.
func (p *jsonSplitter) object(isInArray, mayBeMutation bool) error {
	line, isFirst := p.line, p.count == 0 && !isInArray && mayBeMutation
	if isFirst && p.format == Neo4j && (p.outline.has("nodes") || p.outline.has("rels")) {
		return p.neo4jElements()
	}
	head, isSmall, err := p.peekValue(isInArray)
	switch {
	case err != nil:
		return err
	case isSmall:
		p.value, p.line = append(p.value[:0], head...), p.line+bytes.Count(head, []byte("\n"))
		_, _ = p.text.Discard(len(head)) // the bytes are in the buffer
	case isFirst && len(p.outline) == 1 && startOfObjects.Match(p.outline["set"]):
		return p.eachMember(func(string) error { return p.array() })
	case p.format == JSON && head[0] == '{' && !p.isMutation(head, isFirst) && p.scout.inspect(p.offset()):
		return p.divide(nil)
	default:
		if err := p.readValue(isInArray); err != nil {
			return err
		}
	}
	if mayBeMutation && mutationStart.Match(p.value[:min(len(p.value), 200)]) {
		set, err := setOf(p.value)
		if err != nil {
			return p.errorAt(line, err)
		}
		if set != nil {
			inner := *p
			inner.setText(bytes.NewReader(set), min(len(set)+1, largeBytes))
			inner.scout, inner.value = &jsonScout{source: p.source, text: bytes.NewReader(set)}, nil
			inner.line = line + bytes.Count(p.value[:bytes.Index(p.value, set)], []byte("\n"))
			err := inner.sequence(false)
			p.count, p.divided = inner.count, inner.divided
			return err
		}
	}
	return p.emit(line, p.value)
}

// isMutation reports whether a large object may be a mutation.
func (p *jsonSplitter) isMutation(head []byte, isFirst bool) bool {
	return mutationStart.Match(head[:200]) && (!isFirst || !p.outline.has(""))
}

// neo4jElements reads the object of the formats JSON and JSON_ID_AS_KEYS of APOC, in which each element is a record.
func (p *jsonSplitter) neo4jElements() error {
	element := func() error { return p.object(true, false) }
	return p.eachMember(func(string) error {
		if c, _ := p.skipSpace(); c == '{' { // the value has begun
			return p.eachMember(func(string) error { return element() })
		}
		return p.eachElement(element)
	})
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

// peekValue returns the next value without reading it. If it is not small, head contains its first largeBytes.
func (p *jsonSplitter) peekValue(isInArray bool) (head []byte, isSmall bool, err error) {
	scan := valueScanner{isInArray: isInArray, isLines: p.isLines}
	for scanned := 0; scanned < largeBytes; scanned = len(head) {
		if head, err = p.text.Peek(max(scanned+1, p.text.Buffered())); errors.Is(err, io.EOF) {
			return head, true, nil
		} else if err != nil {
			return nil, false, p.errorAt(p.line, err)
		}
		if n, isComplete := scan.advance(head[scanned:]); isComplete {
			if scanned+n == 0 && isInArray {
				return nil, false, p.errorAt(p.line, fmt.Errorf("invalid JSON: found %q where a value belongs", head[0]))
			}
			return head[:scanned+n], true, nil
		}
	}
	return head, false, nil
}

// readValue reads a value into p.value. Outside of an array, a value that is not complete ends before the next line that must be another.
func (p *jsonSplitter) readValue(isInArray bool) error {
	p.value = p.value[:0]
	return p.scanValue(isInArray, func(part []byte) error {
		if len(p.value)+len(part) > textfile.MaxRecordBytes {
			return textfile.ErrTooLong
		}
		p.value = append(p.value, part...)
		return p.reserveRecord(len(p.value))
	})
}

func (p *jsonSplitter) skipValue() error { return p.scanValue(true, func([]byte) error { return nil }) }

// scanValue reads a value, and passes its parts to fn.
func (p *jsonSplitter) scanValue(isInArray bool, fn func(part []byte) error) error {
	scan, line := valueScanner{isInArray: isInArray, isLines: p.isLines}, p.line
	for isComplete := false; !isComplete; {
		_, err := p.text.Peek(1)
		if errors.Is(err, io.EOF) {
			return nil
		}
		part, _ := p.text.Peek(p.text.Buffered()) // the bytes are in the buffer
		n := 0
		n, isComplete = scan.advance(part)
		if err == nil {
			err = fn(part[:n])
		}
		if err != nil {
			return p.errorAt(line, fmt.Errorf("object %d: %w", p.count+1, err))
		}
		p.line += bytes.Count(part[:n], []byte("\n"))
		_, _ = p.text.Discard(n) // the bytes are in the buffer
	}
	return nil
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
