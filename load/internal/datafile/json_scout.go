package datafile

import (
	"io"
	"strings"
)

// jsonScout reads a text ahead of a jsonSplitter, to find the large objects whose parts mean the same as the whole. Any member can change
// the meaning of the earlier ones: a uid that names the node, a facet, the coordinates of a geometry, or a repeated key.
type jsonScout struct {
	source
	text      io.Reader      // the same text as that of the splitter
	p         *jsonSplitter  // nil until the first large object
	divisible map[int64]bool // offsets of such objects within the last inspected one
}

// maxComparedKeys is the number of the keys of an object among which the scout finds a repeated one. A load has fewer predicates.
const maxComparedKeys = 200_000

// inspect reports whether the large object at an offset can be divided. The offsets must ascend.
func (s *jsonScout) inspect(offset int64) bool {
	if s.p == nil {
		s.p = s.newSplitter(nil)
		s.p.setText(s.text, largeBytes)
	}
	s.divisible = map[int64]bool{}
	if _, err := io.CopyN(io.Discard, s.p.text, offset-s.p.offset()); err == nil && offset == s.p.offset() {
		_ = s.object(0) // the splitter reports the errors of the text
	}
	return s.divisible[offset]
}

// object reads a large object.
func (s *jsonScout) object(depth int) error {
	offset, keys, isDivisible := s.p.offset(), map[string]bool{}, true
	err := s.p.eachMember(func(key string) error {
		head, isSmall, err := s.p.peekValue(true)
		if err != nil {
			return err
		}
		hasObjects := startOfObjects.Match(head)
		switch key = unquote(key); {
		case key == "uid":
			isNumber := len(head) > 0 && head[0] >= '0' && head[0] <= '9'
			key, isDivisible = "uid_", isDivisible && isNumber && !s.hasOnlyOwnUIDs()
		case strings.Contains(key, "|"), key == "@value", key == "coordinates" && len(head) > 0 && head[0] == '[' && !hasObjects:
			isDivisible = false
		}
		isDivisible = isDivisible && !keys[key]
		if len(keys) < maxComparedKeys {
			keys[key] = true
		}
		if isSmall || !hasObjects {
			return s.value(head, isSmall, depth+1)
		}
		return s.p.eachElement(func() error {
			head, isSmall, err := s.p.peekValue(true)
			if err != nil {
				return err
			}
			if len(head) > 0 && head[0] == '[' { // the whole array becomes one text
				isDivisible = false
			}
			return s.value(head, isSmall, depth+1)
		})
	})
	s.divisible[offset] = isDivisible
	return err
}

// value reads the value that peekValue has returned.
func (s *jsonScout) value(head []byte, isSmall bool, depth int) error {
	switch {
	case isSmall:
		_, err := s.p.text.Discard(len(head))
		return err
	case head[0] == '{' && depth < maxDividedDepth:
		return s.object(depth)
	}
	return s.p.skipValue()
}
