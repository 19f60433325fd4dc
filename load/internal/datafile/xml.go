package datafile

import (
	"bufio"
	"encoding/xml"
	"io"

	"dragg/internal/textfile"
)

// xmlDecoder is a decoder of UTF-8 whose tokens have at most textfile.MaxRecordBytes. It never reads an external entity.
type xmlDecoder struct {
	*xml.Decoder
	in *tokenLimit
}

// tokenLimit fails if too many bytes are read for one token.
type tokenLimit struct {
	*bufio.Reader
	bytes int
}

func (l *tokenLimit) ReadByte() (byte, error) {
	if l.bytes++; l.bytes > textfile.MaxRecordBytes {
		return 0, textfile.ErrTooLong
	}
	return l.Reader.ReadByte()
}

func (s source) newXMLDecoder() *xmlDecoder {
	in := &tokenLimit{Reader: s.in.Reader}
	d := xml.NewDecoder(in)
	d.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil } // the text is UTF-8 by now
	return &xmlDecoder{d, in}
}

// Token returns the next token.
func (d *xmlDecoder) Token() (xml.Token, error) {
	d.in.bytes = 0
	return d.Decoder.Token()
}

// xmlRoot returns the beginning of a document without its comments and declarations, which may be long, or nil if it is invalid.
func (s source) xmlRoot() []byte {
	d := s.newXMLDecoder()
	for d.Strict = false; ; {
		t, err := d.Token()
		if err != nil {
			return nil
		}
		if root, ok := t.(xml.StartElement); ok {
			return []byte("<?xml ?><" + root.Name.Local + " ")
		}
	}
}
