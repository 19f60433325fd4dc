package transaction

import (
	"slices"
	"strings"
	"testing"

	"dragg/alpha/access"
	"dragg/internal/fault"
)

// A transaction token contains the groups of its transaction, and is invalid for any other transaction or cluster. Without access
// control, a malformed token is ignored.
func TestTxnToken(t *testing.T) {
	e := &txnTokens{secret: []byte("01234567890123456789012345678901")}
	other := &txnTokens{secret: []byte("of another cluster, of 32 bytes.")}
	for _, user := range []*access.User{nil, {Name: "ann"}} {
		for _, groups := range [][]uint32{nil, {1}, {1, 2, 1024}, {1, 2, 3, 4, 5, 6, 7}} {
			token := e.token(user, 77, groups, false)
			w, err := e.verify(user, 77, token)
			got, known := w.groups, w.isKnown
			if err != nil || !known || !slices.Equal(got, groups) || len(token) != 64 {
				t.Errorf("groups %v in token %q were decoded as %v %v %v", groups, token, got, known, err)
			}
			for what, c := range map[string]struct {
				token     string
				malformed bool
			}{
				"of another transaction": {e.token(user, 78, groups, false), false},
				"of another cluster":     {other.token(user, 77, groups, false), false},
				"changed":                {"ff" + token[2:], false},
				"cut off":                {token[:62], true},
				"no number":              {strings.Repeat("x", 64), true},
			} {
				w, err := e.verify(user, 77, c.token)
				got, known := w.groups, w.isKnown
				isRefused := fault.ClassOf(err) == fault.Invalid && strings.Contains(err.Error(), "hash mismatch")
				if len(got) > 0 || known || isRefused != (user != nil || !c.malformed) || err != nil && !isRefused {
					t.Errorf("user %v, token %s: %v %v %v", user, what, got, known, err)
				}
			}
		}
	}
	if w, err := e.verify(nil, 77, e.token(nil, 77, []uint32{1, 2, 3, 4, 5, 6, 7, 8}, false)); w.isKnown || err != nil {
		t.Errorf("token of eight groups: %v %v", w, err)
	}
}
