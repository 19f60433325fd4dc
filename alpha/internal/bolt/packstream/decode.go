package packstream

import (
	"errors"
	"fmt"
	"math"
	"unicode/utf8"

	"dragg/alpha/internal/cypher/value"
)

// MaxFields is the maximum number of fields of a Message.
const MaxFields = 3

// Message is a request of a client. Its strings share the memory of the encoded message.
type Message struct {
	Tag    byte
	Len    int // number of fields
	Fields [MaxFields]value.Value
}

// Decode decodes a message. Before it allocates anything, it checks the sizes and the nesting, and calls reserve with the approximate size
// of the result in bytes. It returns the error of reserve unchanged.
func Decode(data string, reserve func(bytes int64) error) (m Message, err error) {
	d := decoder{scanner: scanner{rest: data}}
	head := d.next()
	if head.kind != structure || head.number > MaxFields {
		return m, fmt.Errorf("a message must be a structure with at most %d fields", MaxFields)
	}
	m.Tag, m.Len = head.tag, int(head.number)
	fields, size := d.rest, int64(0)
	for range m.Len {
		size += d.measure(0)
	}
	if d.rest != "" {
		d.fail(errors.New("the message continues after its last field"))
	}
	if d.err != nil {
		return m, d.err
	}
	if err := reserve(size); err != nil {
		return m, err
	}
	d.rest = fields
	for i := range m.Len {
		m.Fields[i] = d.value()
	}
	return m, d.err
}

// decoder decodes the values of one message.
type decoder struct{ scanner }

// Approximate sizes in bytes of the decoded parts of values.
const (
	mapBytes       = 48
	keyBytes       = 16
	structureBytes = 48
	zoneBytes      = 256 // a zone that is only an offset
)

// measure skips a value that is inside of depth lists and maps, and returns the size that it will have.
func (d *decoder) measure(depth int) int64 {
	t, size := d.next(), int64(value.Size)
	switch t.kind {
	case value.List, value.Map:
		if depth == value.MaxDepth {
			d.fail(fmt.Errorf("lists and maps are nested deeper than %d levels", value.MaxDepth))
		}
		if t.kind == value.Map {
			size += mapBytes + t.number*keyBytes
		}
		for i := int64(0); i < t.number && d.err == nil; i++ {
			if t.kind == value.Map && d.next().kind != value.String {
				d.fail(errors.New("the key of a map is not a string"))
			}
			size += d.measure(depth + 1)
		}
	case structure:
		d.fields(t)
		size += structureBytes
		if t.tag == tagTime || t.tag == tagDateTime {
			size += zoneBytes
		}
	}
	return size
}

// value decodes a value that measure has accepted.
func (d *decoder) value() value.Value {
	switch t := d.next(); t.kind {
	case value.Bool:
		return value.OfBool(t.number == 1)
	case value.Int:
		return value.OfInt(t.number)
	case value.Float:
		return value.OfFloat(t.float())
	case value.String:
		return value.OfString(d.text(t))
	case value.Bytes:
		return value.OfBytes(t.text)
	case value.List:
		list := make([]value.Value, t.number)
		for i := range list {
			list[i] = d.value()
		}
		return value.OfList(list)
	case value.Map:
		return d.entries(int(t.number))
	case structure:
		return d.structure(t)
	}
	return value.Value{}
}

func (t token) float() float64 { return math.Float64frombits(uint64(t.number)) }

func (d *decoder) text(t token) string {
	if !utf8.ValidString(t.text) {
		d.fail(errors.New("a string is not valid UTF-8"))
	}
	return t.text
}

func (d *decoder) entries(n int) value.Value {
	keys, values, isSorted := make([]string, n), make([]value.Value, n), true
	for i := range keys {
		keys[i] = d.text(d.next())
		values[i] = d.value()
		isSorted = isSorted && (i == 0 || keys[i-1] < keys[i])
	}
	if isSorted {
		return value.OfSortedMap(keys, values)
	}
	return value.OfMap(keys, values)
}
