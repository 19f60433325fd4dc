package prompt

import (
	"slices"
	"strings"
	"testing"
)

// A statement ends with a semicolon or an empty line outside of quotes, and is one line in the history.
func TestPromptExecutesCypher(t *testing.T) {
	l := &preparedLines{lines: []string{
		`\timing off`, `\param who=Ada`, `:param n => 1.0;`, `\param bad=['a']`,
		"RETURN 'a;", "", "b' // why", "AS text", "", `\param who=`, `\explain`, "MATCH (n", "^C", `\profile RETURN 1;`, ":exit", "RETURN 2;",
	}}
	var out strings.Builder
	if err := New(Config{Lines: l, Executor: executorFunc(echoRequest), Out: &out, Err: marked{&out}, IsCypher: true}).Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	want := []string{
		`answer $n=1.0 $who="Ada": RETURN 'a;||b' // why|AS text|;`, `explain $n=1.0: RETURN 'a;||b' // why|AS text|`, "profile $n=1.0: RETURN 1;", "",
	}
	if got := strings.Split(out.String(), "\n"); !strings.HasPrefix(got[1], "! the value is not JSON") || !slices.Equal(got[2:], want) {
		t.Errorf("got %q", got)
	}
	if !slices.Contains(l.remembered, `RETURN 'a;\n\nb' AS text ;`) {
		t.Errorf("history %q", l.remembered)
	}
}
