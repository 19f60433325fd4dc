package cassandra

import (
	"encoding/json"
	"testing"

	"dragg/adapter"
)

func columnOf(cql string) *column {
	c := &column{kind: "regular", cql: cql}
	c.setType()
	return c
}

// The key in a message of the connector becomes the text that Scan returns, unless the message may have rounded it.
func TestKeysInMessages(t *testing.T) {
	for _, one := range [][3]string{
		{"date", "19782", "2024-02-29"},
		{"date", "-2147463866", "2024-02-29"},
		{"date", "2147483647", "1969-12-31"},
		{"timestamp", "-1", "1969-12-31T23:59:59.999Z"},
		{"time", "1500000000", "00:00:01.500000000"},
		{"blob", "AP8=", "0x00ff"},
		{"decimal", "0.1", ""},
	} {
		if got, ok := columnOf(one[0]).fromMessage(one[1]); got != one[2] || ok != (got != "") {
			t.Errorf("%q: got %s, %t", one, got, ok)
		}
	}
}

// Whatever the graph has, the server gets valid JSON or nothing.
func FuzzValue(f *testing.F) {
	f.Add("1e30", "[3, 1, 1]")
	f.Add(`a"`, "[null]")
	f.Fuzz(func(t *testing.T, text, was string) {
		for _, cql := range []string{"varint", "date", "timestamp", "inet", "list<int>", "frozen<set<text>>", "map<int, int>"} {
			c := columnOf(cql)
			c.fromMessage(text)
			c.decode(was)
			if out, err := c.encode(adapter.Value{Text: text, List: []string{text}}, was); err == nil && !json.Valid([]byte(out)) {
				t.Errorf("%s: %q", cql, out)
			}
		}
	})
}
