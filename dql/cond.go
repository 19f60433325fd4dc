package dql

import "strings"

// Cond is the condition of a conditional mutation.
type Cond struct {
	// Filter is the condition. nil means true.
	Filter *Filter
	// Uses contains the variables in the condition, sorted. Pass them to ParseForMutation with the query.
	Uses []string
}

// ParseCond parses the condition of a mutation: @if(...) or @filter(...). An empty text means true. The error is a *SyntaxError
// or a *fault.LimitError.
func ParseCond(text string) (*Cond, error) {
	if strings.TrimSpace(text) == "" {
		return &Cond{}, nil
	}
	if end := matchBracket(text, strings.IndexByte(text, '(')); end < 0 {
		return nil, &SyntaxError{Pos: Pos{Line: 1, Col: 1}, Msg: "Matching brackets not found in the condition"}
	}
	p, err := newParser(text, Options{})
	if err != nil {
		return nil, err
	}
	defer p.release()
	at := p.next()
	word := p.next()
	if !at.is("@") || word.kind != tName || word.text != "if" && word.text != "filter" {
		return nil, p.failAt(at, "Expected @if, found [%s%s]", at.quoted(), word.quoted())
	}
	c := &Cond{}
	if c.Filter, err = p.parseFilter(); err != nil {
		return nil, err
	}
	if t := p.peek(); t.kind != tEOF {
		return nil, p.failAt(t, "Unexpected %s after the condition", t.quoted())
	}
	c.Uses = sorted(p.used)
	return c, nil
}

// matchBracket returns the index of the bracket that closes the one at open. It returns -1 if there is none before the next
// brace.
func matchBracket(text string, open int) int {
	if open < 0 {
		return -1
	}
	level := 0
	for i := open; i < len(text); i++ {
		switch text[i] {
		case '(':
			level++
		case ')':
			level--
			if level == 0 {
				return i
			}
		case '"':
			i = skipString(text, i)
		case '{', '}':
			return -1
		}
	}
	return -1
}

// skipString returns the index of the quote that closes the one at i, or the length of the text.
func skipString(text string, i int) int {
	for i++; i < len(text); i++ {
		switch text[i] {
		case '\\':
			i++
		case '"':
			return i
		}
	}
	return len(text)
}
