package textfile

import (
	"bufio"
	"encoding/xml"
	"fmt"
	"io"
	"regexp"
	"strings"
)

// XMLDecoder is a decoder whose tokens have at most MaxRecordBytes. It resolves the entities that a document defines itself, and never
// reads another file or an address.
type XMLDecoder struct {
	*xml.Decoder
	in *tokenLimit
}

// tokenLimit fails if one token may be too large.
type tokenLimit struct {
	*bufio.Reader
	bytes       int
	entityBytes int // size of the largest entity
}

func (l *tokenLimit) ReadByte() (byte, error) {
	c, err := l.Reader.ReadByte()
	if c == '&' {
		l.bytes += l.entityBytes
	}
	if l.bytes++; l.bytes > MaxRecordBytes {
		return 0, ErrTooLong
	}
	return c, err
}

// NewXMLDecoder returns a decoder for a text.
func NewXMLDecoder(text *Reader) *XMLDecoder {
	in := &tokenLimit{Reader: text.Reader}
	d := xml.NewDecoder(in)
	d.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil } // the text is UTF-8 by now
	return &XMLDecoder{d, in}
}

// RawToken is like that of xml.Decoder. It ignores the definitions of entities.
func (d *XMLDecoder) RawToken() (xml.Token, error) {
	d.in.bytes = 0
	return d.Decoder.RawToken()
}

// Token is like that of xml.Decoder.
func (d *XMLDecoder) Token() (xml.Token, error) {
	d.in.bytes = 0
	t, err := d.Decoder.Token()
	if directive, ok := t.(xml.Directive); ok {
		err = d.define(string(directive))
	}
	return t, err
}

var (
	entityDefinition = regexp.MustCompile(`<!ENTITY\s+([^\s%]+)\s+("[^"]*"|'[^']*'|SYSTEM|PUBLIC)`)
	entityReference  = regexp.MustCompile(`&[^&;\s]+;`)
)

// Limits of the entities of a document. They usually abbreviate IRIs.
const (
	maxEntities    = 10_000
	maxEntityBytes = 1 << 10
)

// define adds the entities of a document type.
func (d *XMLDecoder) define(directive string) error {
	if d.Entity == nil {
		d.Entity = map[string]string{}
	}
	for _, m := range entityDefinition.FindAllStringSubmatch(directive, maxEntities) {
		name, value := m[1], m[2]
		if value == "SYSTEM" || value == "PUBLIC" {
			return fmt.Errorf("the entity %.60s is in another file, which Dragg never fetches: replace it with its text", name)
		}
		if len(value) <= maxEntityBytes {
			value = entityReference.ReplaceAllStringFunc(value[1:len(value)-1], func(reference string) string {
				var text string
				if known, ok := d.Entity[strings.Trim(reference, "&;")]; ok {
					return known
				} else if xml.Unmarshal([]byte("<a>"+reference+"</a>"), &text) == nil {
					return text
				}
				return reference
			})
		}
		if len(value) > maxEntityBytes {
			return fmt.Errorf("the entity %.60s is larger than the limit of %d bytes: replace it with its text", name, maxEntityBytes)
		}
		d.Entity[name], d.in.entityBytes = value, max(d.in.entityBytes, len(value))
	}
	return nil
}
