package function

import (
	"regexp"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/schema/tok"
)

// maxPatterns is the number of compiled regular expressions that a statement keeps.
const maxPatterns = 32

// leadingFlags matches the flags at the beginning of a regular expression.
var leadingFlags = regexp.MustCompile(`^\(\?[a-zA-Z]+\)`)

// pattern returns a regular expression that matches only whole strings.
func (c *Context) pattern(text string) (*regexp.Regexp, error) {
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
	compiled, err := regexp.Compile(inGo) // alone, because the parentheses below could complete an invalid expression
	if err == nil && strings.LastIndex(inGo, `\Q`) > strings.LastIndex(inGo, `\E`) {
		inGo += `\E`
	}
	if err == nil {
		compiled, err = regexp.Compile(`\A(?:` + inGo + `)\z`)
	}
	if err != nil {
		return nil, status.New(status.Semantic, "%v: regular expressions have the syntax of RE2, without lookarounds and backreferences", err)
	}
	if len(c.patterns) == 0 || len(c.patterns) == maxPatterns {
		c.patterns = map[string]*regexp.Regexp{}
	}
	c.patterns[text] = compiled
	return compiled, nil
}

// longText is the length from which a match checks whether the statement has ended. Its time is the product of both lengths.
const longText = 4 << 10

func (c *Context) matches(pattern *regexp.Regexp, text string) (value.Value, error) {
	if len(text) < longText {
		return value.OfBool(pattern.MatchString(text)), nil
	}
	r := &checkedReader{Reader: strings.NewReader(text), c: c}
	isMatch := pattern.MatchReader(r)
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
