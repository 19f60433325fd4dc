package datafile

import (
	"bytes"
	"fmt"
	"regexp"

	"dragg/load/internal/record"
)

const (
	// largeBytes is the size above which an object is divided into several records, so that memory does not depend on its size.
	largeBytes = 1 << 20
	// maxDividedDepth is the nesting up to which large objects are divided.
	maxDividedDepth = 20
)

var startOfObjects = regexp.MustCompile(`^\[\s*\{`)

// divide reads a large object as several records about one blank node. Each has a part of its members, or one element of a large array.
// link adds the record with the edge to the node; it is nil at the root. The scout must have found the object divisible.
func (p *jsonSplitter) divide(link func(value []byte) error) error {
	head, _ := p.text.Peek(p.text.Buffered()) // the bytes are in the buffer
	p.divided++
	start := `{"uid":` + quote("_:"+record.AnonymousPrefix(p.name, p.divided, string(head[:min(len(head), 4<<10)]))+"0")
	if link != nil {
		if err := link([]byte(start + "}")); err != nil {
			return err
		}
	}
	var rest, part []byte // the members that are not yet added, and the memory of a record
	line := p.line
	flush := func() error {
		members := rest
		rest = rest[:0]
		if len(members) == 0 {
			return nil
		}
		return p.emit(line, fmt.Appendf(nil, "%s%s}", start, members))
	}
	err := p.eachMember(func(key string) error {
		adder := func(open, closing string) func([]byte) error {
			return func(value []byte) error {
				part = append(append(append(append(append(part[:0], start...), ','), key...), open...), value...)
				return p.emit(p.line-bytes.Count(value, []byte("\n")), append(part, closing...))
			}
		}
		head, isSmall, err := p.peekValue(true)
		switch {
		case err != nil:
			return err
		case !isSmall && startOfObjects.Match(head):
			return p.eachElement(func() error { return p.element(adder(":[", "]}")) })
		case !isSmall && p.scout.divisible[p.offset()]:
			return p.divide(adder(":", "}"))
		case len(rest) > largeBytes/4:
			if err := flush(); err != nil {
				return err
			}
			line = p.line
		}
		if err := p.readValue(true); err != nil {
			return err
		}
		rest = fmt.Appendf(rest, ",%s:%s", key, p.value)
		return nil
	})
	if err != nil {
		return err
	}
	return flush()
}

// element passes the next element of an array to add, or divides it if it is large.
func (p *jsonSplitter) element(add func(value []byte) error) error {
	if _, _, err := p.peekValue(true); err != nil {
		return err
	}
	if p.scout.divisible[p.offset()] {
		return p.divide(add)
	}
	if err := p.readValue(true); err != nil {
		return err
	}
	return add(bytes.TrimRight(p.value, " \t\r\n"))
}
