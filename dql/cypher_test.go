package dql

import (
	"strings"
	"testing"
)

func TestCypherGetsAHint(t *testing.T) {
	for text, want := range map[string]bool{
		"MATCH (n) RETURN n": true, "// all\n match (n {a: 'b'}) return n;": true, "RETURN 1": true, "matches { }": false, "{ match }": false,
	} {
		if _, err := Parse(text, nil); err == nil || strings.Contains(err.Error(), "POST /cypher") != want {
			t.Errorf("%s: %v", text, err)
		}
	}
}
