package mcp

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"
)

// cutter copies JSON and omits what exceeds the limits.
type cutter struct {
	limits Limits
	in     *json.Decoder
	out    []byte
	notes  []omission
	// overflows is the number of lists that were cut because of their size.
	overflows int
}

// omission describes a list or text that was cut.
type omission struct {
	path          string // keys from the root, separated by dots
	kept, omitted int    // elements, or bytes of a text
	isText        bool
	isVector      bool
}

// A list with at least longVector numbers is a vector, which means nothing to a model. Therefore only its first shownOfVector numbers are
// shown.
const (
	longVector    = 32
	shownOfVector = 3
)

// cut copies JSON. It omits elements of lists, and the ends of long texts and vectors, so that the result has about limits.Bytes at most.
// The notes describe what is missing.
func cut(data []byte, limits Limits) (text string, notes []string, err error) {
	forDQL := advice{smaller: "fewer fields, or fewer edges with (first: 5)", paging: "first and offset, or a filter"}
	return cutWithAdvice(data, limits, forDQL)
}

// advice names the ways of a query language to get a smaller element, and the next elements of a list.
type advice struct{ smaller, paging string }

func cutWithAdvice(data []byte, limits Limits, a advice) (text string, notes []string, err error) {
	c := &cutter{limits: limits, in: json.NewDecoder(bytes.NewReader(data))}
	c.in.UseNumber()
	if err := c.value("", limits.Bytes); err != nil {
		return "", nil, fmt.Errorf("read the result: %w", err)
	}
	if _, err := c.in.Token(); err != io.EOF { //nolint:errorlint // the decoder does not wrap it
		return "", nil, fmt.Errorf("read the result: unexpected text after the end: %v", err)
	}
	return string(c.out), c.summary(a), nil
}

// value copies the next value. It omits the elements of lists with which the output would have more than end bytes.
func (c *cutter) value(path string, end int) error {
	t, err := c.in.Token()
	if err != nil {
		return err
	}
	switch t := t.(type) {
	case json.Delim:
		if t == '{' {
			return c.object(path, end)
		}
		return c.list(path, end)
	case string:
		c.text(path, t)
	case json.Number:
		c.out = append(c.out, t...)
	case bool:
		c.out = fmt.Appendf(c.out, "%t", t)
	default:
		c.out = append(c.out, "null"...)
	}
	return nil
}

// text copies a text, or the beginning of a long one.
func (c *cutter) text(path, s string) {
	if most := max(c.limits.Bytes/8, utf8.UTFMax); len(s) > most {
		for !utf8.RuneStart(s[most]) {
			most--
		}
		c.notes = append(c.notes, omission{path: path, kept: most, omitted: len(s) - most, isText: true})
		s = s[:most] + "…"
	}
	c.out = appendQuoted(c.out, s)
}

// appendQuoted appends a JSON string. It does not escape <, > and &, because models read escapes badly.
func appendQuoted(dst []byte, s string) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(s) // strings and buffers cause no errors
	return append(dst, bytes.TrimSuffix(b.Bytes(), []byte("\n"))...)
}

func (c *cutter) object(path string, end int) error {
	c.out = append(c.out, '{')
	for first := true; c.in.More(); first = false {
		if !first {
			c.out = append(c.out, ',')
		}
		key, err := c.in.Token()
		if err != nil {
			return err
		}
		name, _ := key.(string)
		c.out = append(appendQuoted(c.out, name), ':')
		// The lists in this field may fill three quarters of the free space. The rest is for the fields that follow.
		if err := c.value(strings.TrimPrefix(path+"."+name, "."), end-max(end-len(c.out), 0)/4); err != nil {
			return err
		}
	}
	c.out = append(c.out, '}')
	_, err := c.in.Token()
	return err
}

func (c *cutter) list(path string, end int) error {
	c.out = append(c.out, '[')
	o := omission{path: path}
	isVector := true // whether all elements so far are numbers
	afterShown := 0  // length of the output after the first shownOfVector elements
	for c.in.More() {
		if o.omitted > 0 || o.kept == c.limits.Rows {
			var skipped json.RawMessage
			if err := c.in.Decode(&skipped); err != nil {
				return err
			}
			o.omitted++
			continue
		}
		before, notes, overflows := len(c.out), len(c.notes), c.overflows
		if o.kept > 0 {
			c.out = append(c.out, ',')
		}
		start := len(c.out)
		if err := c.value(path, end); err != nil {
			return err
		}
		// Only the first element may contain lists that were cut because of their size. A later element is omitted instead, because it
		// would seem to have fewer edges than it has.
		if len(c.out) > end || o.kept > 0 && c.overflows > overflows {
			c.out, c.notes, o.omitted = c.out[:before], c.notes[:notes], 1
			c.overflows++
			continue
		}
		o.kept++
		isVector = isVector && (c.out[start] == '-' || '0' <= c.out[start] && c.out[start] <= '9')
		if o.kept == shownOfVector {
			afterShown = len(c.out)
		}
		if isVector && o.kept == longVector {
			o.isVector, o.kept, o.omitted, c.out = true, shownOfVector, longVector-shownOfVector, c.out[:afterShown]
		}
	}
	c.out = append(c.out, ']')
	if o.omitted > 0 {
		c.notes = append(c.notes, o)
	}
	_, err := c.in.Token()
	return err
}

// maxNotes is the maximum number of notes about one result.
const maxNotes = 10

// summary returns a note for each path at which something is missing.
func (c *cutter) summary(a advice) (list []string) {
	byPath := map[string]int{}
	var all []omission
	var counts []int
	for _, o := range c.notes {
		i, ok := byPath[o.path]
		if !ok {
			i = len(all)
			byPath[o.path] = i
			all, counts = append(all, o), append(counts, 0)
		}
		counts[i]++
	}
	for i, o := range all {
		if i == maxNotes {
			return append(list, fmt.Sprintf("cut: %d more lists and texts", len(all)-maxNotes))
		}
		list = append(list, o.note(counts[i], a))
	}
	return list
}

// note describes an omission, which occurred the given number of times.
func (o omission) note(times int, a advice) string {
	switch {
	case o.isVector:
		return fmt.Sprintf("cut: %s contains long lists of numbers, of which the first %d are shown", o.path, o.kept)
	case o.isText && times == 1:
		return fmt.Sprintf("cut: %s is a long text, of which the first %d of %d bytes are shown", o.path, o.kept, o.kept+o.omitted)
	case o.isText:
		return fmt.Sprintf("cut: %s contains %d long texts, of which only the beginning is shown", o.path, times)
	case o.kept == 0 && times == 1:
		return fmt.Sprintf("cut: none of the %d elements of %s fits the limit; select %s", o.omitted, o.path, a.smaller)
	case times == 1:
		return fmt.Sprintf("cut: %s shows %d of %d elements; for the others, use %s", o.path, o.kept, o.kept+o.omitted, a.paging)
	}
	return fmt.Sprintf("cut: %d lists of %s are incomplete; use %s", times, o.path, a.paging)
}
