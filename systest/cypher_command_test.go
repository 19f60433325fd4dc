//go:build systest

package systest

import (
	"os/exec"
	"strings"
	"testing"
)

// dragg cypher reads scripts, prints each format without letting texts act in terminals or spreadsheets, and locates errors in the script.
func TestCypherCommand(t *testing.T) {
	d := startFilms(t)
	const film = "MATCH (f:Film {`name@en`: $title}) "
	for _, c := range []struct{ flags, script, want string }{
		{"--param title=Yojimbo", film + "RETURN f.`name@en` AS title, 1.0 AS n", "title      n\n-------  ---\nYojimbo  1.0\n(1 row)\n"},
		{"--param title=Yojimbo", film + "MATCH p = (f)<-[:`director.film`]-() RETURN p", "})<-[:`director.film`]-(:Person {"},
		{"", "\uFEFF// it's two\r\nRETURN ';' AS a;\r\nRETURN [{`$type`: date('2020-01-02')}] AS b;\r\n", "a\n-\n;\n(1 row)\n\nb\n"},
		{"", "RETURN [{`$type`: date('2020-01-02')}, 'a\\'b']", "[{`$type`: date('2020-01-02')}, 'a\\'b']\n(1 row)"},
		{"", `RETURN '\u001b[2J\n\u009b' AS a`, `\u001b[2J\n\u009b` + "\n"},
		{"--json", `RETURN '\u009b' AS a, 9007199254740993 AS b`, `"\u009b",` + "\n      9007199254740993\n"},
		{"--csv", "RETURN '=1+1' AS `@a`, -1 AS b, null AS c, ['x'] AS d", "'@a,b,c,d\n'=1+1,-1,,\"[\"\"x\"\"]\"\n"},
		{"--csv", "RETURN 1; RETURN 2", "--csv needs one statement"},
		{"--explain", "MATCH (f:Film) RETURN f", "estimated rows  details\n"},
		{"", "PROFILE RETURN 1", "rows  lists  rounds"},
		{"", "RETURN 1;\nRETURN 2; RETURN '映画' + x;\nRETURN 4", "statement 3: line 2 column 25: "},
		{"", "RETURN '映画' + x", "\n  RETURN '映画' + x\n" + strings.Repeat(" ", 18) + "^\n"},
	} {
		cmd := exec.CommandContext(t.Context(), d.Bin, append([]string{"cypher", "--alpha", d.GRPC()}, strings.Fields(c.flags)...)...)
		cmd.Stdin = strings.NewReader(c.script)
		if out, err := cmd.CombinedOutput(); !strings.Contains(string(out), c.want) {
			t.Errorf("%s %s: %v: want %q in\n%s", c.flags, c.script, err, c.want, out)
		}
	}
}
