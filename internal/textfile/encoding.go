package textfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

// decode returns the text of in as UTF-8. head is the beginning of in.
func (r *Reader) decode(in *bufio.Reader, head []byte, name string) (io.Reader, error) {
	var from encoding.Encoding
	switch starts := func(mark string) bool { return bytes.HasPrefix(head, []byte(mark)) }; {
	case starts("\ufeff"):
		_, err := in.Discard(len("\ufeff"))
		return in, err
	case starts("\xff\xfe\x00\x00"), starts("\x00\x00\xfe\xff"):
		from = utf32.UTF32(utf32.BigEndian, utf32.UseBOM)
	case starts("\xff\xfe"), starts("\xfe\xff"):
		from = unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	case name != "":
		var err error
		if from, err = htmlindex.Get(name); err != nil {
			return nil, fmt.Errorf("there is no encoding %q: use a name such as utf-8, windows-1250, shift_jis or gbk", name)
		}
		if from == unicode.UTF8 {
			return in, nil // its decoder would replace invalid bytes
		}
	case isWide(head, 1):
		from = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case isWide(head, 0):
		from = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	default:
		r.guesser = &guesser{in: in}
		return r.guesser, nil
	}
	return from.NewDecoder().Reader(in), nil
}

// isWide reports whether a text is UTF-16 whose characters have their high byte at the given offset. This byte is 0 for ASCII.
func isWide(head []byte, high int) bool {
	var zeros [2]int
	for i, c := range head[:min(len(head), 512)] {
		if c == 0 {
			zeros[i%2]++
		}
	}
	return zeros[high] > min(len(head), 512)/8 && zeros[high] > 4*zeros[1-high]
}

// guesser decides between UTF-8 and Windows-1252 at the first character that is not ASCII.
type guesser struct {
	in            *bufio.Reader
	decided       io.Reader // nil while all characters were ASCII
	isWindows1252 bool
}

var errEncoding = errors.New("the text is neither UTF-8 nor Windows-1252: save it as UTF-8, or name its encoding with --encoding")

func (g *guesser) Read(p []byte) (int, error) {
	if g.decided != nil {
		return g.decided.Read(p)
	}
	head, err := peek(g.in)
	if err != nil {
		return 0, err
	}
	n := 0
	for limit := min(len(head), len(p)); n < limit && head[n] < utf8.RuneSelf; {
		n++
	}
	if n > 0 || len(p) == 0 {
		return g.in.Read(p[:n])
	}
	valid, invalid, inRuns := countCharacters(head)
	switch {
	case valid >= invalid:
		g.decided = g.in
	case inRuns*2 > invalid:
		return 0, errEncoding
	default:
		g.decided, g.isWindows1252 = charmap.Windows1252.NewDecoder().Reader(g.in), true
	}
	return g.decided.Read(p)
}

// countCharacters returns the numbers of UTF-8 characters outside of ASCII, and of invalid bytes. inRuns is the number of bytes in runs
// of at least four that are not ASCII. Such runs are rare in the languages of Windows-1252, and usual in other scripts.
func countCharacters(text []byte) (valid, invalid, inRuns int) {
	for run := 0; len(text) > 0; {
		r, size := utf8.DecodeRune(text)
		switch {
		case size > 1:
			valid++
		case r == utf8.RuneError && (len(text) >= utf8.UTFMax || invalid+valid == 0):
			invalid++
		}
		if text = text[size:]; r >= utf8.RuneSelf {
			run += size
		}
		if r < utf8.RuneSelf || len(text) == 0 {
			if run >= 4 {
				inRuns += run
			}
			run = 0
		}
	}
	return valid, invalid, inRuns
}
