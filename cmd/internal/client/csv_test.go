package client

import (
	"strings"
	"testing"
)

func TestResultAsCSV(t *testing.T) {
	for _, c := range []struct {
		result, want string
		isTerminal   bool
	}{
		{`{"q":[{"n":-9007199254740993,"t":"a,\"b\""},{"ok":true,"t":"=1+1"}]}`, "n,t,ok\n-9007199254740993,\"a,\"\"b\"\"\",\n,'=1+1,true\n", false},
		{`{"q":[{"f":[{"n":1},{"n":2}],"g":[{"n":3}],"o":{"n":4}},{"l":[1]}]}`, "f.n,g,o.n,l\n1,\"[{\"\"n\"\":3}]\",4,\n2,\"[{\"\"n\"\":3}]\",4,\n,,,[1]\n", false},
		{`{"q":[{"at":{"type":"Point","coordinates":[1,2]}}]}`, "at\n\"{\"\"type\"\":\"\"Point\"\",\"\"coordinates\"\":[1,2]}\"\n", false},
		{`{"q":[{"@t":"\u001b[31m\nx"}]}`, "'@t\n\"?[31m\nx\"\n", true},
		{`{"q":[]}`, "", false},
	} {
		var out strings.Builder
		if err := writeCSV(&out, []byte(c.result), c.isTerminal); err != nil || out.String() != c.want {
			t.Errorf("%s: got %q, %v; want %q", c.result, &out, err, c.want)
		}
	}
	if err := writeCSV(&strings.Builder{}, []byte(`{"a":[],"b":[]}`), false); err == nil {
		t.Error("two blocks are accepted")
	}
}
