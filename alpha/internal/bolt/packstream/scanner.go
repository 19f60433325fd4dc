package packstream

import (
	"errors"
	"fmt"

	"dragg/alpha/internal/cypher/value"
)

// structure is the kind of a token that begins a structure.
const structure value.Kind = 0xFF

// token is a value without elements, or the beginning of a list, map or structure.
type token struct {
	kind value.Kind
	// number is the content of an integer or boolean, the bits of a float, or the number of elements, entries or fields.
	number int64
	text   string // content of a string or of an array of bytes
	tag    byte   // of a structure
}

// scanner divides a message into tokens. After an error, it returns nulls.
type scanner struct {
	rest string
	err  error
}

var errTruncated = errors.New("the message ends within a value")

func (s *scanner) fail(err error) {
	if s.err == nil {
		s.rest, s.err = "", err
	}
}

// next returns the next token. The number of its elements is at most the number of remaining bytes.
func (s *scanner) next() token {
	t := s.read()
	if s.err != nil {
		return token{}
	}
	return t
}

func (s *scanner) read() token {
	m := byte(s.unsigned(1))
	switch {
	case m < tinyString || m >= 0xF0:
		return token{kind: value.Int, number: int64(int8(m))}
	case m < tinyList:
		return token{kind: value.String, text: s.take(uint64(m & 0xF))}
	case m < tinyMap:
		return s.container(value.List, uint64(m&0xF))
	case m < tinyStruct:
		return s.container(value.Map, uint64(m&0xF))
	case m < markNull:
		return token{kind: structure, number: int64(m & 0xF), tag: byte(s.unsigned(1))}
	}
	switch m {
	case markNull:
	case markFloat:
		return token{kind: value.Float, number: int64(s.unsigned(8))}
	case markFalse, markTrue:
		return token{kind: value.Bool, number: int64(m - markFalse)}
	case markInt, markInt + 1, markInt + 2, markInt + 3:
		size := uint64(1) << (m - markInt)
		unused := 64 - 8*size
		return token{kind: value.Int, number: int64(s.unsigned(size)<<unused) >> unused}
	case markBytes, markBytes + 1, markBytes + 2:
		return token{kind: value.Bytes, text: s.take(s.unsigned(1 << (m - markBytes)))}
	case markString, markString + 1, markString + 2:
		return token{kind: value.String, text: s.take(s.unsigned(1 << (m - markString)))}
	case markList, markList + 1, markList + 2:
		return s.container(value.List, s.unsigned(1<<(m-markList)))
	case markMap, markMap + 1, markMap + 2:
		return s.container(value.Map, s.unsigned(1<<(m-markMap)))
	default:
		s.fail(fmt.Errorf("the marker %#x is not defined", m))
	}
	return token{}
}

func (s *scanner) container(kind value.Kind, n uint64) token {
	if n > uint64(len(s.rest)) {
		s.fail(errTruncated)
	}
	return token{kind: kind, number: int64(n)}
}

// unsigned reads a big-endian number of size bytes.
func (s *scanner) unsigned(size uint64) (n uint64) {
	for _, c := range []byte(s.take(size)) {
		n = n<<8 | uint64(c)
	}
	return n
}

func (s *scanner) take(n uint64) (taken string) {
	if n > uint64(len(s.rest)) {
		s.fail(errTruncated)
		return ""
	}
	taken, s.rest = s.rest[:n], s.rest[n:]
	return taken
}
