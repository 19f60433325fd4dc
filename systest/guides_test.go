//go:build systest

package systest

import (
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"dragg/internal/ports"
	"dragg/systest/servers"
)

// The commands of each guide work in their order, in an empty directory, and print what the guide shows. TestGuideClosesDatabase and
// TestClientsPage follow the guides that need more checks.
func TestGuides(t *testing.T) {
	t.Parallel()
	for _, guide := range []struct {
		name             string
		nodes, minBlocks int
	}{
		{"sites", 3, 10},
		{"cluster", 7, 15},
		{"backup", 1, 10},
		{"import", 1, 10},
		{"changes", 1, 6},
		{"monitoring", 1, 6},
		{"install", 1, 4},
		{"mcp", 2, 3},
		{"cypher", 1, 8},
		{"from-neo4j", 1, 2},
	} {
		t.Run(guide.name, func(t *testing.T) {
			t.Parallel()
			newTerminal(t, ports.Offset(t, guide.nodes), "").follow(t, readPage(t, "docs/"+guide.name+".md"), guide.minBlocks)
		})
	}
}

// The steps of docs/backup.md that undo a deletion of values also undo other mistakes, and keep the schema and later updates.
func TestGuideUndoesOtherMistakes(t *testing.T) {
	t.Parallel()
	const before = `dragg cypher 'CREATE INDEX FOR (p:P) ON p.city; CREATE CONSTRAINT FOR (p:P) REQUIRE p.name IS UNIQUE;
		MATCH (a {name: "Ann"}), (b {name: "Bob"}) SET a:P, b:P CREATE (a)-[:PAID {n: 1}]->(b), (a)-[:PAID {n: 2}]->(b)'
		dragg schema > schema; `
	const after = "```sh\n" + `dragg schema | diff schema -
		dragg cypher --csv 'MATCH (:P {city: "Oslo"})-[r]->(:P) RETURN sum(r.n) AS paid'` + "\n```\n```\npaid\n3\n```\n"
	const define = `dragg schema --file undo/before/export.schema`
	for _, c := range []struct{ name, mistake, beforeUndo string }{
		{"drop", `curl -s localhost:8080/alter -d '{"drop_attr": "city"}'`, define},
		{"node", `dragg cypher 'MATCH (a {name: "Ann"}) DETACH DELETE a'`, ""},
		{"first relationship", `dragg cypher 'MATCH (a)-[r {n: 1}]->() DELETE r REMOVE a.city'`, ""},
		{"wrong values", `dragg cypher 'MATCH (a)-[r]->(b) SET r.n = 9, a.city = "x", a.name = "Bob", b.name = "Ann" CREATE (a)-[:PAID {n: 9}]->(a)'`, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			page, _, _ := strings.Cut(readPage(t, "docs/backup.md"), "\n## Check and schedule backups\n")
			for _, edit := range [][2]string{
				{`(?m)^dragg mutate 'upsert .*`, before + c.mistake},
				{`(?m)^\{"commit_ts".*`, "…"},
				{`mkdir`, `dragg cypher 'MATCH (b:P) WITH b ORDER BY id(b) DESC LIMIT 1 SET b.city = "Bern"'; mkdir`},
				{`(?s)==> undo/lost.*wrong.rdf <==`, "…"},
				{`\{ echo '\{ delete`, c.beforeUndo + " >/dev/null 2>&1\n{ echo '{ delete"},
				{`Bob,Rome`, "Bob,Bern"},
			} {
				pattern := regexp.MustCompile(edit[0])
				if !pattern.MatchString(page) {
					t.Fatalf("the page lacks %s", pattern)
				}
				page = pattern.ReplaceAllLiteralString(page, edit[1])
			}
			newTerminal(t, ports.Offset(t, 1), "").follow(t, page+after, 8)
		})
	}
}

// The commands of docs/adapters.md work in their order with a PostgreSQL server, and print what the page shows.
func TestAdapterTutorial(t *testing.T) {
	t.Parallel()
	at, err := url.Parse(servers.StartPostgres(t).Address())
	if err != nil {
		t.Fatal(err)
	}
	term := newTerminal(t, ports.Offset(t, 1), "")
	term.env = append(term.env, "PGHOST="+at.Query().Get("host"), "PGUSER=test",
		"PATH="+term.dir+"/bin:"+os.Getenv("PATH")+":"+filepath.Join(servers.Dir("postgres-18"), "bin"))
	term.follow(t, readPage(t, "docs/adapters.md"), 10)
}

// The comparison of outputs accepts what differs between runs, and nothing else.
func TestIsShownAs(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, out, shown string
		want             bool
	}{
		{"times and sizes", "2027-01-02T03:04:05.6Z  full  1.5 KiB\n", "2026-12-26T21:27:54Z full 506 B", true},
		{"log lines", "time=now level=INFO msg=x\ndone\n", "done", true},
		{"no omitted line", "a\nb\n", "…\na\n…\nb\n…", true},
		{"omitted lines", "x\na\nx\nx\nb\nx\n", "…\na\n…\nb\n…", true},
		{"another count", "3 loaded\n", "2 loaded", false},
		{"another line", "a\nb\n", "a", false},
	} {
		if got := isShownAs(c.out, c.shown); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
