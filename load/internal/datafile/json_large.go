package datafile

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"

	"dragg/load/internal/record"
)

const (
	// largeBytes is the size above which an object is divided into several records, so that memory does not depend on its size.
	largeBytes = 1 << 20
	// maxDividedDepth is the nesting up to which large objects are divided.
	maxDividedDepth = 20
)

var (
	// wholeStart matches the objects that are not divided: those that name their node, and geometries.
	wholeStart     = regexp.MustCompile(`^\{\s*(?:"uid"\s*:\s*"|"coordinates"|"type"\s*:\s*"(?:Multi)?(?:Point|LineString|Polygon)")`)
	startOfObjects = regexp.MustCompile(`^\[\s*\{`)
	errLateUID     = fmt.Errorf("in an object of more than %d MiB, uid must be the first key: move it there", largeBytes>>20)
)

// divide reads a large object as several records about one blank node. Each has a part of its members, or one element of a large array.
// link adds the record with the edge to the node; it is nil at the root.
func (p *jsonSplitter) divide(depth int, link func(value []byte) error) error {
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
		if rest = rest[:0]; len(members) == 0 {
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
			return p.eachElement(func() error { return p.element(depth+1, adder(":[", "]}")) })
		case !isSmall && isDivisible(head, depth+1):
			return p.divide(depth+1, adder(":", "}"))
		case key == `"uid"` && head[0] == '"' && p.options.UIDField != "value":
			return p.errorAt(p.line, errLateUID)
		case len(rest) > largeBytes/4 && !strings.Contains(key, "|"):
			if err := flush(); err != nil {
				return err
			}
			line = p.line
		}
		if key == `"uid"` {
			key = `"uid_"`
			p.notes.Add("%s: the field uid of a large object is stored in uid_", p.name)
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

func isDivisible(head []byte, depth int) bool {
	return head[0] == '{' && depth < maxDividedDepth && !wholeStart.Match(head[:200])
}

// element passes the next element of an array to add, or divides it if it is large.
func (p *jsonSplitter) element(depth int, add func(value []byte) error) error {
	head, isSmall, err := p.peekValue(true)
	if err != nil {
		return err
	}
	if !isSmall && isDivisible(head, depth) {
		return p.divide(depth, add)
	}
	if err := p.readValue(true); err != nil {
		return err
	}
	return add(bytes.TrimRight(p.value, " \t\r\n"))
}
