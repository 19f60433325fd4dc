package dql

import (
	"strconv"
	"strings"

	"dragg/graph"
)

// CursorPrefix begins each cursor, and distinguishes it from a uid in the argument after.
const CursorPrefix = "c_"

// ParseAfter parses the value of the argument after, which is a uid or a cursor. The empty text requests the first page.
func ParseAfter(text string) (uid graph.UID, cursor string, err error) {
	if text == "" || strings.HasPrefix(text, CursorPrefix) {
		return 0, text, nil
	}
	n, err := strconv.ParseUint(text, 0, 64)
	return graph.UID(n), "", err
}

// isCursor reports whether the next tokens are cursor(). A predicate called cursor has arguments, directives or a body.
func (p *parser) isCursor(name string) bool {
	return name == "cursor" && p.peekAt(2).is(")") && !p.peekAt(3).is("{") && !p.peekAt(3).is("@")
}

// attachCursor stores the cursor in the first key. pos is the position of the block or field.
func (o *orderKeys) attachCursor(pos Pos) error {
	switch {
	case o.cursor == "":
	case len(o.keys) == 0:
		return &SyntaxError{Pos: pos, Msg: "after has a cursor, which needs the orderasc or orderdesc of the query that returned it"}
	default:
		o.keys[0].Cursor = o.cursor
	}
	return nil
}
