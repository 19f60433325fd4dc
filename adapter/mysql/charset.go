package mysql

import (
	"fmt"
	"strings"
	"sync"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

// charset converts the texts of a character set to UTF-8.
type charset struct {
	name     string
	maxRune  rune              // of a character set that has all characters up to this one; otherwise 0
	encoding encoding.Encoding // for UTF-16 and UTF-32
	// The other character sets have tables from the server, because those of libraries differ from them in some characters.
	bytes   *[256]rune      // characters of one byte; -1 for other bytes
	longer  map[string]rune // characters of two or three bytes
	members map[rune]bool
}

// charsets contains the character sets that were needed so far.
type charsets struct{ byName sync.Map }

// get returns a character set. The name is "" for a column without text.
func (sets *charsets) get(s *session, name string) (*charset, error) {
	if c, ok := sets.byName.Load(name); ok {
		return c.(*charset), nil
	}
	c := &charset{name: name, maxRune: utf8.MaxRune}
	switch name {
	case "", "binary", "utf8mb4":
	case "ascii":
		c.maxRune = 0x7f
	case "utf8", "utf8mb3":
		c.maxRune = 0xffff
	case "ucs2":
		c.maxRune, c.encoding = 0xffff, unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case "utf16":
		c.encoding = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case "utf16le":
		c.encoding = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case "utf32":
		c.encoding = utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)
	default:
		if err := c.readTables(s); err != nil {
			return nil, fmt.Errorf("character set %s: %w", name, err)
		}
	}
	sets.byName.Store(name, c)
	return c, nil
}

// readTables lets the server convert all sequences of bytes that can be a character.
func (c *charset) readTables(s *session) error {
	v, err := s.row("SELECT maxlen FROM information_schema.character_sets WHERE character_set_name = " + quoteText(c.name))
	if err != nil {
		return err
	}
	sequences := "SELECT CHAR(n) s FROM byte"
	if number(v[0]) > 1 {
		sequences += " UNION ALL SELECT CHAR(a.n, b.n) FROM byte a, byte b WHERE a.n > 127 AND b.n > 63"
	}
	if number(v[0]) == 3 {
		sequences += " UNION ALL SELECT CHAR(143, a.n, b.n) FROM byte a, byte b WHERE a.n > 160 AND b.n > 160"
	}
	rows, err := s.rows(`WITH RECURSIVE byte (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM byte WHERE n < 255)
		SELECT s, CONVERT(CONVERT(s USING ` + c.name + ") USING utf8mb4) FROM (" + sequences + ") sequences")
	if err != nil {
		return err
	}
	c.bytes, c.longer, c.members = new([256]rune), map[string]rune{}, map[rune]bool{}
	for i := range c.bytes {
		c.bytes[i] = -1
	}
	for _, v := range rows {
		r, size := utf8.DecodeRuneInString(v[1])
		if size == 0 || size < len(v[1]) || r == '?' && v[0] != "?" {
			continue
		}
		if c.members[r] = true; len(v[0]) == 1 {
			c.bytes[v[0][0]] = r
		} else {
			c.longer[v[0]] = r
		}
	}
	if c.name != "gb18030" {
		c.maxRune = 0
	}
	return nil
}

// decode returns a text in UTF-8. If the bytes have no characters in Unicode, the result is invalid, so that the adapter reports it.
func (c *charset) decode(s string) string {
	if c.encoding != nil {
		text, _ := c.encoding.NewDecoder().String(s) // the decoders have no errors
		return text
	}
	if c.bytes == nil {
		return s
	}
	out := make([]byte, 0, len(s))
	for len(s) > 0 {
		r, size := c.next(s)
		if r < 0 {
			out = append(out, 0xff)
		} else {
			out = utf8.AppendRune(out, r)
		}
		s = s[size:]
	}
	return string(out)
}

// next returns the first character of s and its bytes, or -1 and 1.
func (c *charset) next(s string) (r rune, size int) {
	if r = c.bytes[s[0]]; r >= 0 {
		return r, 1
	}
	if c.name == "gb18030" && len(s) >= 4 && s[1] >= '0' && s[1] <= '9' {
		text, _ := simplifiedchinese.GB18030.NewDecoder().String(s[:4]) // the decoder has no errors
		r, _ = utf8.DecodeRuneInString(text)
		return r, 4
	}
	for size = 2; size <= min(3, len(s)); size++ {
		if r, ok := c.longer[s[:size]]; ok {
			return r, size
		}
	}
	return -1, 1
}

// check returns an error if the character set lacks a character of a text.
func (c *charset) check(text string) error {
	if i := strings.IndexFunc(text, func(r rune) bool { return r > c.maxRune && !c.members[r] }); i >= 0 {
		return fmt.Errorf("the character set %s lacks %.1q", c.name, text[i:])
	}
	return nil
}
