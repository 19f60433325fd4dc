package function

import (
	"regexp"
	"regexp/syntax"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/schema/tok"
)

// pattern is a compiled regular expression.
type pattern struct {
	*regexp.Regexp
	size int // approximate number of instructions
}

const (
	// maxInstructions limits a regular expression, and all that a statement keeps. A short text can have many: a{1000} has a thousand.
	maxInstructions = 20_000
	// instructionBytes is the approximate memory of an instruction, with that for compiling and matching.
	instructionBytes = 256
)

// instructions returns the approximate size of the program for a regular expression.
func instructions(re *syntax.Regexp) int {
	const runesPerInstruction = 32
	n := 1 + len(re.Rune)
	if re.Op == syntax.OpCharClass {
		n = 1 + len(re.Rune)/runesPerInstruction
	}
	for _, sub := range re.Sub {
		n += instructions(sub)
	}
	return min(n*max(1, re.Min, re.Max), maxInstructions+1)
}

// leadingFlags matches the flags at the beginning of a regular expression.
var leadingFlags = regexp.MustCompile(`^\(\?[a-zA-Z]+\)`)

// pattern returns a regular expression that matches only whole strings.
func (c *Context) pattern(text string) (*pattern, error) {
	if compiled := c.patterns[text]; compiled != nil {
		return compiled, nil
	}
	if len(text) > tok.MaxRegexp {
		return nil, status.New(status.LimitExceeded, "the regular expression exceeds the limit of %d bytes", tok.MaxRegexp)
	}
	// In Java, the flag u extends the flag i to all of Unicode. Go always does that.
	inGo := leadingFlags.ReplaceAllStringFunc(text, func(flags string) string {
		return strings.TrimSuffix(strings.NewReplacer("u", "", "U", "").Replace(flags), "(?)")
	})
	parsed, err := syntax.Parse(inGo, syntax.Perl) // alone, because the parentheses below could complete an invalid expression
	if err != nil {
		return nil, status.New(status.Semantic, "%v: regular expressions have the syntax of RE2, without lookarounds and backreferences", err)
	}
	p := &pattern{size: instructions(parsed)}
	if p.size > maxInstructions {
		return nil, status.New(status.LimitExceeded, "the regular expression exceeds the limit of %d steps: use smaller counts in {…}",
			maxInstructions)
	}
	if err := c.reserve(uint64(p.size), instructionBytes); err != nil {
		return nil, err
	}
	if strings.LastIndex(inGo, `\Q`) > strings.LastIndex(inGo, `\E`) {
		inGo += `\E`
	}
	if p.Regexp, err = regexp.Compile(`\A(?:` + inGo + `)\z`); err != nil {
		return nil, status.New(status.Semantic, "%v", err)
	}
	const leastSize = 100 // limits the number of small patterns
	c.patternSizes += max(p.size, leastSize)
	if c.patterns == nil || c.patternSizes > maxInstructions {
		c.patterns, c.patternSizes = map[string]*pattern{}, p.size
	}
	c.patterns[text] = p
	return p, nil
}

// longMatch is the product of the sizes of a text and a pattern from which a match checks whether the statement has ended.
const longMatch = 1 << 20

func (c *Context) matches(p *pattern, text string) (value.Value, error) {
	if len(text)*p.size < longMatch {
		return value.OfBool(p.MatchString(text)), nil
	}
	r := &checkedReader{Reader: strings.NewReader(text), c: c}
	isMatch := p.MatchReader(r)
	return value.OfBool(isMatch), r.err
}

// checkedReader reads a text, and ends it early if the statement has ended.
type checkedReader struct {
	*strings.Reader
	c   *Context
	err error
}

// ReadRune implements io.RuneReader.
func (r *checkedReader) ReadRune() (rune, int, error) {
	if r.err = r.c.reserve(0, 1); r.err != nil {
		return 0, 0, r.err
	}
	return r.Reader.ReadRune()
}
